package io.distric.catalog.tasks;

import io.distric.api.TaskDemand;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Isolation;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescription.Shape;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.task.HideableTask;
import io.distric.task.api.TaskPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the task types of a workflow and their constant parameters. */
public final class TaskChecker {

  /** Prefixes of the built-in task types, which are known everywhere. */
  private static final List<String> BUILT_IN = List.of("core.", "http.", "notify.");

  private static final List<DiagnosticCode> OF_PARAMETERS =
      List.of(
          DiagnosticCode.BAD_PARAMETERS,
          DiagnosticCode.BAD_READING_TASK,
          DiagnosticCode.SECRET_ON_COORDINATOR);

  private final TaskTypes types;
  private final String file;
  private final boolean onNode;
  private final Predicate<String> isChecked;
  private final List<Diagnostic> diagnostics = new ArrayList<>();

  private TaskChecker(TaskTypes types, String file, boolean onNode, Predicate<String> isChecked) {
    this.types = types;
    this.file = file;
    this.onNode = onNode;
    this.isChecked = isChecked;
  }

  /** Checks a workflow for this node. */
  public static List<Diagnostic> check(Workflow workflow, TaskTypes types, String file) {
    return new TaskChecker(types, file, true, _ -> true).check(workflow);
  }

  /**
   * Checks a workflow without a node. The task types of workers are only known by their
   * descriptions.
   *
   * @return warnings only
   */
  public static List<Diagnostic> checkOffline(Workflow workflow, TaskTypes types, String file) {
    return new TaskChecker(types, file, false, _ -> true).check(workflow);
  }

  /** Checks only the tasks whose types workers have described. */
  static List<Diagnostic> checkDescribed(Workflow workflow, TaskTypes types) {
    Predicate<String> described =
        type -> types.described().stream().anyMatch(task -> task.type().equals(type));
    return new TaskChecker(types, "", false, described).check(workflow);
  }

