package io.distric.workflow.endings;

import static io.distric.workflow.endings.Truth.MAYBE;
import static io.distric.workflow.endings.Truth.NO;
import static io.distric.workflow.endings.Truth.YES;

import io.distric.api.Status;
import io.distric.api.ends.EndReason;
import io.distric.workflow.endings.End.Cause;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the ends of a play to their scopes, and holds the engine to their {@link Verdict}. */
final class Judge {

  /** The ends behind whose scopes the workflow has not gone on. */
  final List<End> ends = new ArrayList<>();

  /** The commits that an end has kept from passing. No event shows that a retry passes them. */
  private final List<Place> uncommitted = new ArrayList<>();

  private final Place main;
  private final Facts facts;
  private final Partner partner;
  private final Journal journal;

  Judge(Place main, Facts facts, Partner partner, Journal journal) {
    this.partner = partner;
    this.main = main;
    this.facts = facts;
    this.journal = journal;
  }

  /** Notes an event of a step. */
  void changed(Place place, Status status, String signal, boolean isRefused) {
    facts.statuses.put(place, status);
    if (status == Status.RUNNING) {
      ends.removeIf(it -> it.is(Cause.OPTIONAL_TASK) && it.scope.equals(place));
    }
    if (status == Status.RUNNING || !hasEnd(place)) {
      reached(place, status);
    }
    if (status == Status.COMPLETED) {
      completed(place, signal);
    } else if (status == Status.FAILED) {
      failed(place, isRefused);
    }
  }

  private void reached(Place place, Status status) {
    if (place.isHandler()) {
      return;
    }
    for (End end : List.copyOf(ends)) {
      Place step = end.scope.isElement() ? end.scope.parent() : end.scope;
      if (step.isBefore(place) && !hasEnd(place) && !step.fork(place).has(Trait.KEEP_GOING)) {
        wentOnBehind(end);
      }
    }
    if (status == Status.RUNNING) {
      facts.marks.remove(place, YES);
      facts.passed.remove(place);
      place.outwards().filter(it -> it.isElement() && !hasEnd(it)).forEach(facts.passed::remove);
      place.outwards().filter(it -> !hasEnd(it)).forEach(facts.failedElements::remove);
    }
    for (Place part = place; part.outer != null; part = part.outer) {
      for (Place earlier : part.outer.inner) {
        if ((earlier.isElement() || earlier.is(Kind.WHILE)) && earlier.isBefore(part)) {
          facts.passed.add(earlier);
        }
      }
    }
  }

  private void completed(Place place, String signal) {
    Place next = place.next();
    if (hasEnd(place.is(Kind.WORKFLOW) ? place.parent() : place)) {
      if (next != null && next.is(Kind.COMMIT)) {
        uncommitted.add(next);
      }
      return;
    }
    if (next != null && next.is(Kind.COMMIT)) {
      facts.marks.put(next, YES);
    }
    if (!signal.isEmpty() && !place.is(Kind.APPROVAL)) {
      facts.marks.put(place, YES);
    }
    if (place.is(Kind.WORKFLOW)) {
      ends.stream().filter(it -> it.scope.equals(place)).toList().forEach(this::wentOnBehind);
    }
    if (place.is(Kind.WHILE)) {
      add(place, place, signal.endsWith(WorkflowText.UNDOES) ? Cause.UNDO_ON : Cause.WAIT_ENDED);
    } else if (place.is(Kind.FINISH)) {
      add(place, place.workflow(), Cause.FINISH);
    } else {
      facts.passed.add(place);
      place.inner.stream().filter(Place::isElement).forEach(facts.passed::add);
    }
  }

