package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that a business key says what a second start does, and that no caller contradicts it.
 *
 * @param workflows finds a workflow as it was written
 */
public record SecondStarts(Function<String, Optional<Workflow>> workflows) {

  /** The options by which a run or a schedule decides about a second start. */
  private static final List<String> CHOICES =
      List.of(
          StartOptions.ON_RUNNING,
          StartOptions.PARALLEL,
          StartOptions.BATCH,
          StartOptions.COOLDOWN,
          Schedule.OVERLAP);

  private static final String CHOOSE =
      "with { once: 30d } runs it once for a key. If a key can come again, write with {"
          + " on_running: \"wait\" }, \"skip\" or \"replace\"";

  /** Checks the key of a workflow, and the steps that start other workflows. */
  public List<KeyFault> of(Workflow workflow) {
    List<KeyFault> faults = new ArrayList<>();
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Child child && isOnce(child.workflow())) {
        String use = "'%s' cannot run it as a child".formatted(child.id());
        faults.add(besideOnce(child.workflow(), child.span(), use, "add with { detached: true }"));
      } else if (step instanceof Step.Detached start
          && start.onRunning().isPresent()
          && isOnce(start.workflow())) {
        faults.add(besideOnce(start.workflow(), start.span(), StartOptions.ON_RUNNING));
      }
    }
    faults.replaceAll(it -> it.in("workflow", workflow.id()));
    workflow.key().flatMap(key -> ofKey(workflow, key)).ifPresent(faults::addFirst);
    return faults;
  }

  /** Checks the starts of a rule. */
  public List<KeyFault> of(Rule rule) {
    List<KeyFault> faults = new ArrayList<>();
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Run run) {
        ofStart(run.workflow(), run.options()).ifPresent(faults::add);
      } else if (effect instanceof Effect.StartingSignal(var signal, _)
          && isOnce(signal.workflow())) {
        String remedy = "start it with 'run', and give the signal keep";
        faults.add(besideOnce(signal.workflow(), signal.span(), "no signal can start it", remedy));
      }
    }
    return faults.stream().map(it -> it.in("rule", rule.id())).toList();
  }

  /** Checks the start of a schedule. */
  public List<KeyFault> of(Schedule schedule) {
    return ofStart(schedule.workflow(), schedule.options()).stream()
        .map(it -> it.in("schedule", schedule.id()))
        .toList();
  }

  private static Optional<KeyFault> ofKey(Workflow workflow, Expr key) {
    Workflow.KeyOptions options = workflow.keyOptions();
    String name = "the key of workflow '" + workflow.id() + "'";
    if (options.once().isPresent() && options.onRunning().isPresent()) {
      String message = name + " has both once and on_running";
      return Optional.of(new KeyFault(DiagnosticCode.START_CONFLICT, key.span(), message, CHOOSE));
    }
    if (options.once().isEmpty() && workflow.otherInput().isPresent()) {
      String message = name + " has other_input, but not once";
      String hint = "add once: 30d in place of any on_running, or remove other_input";
      return Optional.of(new KeyFault(DiagnosticCode.START_CONFLICT, key.span(), message, hint));
    }
    return options.equals(Workflow.KeyOptions.NONE)
        ? Optional.of(undecided(workflow, name, key, "behind the key, " + CHOOSE))
        : Optional.empty();
  }

  private Optional<KeyFault> ofStart(String id, Options options) {
    Workflow started = options.more().isEmpty() ? null : workflows.apply(id).orElse(null);
    if (started == null) {
      return Optional.empty();
    }
    List<Expr.Entry> choices =
        options.more().stream().filter(it -> CHOICES.contains(it.key())).toList();
    if (isOnce(id)) {
      return choices.stream().findFirst().map(it -> besideOnce(id, it.value().span(), it.key()));
    }
    if (started.key().isEmpty() && choices.isEmpty()) {
      String hint = "add on_running, or declare the key in the workflow: key input.id " + CHOOSE;
      return options
          .find(StartOptions.KEY)
          .map(key -> undecided(started, "the key for workflow '" + id + "'", key, hint));
    }
    return started.keyOptions().onRunning().flatMap(word -> besideOnRunning(id, word, options));
  }

  /** A skipped or replaced batch would lose its items, and {@code parallel} alone means "wait". */
  private static Optional<KeyFault> besideOnRunning(String id, String word, Options options) {
    if (word.equals("wait") || options.find(StartOptions.ON_RUNNING).isPresent()) {
      return Optional.empty();
    }
    return options.more().stream()
        .filter(it -> List.of(StartOptions.BATCH, StartOptions.PARALLEL).contains(it.key()))
        .findFirst()
        .map(
            it ->
                new KeyFault(
                    DiagnosticCode.START_CONFLICT,
                    it.value().span(),
                    "workflow '%s' has on_running: \"%s\", which a run with %s does not inherit"
                        .formatted(id, word, it.key()),
                    "give the run its own, as in on_running: \"wait\""));
  }

  private boolean isOnce(String id) {
    return workflows.apply(id).flatMap(it -> it.keyOptions().once()).isPresent();
  }

  /** A graph can mean that instances with one key run side by side, which no option says. */
  private static KeyFault undecided(Workflow started, String name, Expr key, String hint) {
    String message = name + " does not say what a second start does";
    return new KeyFault(
        DiagnosticCode.SECOND_START_UNDECIDED,
        key.span(),
        message,
        hint,
        started.isOrdered() ? KeyFault.Weight.ERROR : KeyFault.Weight.DOUBT);
  }

  private static KeyFault besideOnce(String id, Span span, String option) {
    return besideOnce(id, span, "its start cannot have " + option, "remove " + option);
  }

  private static KeyFault besideOnce(String id, Span span, String consequence, String remedy) {
    return new KeyFault(
        DiagnosticCode.START_CONFLICT,
        span,
        "workflow '%s' runs once for each key, so %s".formatted(id, consequence),
        remedy + ", or give the workflow's key on_running in place of once");
  }
}
