package io.distric.workflow.endings;

import static io.distric.workflow.endings.Truth.MAYBE;
import static io.distric.workflow.endings.Truth.NO;
import static io.distric.workflow.endings.Truth.YES;

import io.distric.workflow.endings.End.Cause;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The rules of endings: what one cause undoes in its scope, and whether it leaves a trouble. */
record Verdict(Facts facts, Place scope, Cause cause) {

  /** Returns the answer that holds for all causes of an end. */
  static Truth of(Facts facts, End end, Function<Verdict, Truth> question) {
    return end.causes.stream()
        .map(it -> question.apply(new Verdict(facts, end.scope, it)))
        .reduce(Truth::either)
        .orElseThrow();
  }

  Truth undoes(Effect effect) {
    Place task = effect.place;
    if (!facts.hasUndo(task) || !scope.contains(task)) {
      return NO;
    }
    return switch (cause) {
      case ESCALATION, FINISH -> NO;
      case OPERATOR -> YES;
      case OPTIONAL_TASK -> Truth.of(effect.isInDoubt());
      case WAIT_ENDED -> Truth.of(effect.isInDoubt()).and(isCutOff(task)).or(byChild(task));
      case UNDO_ON -> isKept(task).not();
      case ACCIDENT, FAIL, CANCELLATION ->
          undoesByItself(scope.workflow()) ? isKept(task).not() : byChild(task).or(byParent(task));
    };
  }

  private Truth isCutOff(Place task) {
    return task.isIn(it -> scope.contains(it) && !it.equals(scope) && facts.passed.contains(it))
        ? MAYBE
        : YES;
  }

  /** An unfinished child that compensates by itself does so in a scope that undoes nothing. */
  private Truth byChild(Place task) {
    List<Place> children =
        task.outwards()
            .takeWhile(it -> !it.equals(scope))
            .filter(it -> it.is(Kind.WORKFLOW) && undoesByItself(it) && !facts.passed.contains(it))
            .toList();
    if (children.isEmpty()) {
      return NO;
    }
    Cause inner = cause == Cause.WAIT_ENDED ? Cause.CANCELLATION : cause;
    Truth inChild = new Verdict(facts, children.getLast(), inner).isKept(task).not();
    Truth inScope = new Verdict(facts, scope, inner).isKept(task).not();
    boolean hasFailedElements = facts.failedElements.stream().anyMatch(scope::contains);
    return inChild.either(inScope).and(hasFailedElements ? MAYBE : YES);
  }

  private Truth byParent(Place task) {
    return scope.isIn(it -> it.is(Kind.WORKFLOW) && undoesByItself(it))
        ? isKept(task).not().and(MAYBE)
        : NO;
  }

  private static boolean undoesByItself(Place workflow) {
    return workflow.has(Trait.COMPENSATE) || !workflow.has(Trait.NO_AUTO_UNDO);
  }

  private Truth isKept(Place task) {
    Truth kept = NO;
    for (Effect other : facts.standingIn(scope)) {
      Place point = other.place;
      if (!facts.hasUndo(point) && !facts.mayStay(point) && !point.isHandler()) {
        kept = kept.or(countsAsPoint(point).and(keepsLikeEffect(point, task)));
      }
    }
    for (Map.Entry<Place, Truth> mark : facts.marks.entrySet()) {
      Place point = mark.getKey();
      if (scope.contains(point) && !point.equals(scope)) {
        kept = kept.or(mark.getValue().and(keeps(point, task)));
      }
    }
    return kept;
  }

  private Truth keeps(Place mark, Place task) {
    if (mark.is(Kind.SIGNAL) || mark.is(Kind.WHILE)) {
      return cause == Cause.ACCIDENT ? countsAsPoint(mark).and(keepsLikeEffect(mark, task)) : NO;
    }
    if (mark.contains(task)) {
      return task.isIn(it -> facts.failedElements.contains(it) && mark.equals(it.outer))
          ? MAYBE
          : YES;
    }
    Truth sibling = mark.fork(task).has(Trait.PARALLEL) ? MAYBE : NO;
    return Truth.of(task.isBefore(mark)).or(sibling).or(staysWhole(mark, task));
  }

  private Truth keepsLikeEffect(Place point, Place task) {
    if (!point.isBefore(task)) {
      return YES;
    }
    return point.fork(task).is(Kind.FOREACH) ? MAYBE : staysWhole(point, task);
  }