  private void failed(Place place, boolean isRefused) {
    boolean isOptional = place.has(Trait.OPTIONAL);
    if (isOptional && !place.is(Kind.WHILE) && !hasEnd(place.parent())) {
      facts.passed.add(place);
    }
    if (place.isHandler()) {
      if (!isOptional) {
        facts.failedHandlers.add(place);
      }
      return;
    }
    switch (place.step.kind()) {
      case FAIL -> raise(place, Cause.FAIL);
      case ESCALATE -> raise(place, Cause.ESCALATION);
      case TASK -> taskFailed(place, isRefused);
      case SIGNAL, APPROVAL, WHILE -> {
        if (!isOptional) {
          raise(place, Cause.ACCIDENT);
        } else if (place.is(Kind.WHILE) && !hasEnd(place)) {
          add(place, place, Cause.WAIT_ENDED);
        }
      }
      case FOREACH -> loopFailed(place);
      default -> {}
    }
  }

  private void taskFailed(Place task, boolean isRefused) {
    boolean isHandled = isRefused && !task.inner.isEmpty();
    Effect effect = facts.lastAt(task);
    if (isRefused && effect != null && effect.stands()) {
      effect.isContested = true;
    }
    if (isHandled && effect != null && effect.stands()) {
      if (hasEnd(task)) {
        ends.stream().filter(it -> it.scope.contains(task)).forEach(this::mayEscalate);
        if (!hasEnd(main)) {
          add(task, main, Cause.ESCALATION).isLenient = true;
        }
      } else {
        raise(task, Cause.ESCALATION);
      }
    } else if (task.has(Trait.OPTIONAL)) {
      boolean isStopped = hasEnd(task);
      add(task, task, Cause.OPTIONAL_TASK).isLenient = isStopped;
    } else if (!isHandled) {
      raise(task, Cause.ACCIDENT);
    }
  }

  private void mayEscalate(End end) {
    end.causes.add(Cause.ESCALATION);
  }

  private void loopFailed(Place loop) {
    if (!loop.has(Trait.KEEP_GOING)) {
      return;
    }
    boolean hasFailedElement = loop.inner.stream().anyMatch(facts.failedElements::contains);
    if (hasEnd(loop)) {
      if (hasFailedElement) {
        facts.marks.putIfAbsent(loop, MAYBE);
      }
      return;
    }
    facts.marks.put(loop, YES);
    boolean escalates =
        ends.stream()
            .anyMatch(it -> loop.contains(it.scope) && it.causes.contains(Cause.ESCALATION));
    End end = add(loop, catcher(loop, Cause.ACCIDENT), Cause.ACCIDENT);
    end.causes.add(Cause.FAIL);
    // An element also fails by a trouble in a scope inside it.
    if (escalates || !hasFailedElement) {
      mayEscalate(end);
    }
  }

  /** Sends an end outwards from a step that has failed, or a workflow that is cancelled. */
  void raise(Place origin, Cause cause) {
    if (!hasEnd(origin)) {
      add(origin, catcher(origin, cause), cause);
    } else if (origin.is(Kind.WORKFLOW)) {
      List<End> own =
          ends.stream().filter(it -> !it.isLenient && it.scope.contains(origin)).toList();
      own.forEach(it -> it.causes.add(cause));
      facts.ends++;
      if (own.stream().noneMatch(it -> it.scope.equals(catcher(origin, cause)))) {
        add(origin, catcher(origin, cause), cause).isLenient = true;
      }
    }
  }

  private static Place catcher(Place origin, Cause cause) {
    if (origin.outer == null) {
      return origin;
    }
    Place step = origin.isElement() ? origin.outer : origin;
    boolean isOptional =
        (origin.isElement() || origin.is(Kind.WORKFLOW)) && step.has(Trait.OPTIONAL);
    boolean catches =
        (origin.isElement() && step.has(Trait.KEEP_GOING))
            || (isOptional && cause != Cause.ESCALATION);
    return catches ? origin : catcher(origin.outer, cause);
  }

