package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.task.TaskDescriptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the options of rules, schedules and {@code defaults} to the tasks. A task takes each
 * option from one place only, and of the defaults of its parent, a child workflow gets only {@code
 * locality}.
 */
public final class InheritedOptions {

  private static final List<String> CONSTRAINTS = List.of(Locality.OPTION, Options.CONCURRENCY);

  private final Map<String, Workflow> workflows = new LinkedHashMap<>();
  private final Map<List<Object>, Finding> found = new LinkedHashMap<>();

  /** The kinds of declarations that have options for tasks. */
  public enum Kind {
    RULE,
    SCHEDULE,
    WORKFLOW
  }

  /** A position in a declaration. */
  public record Place(Kind kind, String id, Span span) {
    private String words() {
      return kind.name().toLowerCase(Locale.ROOT) + " '" + id + "'";
    }
  }

  /**
   * A probable mistake.
   *
   * @param cause where the option is written, or where it stops
   * @param task the step that it concerns, which can be in another declaration
   */
  public record Finding(
      DiagnosticCode code, Place cause, Place task, String message, String hint) {}

  /**
   * An option {@code locality} or {@code concurrency}.
   *
   * @param demands its required labels or its key, in the form of {@link Reach#text}
   */
  private record Option(String owner, Expr value, Set<String> demands) {}

  private InheritedOptions() {}

  /** Returns the findings for the checker and for the linter. The model has no errors. */
  public static List<Finding> of(Model model) {
    InheritedOptions search = new InheritedOptions();
    model.workflows().forEach(it -> search.workflows.put(it.id(), it));
    model.workflows().forEach(search::checkDefaults);
    model.rules().forEach(it -> search.checkRuns(Kind.RULE, it.id(), it));
    model.schedules().forEach(it -> search.checkRuns(Kind.SCHEDULE, it.id(), ScheduledRule.of(it)));
    return List.copyOf(search.found.values());
  }

  private void checkDefaults(Workflow workflow) {
    Reach own = Reach.of(workflow);
    workflow
        .taskDefaults()
        .find(Options.START_TIMEOUT)
        .ifPresent(limit -> checkUndos(at(own, limit.span()), own));
    for (Reach.Task task : tasks(own, Locality.OPTION)) {
      Option used = own(own, task, Locality.OPTION);
      if (used != null) {
        compareWithUndone(at(own, task.span()), own, task, used);
      }
    }
    for (String name : CONSTRAINTS) {
      Option defaults = defaults(own, name);
      if (defaults == null) {
        continue;
      }
      for (Reach.Task task : tasks(own, name)) {
        compare(at(own, task.span()), own, task, name, defaults);
      }
      Set<String> heirs =
          name.equals(Locality.OPTION)
              ? WorkflowCalls.reachable(workflow, id -> Optional.ofNullable(workflows.get(id)))
              : Set.of();
      for (Effect.Run child : Reach.children(workflow)) {
        for (Reach inner : own.start(child.workflow(), child.params(), workflows)) {
          checkChild(
              at(own, child.span()), inner, name, defaults, heirs.contains(inner.workflow().id()));
        }
      }
    }
  }

  private void checkChild(Place step, Reach child, String name, Option outer, boolean inherits) {
    for (Reach.Task task : tasks(child, name)) {
      Option used = Optional.ofNullable(own(child, task, name)).orElse(defaults(child, name));
      if (used == null
          ? !inherits && !outer.demands.isEmpty()
          : !used.demands.containsAll(outer.demands)) {
        add(
            DiagnosticCode.OPTION_LOST,
            step,
            child,
            task,
            name,
            lost(outer, child, task)
                + (used == null
                    ? "that workflow does not inherit it"
                    : "the %s of %s replaces it".formatted(name, used.owner)),
            "pass the value to '%s', and set %s there too".formatted(child.workflow().id(), name));
      }
    }
  }

