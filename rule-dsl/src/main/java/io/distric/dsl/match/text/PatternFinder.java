package io.distric.dsl.match.text;

import io.distric.dsl.value.LinearPattern;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Follows many patterns through a text at once, and flips the facts of those that it finds.
 *
 * <p>Each position of a {@link LinearPattern} is a bit, which is set if the text so far can end
 * there. For each character, all bits move one position on. This is the Shift-And method with the
 * extensions of Navarro and Raffinot. No pattern crosses the border of a word, so that the JIT can
 * use vector instructions. Immutable once built.
 */
public final class PatternFinder implements SubstringFinder {

  private static final int ASCII = 128;

  /** Stands for the characters beyond ASCII that no pattern names. It is no code point. */
  private static final int OTHER = Integer.MAX_VALUE;

  /** The characters beyond ASCII that patterns name, in ascending order, then {@link #OTHER}. */
  private final int[] named;

  /** The positions that accept a character, for ASCII and then for {@link #named}. */
  private final long[][] accepting;

  private final long[] initial;
  private final long[] repeating;
  private final long[] optional;
  private final long[] last;

  /** The first bit of each pattern. */
  private final long[] firsts;

  /** For each word the number of patterns in the words before it. */
  private final int[] before;

  private final BitFlips flips;

  /**
   * Creates a finder.
   *
   * @param patterns the facts that flip for each pattern
   */
  public PatternFinder(Map<LinearPattern, List<Integer>> patterns) {
    List<LinearPattern> all = List.copyOf(patterns.keySet());
    int[] starts = starts(all);
    int words = (starts[starts.length - 1] >>> 6) + 1;
    named =
        IntStream.concat(
                all.stream()
                    .flatMap(pattern -> pattern.rows().stream())
                    .flatMap(row -> row.positions().stream())
                    .flatMap(position -> position.others().stream())
                    .mapToInt(c -> c),
                IntStream.of(OTHER))
            .distinct()
            .sorted()
            .toArray();
    accepting = new long[ASCII + named.length][words];
    initial = new long[words];
    repeating = new long[words];
    optional = new long[words];
    last = new long[words];
    firsts = new long[words];
    before = new int[words];
    for (int i = 0; i < starts.length; i++) {
      add(all.get(i), starts[i]);
    }
    for (int word = 0; word < words; word++) {
      before[word] = word == 0 ? 0 : before[word - 1] + Long.bitCount(firsts[word - 1]);
      initial[word] = skipped(initial[word], optional[word]);
    }
    // Most characters occur in no pattern, and share their array.
    Map<LongBuffer, long[]> equal = new HashMap<>();
    Arrays.setAll(
        accepting, c -> equal.computeIfAbsent(LongBuffer.wrap(accepting[c]), LongBuffer::array));
    flips = BitFlips.of(new long[all.size()], new int[all.size()], List.copyOf(patterns.values()));
  }

  /** Returns the first bit of each pattern. */
  private static int[] starts(List<LinearPattern> patterns) {
    int[] starts = new int[patterns.size()];
    int next = 0;
    for (int i = 0; i < starts.length; i++) {
      int bits = patterns.get(i).bits();
      starts[i] = (next & 63) + bits > Long.SIZE ? (next | 63) + 1 : next;
      next = starts[i] + bits;
    }
    return starts;
  }

  private void add(LinearPattern pattern, int first) {
    int word = first >>> 6;
    long bit = 1L << first;
    firsts[word] |= bit;
    for (LinearPattern.Row row : pattern.rows()) {
      // The start of a row is cleared by the first character, unless any text can precede the row.
      initial[word] |= bit;
      if (!row.anchored()) {
        repeating[word] |= bit;
        for (long[] positions : accepting) {
          positions[word] |= bit;
        }
      }
      for (LinearPattern.Position position : row.positions()) {
        bit <<= 1;
        repeating[word] |= position.repeats() ? bit : 0;
        optional[word] |= position.optional() ? bit : 0;
        for (int c = 0; c < accepting.length; c++) {
          accepting[c][word] |= position.accepts(c < ASCII ? c : named[c - ASCII]) ? bit : 0;
        }
      }
      last[word] |= bit;
      bit <<= 1;
    }
  }

  @Override
  public int words() {
    return initial.length;
  }

  @Override
  public void flip(byte[] bytes, int from, int to, long[] into, long[] seen) {
    System.arraycopy(initial, 0, seen, 0, initial.length);
    for (int at = from; at < to; at++) {
      byte next = bytes[at];
      if (next >= 0) {
        step(seen, accepting[next]);
      } else if ((next & 0x40) != 0) {
        int found = Arrays.binarySearch(named, codePoint(bytes, at, to));
        step(seen, accepting[ASCII + (found < 0 ? named.length - 1 : found)]);
      }
    }
    for (int word = 0; word < last.length; word++) {
      int previous = -1;
      for (long left = seen[word] & last[word]; left != 0; left &= left - 1) {
        int pattern = before[word] + Long.bitCount(firsts[word] & (left ^ left - 1)) - 1;
        // Several rows of a pattern can match.
        if (pattern != previous) {
          flips.flip(pattern, into);
        }
        previous = pattern;
      }
      seen[word] = 0;
    }
  }

  private void step(long[] reached, long[] accepted) {
    long[] repeats = repeating;
    long[] optionals = optional;
    for (int word = 0; word < accepted.length; word++) {
      long bits = reached[word];
      reached[word] =
          skipped((bits << 1 | (bits & repeats[word])) & accepted[word], optionals[word]);
    }
  }

  /**
   * Adds the optional positions that follow a reached one. The carry of a sum runs through them.
   */
  private static long skipped(long reached, long optional) {
    long entered = reached << 1 & optional;
    return reached | entered | (optional & (optional + entered ^ optional));
  }

  /** Decodes a character of several bytes. */
  private static int codePoint(byte[] bytes, int from, int to) {
    int length = Integer.numberOfLeadingZeros(~bytes[from] << 24);
    int c = bytes[from] & 0x7f >> length;
    for (int at = from + 1; at < Math.min(to, from + length); at++) {
      c = c << 6 | (bytes[at] & 0x3f);
    }
    return c;
  }
}