  End add(Place origin, Place scope, Cause cause) {
    End end = new End(origin, scope, cause);
    ends.add(end);
    facts.ends++;
    // The end that an inner scope has caught decides about the doubts in it.
    for (End inner : ends) {
      if (covers(end, inner) && !inner.is(Cause.OPTIONAL_TASK)) {
        facts.standingIn(inner.scope).forEach(it -> it.isAccepted = true);
      }
    }
    facts.caught.add(scope.isElement() ? scope.parent() : scope);
    if (scope.isElement() && scope.parent().has(Trait.KEEP_GOING)) {
      facts.failedElements.add(scope);
    }
    if (scope.isElement()
        && scope.parent().has(Trait.OPTIONAL)
        && scope.parent().has(Trait.PARALLEL)) {
      stopOtherElements(scope);
    }
    journal.add("      end: " + end);
    return end;
  }

  /** The loop cancels them when the failed element has ended. Each decides for itself. */
  private void stopOtherElements(Place failed) {
    for (Place other : failed.parent().inner) {
      if (!other.equals(failed)) {
        End end = new End(failed, other, Cause.CANCELLATION);
        end.isLenient = true;
        ends.add(end);
      }
    }
  }

  /** Returns whether an end has stopped a place. */
  private boolean hasEnd(Place place) {
    for (End end : ends) {
      if (!end.isLenient && end.scope.contains(place)) {
        return true;
      }
    }
    return false;
  }

  /** Checks the start of an attempt of a task. */
  void sent(Place task) {
    if (task.isHandler()) {
      return;
    }
    // A retry runs the failed elements first, also if the wait around them has ended.
    boolean catchesUp =
        facts.wasRepaired && task.isIn(it -> it.has(Trait.KEEP_GOING)) && outermost() == null;
    if (hasEnd(task) && !catchesUp) {
      journal.broke(Law.WENT_ON_AFTER_END, task);
    }
    for (Place part = task; part.outer != null; part = part.outer) {
      Effect refused = part.is(Kind.ON_REFUSAL) ? facts.lastAt(part.outer) : null;
      if (refused != null && refused.exists()) {
        journal.broke(Law.DOUBT_FORGOTTEN, refused);
      }
      for (Place earlier : part.outer.inner) {
        if (earlier.isBefore(part) && !mayHaveFailed(earlier)) {
          partner.expectOnce(earlier);
        }
      }
    }
  }

  /** A trouble in an inner scope also fails an element of {@code keep_going}. */
  private boolean mayHaveFailed(Place place) {
    return place.isElement()
        && (facts.caught.contains(place.parent())
            || (place.parent().has(Trait.KEEP_GOING)
                && ends.stream()
                    .anyMatch(
                        it ->
                            place.contains(it.scope)
                                && Verdict.of(facts, it, Verdict::isTroubled) != NO)));
  }

  /** Checks the first attempt of an undo. */
  void undoes(Effect effect, Collection<Place> running) {
    if (facts.isOptionalDoubtWithNewUndo(effect)) {
      return;
    }
    List<End> asking = ends.stream().filter(it -> undoes(it, effect) != NO).toList();
    if (asking.isEmpty()) {
      boolean crossesSignal =
          ends.stream()
              .filter(it -> it.is(Cause.ACCIDENT))
              .anyMatch(it -> new Verdict(facts, it.scope, Cause.FAIL).undoes(effect) != NO);
      broke(crossesSignal ? Law.UNDONE_BEFORE_SIGNAL : Law.UNDONE_WRONGLY, effect);
    } else if (asking.stream().allMatch(it -> isBusy(it, running))) {
      journal.broke(Law.UNDONE_BEFORE_STOP, effect + " beside " + running);
    } else if (asking.stream().allMatch(it -> awaitsLaterUndo(it, effect))) {
      broke(Law.UNDONE_TOO_EARLY, effect);
    }
  }

  private Truth undoes(End end, Effect effect) {
    Truth undoes = Verdict.of(facts, end, it -> it.undoes(effect));
    return end.isLenient || facts.hasLateUndo(effect.place) ? undoes.and(MAYBE) : undoes;
  }

