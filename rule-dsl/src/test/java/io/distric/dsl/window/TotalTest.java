package io.distric.dsl.window;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Seed;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class TotalTest {

  private static final List<Aggregate> KINDS = List.of(Aggregate.SUM, Aggregate.MIN, Aggregate.MAX);

  @Test
  void shouldStoreTheSameDigitsAndScaleAsBigDecimal() {
    Random random = new Random(Seed.get());
    for (int round = 0; round < 30_000; round++) {
      Aggregate aggregate = KINDS.get(round % KINDS.size());
      Total total = new Total(aggregate);
      BigDecimal expected = null;
      for (int i = 0; i < 4; i++) {
        BigDecimal number = number(random);
        byte[] stored = stored(number);
        ByteReader in = new ByteReader(stored, 0);
        total.add(in);
        expected = Total.combine(aggregate, expected, number);
        ByteWriter out = new ByteWriter();
        total.writeTo(out);
        assertEquals(stored.length, in.position());
        assertEquals(expected, total.value());
        assertArrayEquals(stored(expected), out.toBytes());
      }
    }
  }

  /** Prefers equal numbers with different scales, and numbers near a power of ten. */
  private static @Nullable BigDecimal number(Random random) {
    BigInteger digits =
        switch (random.nextInt(4)) {
          case 0 -> BigInteger.TEN.pow(random.nextInt(3)).multiply(big(random.nextInt(2)));
          case 1 -> BigInteger.TEN.pow(random.nextInt(15, 20)).subtract(big(random.nextInt(3)));
          default -> new BigInteger(random.nextInt(66), random);
        };
    int scale = random.nextInt(8) == 0 ? random.nextInt(-25, 25) : random.nextInt(3);
    BigDecimal number = new BigDecimal(random.nextBoolean() ? digits : digits.negate(), scale);
    return random.nextInt(10) == 0 ? null : number;
  }

  private static BigInteger big(int number) {
    return BigInteger.valueOf(number);
  }

  private static byte[] stored(@Nullable BigDecimal number) {
    ByteWriter out = new ByteWriter();
    out.decimal(number);
    return out.toBytes();
  }
}
