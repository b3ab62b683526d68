package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Knows the fields, the codes and the steps that the errors of a workflow can have. Tasks of users
 * can add fields and codes, so with them only similar names cause a warning.
 */
record ErrorShapes(Workflow workflow, CatalogShapes catalog, ShapeWarnings warnings) {

  private static final ValueShape TEXT = ValueShape.of(Kind.TEXT);
  private static final String ERROR = "error";
  private static final String CODE = "code";
  private static final String TASK = "task";
  private static final String CORE_FAIL = "core.fail";

  /** The codes that are no {@link TaskError}: those of the engine, and two of HTTP tasks. */
  private static final List<String> OTHER_CODES =
      List.of(
          "already_running",
          "cancelled",
          "carry_invalid",
          "compensation_failed",
          "deadline",
          "foreach_no_list",
          "foreach_other_list",
          "foreach_too_long",
          "input_differs",
          "input_invalid",
          "internal",
          "interrupted",
          "key_missing",
          "no_room",
          "not_started",
          "not_undone",
          "option_invalid",
          "repeat_max",
          "result_missing",
          "step_failed",
          "too_many_effects",
          "unknown",
          "value_invalid",
          "value_too_large",
          "wait_no_time",
          "show_too_large",
          "workflow_invalid",
          "workflow_missing",
          "wrong_partition",
          FailIf.BAD_RESULT,
          FailIf.REFUSED,
          "http_3xx",
          "unexpected_status");

  /** The shape of {@code error}. */
  ValueShape ofWorkflow() {
    return shape(Step.all(workflow.steps()), Map.of(TASK, TEXT));
  }

  /** The shape of {@code STEP.error}. */
  ValueShape of(Step step) {
    return shape(Step.all(List.of(step)), Map.of());
  }

  private ValueShape shape(List<Step> failing, Map<String, ValueShape> more) {
    Map<String, ValueShape> known = new HashMap<>(more);
    known.put(CODE, TEXT);
    known.put("message", TEXT);
    if (failing.stream().anyMatch(this::isHttp)) {
      known.put("status", ValueShape.Unknown.DATA);
      known.put("body", ValueShape.Unknown.DATA);
    }
    boolean isClosed = failing.stream().allMatch(this::hasKnownErrors);
    return StepShapes.fields(
        known, isClosed ? ValueShape.Others.UNEXPECTED : ValueShape.Others.RARE);
  }

  private boolean isHttp(Step step) {
    return step instanceof Step.Task task
        && (task.type().startsWith("http.") || task.type().startsWith("notify."))
        && catalog.isBuiltIn(task.type());
  }

  private boolean hasKnownErrors(Step step) {
    if (step instanceof Step.Task task) {
      return isHttp(task) || (task.type().startsWith("core.") && catalog.isBuiltIn(task.type()));
    }
    return !(step instanceof Step.Child);
  }

  /**
   * Checks a text with which a path is compared.
   *
   * @param step the step with which the path begins, or null
   */
  void compare(Expr.Path path, @Nullable Step step, Expr at, String text) {
    List<Expr.Segment> read = path.segments();
    if (read.equals(names(ERROR, TASK))) {
      checkStep(at, text);
    } else if (read.equals(names(ERROR, CODE))) {
      checkCode(Step.all(workflow.steps()), at, text, ERROR);
    } else if (step != null && read.equals(names(step.id(), ERROR, CODE))) {
      checkCode(Step.all(List.of(step)), at, text, step.id() + "." + ERROR);
    }
  }

  private static List<Expr.Segment> names(String... names) {
    return List.of(names).stream().<Expr.Segment>map(Expr.Segment.Name::new).toList();
  }

  private void checkStep(Expr at, String id) {
    Map<String, String> shown = new HashMap<>();
    addSteps(workflow.steps(), shown);
    shown.remove("");
    if (!id.equals(shown.get(id))) {
      String hint =
          shown.containsKey(id)
              ? "error.task names the outer step; write \"%s\"".formatted(shown.get(id))
              : Suggestion.hint(id, new TreeSet<>(shown.values()));
      warn(DiagnosticCode.NEVER_FITS, at, "error.task is never \"" + id + "\"", hint);
    }
  }

  /** Adds for each step the id under which {@code error.task} shows its failure. */
  private static void addSteps(List<Step> steps, Map<String, String> shown) {
    for (Step step : steps) {
      shown.put(step.id(), step.id());
      if (step instanceof Step.Task task) {
        task.undo().ifPresent(undo -> shown.put(undo.id(), undo.id()));
      }
      String outer = step instanceof Step.Wait ? Step.Block.id(step.id()) : step.id();
      for (List<Step> inside : step.inside()) {
        if (step instanceof Step.Switch || step instanceof Control) {
          addSteps(inside, shown);
        } else {
          shown.put(outer, outer);
          Step.all(inside).forEach(inner -> shown.put(inner.id(), outer));
        }
      }
    }
  }

  private void checkCode(List<Step> failing, Expr at, String code, String error) {
    List<Expr> own = ownCodes(failing);
    Set<String> known = new TreeSet<>(OTHER_CODES);
    TaskError.codes().forEach(it -> known.add(TaskError.general(it)));
    boolean isClosed = failing.stream().allMatch(this::hasKnownErrors);
    for (Expr each : own) {
      if (each instanceof Expr.Literal(Value.Text(var text), _)) {
        known.add(text);
      } else {
        isClosed = false;
      }
    }
    if (known.contains(code)) {
      return;
    }
    String message = "%s.code is never \"%s\"".formatted(error, code);
    String general = TaskError.general(code);
    if (!general.equals(code) && failing.stream().anyMatch(this::isHttp)) {
      warn(
          DiagnosticCode.UNKNOWN_ERROR,
          at,
          message + ", because HTTP tasks show \"" + general + "\"",
          code.startsWith("http_")
              ? "write %s.status == %s".formatted(error, code.substring("http_".length()))
              : "write \"" + general + "\"");
    } else if (isClosed || (general.equals(code) && isMisspelt(code, known))) {
      warn(DiagnosticCode.UNKNOWN_ERROR, at, message, Suggestion.hint(code, known));
    }
  }

  /** A short code of a user, such as "input", is no misspelling of a longer one. */
  private static boolean isMisspelt(String code, Set<String> known) {
    return Suggestion.nearest(code, known)
        .filter(near -> Math.abs(near.length() - code.length()) <= 1)
        .isPresent();
  }

  /** Returns the codes with which steps fail on purpose. */
  private static List<Expr> ownCodes(List<Step> steps) {
    List<Expr> codes = new ArrayList<>();
    for (Step step : steps) {
      if (step instanceof Step.Fail fail) {
        codes.add(fail.code());
      } else if (step instanceof Step.Task task && task.type().equals(CORE_FAIL)) {
        TaskConnection.find(task.params(), CODE).ifPresent(codes::add);
      }
    }
    return codes;
  }

  private void warn(DiagnosticCode code, Expr at, String message, String hint) {
    warnings.warn(code, at, message, code.unlessIntended(hint));
  }
}
