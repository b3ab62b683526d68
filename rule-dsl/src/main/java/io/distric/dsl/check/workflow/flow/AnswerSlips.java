package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the waits for which the name of a signal does not tell which one its sender means. */
final class AnswerSlips {

  private final Flow flow;
  private final Surroundings surroundings;
  private final Slips slips;
  private final List<Reached> waits = new ArrayList<>();
  private final Map<String, List<Reached>> bySignal = new HashMap<>();

  /** A wait, and the step of this workflow that is the wait or runs its child workflow. */
  private record Reached(FlowStep at, Step.Wait source) {
    String name() {
      return at.source instanceof Step.Wait
          ? "'" + at.id() + "'"
          : "'%s' in '%s'".formatted(source.id(), at.id());
    }

    Optional<String> repetition() {
      return at.owners().stream()
          .filter(it -> !(it.source instanceof Step.Wait))
          .findFirst()
          .map(
              loop ->
                  "another %s of '%s'"
                      .formatted(
                          loop.source instanceof Step.Repeat ? "round" : "element", loop.id()));
    }
  }

  AnswerSlips(Flow flow, Surroundings surroundings, Slips slips) {
    this.flow = flow;
    this.surroundings = surroundings;
    this.slips = slips;
  }

  void find() {
    for (FlowStep step : flow.steps) {
      List<Step> own =
          step.source instanceof Step.Child
              ? surroundings.allIn(step.source)
              : List.of(step.source);
      for (Step each : own) {
        if (each instanceof Step.Wait wait && wait.signal().isPresent()) {
          add(new Reached(step, wait));
        }
      }
    }
    waits.stream().filter(it -> it.source.answer().where().isEmpty()).forEach(this::check);
  }

  private void add(Reached wait) {
    waits.add(wait);
    wait.source
        .signals()
        .forEach(it -> bySignal.computeIfAbsent(it, _ -> new ArrayList<>()).add(wait));
  }

  private void check(Reached wait) {
    if (wait.source.answer().isApproval()) {
      checkRules(wait);
    } else if (wait.at.source instanceof Step.Wait) {
      // A child workflow has an instance.id of its own, to which a service can send its answer.
      checkLoops(wait);
    }
  }

  private void checkLoops(Reached wait) {
    boolean canBeLate = goesOnAfterTimeout(wait);
    for (FlowStep owner : wait.at.owners()) {
      if (owner.source instanceof Step.Foreach loop
          && (canBeLate || loop.parallel().orElse(1) > 1)) {
        slips.add(
            DiagnosticCode.SIGNAL_OF_ANOTHER_ELEMENT,
            wait.at,
            "%s can take a signal that was meant for another element of '%s'"
                .formatted(wait.name(), loop.id()),
            "compare the payload with the element, as in where: %s.result.id == %s.id"
                .formatted(wait.at.id(), loop.as()));
        return;
      }
      if (canBeLate && owner.source instanceof Step.Repeat loop && asksAnew(owner, loop, wait.at)) {
        slips.add(
            DiagnosticCode.SIGNAL_OF_ANOTHER_ELEMENT,
            wait.at,
            "%s can take a late signal that was meant for an earlier round of '%s'"
                .formatted(wait.name(), loop.id()),
            "send the round with the request, and compare it, as in where: %s.result.round == %s.round"
                .formatted(wait.at.id(), loop.id()));
        return;
      }
    }
  }

  private boolean goesOnAfterTimeout(Reached wait) {
    return wait.source.timesOut()
        && wait.source.optional()
        && flow.steps.stream()
            .filter(it -> it.endsWorkflow() && it.source.condition().isEmpty())
            .noneMatch(it -> isTimeoutOf(it.parent, wait.at));
  }

  /** A loop that the signal ends, such as that of reminders, asks one question in all rounds. */
  private boolean asksAnew(FlowStep owner, Step.Repeat loop, FlowStep wait) {
    return ReadPaths.of(loop.until()).stream().noneMatch(it -> it.head().equals(wait.id()))
        && flow.steps.stream()
            .anyMatch(it -> owner.contains(it) && it.hasEffect() && wait.follows(it));
  }

  private void checkRules(Reached wait) {
    List<String> sent =
        wait.source.signals().stream()
            .filter(it -> surroundings.isSentByRule(flow.workflow, it))
            .toList();
    if (!sent.isEmpty()) {
      wait.repetition()
          .or(() -> rival(wait, sent))
          .ifPresent(
              other ->
                  slips.add(
                      DiagnosticCode.ANSWER_OF_RULE_AMBIGUOUS,
                      wait.at,
                      "%s refuses the signal '%s' of a rule, because it could be meant for %s"
                          .formatted(wait.name(), sent.getFirst(), other),
                      "declare an id in 'payload', send it, and compare it in 'where'"));
    }
  }

  /** Names another wait for one of some signals. */
  private Optional<String> rival(Reached wait, List<String> signals) {
    return signals.stream()
        .flatMap(it -> bySignal.getOrDefault(it, List.of()).stream())
        .filter(it -> !it.at.equals(wait.at) && !it.at.isAlternativeOf(wait.at))
        .filter(it -> !isAfterTimeout(it.at, wait.at))
        .findFirst()
        .map(Reached::name);
  }

  /** The block {@code on timeout} has not begun while its wait is open. */
  private static boolean isAfterTimeout(FlowStep step, FlowStep wait) {
    FlowStep around = step.parent;
    return around != null && (isTimeoutOf(around, wait) || isAfterTimeout(around, wait));
  }

  private static boolean isTimeoutOf(@Nullable FlowStep block, FlowStep wait) {
    return block != null
        && Unnamed.TIMEOUT.marks(block.source)
        && block.source.after().contains(wait.id());
  }
}
