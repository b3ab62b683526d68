package io.distric.workflow.endings;

import static io.distric.workflow.endings.Truth.MAYBE;
import static io.distric.workflow.endings.Truth.NO;
import static io.distric.workflow.endings.Truth.YES;

import io.distric.api.Status;
import io.distric.workflow.endings.End.Cause;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.Map;
import java.util.function.Function;

/** The rules of endings: what one cause undoes in its scope, and whether it leaves a trouble. */
record Verdict(Facts facts, Place scope, Cause cause) {

  /** The author's choice about undos. Inside several workflows, the later constant counts. */
  private enum Policy {
    UNDO_NOTHING,
    AUTO_UNDO,
    COMPENSATE;

    Policy inside(Place workflow) {
      Policy unlessCompensated = workflow.has(Trait.NO_AUTO_UNDO) ? UNDO_NOTHING : AUTO_UNDO;
      Policy own = workflow.has(Trait.COMPENSATE) ? COMPENSATE : unlessCompensated;
      return own.compareTo(this) > 0 ? own : this;
    }
  }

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
    Truth passesPoints = task.has(Trait.OPTIONAL) && effect.isInDoubt() ? MAYBE : NO;
    return switch (cause) {
      case ESCALATION, FINISH -> NO;
      case OPERATOR -> YES;
      case OPTIONAL_TASK -> Truth.of(effect.isInDoubt());
      case WAIT_ENDED ->
          policy(task) == Policy.UNDO_NOTHING
              ? isCutOff(effect)
              : isKept(task).not().or(passesPoints).and(hasFailedElement() ? MAYBE : YES);
      case ACCIDENT, FAIL, CANCELLATION, UNDO_ON ->
          policy(task) == Policy.UNDO_NOTHING ? NO : isKept(task).not().or(passesPoints);
    };
  }

  /** In a scope that undoes nothing, only an unfinished child follows its own options. */
  private Policy policy(Place place) {
    if (place.equals(scope) && (cause == Cause.WAIT_ENDED || cause == Cause.UNDO_ON)) {
      return cause == Cause.UNDO_ON ? Policy.COMPENSATE : Policy.UNDO_NOTHING;
    }
    Policy outer = place.outer == null ? Policy.UNDO_NOTHING : policy(place.outer);
    boolean counts = outer != Policy.UNDO_NOTHING || !isOver(place);
    return place.is(Kind.WORKFLOW) && counts ? outer.inside(place) : outer;
  }

  /** Returns whether a place is in a part of the scope that had ended before. */
  private boolean isOver(Place place) {
    return place.isIn(it -> facts.passed.contains(it) && !it.contains(scope));
  }

  private Truth isCutOff(Effect effect) {
    boolean isEarlier = effect.isAccepted || isOver(effect.place);
    return Truth.of(effect.isInDoubt()).and(isEarlier ? MAYBE : YES);
  }

  private Truth isKept(Place task) {
    Truth kept = NO;
    for (Effect other : facts.standingIn(scope)) {
      Place point = other.place;
      if (!facts.hasUndo(point) && !facts.mayStay(point) && !point.isHandler()) {
        kept = kept.or(keepsLikeEffect(point, task));
      } else if (facts.hasLateUndo(point) && other.predatesMove) {
        kept = kept.or(keepsLikeEffect(point, task).and(MAYBE));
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
      return cause == Cause.ACCIDENT ? keepsLikeEffect(mark, task) : NO;
    }
    boolean endsWait = cause == Cause.WAIT_ENDED || cause == Cause.UNDO_ON;
    if (policy(mark.fork(task)) == Policy.UNDO_NOTHING || (mark.is(Kind.ESCALATE) && endsWait)) {
      return NO;
    }
    if (mark.contains(task)) {
      // After a retry, the loop can fail before it has continued an element that was stopped.
      return task.isIn(
              it ->
                  mark.equals(it.outer)
                      && (facts.failedElements.contains(it)
                          || (facts.wasRepaired && !facts.passed.contains(it))))
          ? MAYBE
          : YES;
    }
    return Truth.of(task.isBefore(mark)).or(staysWhole(mark, task, Policy.COMPENSATE));
  }

  private Truth keepsLikeEffect(Place point, Place task) {
    boolean keeps = !point.isBefore(task) && policy(point.fork(task)) == Policy.AUTO_UNDO;
    return Truth.of(keeps).or(staysWhole(point, task, Policy.AUTO_UNDO));
  }

  /** A retry cannot go back into a completed round or an ended block that has a point. */
  private Truth staysWhole(Place point, Place task, Policy last) {
    Truth whole = NO;
    for (Place round : point.fork(task).inner) {
      if (round.parent().is(Kind.REPEAT) && round.contains(task)) {
        whole = hasEnded(round).and(MAYBE);
      }
    }
    for (Place part = point.fork(task); !part.equals(scope); part = part.parent()) {
      boolean isRound = part.isElement() && part.parent().is(Kind.REPEAT);
      Policy policy = policy(part);
      if ((isRound || (part.is(Kind.WHILE) && !part.equals(point)))
          && (policy == Policy.AUTO_UNDO || policy == last)) {
        whole = whole.or(hasEnded(part));
      }
    }
    return whole;
  }

  /** No event shows the end of a round or a block, until the next step begins. */
  private Truth hasEnded(Place part) {
    if (facts.wasRepaired || part.isIn(it -> facts.caught.contains(it) && !it.contains(scope))) {
      return isOver(part) && !facts.wasRepaired && part.is(Kind.WHILE) ? YES : MAYBE;
    }
    if (isOver(part)) {
      return YES;
    }
    if (part.is(Kind.WHILE)) {
      boolean runs =
          facts.statuses.get(part) != Status.FAILED && part.inner.stream().anyMatch(this::isOpen);
      return runs ? NO : MAYBE;
    }
    return isOpen(part) ? NO : MAYBE;
  }

  private boolean isOpen(Place place) {
    Status status = facts.statuses.get(place);
    if (status == null) {
      return place.inner.stream().anyMatch(this::isOpen);
    }
    return !facts.passed.contains(place)
        && (!status.terminal() || (!place.has(Trait.OPTIONAL) && place.inner.isEmpty()));
  }

  /** Returns whether something is wrong, after the undos have run. */
  Truth isTroubled() {
    Truth troubled = Truth.of(facts.failedHandlers.stream().anyMatch(scope::contains));
    for (Effect effect : facts.standingIn(scope)) {
      troubled = troubled.or(effect.undo == Effect.Undo.FAILED ? YES : isTrouble(effect));
    }
    return troubled.or(
        switch (cause) {
          case ESCALATION -> YES;
          case FINISH, WAIT_ENDED -> Truth.of(hasFailedElement());
          case ACCIDENT, FAIL -> isBehindCommit();
          case OPERATOR -> facts.hadFailedHandler ? MAYBE : NO;
          case CANCELLATION, UNDO_ON, OPTIONAL_TASK -> NO;
        });
  }

  private boolean hasFailedElement() {
    return facts.failedElements.stream().anyMatch(it -> scope.contains(it) && !it.equals(scope));
  }

  private Truth isBehindCommit() {
    Truth counts = scope.outer == null && policy(scope) != Policy.UNDO_NOTHING ? YES : MAYBE;
    return facts.marks.entrySet().stream()
        .filter(it -> it.getKey().is(Kind.COMMIT) || it.getKey().is(Kind.FOREACH))
        .filter(it -> scope.contains(it.getKey()))
        .map(Map.Entry::getValue)
        .reduce(NO, Truth::or)
        .and(counts);
  }

  private Truth isTrouble(Effect effect) {
    Place task = effect.place;
    if (effect.isContested && effect.isInDoubt() && !task.inner.isEmpty()) {
      return MAYBE;
    }
    if (facts.mayStay(task) || task.isHandler()) {
      return NO;
    }
    Policy policy = policy(task);
    boolean isPrevented = facts.hasUndo(task) && policy != Policy.UNDO_NOTHING;
    return switch (cause) {
      case ESCALATION, FINISH, OPTIONAL_TASK, UNDO_ON -> NO;
      case OPERATOR -> Truth.of(facts.hasUndo(task));
      case WAIT_ENDED -> {
        if (isPrevented) {
          yield isBehindCommit() == NO && !effect.isOfEarlierRun ? YES : MAYBE;
        }
        yield policy == Policy.COMPENSATE ? NO : isCutOff(effect);
      }
      case ACCIDENT, FAIL, CANCELLATION -> {
        boolean isHalfDone = scope.outer != null && policy != Policy.COMPENSATE;
        boolean isWrong = effect.isInDoubt() || cause == Cause.ACCIDENT;
        yield Truth.of(isPrevented || isHalfDone || (isWrong && policy == Policy.AUTO_UNDO));
      }
    };
  }
}
