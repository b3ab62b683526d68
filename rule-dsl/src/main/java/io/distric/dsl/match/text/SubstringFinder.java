package io.distric.dsl.match.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Finds substrings of a text and flips the facts that depend on them. A fact is a bit that tells
 * whether a condition is true for the current message. Immutable.
 */
public sealed interface SubstringFinder permits ShiftAndFinder, AhoCorasickFinder, PatternFinder {

  /** Maximum length of a substring in characters. Longer ones are tested one by one. */
  int PART_MAX = 256;

  /**
   * Creates finders for substrings, which must not be empty.
   *
   * @param parts for each list of alternatives the facts that flip if a text contains one of them
   */
  static List<SubstringFinder> of(Map<List<String>, List<Integer>> parts) {
    if (parts.isEmpty()) {
      return List.of();
    }
    int bytes =
        parts.keySet().stream().flatMap(List::stream).mapToInt(part -> utf8(part).length).sum();
    boolean alone = parts.keySet().stream().allMatch(any -> any.size() == 1);
    return alone && bytes <= Long.SIZE
        ? List.of(new ShiftAndFinder(parts))
        : AhoCorasickFinder.of(parts);
  }

  /** Converts a text to the bytes that {@link #flip} compares. */
  static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Number of words of scratch memory that {@link #flip} needs. */
  int words();

  /** Number of words that are enough for each of the finders. */
  static int words(SubstringFinder[] finders) {
    return Arrays.stream(finders).mapToInt(SubstringFinder::words).max().orElse(0);
  }

  /**
   * Flips the facts of a text.
   *
   * @param bytes contains the text
   * @param from position of its first byte
   * @param to position after its last byte
   * @param into the facts of a message
   * @param seen scratch memory with at least {@link #words} words, which are zero before and after
   *     the call
   */
  void flip(byte[] bytes, int from, int to, long[] into, long[] seen);
}
