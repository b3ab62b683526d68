package io.distric.dsl.chart;

import static io.distric.dsl.print.ConditionPrinter.print;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.value.Times;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a step does, for readers who do not know the language. */
final class StepWords {

  /** Parameters that name the partner of a task. Others, such as a URL, can be confidential. */
  private static final Set<String> PARTNERS = Set.of("connection", "database", "decision");

  private StepWords() {}

  static String of(Step step) {
    return switch (step) {
      case Step.Task task -> task(task.type(), task.params());
      case Step.Switch choice -> "switch on " + print(choice.on());
      case Step.Foreach loop ->
          "for each "
              + loop.as()
              + " in "
              + print(loop.in())
              + loop.keepGoing()
                  .map(it -> ", until " + it + (it == 1 ? " has" : " have") + " failed")
                  .orElse("");
      case Step.Repeat loop -> "repeats until " + print(loop.until());
      case Step.Wait pause ->
          pause.block().map(it -> block(pause, it)).orElseGet(() -> waits(pause));
      case Step.Fail failure ->
          (failure.escalates() ? "escalates with " : "fails with ") + print(failure.code());
      case Step.Finish end -> "ends the workflow" + outcome(end);
      case Step.Detached start -> "starts the workflow " + start.workflow();
      case Step.Child child -> "runs the workflow " + child.workflow();
      case Control _ -> throw new IllegalArgumentException("only a named step has a description");
    };
  }

  static String task(String type, List<Expr.Entry> params) {
    if (type.equals("core.echo") && !params.isEmpty()) {
      return params.stream()
          .map(Expr.Entry::key)
          .collect(Collectors.joining(", ", "computes ", ""));
    }
    return params.stream()
        .filter(it -> PARTNERS.contains(it.key()) && it.value() instanceof Expr.Literal)
        .map(it -> " " + print(it.value()))
        .collect(Collectors.joining("", type, ""));
  }

  /** Describes the time-out that a task sets itself. */
  static Optional<String> timeout(Options options) {
    return options
        .timeout()
        .map(Times::spell)
        .or(() -> options.find(ComputedTimes.TIMEOUT).map(it -> print(it)))
        .map(limit -> "time-out after " + limit + ": the attempt fails");
  }

  static String timeout(Step.Wait pause) {
    return Stream.of(
            pause.timeout().map(it -> " after " + Times.spell(it)),
            pause.limit().timeout().map(it -> " after " + print(it)),
            pause.limit().until().map(it -> " at " + print(it)))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(" or", "time-out", ""));
  }

  private static String outcome(Step.Finish end) {
    return end.output().stream()
        .filter(it -> it.value() instanceof Expr.Literal)
        .findFirst()
        .map(it -> "\n" + it.key() + ": " + print(it.value()))
        .orElse("");
  }

  private static String waits(Step.Wait pause) {
    return "waits for " + awaited(pause);
  }

  private static String block(Step.Wait pause, Step.Block block) {
    String words =
        block.endsWait()
            ? "runs these steps, unless " + awaited(pause) + " comes first"
            : waits(pause) + ", and meanwhile runs these steps";
    return block.undoOn().isEmpty()
        ? words
        : words + ";\n" + quoted(block.undoOn()) + " undoes them";
  }

  private static String awaited(Step.Wait pause) {
    if (pause.signal().isEmpty()) {
      return pause.times().stream().map(it -> print(it)).collect(Collectors.joining(" or "));
    }
    Step.Answer answer = pause.answer();
    String event = answer.isApproval() ? "an approval" : "the signal " + quoted(pause.signals());
    return event
        + (answer.roles().isEmpty() ? "" : " by " + String.join(" or ", answer.roles()))
        + (answer.separate() ? "\n(a separate person)" : "")
        + answer.where().map(it -> " where " + print(it)).orElse("");
  }

  private static String quoted(List<String> signals) {
    return signals.stream().collect(Collectors.joining("\" or \"", "\"", "\""));
  }
}