  private List<Diagnostic> check(Workflow workflow) {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        task(task.type(), task.params(), task.options(), task.span());
        task.undo()
            .ifPresent(undo -> task(undo.type(), undo.params(), undo.options(), task.span()));
      }
    }
    return diagnostics.stream().flatMap(found -> unlessIntended(found, workflow)).toList();
  }

  /** A worker that is not connected yet can have the type, with other parameters. */
  private static Stream<Diagnostic> unlessIntended(Diagnostic found, Workflow workflow) {
    DiagnosticCode code = DiagnosticCode.ofCode(found.code()).orElseThrow();
    if (found.severity() != Severity.WARNING || !OF_PARAMETERS.contains(code)) {
      return Stream.of(found);
    }
    String hint = code.unlessIntended(found.hint().isEmpty() ? "correct it" : found.hint());
    return workflow.comments().intends(found.code())
        ? Stream.empty()
        : Stream.of(
            new Diagnostic(
                found.code(),
                found.severity(),
                found.message(),
                found.file(),
                found.span(),
                "",
                hint));
  }

  private void task(String type, List<Expr.Entry> params, Options options, Span span) {
    if (!isChecked.test(type)) {
      return;
    }
    Optional<TaskDescription> own =
        types.described().stream().filter(task -> task.type().equals(type)).findFirst();
    @Nullable TaskPlugin found = types.find(type);
    @Nullable TaskPlugin plugin = own.isPresent() && found instanceof HideableTask ? null : found;
    own.or(() -> TaskDescriptions.of(type).filter(known -> describes(known, plugin)))
        .ifPresent(known -> checkNames(type, known, params, span));
    if (TaskDescriptions.runsOnCoordinators(type)
        && plugin == null
        && !SecretCalls.names(params).isEmpty()) {
      report(
          TaskDescriptions.warningCode(type, DiagnosticCode.SECRET_ON_COORDINATOR),
          Severity.WARNING,
          span,
          "the built-in task %s cannot use a secret, because the cluster would store it"
              .formatted(type),
          "remove the secret; with it, the task waits for a worker with its own " + type);
    }
    if (plugin == null) {
      if (!TaskDescriptions.runsOnCoordinators(type)
          && (onNode ? !types.isOffered(type) : own.isEmpty() && isUnknownOffline(type))) {
        unknown(type, span);
      }
      return;
    }
    if (plugin instanceof HideableTask) {
      checkIsolation(type, options, span);
    }
    // A worker can have a type of its own with this name, and with other parameters.
    boolean certain = onNode && !(plugin instanceof HideableTask) && !isPackaged(type);
    Severity severity = certain ? Severity.ERROR : Severity.WARNING;
    DiagnosticCode code =
        plugin instanceof HideableTask
            ? TaskDescriptions.warningCode(type, DiagnosticCode.BAD_PARAMETERS)
            : DiagnosticCode.BAD_PARAMETERS;
    for (String fault : faults(plugin, ConstantParams.of(params))) {
      report(code, severity, span, type + ": " + fault, "");
    }
  }

  /** The language warns of the other built-in tasks. It cannot know who provides an addition. */
  private void checkIsolation(String type, Options options, Span span) {
    if (TaskDescriptions.isAddition(type) && Isolation.isWanted(options).orElse(false)) {
      report(
          TaskDescriptions.warningCode(type, DiagnosticCode.WITHOUT_EFFECT),
          Severity.WARNING,
          span,
          "the options 'isolation' and 'limits' have no effect on the built-in task " + type,
          "remove them; only plugins run in processes of their own");
    }
  }

  /** Other names than built-in ones can only be judged if a node has named the types of workers. */
  private boolean isUnknownOffline(String type) {
    return BUILT_IN.stream().anyMatch(type::startsWith)
        || (!types.described().isEmpty() && TaskDescriptions.of(type).isEmpty());
  }

  private static boolean isPackaged(String type) {
    return TaskDescriptions.types(TaskDescription.Origin.PACKAGE).contains(type);
  }

  /** Returns false if a plugin of the user has taken the name of a built-in task. */
  private static boolean describes(TaskDescription known, @Nullable TaskPlugin plugin) {
    return !known.origin().isHideable()
        || isPackaged(known.type())
        || plugin == null
        || plugin instanceof HideableTask;
  }

  private static List<String> faults(TaskPlugin plugin, Map<String, Object> constants) {
    try {
      return plugin.validate(constants);
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      return List.of("its method validate threw " + e);
    }
  }

  private void unknown(String type, Span span) {
    report(
        DiagnosticCode.UNKNOWN_TASK_TYPE,
        Severity.WARNING,
        span,
        (onNode ? "no worker offers the task type '%s'" : "no task type '%s' is known")
            .formatted(type),
        Suggestion.nearest(
                type,
                Stream.concat(TaskDescriptions.ALL.stream(), types.described().stream())
                    .map(TaskDescription::type)
                    .filter(name -> !name.equals(type))
                    .toList())
            .map(FixHint.MEANT::of)
            .orElse("its tasks wait until a worker supports it"));
  }

  private void checkNames(String type, TaskDescription known, List<Expr.Entry> params, Span span) {
    DiagnosticCode code =
        known.origin() == TaskDescription.Origin.WORKER
            ? DiagnosticCode.BAD_PARAMETERS
            : TaskDescriptions.warningCode(type, DiagnosticCode.BAD_PARAMETERS);
    for (Expr.Entry param : params) {
      known.parameter(param.key()).ifPresent(it -> checkShape(code, type, it, param.value()));
      if (known.others().isEmpty() && !known.names().contains(param.key())) {
        report(
            code,
            Severity.WARNING,
            param.value().span(),
            "%s has no parameter '%s'".formatted(type, param.key()),
            param.key().equals(FailIf.OPTION)
                ? "it is an option: move it into with { … } after the parameters"
                : Suggestion.hint(param.key(), known.names()));
      }
    }
    for (TaskDescription.Parameter parameter : known.parameters()) {
      String name = parameter.name();
      boolean replaced =
          name.equals("url")
              && known.origin() != TaskDescription.Origin.WORKER
              && TaskConnection.of(type, params).isPresent();
      if (parameter.isRequired()
          && !replaced
          && params.stream().noneMatch(param -> param.key().equals(name))) {
        report(
            code,
            Severity.WARNING,
            span,
            "%s needs the parameter '%s'".formatted(type, name),
            "without it the task fails");
      }
    }
  }

  private void checkShape(
      DiagnosticCode code, String type, TaskDescription.Parameter parameter, Expr value) {
    Shape found = Shape.valueOf(TaskDemand.shapeOf(value).name());
    if (found != Shape.ANY && parameter.shape() != Shape.ANY && found != parameter.shape()) {
      report(
          code,
          Severity.WARNING,
          value.span(),
          "the parameter '%s' of %s must be a %s, but is a %s"
              .formatted(parameter.name(), type, word(parameter.shape()), word(found)),
          "");
    }
  }

  private static String word(Shape shape) {
    return shape.name().toLowerCase(Locale.ROOT);
  }

  private void report(
      DiagnosticCode code, Severity severity, Span span, String message, String hint) {
    diagnostics.add(new Diagnostic(code.code(), severity, message, file, span, "", hint));
  }
}
