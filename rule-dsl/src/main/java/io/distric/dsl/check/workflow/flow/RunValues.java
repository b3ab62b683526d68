package io.distric.dsl.check.workflow.flow;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.Inspection;
import io.distric.dsl.expand.Inspection.Use;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Confined to one thread. The outcomes and values of the run that a {@link RunSearch} is trying.
 * Each is chosen when a check first reads it. A loop has at most one element or round.
 */
final class RunValues {

  /** Maximum number of further expressions that one evaluation follows, such as those of echoes. */
  private static final int NESTED_MAX = 32;

  private static final int VALUE_BYTES_MAX = 64 * 1024;
  private static final Segment RESULT = new Segment.Name("result");

  private final Flow flow;
  private final Samples samples;
  private final Map<String, Expr> constants = new HashMap<>();
  private final IdentityHashMap<Expr, Prepared> prepared = new IdentityHashMap<>();
  private Backtracking search = new Backtracking();
  private int nested;

  /** An expression whose paths are replaced by generated names. */
  private record Prepared(
      Use use, Inspection code, Map<String, Function<FlowStep, Value>> names, boolean hasCall) {}

  RunValues(Flow flow, Samples samples) {
    this.flow = flow;
    this.samples = samples;
    flow.workflow.constants().forEach(it -> constants.put(it.key(), it.value()));
  }

  /** Forgets all choices. */
  Backtracking restart() {
    search = new Backtracking();
    return search;
  }

  void approximate() {
    search.approximate();
  }

  Outcome outcome(FlowStep step) {
    return outcome(flow.subjects.of(step).getFirst());
  }

  Outcome outcome(Subject subject) {
    List<Outcome> all = subject.outcomes;
    if (subject.isStep() || subject.step == null) {
      return search.choose(subject, all);
    }
    return outcome(subject.step).hasResult()
        ? search.choose(subject, all.subList(0, all.size() - 1))
        : all.getLast();
  }

  /** Returns whether all loops and waits around a step have started it, as a later step sees it. */
  boolean isEntered(FlowStep step, FlowStep later) {
    return step.owners().reversed().stream()
        .allMatch(it -> it.contains(later) || (outcome(it).kind() != Kind.SKIPPED && hasRound(it)));
  }

  boolean hasRound(FlowStep owner) {
    if (!(owner.source instanceof Step.Foreach loop)) {
      return true;
    }
    approximate();
    if (evaluate(owner, loop.in(), Use.INNER_CONDITIONS) instanceof Value.Items(var elements)) {
      return !elements.isEmpty();
    }
    search.reject();
    return false;
  }

  /** Evaluates an expression, and fails the check if {@code strict_values} would fail the step. */
  Value evaluate(FlowStep reader, Expr expr, Use use) {
    if (nested > NESTED_MAX) {
      return unknown();
    }
    boolean outermost = nested++ == 0;
    try {
      Prepared ready = prepare(expr, use);
      if (ready.hasCall) {
        approximate();
      }
      Scope scope = name -> ready.names.getOrDefault(name, _ -> unknown()).apply(reader);
      Inspection.Result result =
          ValueBudget.call(VALUE_BYTES_MAX, () -> ready.code.evaluate(scope));
      if (flow.subjects.strict && !result.faults().isEmpty()) {
        search.reject();
      }
      return result.value();
    } catch (ValueTooLargeException _) {
      return unknown();
    } finally {
      nested = outermost ? 0 : nested;
    }
  }

  private Prepared prepare(Expr expr, Use use) {
    Prepared ready = prepared.get(expr);
    if (ready == null || ready.use != use) {
      Map<String, Function<FlowStep, Value>> names = new HashMap<>();
      // A test for presence excuses a fault by the text of its path.
      Inspection code = new Inspection(rename(expr, false, names), use, RunValues::originalText);
      boolean hasCall = SubExpressions.deep(expr).stream().anyMatch(Expr.Call.class::isInstance);
      ready = new Prepared(use, code, names, hasCall);
      prepared.put(expr, ready);
    }
    return ready;
  }

  private static String originalText(Expr renamed) {
    return renamed instanceof Expr.Path path
        ? path.head().substring(path.head().indexOf(' ') + 1)
        : ExpressionPrinter.print(renamed);
  }

  private Expr rename(
      Expr expr, boolean onlyPresence, Map<String, Function<FlowStep, Value>> names) {
    String text = expr instanceof Expr.Path ? ExpressionPrinter.print(expr) : "call";
    String name = names.size() + " " + text;
    switch (expr) {
      case Expr.Path path -> names.put(name, reader -> read(reader, path, onlyPresence));
      case Expr.Call(var function, _, _) when function.equals("clock") || function.equals("now") ->
          names.put(name, _ -> Samples.NOW);
      case Expr.Call(var function, _, _) when function.equals("secret") ->
          names.put(name, _ -> Samples.TEXT);
      case Expr.Call(var function, _, _) when function.equals("today") ->
          names.put(name, _ -> unknown());
      default -> {
        boolean isPresence = expr instanceof Expr.Is test && test.state() != Expr.Presence.NULL;
        return ExpressionRewriter.parts(expr, it -> rename(it, isPresence, names));
      }
    }
    return new Expr.Path(List.of(new Segment.Name(name)), expr.span());
  }

