package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.order.Unnamed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps that take notice of one outcome of a step or field. */
final class Reactions {

  /** Steps whose conditions lack a value because of the outcome, and do not provide for this. */
  final List<FlowStep> undecided = new ArrayList<>();

  private final Flow flow;
  private final Outcome outcome;

  /** Steps that are written for the outcome, or get it as a parameter, and the steps in them. */
  private final BitSet informed = new BitSet();

  /** The informed steps whose followers can rely on them. */
  private final BitSet informing = new BitSet();

  /** The informed tasks that only tell of the outcome, and do not change what follows. */
  private final BitSet notices = new BitSet();

  private boolean read;

  Reactions(Flow flow, Reads reads, Outcome outcome) {
    this.flow = flow;
    this.outcome = outcome;
    for (Reads.Read each : reads.of(outcome.subject().path.getFirst())) {
      add(each, reads);
    }
    // The result of a loop contains the results of its steps.
    FlowStep step = outcome.subject().step;
    for (FlowStep loop = step == null ? null : step.owner; loop != null; loop = loop.owner) {
      if (!(loop.source instanceof Step.Wait)) {
        reads.of(loop.id()).forEach(each -> inform(each.step(), true));
      }
    }
    if (hasNotice()) {
      // A wait after a notice asks again.
      flow.steps.stream()
          .filter(it -> it.source instanceof Step.Wait wait && !wait.signals().isEmpty())
          .filter(this::followsNotice)
          .forEach(it -> inform(it, true));
    }
  }

  /** Returns whether any expression of the workflow can tell the outcome from others. */
  boolean isRead() {
    return read;
  }

  /** Returns whether the author has provided for the outcome on the way to a step. */
  boolean informs(FlowStep step) {
    return informed.get(step.index) || informing.intersects(step.before);
  }

  boolean hasNotice() {
    return !notices.isEmpty();
  }

  boolean followsNotice(FlowStep step) {
    return notices.intersects(step.before);
  }

  /** Returns whether a step that is written for the outcome fails the workflow. */
  boolean failsWorkflow() {
    return informed.stream()
        .anyMatch(index -> flow.order.steps.get(index).source instanceof Step.Fail);
  }

  private void add(Reads.Read each, Reads reads) {
    FlowStep step = each.step();
    boolean isHandler = step != null && step.isUnnamed() && !Unnamed.IF.marks(step.source);
    if ((isHandler && !outcome.isFailure()) || (outcome.isAnswer() && !each.seesValue())) {
      return;
    }
    if (step != null && each.decides()) {
      addTest(step, each.path(), reads);
    } else if (shows(each.path())) {
      inform(step, step != null && !reads.of(step.id()).isEmpty());
    } else {
      read |= outcome.isFailure();
    }
  }

  private void addTest(FlowStep step, Expr.Path path, Reads reads) {
    Evaluation evaluation = flow.subjects.evaluation(step, outcome);
    boolean lacksValue = evaluation.value(path).equals(Guess.MISSING);
    if (!shows(path) && !lacksValue) {
      return;
    }
    read = true;
    FlowStep source = outcome.subject().step;
    if ((flow.subjects.strict || step.isUnnamed()) && lacksValue) {
      inform(step, true);
    } else if (isUndecided(step, evaluation)) {
      if (flow.reached(step).allows(outcome) && (source == null || step.follows(source))) {
        undecided.add(step);
      }
    } else if (isNotice(step, reads)) {
      inform(step, false);
      notices.set(step.index);
    } else if (step.isSwitch()
        || (lacksValue && step.endsWorkflow())
        || (source != null && !Subjects.isKnown(source, step))
        || flow.running(step).allows(outcome)) {
      inform(step, true);
    }
  }

  /** Returns whether a task runs only after unusual outcomes such as this, and nothing reads it. */
  private boolean isNotice(FlowStep step, Reads reads) {
    if (Unnamed.IF.marks(step.source)) {
      return flow.order.inside(step).stream().allMatch(it -> it.isUnnamed() || isNotice(it, reads));
    }
    FlowStep source = outcome.subject().step;
    return step.source instanceof Step.Task task
        && !task.type().equals("core.fail")
        && source != null
        && Subjects.isKnown(source, step)
        && flow.running(step).allows(outcome)
        && !flow.runsAsUsual(step, outcome)
        && reads.of(step.id()).isEmpty();
  }

  private static boolean isUndecided(FlowStep step, Evaluation evaluation) {
    if (step.source instanceof Step.Switch choice && evaluation.value(choice.on()).isAbsent()) {
      return true;
    }
    Expr condition = step.source.condition().orElse(null);
    return condition != null
        && (evaluation.truths(condition) & Evaluation.UNKNOWN) != 0
        && Evaluation.tests(condition).stream()
            .anyMatch(it -> evaluation.truths(it) == Evaluation.UNKNOWN);
  }

  /** Returns whether the value of a path tells the outcome from the others of its subject. */
  private boolean shows(Expr.Path path) {
    Subject subject = outcome.subject();
    if (!subject.isStep()) {
      return Subject.overlaps(path, subject.path);
    }
    List<String> fields =
        outcome.kind() == Kind.SIGNAL
                && subject.outcomes.stream().filter(Outcome::hasResult).count() > 1
            ? List.of("signal")
            : List.of("signal", "status", "error");
    return fields.stream().anyMatch(it -> Subject.overlaps(path, List.of(subject.name(), it)));
  }

  private void inform(@Nullable FlowStep step, boolean alsoFollowers) {
    read = true;
    if (step != null) {
      informed.set(step.index, step.end);
      if (alsoFollowers) {
        informing.set(step.index);
      }
    }
  }
}
