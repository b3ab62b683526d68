package io.distric.command;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The spellings of labels and business keys. A time, a duration and a number each have one standard
 * spelling, which {@link KeyText} writes.
 *
 * <p>Another spelling counts only for a value with a declared type, because "1.10" and "1.1", or
 * "60m" and "PT1H", can be different texts. A business key cannot be declared as a time.
 */
public final class Spellings {

  /** Longer texts are not read as times or durations. */
  private static final int LENGTH_MAX = 64;

  private static final Pattern NUMBER =
      Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?([eE][+-]?[0-9]{1,2})?");

  private Spellings() {}

  /** Returns the standard spelling of a time or a duration, and each other text unchanged. */
  public static String standard(String text) {
    return text.isEmpty() || text.length() > LENGTH_MAX
        ? text
        : Objects.requireNonNull(KeyText.of(TimeOperands.convert(new Value.Text(text))));
  }

  /** Returns the stored texts that a search for a label can find: one or two. */
  public static List<String> of(String searched) {
    String standard = standard(searched);
    return standard.equals(searched) ? List.of(searched) : List.of(searched, standard);
  }

  /** Returns false for most texts that are not the standard spelling of a time or a duration. */
  public static boolean mayBeStandardTime(String text) {
    return text.endsWith("Z") || text.startsWith("PT");
  }

  /** Returns the standard spelling of a number, and each other text unchanged. */
  public static String ofNumber(String text) {
    return NUMBER.matcher(text).matches()
        ? new BigDecimal(text).stripTrailingZeros().toPlainString()
        : text;
  }

  /** Returns whether the key or a label of a workflow is an input that is declared as a number. */
  public static boolean isNumber(Workflow workflow, Expr value) {
    return value instanceof Expr.Path path
        && path.head().equals("input")
        && FieldPaths.type(workflow.inputs(), path.segments().subList(1, path.segments().size()))
            .filter(it -> it == Schema.Type.Scalar.INT || it == Schema.Type.Scalar.DECIMAL)
            .isPresent();
  }
}