  private void checkRuns(Kind kind, String id, Rule rule) {
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Run run
          && run.options().more().stream().anyMatch(it -> Options.SCHEDULING.contains(it.key()))
          && workflows.containsKey(run.workflow())) {
        Reach starter = Reach.ofRule(Objects.requireNonNull(workflows.get(run.workflow())));
        for (Reach reach : starter.start(run.workflow(), run.params(), workflows)) {
          checkRun(new Place(kind, id, run.span()), run.options(), starter, reach);
        }
      }
    }
  }

  private void checkRun(Place run, Options options, Reach starter, Reach reach) {
    for (String name : CONSTRAINTS) {
      Option given = option(run.words(), options, name, starter);
      if (given != null) {
        tasks(reach, name).forEach(task -> compare(run, reach, task, name, given));
      }
    }
    if (options.find(Options.START_TIMEOUT).isPresent()) {
      checkUndos(run, reach);
    }
    if (options.find(Options.CONCURRENCY).isPresent()) {
      reach.workflow().allSteps().stream()
          .filter(Step.Wait.class::isInstance)
          .findFirst()
          .ifPresent(wait -> addLock(run, reach, wait));
    }
  }

  /** Compares an option that a task can inherit with those before and behind it. */
  private void compare(Place cause, Reach reach, Reach.Task task, String name, Option inherited) {
    Option own = own(reach, task, name);
    Option used = own == null ? inherited : own;
    checkHidden(cause, reach, task, name, used, own == null ? defaults(reach, name) : inherited);
    if (own == null && name.equals(Locality.OPTION)) {
      compareWithUndone(cause, reach, task, used);
    }
  }

  /** Compares the locality that an undo uses with that of its task. */
  private void compareWithUndone(Place cause, Reach reach, Reach.Task undo, Option used) {
    Step.Task task = undo.undone();
    if (task != null) {
      Option hidden = option("task '" + task.id() + "'", task.options(), Locality.OPTION, reach);
      checkHidden(cause, reach, undo, Locality.OPTION, used, hidden);
    }
  }

  private void checkHidden(
      Place cause,
      Reach reach,
      Reach.Task task,
      String name,
      Option used,
      @Nullable Option hidden) {
    if (hidden != null && !used.demands.containsAll(hidden.demands)) {
      add(
          DiagnosticCode.OPTION_LOST,
          cause,
          reach,
          task,
          name,
          lost(hidden, reach, task) + "the %s of %s replaces it".formatted(name, used.owner),
          name.equals(Locality.OPTION)
              ? "write all labels that '%s' needs in its own require(…)".formatted(task.id())
              : "a task has one key, so use the same in both places");
    }
  }

  private void checkUndos(Place cause, Reach reach) {
    for (Reach.Task task : reach.tasks()) {
      if (task.undone() != null && task.options().find(Options.START_TIMEOUT).isEmpty()) {
        add(
            DiagnosticCode.UNDO_GIVES_UP,
            cause,
            reach,
            task,
            task.id(),
            "the undo '%s' inherits this start_timeout, so the effect remains if it has to wait longer"
                .formatted(task.id()),
            "give the undo start_timeout: false, or a limit of its own");
      }
    }
  }

  private void addLock(Place run, Reach reach, Step wait) {
    found.putIfAbsent(
        List.of(run),
        new Finding(
            DiagnosticCode.KEY_IS_NO_LOCK,
            run,
            at(reach, wait.span()),
            "concurrency limits only running tasks, so other instances go on while workflow '%s' waits at '%s'"
                .formatted(reach.workflow().id(), wait.id()),
            reach.workflow().keyOptions().once().isPresent()
                ? "to run these steps for one instance after the other, move them into a detached"
                    + " workflow whose key has on_running: \"wait\"; beside once, this option is"
                    + " an error"
                : "to run one instance after the other, write key: … and on_running: \"wait\"; a"
                    + " schedule has overlap"));
  }

  /** Keeps only the first finding of a cause about one subject in one workflow. */
  private void add(
      DiagnosticCode code,
      Place cause,
      Reach reach,
      Reach.Task task,
      String subject,
      String message,
      String hint) {
    found.putIfAbsent(
        List.of(code, cause, cause.span.line(), reach.workflow().id(), subject),
        new Finding(code, cause, at(reach, task.span()), message, hint));
  }

  private static String lost(Option option, Reach reach, Reach.Task task) {
    return "%s of %s does not reach '%s' in workflow '%s', because "
        .formatted(
            ExpressionPrinter.shown(option.value), option.owner, task.id(), reach.workflow().id());
  }

  /** Leaves out the tasks for which the host does not matter. */
  private static List<Reach.Task> tasks(Reach reach, String name) {
    return reach.tasks().stream()
        .filter(
            it -> !name.equals(Locality.OPTION) || !TaskDescriptions.runsOnCoordinators(it.type()))
        .toList();
  }

  private static Place at(Reach reach, Span span) {
    return new Place(Kind.WORKFLOW, reach.workflow().id(), span);
  }

  private static @Nullable Option own(Reach reach, Reach.Task task, String name) {
    return option(task.undone() == null ? "the task" : "the undo", task.options(), name, reach);
  }

  private static @Nullable Option defaults(Reach reach, String name) {
    Workflow workflow = reach.workflow();
    return option("the defaults of '" + workflow.id() + "'", workflow.taskDefaults(), name, reach);
  }

  private static @Nullable Option option(String owner, Options options, String name, Reach terms) {
    Expr value = options.find(name).orElse(null);
    if (value == null || (name.equals(Locality.OPTION) && Locality.labelsOf(value).isEmpty())) {
      return null;
    }
    Stream<Expr.Entry> demands =
        value instanceof Expr.MapOf map
            ? map.entries().stream().filter(it -> it.key().equals(SchedulingOptions.KEY))
            : Locality.labelsOf(value).stream().filter(_ -> Locality.isRequired(value));
    return new Option(
        owner,
        value,
        demands.map(it -> it.key() + '=' + terms.text(it.value())).collect(Collectors.toSet()));
  }
}
