package io.distric.dsl.read.expression;

import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;

/** Finds postal codes, telephone numbers and the like that are read as numbers. */
public final class CodesReadAsNumbers {

  /** Shorter numbers with a plus, such as {@code +5}, are numbers. */
  private static final int TELEPHONE_LENGTH_MIN = 8;

  private CodesReadAsNumbers() {}

  public static void warn(
      Value value, String written, Span span, JsonPointer pointer, Diagnostics diagnostics) {
    if (value instanceof Value.Num(var number) && isCode(written)) {
      diagnostics.warning(
          DiagnosticCode.MISREAD,
          span,
          pointer.toString(),
          "%s is read as the number %s, which never equals a text"
              .formatted(written, number.toPlainString()),
          "write \"%s\" if it is a code, or %s if it is a number"
              .formatted(written, number.toPlainString()));
    }
  }

  private static boolean isCode(String written) {
    boolean zero = written.length() > 1 && written.charAt(0) == '0';
    boolean plus = written.length() >= TELEPHONE_LENGTH_MIN && written.charAt(0) == '+';
    if (zero && !Character.isDigit(written.charAt(1))) {
      // In YAML, 0x1F and 0o17 are numbers.
      return written.charAt(1) == 'x' || written.charAt(1) == 'o';
    }
    return (zero || plus) && written.chars().skip(1).allMatch(c -> c >= '0' && c <= '9');
  }
}
