package io.distric.dsl.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * One case of the option or setting {@code fail_if}, which fails an attempt by its result.
 *
 * @param retry whether the attempt is repeated; empty: as after other temporary errors
 * @param effect whether the attempt may have had its effect
 */
public record FailIf(Expr when, Optional<Boolean> retry, boolean effect) {
  /** Name of the option. */
  public static final String OPTION = "fail_if";

  /** The name by which a condition reads the result. */
  public static final String RESULT = "result";

  /** The path {@code result.location}, which workers before 2.1.0 do not report. */
  public static final List<Expr.Segment> LOCATION =
      List.of(new Expr.Segment.Name(RESULT), new Expr.Segment.Name("location"));

  /** The key of the condition, in a case that is written as a map. */
  public static final String WHEN = "when";

  /** All keys of such a map. */
  public static final List<String> KEYS = List.of(WHEN, "retry", "effect");

  /** The error code of an attempt that may have had its effect. */
  public static final String BAD_RESULT = "bad_result";

  /** The error code of a case with {@code effect: false}. */
  public static final String REFUSED = "request_refused";

  /** Returns the cases of a task or undo. */
  public static List<FailIf> of(Options options) {
    return options.find(OPTION).map(FailIf::of).orElse(List.of());
  }

  /** Returns the cases of a value: a condition, a map, or a list of both. */
  public static List<FailIf> of(Expr value) {
    return written(value).stream().flatMap(it -> read(it).stream()).toList();
  }

  /** Returns the expression of each case, also of invalid ones. */
  public static List<Expr> written(Expr value) {
    if (value instanceof Expr.Literal(Value.Bool(boolean fails), _) && !fails) {
      return List.of();
    }
    return value instanceof Expr.ListOf list ? list.elements() : List.of(value);
  }

  private static Optional<FailIf> read(Expr one) {
    if (!(one instanceof Expr.MapOf(List<Expr.Entry> entries, _))) {
      return Optional.of(new FailIf(one, Optional.empty(), true));
    }
    Optional<Boolean> retry = TaskConnection.find(entries, "retry").flatMap(Options::constant);
    boolean effect = TaskConnection.find(entries, "effect").flatMap(Options::constant).orElse(true);
    return TaskConnection.find(entries, WHEN).map(when -> new FailIf(when, retry, effect));
  }

  /** Returns whether a task accepts each result, because it has {@code fail_if: false}. */
  public static boolean isOff(Options options) {
    return !options.find(OPTION).flatMap(Options::constant).orElse(true);
  }

  /** Returns the error code of an attempt whose result meets the condition. */
  public String code() {
    return effect ? BAD_RESULT : REFUSED;
  }
}