  /** A retry cannot go back into a completed round or an ended block. */
  private Truth staysWhole(Place point, Place task) {
    Truth whole = NO;
    for (Place part = point.fork(task); !part.equals(scope); part = part.parent()) {
      boolean isRound = part.isElement() && part.parent().is(Kind.REPEAT);
      if (isRound || (part.is(Kind.WHILE) && !part.equals(point))) {
        whole = whole.or(facts.passed.contains(part) ? YES : hasJustEnded(part));
      }
    }
    return whole;
  }

  /** No event shows the end of a round or a block, until the next step begins. */
  private Truth hasJustEnded(Place part) {
    return part.is(Kind.WHILE) || facts.wasRepaired || facts.marks.isEmpty() || part.isElement()
        ? MAYBE
        : NO;
  }

  /** Returns whether an effect without an undo, or a signal, is a point at its place. */
  private Truth countsAsPoint(Place point) {
    if (cause == Cause.UNDO_ON) {
      return point.workflow().equals(scope.workflow()) ? NO : MAYBE;
    }
    if (!point.isIn(it -> it.has(Trait.COMPENSATE))) {
      return YES;
    }
    return point.workflow().has(Trait.COMPENSATE) && scope.workflow().has(Trait.COMPENSATE)
        ? NO
        : MAYBE;
  }

  /** Returns whether something is wrong, after the undos have run. */
  Truth isTroubled() {
    Truth troubled = Truth.of(facts.failedHandlers.stream().anyMatch(scope::contains));
    for (Effect effect : facts.standingIn(scope)) {
      troubled = troubled.or(effect.undo == Effect.Undo.FAILED ? YES : isTrouble(effect));
    }
    boolean hasFailedElements = facts.failedElements.stream().anyMatch(scope::contains);
    return troubled.or(
        switch (cause) {
          case ESCALATION -> YES;
          case FINISH, WAIT_ENDED -> Truth.of(hasFailedElements);
          case ACCIDENT, FAIL ->
              isBehindCommit().and(scope.outer == null ? isStrict(scope) : MAYBE);
          case CANCELLATION, UNDO_ON -> isBehindCommit().and(MAYBE);
          case OPTIONAL_TASK, OPERATOR -> NO;
        });
  }

  private Truth isBehindCommit() {
    return facts.marks.entrySet().stream()
        .filter(it -> it.getKey().is(Kind.COMMIT) || it.getKey().is(Kind.FOREACH))
        .filter(it -> scope.contains(it.getKey()))
        .map(Map.Entry::getValue)
        .reduce(NO, Truth::or);
  }

  private Truth isTrouble(Effect effect) {
    Place task = effect.place;
    if (facts.mayStay(task)) {
      return NO;
    }
    if (task.isHandler()) {
      return effect.isInDoubt() ? MAYBE : NO;
    }
    return switch (cause) {
      case ESCALATION, FINISH, OPTIONAL_TASK -> NO;
      case OPERATOR -> Truth.of(facts.hasUndo(task));
      case UNDO_ON -> facts.hasUndo(task) || !task.workflow().contains(scope) ? MAYBE : NO;
      case WAIT_ENDED -> {
        boolean isInChild = !task.workflow().contains(scope);
        Truth strict = task.isIn(it -> it.has(Trait.COMPENSATE)) ? MAYBE : isCutOff(task);
        yield Truth.of(effect.isInDoubt()).and(strict).or(isInChild ? MAYBE : NO);
      }
      case ACCIDENT, FAIL, CANCELLATION -> {
        boolean isHalfDone = scope.outer != null;
        boolean isWrong =
            effect.isInDoubt() || facts.hasUndo(task) || cause == Cause.ACCIDENT || isHalfDone;
        Truth prevented = facts.hasUndo(task) ? isBehindCommit().and(MAYBE) : NO;
        yield Truth.of(isWrong).and(isStrict(task)).or(prevented);
      }
    };
  }

  /** Returns whether no author has said what stays at a place. */
  private static Truth isStrict(Place place) {
    return place
        .outwards()
        .filter(it -> it.is(Kind.WORKFLOW))
        .map(it -> Truth.of(!it.has(Trait.COMPENSATE) && !it.has(Trait.NO_AUTO_UNDO)))
        .reduce(Truth::either)
        .orElseThrow();
  }
}