  private Value read(FlowStep reader, Expr.Path path, boolean onlyPresence) {
    Value constant = flow.subjects.evaluation(reader, null).value(path).value();
    if (constant != null) {
      return constant;
    }
    FlowStep step = flow.subjects.stepNamed(reader, path.head());
    Expr computed = constants.get(path.head());
    if (step == null && computed != null && !reader.hasElement(path.head())) {
      approximate();
      return path.segments().size() == 1
          ? evaluate(reader, computed, Use.INNER_CONDITIONS)
          : unknown();
    }
    if (step == null || step.contains(reader) || step.equals(reader)) {
      return read(flow.subjects.readBy(reader, path), path, onlyPresence);
    }
    if (!Subjects.isKnown(step, reader)) {
      approximate();
      if (!reader.contains(step) && (!reader.follows(step) || isCutShort(step, reader))) {
        return unknown();
      }
      if (!isEntered(step, reader)) {
        return MISSING;
      }
    }
    return read(flow.subjects.of(step), path, onlyPresence);
  }

  private Value read(List<Subject> subjects, Expr.Path path, boolean onlyPresence) {
    boolean exists = false;
    for (Subject subject : subjects) {
      if (subject.contains(path)) {
        Guess guess = outcome(subject).valueOf(path);
        if (guess.value() != null) {
          return guess.value();
        }
        exists |= !guess.canBeMissing();
        if (!guess.canBeNull()) {
          return onlyPresence ? Samples.OBJECT : present(sample(path.segments()), false);
        }
      } else if (Subject.overlaps(path, subject.path)) {
        // A result that has a field exists.
        Kind kind = outcome(subject).kind();
        exists |= kind != Kind.MISSING && kind != Kind.NO_RESULT;
      }
    }
    if (exists && onlyPresence) {
      return Samples.OBJECT;
    }
    FlowStep step = subjects.isEmpty() ? null : subjects.getFirst().step;
    Value value = step == null ? sample(path.segments()) : partOfStep(step, path.segments());
    return exists ? present(value, true) : value;
  }

  private boolean isCutShort(FlowStep step, FlowStep reader) {
    return step.owners().stream()
        .filter(it -> !it.contains(reader))
        .anyMatch(it -> isCutShort(it, outcome(it)));
  }

  /** Returns whether a loop or wait has an outcome only if some steps in it do not complete. */
  static boolean isCutShort(FlowStep owner, Outcome outcome) {
    return owner.source instanceof Step.Wait wait
        ? wait.block().filter(Step.Block::endsWait).isPresent()
            && (outcome.kind() == Kind.SIGNAL || outcome.isFailure())
        : owner.source instanceof Step.Foreach && outcome.isFailure();
  }

  private Value partOfStep(FlowStep step, List<Segment> path) {
    approximate();
    if (path.size() < 2 || !path.get(1).equals(RESULT)) {
      return path.contains(new Segment.Name(WorkflowConstants.EFFECT_STANDS))
          ? unknown()
          : sample(path);
    }
    if (step.isSwitch() || outcome(step).kind() == Kind.STEPS_ENDED) {
      return unknown();
    }
    if (path.size() == 2) {
      return present(sample(path), false);
    }
    if (step.source instanceof Step.Task task && task.type().equals("core.echo")) {
      return task.params().stream()
          .filter(it -> path.size() == 3 && path.getLast().equals(new Segment.Name(it.key())))
          .findFirst()
          .map(it -> evaluate(step, it.value(), Use.INNER_CONDITIONS))
          .orElseGet(this::unknown);
    }
    boolean isLoop = step.source instanceof Step.Foreach || step.source instanceof Step.Repeat;
    return isLoop ? unknown() : sample(path);
  }

  private Value sample(List<Segment> path) {
    approximate();
    Value value = Samples.OBJECT;
    for (int length = 1; length <= path.size(); length++) {
      if (!(value instanceof Value.Fields
          || (value instanceof Value.Items(var elements) && !elements.isEmpty()))) {
        return MISSING;
      }
      List<Segment> part = path.subList(0, length);
      List<Value> options = samples.of(part);
      value = options.isEmpty() ? Samples.OBJECT : search.choose(part, options);
    }
    return value;
  }

  private Value present(Value value, boolean canBeNull) {
    return value == MISSING || (!canBeNull && value == Value.Null.NULL) ? unknown() : value;
  }

  /** Gives up the current choices, without a proof that they are impossible. */
  private Value unknown() {
    approximate();
    search.reject();
    return MISSING;
  }
}
