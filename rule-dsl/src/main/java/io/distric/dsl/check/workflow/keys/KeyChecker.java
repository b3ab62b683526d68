package io.distric.dsl.check.workflow.keys;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.SignalChecker;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Warns of keys and labels that do not tell instances or effects apart, and of signals that miss
 * their instance. For {@link #check}, the model must have no errors.
 */
public record KeyChecker(
    Model model, DeclaredNames declared, Rule rule, ItemDiagnostics diagnostics) {

  public static void check(
      Model model,
      List<Rule> rules,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    for (Rule rule : rules) {
      ItemDiagnostics own = diagnostics.apply(DeclarationKind.RULE, rule.id());
      if (own.showsWarnings()) {
        rule.effects().forEach(new KeyChecker(model, declared, rule, own)::check);
      }
    }
    for (Workflow workflow : model.workflows()) {
      ItemDiagnostics own = diagnostics.apply(DeclarationKind.WORKFLOW, workflow.id());
      ConstantKeys keys = new ConstantKeys(own);
      workflow.key().ifPresent(keys::key);
      workflow.labels().forEach(label -> keys.label(label, inputs(workflow)));
      workflow.taskDefaults().idempotencyKey().ifPresent(key -> warnOfDefault(key, own));
      new SharedKeys(own).check(workflow);
    }
    for (Schedule schedule : model.schedules()) {
      ConstantKeys keys =
          new ConstantKeys(diagnostics.apply(DeclarationKind.SCHEDULE, schedule.id()));
      schedule.options().idempotencyKey().ifPresent(keys::idempotencyKey);
    }
  }

  /** Reports the keys that are taken for one instance, although they can have several. */
  public static void checkSecondStarts(
      Model model,
      List<Rule> rules,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    SecondStarts starts = new SecondStarts(declared::workflow);
    LateSignals signals =
        new LateSignals(declared::workflow, it -> SignalChecker.waits(it, declared));
    for (Rule rule : rules) {
      ItemDiagnostics own = diagnostics.apply(DeclarationKind.RULE, rule.id());
      report(starts.of(rule), own);
      report(signals.of(rule), own);
    }
    for (Workflow workflow : model.workflows()) {
      report(starts.of(workflow), diagnostics.apply(DeclarationKind.WORKFLOW, workflow.id()));
    }
    for (Schedule schedule : model.schedules()) {
      report(starts.of(schedule), diagnostics.apply(DeclarationKind.SCHEDULE, schedule.id()));
    }
  }

  private static void report(List<KeyFault> faults, ItemDiagnostics diagnostics) {
    for (KeyFault fault : faults) {
      switch (fault.weight()) {
        case ERROR -> diagnostics.error(fault.code(), fault.span(), fault.message(), fault.hint());
        case MISTAKE ->
            diagnostics.warning(fault.code(), fault.span(), fault.message(), fault.hint());
        case DOUBT -> diagnostics.doubt(fault.code(), fault.span(), fault.message(), fault.hint());
      }
    }
  }

  /** The inputs that a workflow declares, and the fields of its input that it reads. */
  private static List<String> inputs(Workflow workflow) {
    List<String> names = new ArrayList<>();
    workflow.inputs().forEach(field -> names.add(field.name()));
    for (Expr expr : WorkflowConstants.expressions(workflow)) {
      for (Expr.Path path : ReadPaths.of(expr)) {
        if (path.head().equals("input")) {
          names.add(ExpressionPrinter.print(path).replaceFirst("^input\\.", ""));
        }
      }
    }
    return names;
  }

  private static void warnOfDefault(Expr key, ItemDiagnostics diagnostics) {
    diagnostics.doubt(
        DiagnosticCode.WITHOUT_EFFECT,
        key.span(),
        "idempotency_key has no effect in defaults, so the tasks get their default keys",
        FixHint.REMOVE.of(
            ", or write it in 'with' of each task that needs it, or of the rule's 'run'"));
  }

  private void check(Effect effect) {
    if (effect instanceof Effect.Run run) {
      ConstantKeys keys = new ConstantKeys(diagnostics);
      run.options().find(StartOptions.KEY).ifPresent(keys::key);
      run.options().idempotencyKey().ifPresent(keys::idempotencyKey);
    } else if (effect instanceof Effect.Signal signal) {
      checkSelection(signal.workflow(), signal.key(), signal.labels());
      checkKeep(signal);
    } else if (effect instanceof Effect.StartingSignal(var signal, _)) {
      checkSelection(signal.workflow(), signal.key(), signal.labels());
    } else if (effect instanceof Effect.Cancel cancel) {
      checkSelection(cancel.workflow(), cancel.key(), cancel.labels());
    }
  }

  private void checkSelection(String workflow, Optional<Expr> key, List<Expr.Entry> labels) {
    ConstantKeys keys = new ConstantKeys(diagnostics);
    key.ifPresent(keys::key);
    key.ifPresent(given -> checkForm(workflow, given));
    labels.forEach(label -> keys.label(label, fields()));
  }

  /** The fields of the message that the rule is known to have. */
  private List<String> fields() {
    List<String> names = new ArrayList<>();
    ReadPaths.of(rule).forEach(path -> names.add(ExpressionPrinter.print(path)));
    for (Schema.Field field :
        rule.on().flatMap(declared::schema).map(Schema::fields).orElse(List.of())) {
      names.add(field.name());
    }
    return names;
  }

  private void checkForm(String id, Expr key) {
    Expr own = declared.workflow(id).flatMap(Workflow::key).orElse(null);
    if (own != null && differ(own, key) && startKeys(id).stream().allMatch(it -> differ(it, key))) {
      diagnostics.doubt(
          DiagnosticCode.OTHER_KEY_FORM,
          key.span(),
          "the key is %s, but workflow '%s' has keys of the form %s"
              .formatted(ExpressionPrinter.shown(key), id, ExpressionPrinter.shown(own)),
          sameForm(own, key));
    }
  }

  /** Puts the text of a declared key around the value of a signal, if each has only one value. */
  private static String sameForm(Expr declared, Expr key) {
    List<Expr> values = values(key);
    if (values.size() != 1 || values(declared).size() != 1) {
      return "put the same text around the value";
    }
    List<Expr> parts =
        SubExpressions.of(declared).stream()
            .map(it -> it instanceof Expr.Literal ? it : values.getFirst())
            .toList();
    return FixHint.INSTEAD.of(ExpressionPrinter.print(new Expr.Template(parts, key.span())));
  }

  private static List<Expr> values(Expr key) {
    return key instanceof Expr.Template(var parts, _)
        ? parts.stream().filter(it -> !(it instanceof Expr.Literal)).toList()
        : List.of(key);
  }

  /** Returns the keys that rules give in place of the declared one. */
  private List<Expr> startKeys(String id) {
    List<Expr> keys = new ArrayList<>();
    for (Rule each : model.rules()) {
      for (Effect effect : each.effects()) {
        if (effect instanceof Effect.Run run && run.workflow().equals(id)) {
          run.options().find(StartOptions.KEY).ifPresent(keys::add);
        }
      }
    }
    return keys;
  }

  /** A declared key that is only a value can have any form. */
  private boolean differ(Expr ofStart, Expr ofSignal) {
    boolean isField =
        ofSignal instanceof Expr.Path path
            && declared.constant(path.head()).isEmpty()
            && rule.lets().stream().noneMatch(let -> let.key().equals(path.head()));
    String prefix = prefix(ofStart);
    return !prefix.isEmpty()
        && (isField || ofSignal instanceof Expr.Template)
        && !prefix(ofSignal).startsWith(prefix);
  }

  private static String prefix(Expr key) {
    return key instanceof Expr.Template(var parts, _)
            && parts.getFirst() instanceof Expr.Literal(Value.Text(var text), _)
        ? text
        : "";
  }

  /** A signal matters for a failed instance if it stops steps, which a retry would continue. */
  private void checkKeep(Effect.Signal signal) {
    if (!signal.drop()
        || signal.key().isEmpty()
        || signal.keep().isPresent()
        || signal.computedKeep().isPresent()) {
      return;
    }
    declared.workflow(signal.workflow()).stream()
        .flatMap(workflow -> SignalChecker.waits(workflow, declared))
        .filter(wait -> wait.signals().contains(signal.name()) && !wait.answer().isApproval())
        .filter(wait -> wait.inside().stream().anyMatch(KeyChecker::canFail))
        .findFirst()
        .ifPresent(
            wait ->
                diagnostics.doubt(
                    DiagnosticCode.SIGNAL_NOT_KEPT,
                    signal.span(),
                    "an instance of '%s' that has failed misses the signal '%s', and a retry goes on with the steps of '%s'"
                        .formatted(signal.workflow(), signal.name(), wait.id()),
                    "remove drop, or add keep with the time that a repair can take, as in keep:"
                        + " 3d"));
  }

  private static boolean canFail(List<Step> steps) {
    return Step.all(steps).stream()
        .filter(it -> it instanceof Step.Task || WorkflowCalls.startedBy(it).isPresent())
        .anyMatch(it -> !it.optional());
  }
}
