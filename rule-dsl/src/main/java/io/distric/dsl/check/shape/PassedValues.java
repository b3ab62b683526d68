package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.workflow.SignalChecker;
import io.distric.dsl.match.message.AnswerFields;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns of inputs and payloads that the workflow which gets them cannot use. */
record PassedValues(ShapeInference shapes, CatalogShapes catalog, ShapeWarnings warnings) {

  /** Times in deeper lists and maps are not followed into a workflow. */
  private static final int DEPTH_MAX = 3;

  /** The parameters of a batch become an element of its only input. */
  void toWorkflow(Effect.Run run) {
    Expr items = new Expr.ListOf(List.of(new Expr.MapOf(run.params(), run.span())), run.span());
    boolean isBatch = run.options().find(StartOptions.BATCH).isPresent();
    toWorkflow(
        run.workflow(),
        isBatch ? List.of(new Expr.Entry(StartOptions.ITEMS, items)) : run.params());
  }

  void toWorkflow(String id, List<Expr.Entry> params) {
    Workflow workflow = catalog.declared().workflow(id).orElse(null);
    if (workflow == null || warnings.file().isEmpty()) {
      return;
    }
    if (workflow.inputs().isEmpty()) {
      checkTimes(workflow, params);
      return;
    }
    TypeFit fit =
        new TypeFit(shapes, warnings, DiagnosticCode.WRONG_INPUT, "input", "workflow '" + id + "'");
    for (Expr.Entry param : params) {
      workflow.inputs().stream()
          .filter(input -> input.name().equals(param.key()))
          .forEach(input -> fit.check(param.value(), input.type(), input.name()));
    }
  }

  /** Checks a payload if all waits for its signal declare the same fields. */
  void toWaits(Effect.Signal signal) {
    List<Step.Wait> waits =
        catalog.declared().workflow(signal.workflow()).stream()
            .flatMap(workflow -> SignalChecker.waits(workflow, catalog.declared()))
            .filter(wait -> wait.signals().contains(signal.name()))
            .toList();
    List<List<Schema.Field>> payloads =
        waits.stream()
            .map(AnswerFields::of)
            .map(fields -> fields.forAnswer(signal.name(), name -> isFalse(signal, name)))
            .distinct()
            .toList();
    if (payloads.size() == 1) {
      String receiver = "signal '" + signal.name() + "'";
      new TypeFit(shapes, warnings, DiagnosticCode.WRONG_PAYLOAD, "field", receiver)
          .check(
              new Expr.MapOf(signal.payload(), signal.span()),
              new Schema.Type.ObjectType(payloads.getFirst()),
              "");
    }
    for (Expr.Entry entry : signal.payload()) {
      if (!waits.isEmpty() && waits.stream().allMatch(it -> refuses(it.answer(), entry.key()))) {
        warnings.warn(
            DiagnosticCode.WRONG_PAYLOAD,
            entry.value(),
            "the approval '%s' refuses the undeclared field '%s'"
                .formatted(waits.getFirst().id(), entry.key()),
            "leave it out, or " + ShapeParts.declaring(entry.key()));
      }
    }
  }

  private static boolean refuses(Step.Answer answer, String field) {
    return answer.isApproval()
        && answer.payload().stream().noneMatch(it -> it.name().equals(field));
  }

  private static boolean isFalse(Effect.Signal signal, String field) {
    return signal.payload().stream()
        .filter(entry -> entry.key().equals(field))
        .anyMatch(
            entry ->
                entry.value() instanceof Expr.Literal literal
                    && literal.value().equals(Value.Bool.of(false)));
  }

  /** Checks the workflow once more, with the texts that it gets in place of times and durations. */
  private void checkTimes(Workflow workflow, List<Expr.Entry> params) {
    Map<String, ValueShape> times = new LinkedHashMap<>();
    for (Expr.Entry param : params) {
      untyped(shapes.of(param.value()), 0).ifPresent(it -> times.put(param.key(), it));
    }
    if (times.isEmpty()) {
      return;
    }
    Set<String> known =
        catalog.warningsWith(workflow, Map.of()).stream()
            .map(PassedValues::place)
            .collect(Collectors.toSet());
    List<Expr.Entry> passed = params.stream().filter(it -> times.containsKey(it.key())).toList();
    catalog.warningsWith(workflow, times).stream()
        .filter(found -> !known.contains(place(found)))
        .findFirst()
        .ifPresent(found -> warnOfText(workflow, passed, found.message()));
  }

  private static String place(Diagnostic found) {
    return ShapeWarnings.place(found.file(), found.span());
  }

  private void warnOfText(Workflow workflow, List<Expr.Entry> times, String effect) {
    Expr.Entry param =
        times.stream()
            .filter(it -> effect.contains("input." + it.key()))
            .findFirst()
            .orElse(times.getFirst());
    warnings.warn(
        DiagnosticCode.TIME_AS_TEXT,
        param.value(),
        "workflow '%s' declares no inputs, so it gets times and durations as texts: %s"
            .formatted(workflow.id(), effect),
        "declare the inputs of the workflow, as in input { due: timestamp, pause: duration }");
  }

  /** The shape of a value as JSON without a type; empty if it contains no time and no duration. */
  private static Optional<ValueShape> untyped(ValueShape shape, int depth) {
    Kind kind = shape.asOperand().kind();
    if (kind.isTemporal() || shape instanceof ValueShape.Untyped) {
      return Optional.of(kind.isTemporal() ? new ValueShape.Untyped(kind) : shape);
    }
    if (depth < DEPTH_MAX && kind == Kind.LIST) {
      return untyped(shape.elements(), depth + 1).map(it -> new ValueShape.Items(it, true));
    }
    Map<String, ValueShape> known = new LinkedHashMap<>();
    if (depth < DEPTH_MAX && shape instanceof ValueShape.Fields map) {
      map.known()
          .forEach((name, field) -> untyped(field, depth + 1).ifPresent(it -> known.put(name, it)));
    }
    return known.isEmpty()
        ? Optional.empty()
        : Optional.of(StepShapes.fields(known, ValueShape.Others.ANY));
  }
}
