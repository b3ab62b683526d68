package io.distric.verticle.cli.evaluate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PackedTextsTest {

  private static final List<String> PIECES = List.of("\0", "a", "b", "5000", "ä", "\uffff", "😀");

  @Test
  void shouldKeepAndSortTextsLikeAListOfStrings() {
    // given
    Random random = new Random(Seed.get());
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < 5000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(7), 0, PIECES.size()).mapToObj(PIECES::get).forEach(text::append);
      texts.add(text.toString());
    }
    PackedTexts packed = new PackedTexts();
    packed.addAll(texts);

    // when
    int[] sorted = packed.sorted();

    // then
    Comparator<Integer> byBytes =
        Comparator.comparing(i -> texts.get(i).getBytes(UTF_8), Arrays::compareUnsigned);
    List<Integer> expected = IntStream.range(0, texts.size()).boxed().sorted(byBytes).toList();
    assertEquals(expected, IntStream.of(sorted).boxed().toList());
    assertEquals(expected.stream().map(texts::get).toList(), packed.select(sorted));
    for (int i = 1; i < sorted.length; i++) {
      boolean equal = texts.get(sorted[i - 1]).equals(texts.get(sorted[i]));
      assertEquals(equal, packed.areEqual(sorted[i - 1], sorted[i]));
    }
  }

  @Test
  void shouldSortTextsThatDifferOnlyAfterAMillionBytes() {
    // given
    String start = "x".repeat(1_000_000);
    PackedTexts packed = new PackedTexts();
    packed.addAll(List.of(start + "b", start, start + "a", start));

    // when
    int[] sorted = packed.sorted();

    // then
    assertArrayEquals(new int[] {1, 3, 2, 0}, sorted);
  }

  @Test
  void shouldSortNoTexts() {
    assertEquals(0, new PackedTexts().sorted().length);
  }
}
