package io.distric.dsl.window.pages;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.distric.qa.random.Seed;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordPagesTest {

  private static final int CAPACITY = 70;

  @Test
  void shouldChangeRecordsOfAnyLengthButNotTheirCopies() {
    SplittableRandom random = Seed.random();
    RecordPages pages = new RecordPages(CAPACITY);
    byte[][] expected = new byte[CAPACITY][0];
    for (int round = 0; round < 300; round++) {
      // given
      RecordPages copy = pages.copy();
      byte[][] before = expected.clone();

      // when
      for (int left = random.nextInt(100); left > 0; left--) {
        int number = random.nextInt(CAPACITY);
        expected[number] = new byte[random.nextInt(1 << (round % 11))];
        random.nextBytes(expected[number]);
        pages.set(number, expected[number].clone());
      }

      // then
      assertArrayEquals(expected, IntStream.range(0, CAPACITY).mapToObj(pages::get).toArray());
      assertArrayEquals(before, IntStream.range(0, CAPACITY).mapToObj(copy::get).toArray());
    }
  }
}