  private static boolean isBusy(End end, Collection<Place> running) {
    return !end.isLenient
        && running.stream().anyMatch(it -> end.scope.contains(it) && !it.isHandler());
  }

  private boolean awaitsLaterUndo(End end, Effect effect) {
    return facts.standingIn(end.scope).stream()
        .filter(it -> it.undo != Effect.Undo.FAILED && effect.place.isBefore(it.place))
        .filter(it -> !facts.mayBeReordered(effect, it))
        .anyMatch(it -> undoes(end, it) == YES);
  }

  private void wentOnBehind(End end) {
    ends.remove(end);
    // No optional step catches an escalation.
    boolean escalates = end.is(Cause.ESCALATION);
    if (end.isLenient
        || ends.stream().anyMatch(it -> covers(it, end) && (!escalates || it.is(Cause.UNDO_ON)))) {
      return;
    }
    expectUndos(end);
    boolean isElement = facts.failedElements.contains(end.scope);
    if (isElement || Verdict.of(facts, end, Verdict::isTroubled) == YES) {
      boolean hidesElement = facts.failedElements.stream().anyMatch(end.scope::contains);
      journal.broke(hidesElement ? Law.FAILED_ELEMENT_HIDDEN : Law.TROUBLE_HIDDEN, end);
    }
    facts.standingIn(end.scope).forEach(it -> it.isAccepted = true);
    facts.failedElements.removeIf(end.scope::contains);
    facts.failedHandlers.removeIf(end.scope::contains);
  }

  private static boolean covers(End outer, End inner) {
    return !outer.equals(inner) && !outer.isLenient && outer.scope.contains(inner.scope);
  }

  private void expectUndos(End end) {
    for (Effect effect : facts.standingIn(end.scope)) {
      if (effect.undo != Effect.Undo.FAILED && undoes(end, effect) == YES) {

        boolean isOwn = end.is(Cause.OPTIONAL_TASK) || end.is(Cause.WAIT_ENDED);
        broke(
            isOwn && effect.isInDoubt() ? Law.DOUBT_NOT_UNDONE : Law.NOT_UNDONE,
            effect + ": " + end);
      }
    }
  }

  /** Checks the status with which the outermost instance ends. */
  void ended(Status status, @Nullable EndReason reason) {
    End last = outermost();
    if (status != Status.FAILED && hasFailedUndo(main)) {
      journal.broke(Law.TROUBLE_HIDDEN, "an undo has failed");
    }
    if (status == Status.COMPLETED) {
      if (last != null && !last.causes.contains(Cause.FINISH)) {
        journal.broke(Law.UNTRUE_ENDING, "completed after " + last);
      }
      List.copyOf(ends).forEach(this::wentOnBehind);
      if (last == null && !facts.caught.contains(main)) {
        partner.expectOnce(main);
      }
    } else if (last == null) {
      endedWithoutEnd(status);
    } else {
      endedBy(last, status);
    }
    if (last != null
        && reason != null
        && innerTrouble() == NO
        && !(last.is(Cause.FINISH) && isOfFailedElement(reason))
        && !last.fits(reason)) {
      journal.broke(Law.UNTRUE_ENDING, reason + " after " + last);
    }
  }

  private boolean isOfFailedElement(EndReason reason) {
    return ends.stream().anyMatch(it -> facts.failedElements.contains(it.scope) && it.fits(reason));
  }

  private @Nullable End outermost() {
    return ends.stream()
        .filter(it -> !it.isLenient && it.scope.equals(main))
        .findFirst()
        .orElse(null);
  }

  /** Only a trouble in an inner scope, or an end from before a repair, can explain this. */
  private void endedWithoutEnd(Status status) {
    if (ends.stream().anyMatch(it -> it.isLenient)) {
      if (status != Status.FAILED) {
        expectNothingLeft(status);
      }
    } else if (status != Status.FAILED) {
      journal.broke(Law.UNTRUE_ENDING, status + " without an end");
    } else if (innerTrouble() == NO) {
      journal.broke(Law.NEEDLESS_DEAD_LETTER, ends);
    }
  }

