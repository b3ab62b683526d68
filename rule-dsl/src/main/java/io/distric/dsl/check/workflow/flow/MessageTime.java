package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.hint.FixHint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the calls that give the time of the first message, where the author may mean the step. */
public final class MessageTime {

  private static final Set<String> FUNCTIONS = Set.of("now", "today");

  private MessageTime() {}

  /**
   * Returns the first call of {@code now()} or {@code today()} in the expressions of a step or
   * clause. Empty if they also call {@code clock()}: their author then tells the two times apart.
   */
  public static Optional<Expr.Call> readBy(Stream<Expr> expressions) {
    List<Expr.Call> calls = expressions.flatMap(expr -> Calls.in(expr).stream()).toList();
    return calls.stream().anyMatch(call -> call.function().equals("clock"))
        ? Optional.empty()
        : calls.stream().filter(call -> FUNCTIONS.contains(call.function())).findFirst();
  }

  /** Says how to write each of the two meanings of such a call. */
  public static String choice(Expr.Call call) {
    return FixHint.INSTEAD.of(
            call.function().equals("now") ? "clock()" : "timestamp(date(clock()))")
        + " for the time of the step, or pass the time of the message as an input";
  }
}
