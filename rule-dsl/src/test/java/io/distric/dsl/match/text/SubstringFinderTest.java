package io.distric.dsl.match.text;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.random.Seed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that both substring finders find the same as {@link String#contains}. */
final class SubstringFinderTest {

  private static final long SEED = Seed.get();
  private static final int PARTS_MANY = 150;

  private final Random random = new Random(SEED);

  @Test
  void shouldFindFewShortSubstrings() {
    for (int round = 0; round < 200; round++) {
      // given: at most 16 parts of at most 4 bytes
      List<List<String>> parts = alone(parts(1 + random.nextInt(16), 4));

      // when
      List<SubstringFinder> finders = SubstringFinder.of(facts(parts));

      // then
      assertInstanceOf(ShiftAndFinder.class, finders.getFirst());
      assertFound(parts, finders);
    }
  }

  @Test
  void shouldFindManySubstrings() {
    for (int round = 0; round < 50; round++) {
      // given
      List<List<String>> parts = alone(parts(PARTS_MANY, 12));

      // when
      List<SubstringFinder> finders = SubstringFinder.of(facts(parts));

      // then
      assertInstanceOf(AhoCorasickFinder.class, finders.getFirst());
      assertFound(parts, finders);
    }
  }

  @Test
  void shouldFindOneOfSeveralAlternatives() {
    for (int round = 0; round < 200; round++) {
      // given: some parts in several lists, and alone as well
      List<String> all = parts(2 + random.nextInt(20), 3);
      Set<List<String>> parts = new LinkedHashSet<>(alone(all));
      for (int i = 0; i < 20; i++) {
        Collections.shuffle(all, random);
        parts.add(List.copyOf(all.subList(0, 1 + random.nextInt(Math.min(6, all.size())))));
      }

      // when
      List<SubstringFinder> finders = SubstringFinder.of(facts(List.copyOf(parts)));

      // then
      assertFound(List.copyOf(parts), finders);
    }
  }

  private static List<List<String>> alone(List<String> parts) {
    return parts.stream().map(List::of).toList();
  }

  /** Each list flips three facts: one of its own, and two that others flip too. */
  private static Map<List<String>, List<Integer>> facts(List<List<String>> parts) {
    Map<List<String>, List<Integer>> facts = new LinkedHashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      facts.put(parts.get(i), List.of(i, i + 2 * PARTS_MANY, i + 2 * PARTS_MANY + Long.SIZE * 3));
    }
    return facts;
  }

  private void assertFound(List<List<String>> parts, List<SubstringFinder> finders) {
    for (int i = 0; i < 30; i++) {
      String text = text(random.nextInt(40));
      long[] expected = new long[16];
      facts(parts)
          .forEach(
              (any, flipped) -> {
                if (any.stream().anyMatch(text::contains)) {
                  flipped.forEach(fact -> expected[fact >>> 6] ^= 1L << fact);
                }
              });
      byte[] bytes = ("ab" + text + "ba").getBytes(StandardCharsets.UTF_8);
      long[] found = new long[16];
      long[] seen = new long[8];
      for (SubstringFinder finder : finders) {
        finder.flip(bytes, 2, bytes.length - 2, found, seen);
        assertTrue(finder.words() <= seen.length);
      }
      assertArrayEquals(expected, found, () -> "seed " + SEED + " " + text + " in " + parts);
      assertArrayEquals(new long[8], seen);
    }
  }

  private List<String> parts(int count, int lengthMax) {
    List<String> parts = new ArrayList<>();
    for (int tries = 0; parts.size() < count && tries < count * 20; tries++) {
      String part = text(1 + random.nextInt(lengthMax));
      if (!parts.contains(part) && part.getBytes(StandardCharsets.UTF_8).length <= lengthMax) {
        parts.add(part);
      }
    }
    return parts;
  }

  private String text(int length) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append("abcé".charAt(random.nextInt(4)));
    }
    return text.toString();
  }
}
