package io.distric.dsl.value;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the characters that a pattern with {@code (?i)} regards as equal. */
final class CaseVariants {

  /** The groups of characters that are equal without their case, by their folded form. */
  private static final Map<Integer, List<Integer>> GROUPS =
      IntStream.range(0, Character.MIN_SURROGATE)
          .filter(
              c -> Character.isLowerCase(c) || Character.isUpperCase(c) || Character.isTitleCase(c))
          .boxed()
          .collect(Collectors.groupingBy(CaseVariants::folded));

  /** The end of the Latin, Greek, Cyrillic and Armenian letters. */
  private static final int KNOWN_END = 0x590;

  private CaseVariants() {}

  /** Returns a character and its variants; empty if they are not known. */
  static List<String> of(int character) {
    String own = Character.toString(character);
    if (Character.getType(character) == Character.OTHER_LETTER) {
      return List.of(own);
    }
    if (character >= KNOWN_END) {
      return List.of();
    }
    // RE2/J has older tables than the JDK, so it decides which of the candidates are equal.
    Pattern pattern = Pattern.compile("(?i)" + own);
    return GROUPS.getOrDefault(folded(character), List.of(character)).stream()
        .map(Character::toString)
        .filter(pattern::matches)
        .toList();
  }

  private static int folded(int character) {
    return Character.toLowerCase(Character.toUpperCase(character));
  }
}
