package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PowersTest {

  @ParameterizedTest
  @CsvSource({
    "2, 10, 1024",
    "-2, 3, -8",
    "2, -2, 0.25",
    "0, 0, 1",
    "0, 0.5, 0",
    "4, 0.5, 2",
    "0.01, -1.5, 1000",
    "-1, 10001, -1",
    "-1, 1e400, 1",
    "1e-100, 0.25, 1e-25",
    "1.003125, -360, 0.3252224591723127419700637978073457",
    "2, 0.5, 1.414213562373095048801688724209698",
    "987.65, 12.345, 9.297686003521317167825990790523103E+36",
    "0.3, -7.7, 10621.02273945966971714883441079863",
    "1.000001, 1000000, 2.718280469319376883819799708454356",
    "2, 200, 1.606938044258990275541962092341163E+60",
  })
  void powersHave34Digits(String base, String exponent, String result) {
    assertEquals(number(result), Arithmetic.power(number(base), number(exponent)));
  }

  @ParameterizedTest
  @CsvSource({"0, -1", "-8, 0.5", "10, 9999", "10, -401", "2, 1e400", "1e400, 9999", "0.5, 1e99"})
  void powersWithoutAResultWithinTheLimitsAreMissing(String base, String exponent) {
    assertEquals(MISSING, Arithmetic.power(number(base), number(exponent)));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "16, 4", "2, 1.414213562373095048801688724209698", "-1,"})
  void onlyNegativeNumbersHaveNoSquareRoot(String operand, String root) {
    assertEquals(root == null ? MISSING : number(root), Powers.squareRoot(number(operand)));
  }

  private static Value number(String text) {
    return new Value.Num(new BigDecimal(text));
  }
}
