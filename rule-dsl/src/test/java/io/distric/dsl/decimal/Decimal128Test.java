package io.distric.dsl.decimal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class Decimal128Test {

  private final SplittableRandom random = Seed.random();

  @Test
  void shouldDivideAsTheJdkDoes() {
    for (int i = Cases.of(50_000, 1_000_000); i > 0; i--) {
      // given
      BigDecimal divisor = number();
      BigDecimal dividend = i % 3 == 0 ? divisor.multiply(number()) : number();

      // when
      BigDecimal quotient = Decimal128.divide(dividend, divisor);

      // then
      BigDecimal expected = dividend.divide(divisor, MathContext.DECIMAL128);
      assertEquals(0, expected.compareTo(quotient), () -> dividend + " / " + divisor);
    }
  }

  @Test
  void shouldTakeRootsAsTheJdkDoes() {
    for (int i = Cases.of(50_000, 1_000_000); i > 0; i--) {
      // given
      BigDecimal square = i % 5 == 0 ? number().pow(2) : number().abs();

      // when
      BigDecimal root = Decimal128.sqrt(square);

      // then
      assertEquals(0, square.sqrt(MathContext.DECIMAL128).compareTo(root), square::toString);
    }
  }

  @Test
  void shouldFindTheNearestDouble() {
    for (int i = Cases.of(50_000, 1_000_000); i > 0; i--) {
      // given
      double lower = Math.scalb(random.nextDouble(), random.nextInt(-60, 60));
      BigDecimal tie = new BigDecimal(lower).add(new BigDecimal(Math.ulp(lower) / 2));
      BigDecimal number =
          i % 2 == 0 ? number() : tie.round(new MathContext(random.nextInt(17, 39)));

      // when
      double nearest = Decimal128.toDouble(number);

      // then
      assertEquals(number.doubleValue(), nearest, number::toString);
    }
  }

  /** Numbers at and beside powers lead to ties, to carries and to exact results. */
  private BigDecimal number() {
    BigInteger near = BigInteger.valueOf(random.nextInt(-2, 3));
    byte[] bytes = new byte[17];
    random.nextBytes(bytes);
    BigInteger digits =
        switch (random.nextInt(8)) {
          case 0 -> BigInteger.TEN.pow(random.nextInt(40)).add(near);
          case 1 -> BigInteger.TWO.pow(random.nextInt(130)).add(near);
          case 2 -> BigInteger.valueOf(5).pow(random.nextInt(55));
          case 3 -> BigInteger.valueOf(random.nextInt(-20, 20));
          default -> new BigInteger(bytes).shiftRight(random.nextInt(136));
        };
    return digits.signum() == 0 ? number() : new BigDecimal(digits, random.nextInt(-10, 40));
  }
}