  private void expectNothingLeft(Status status) {
    List<End> open = ends.stream().filter(it -> it.scope.equals(main)).toList();
    if (open.stream().allMatch(it -> Verdict.of(facts, it, Verdict::isTroubled) == YES)) {
      journal.broke(Law.TROUBLE_HIDDEN, status + " after a repair of " + open);
    }
  }

  private Truth innerTrouble() {
    return ends.stream()
        .filter(it -> !it.scope.equals(main) || it.isLenient)
        .map(it -> it.isLenient ? MAYBE : Verdict.of(facts, it, Verdict::isTroubled))
        .reduce(NO, Truth::or);
  }

  private void endedBy(End end, Status status) {
    Truth inner = innerTrouble().and(MAYBE);
    if (inner == NO || status != Status.FAILED) {
      expectUndos(end);
    }
    Truth isDead = Verdict.of(facts, end, it -> it.isTroubled().or(undidNothing(it))).or(inner);
    if (status == Status.FAILED && isDead == NO) {
      journal.broke(Law.NEEDLESS_DEAD_LETTER, end);
    } else if (status != Status.FAILED && isDead == YES) {
      broke(Law.TROUBLE_HIDDEN, end);
    } else if (status == Status.COMPENSATED && end.causes.stream().noneMatch(Cause::isFailure)) {
      journal.broke(Law.UNTRUE_ENDING, "compensated after " + end);
    } else if (status == Status.CANCELLED && end.causes.stream().allMatch(Cause::isFailure)) {
      journal.broke(Law.UNTRUE_ENDING, "cancelled after " + end);
    }
  }

  /** A failure with nothing to undo is a dead letter. */
  private Truth undidNothing(Verdict verdict) {
    if (!verdict.cause().isFailure()) {
      return NO;
    }
    if (main.has(Trait.COMPENSATE) || main.has(Trait.NO_AUTO_UNDO) || facts.wasRepaired) {
      return MAYBE;
    }
    if (facts.effects.stream().noneMatch(it -> it.undo == Effect.Undo.DONE)) {
      boolean childCompensates = main.step.all().anyMatch(it -> it.has(Trait.COMPENSATE));
      return childCompensates ? MAYBE : YES;
    }
    return facts.caught.size() > 1 ? MAYBE : NO;
  }

  /** Blames a refusal behind a doubt if there is one, because it explains each wrong decision. */
  private void broke(Law law, Object detail) {
    boolean isContested = facts.effects.stream().anyMatch(it -> it.isContested && it.isInDoubt());
    journal.broke(isContested ? Law.DOUBT_FORGOTTEN : law, detail);
  }

  /** Notes a repair that the engine has accepted. */
  void repaired() {
    facts.wasRepaired = true;
    uncommitted.forEach(it -> facts.marks.putIfAbsent(it, MAYBE));
    facts.effects.forEach(it -> it.isAccepted = true);
    facts.hadFailedHandler |= !facts.failedHandlers.isEmpty();
    facts.failedHandlers.clear();
    facts.marks.replaceAll((place, was) -> place.is(Kind.COMMIT) ? was : MAYBE);
    ends.forEach(it -> it.isLenient |= !it.is(Cause.OPTIONAL_TASK) || hasFailedUndo(it.scope));
  }

  /** An operator who skips a step accepts its failed undos. */
  private boolean hasFailedUndo(Place scope) {
    return facts.standingIn(scope).stream()
        .anyMatch(it -> it.undo == Effect.Undo.FAILED && !it.place.isIn(facts.replaced::contains));
  }

  /** Notes that the instance runs on after a repair, so that its old end explains nothing more. */
  void continued() {
    ends.removeIf(it -> it.isLenient && it.scope.equals(main));
    facts.caught.remove(main);
  }
}
