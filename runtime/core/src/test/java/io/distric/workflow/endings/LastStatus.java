package io.distric.workflow.endings;

import static io.distric.workflow.endings.Truth.MAYBE;
import static io.distric.workflow.endings.Truth.NO;
import static io.distric.workflow.endings.Truth.YES;

import io.distric.api.Status;
import io.distric.api.ends.EndReason;
import io.distric.workflow.endings.End.Cause;
import io.distric.workflow.endings.Step.Trait;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the status and the reason with which the outermost instance ends. */
record LastStatus(
    Judge judge, List<End> ends, Place main, Facts facts, Partner partner, Journal journal) {

  void check(Status status, @Nullable EndReason reason) {
    End last = judge.outermost();
    if (status != Status.FAILED && judge.hasFailedUndo(main)) {
      journal.broke(Law.TROUBLE_HIDDEN, "an undo has failed");
    }
    if (status == Status.COMPLETED) {
      if (last != null && !last.causes.contains(Cause.FINISH)) {
        journal.broke(Law.UNTRUE_ENDING, "completed after " + last);
      }
      List.copyOf(ends).forEach(judge::wentOnBehind);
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
      judge.expectUndos(end);
    }
    Truth isDead = Verdict.of(facts, end, it -> it.isTroubled().or(undidNothing(it))).or(inner);
    if (status == Status.FAILED && isDead == NO) {
      journal.broke(Law.NEEDLESS_DEAD_LETTER, end);
    } else if (status != Status.FAILED && isDead == YES) {
      judge.broke(Law.TROUBLE_HIDDEN, end);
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
}
