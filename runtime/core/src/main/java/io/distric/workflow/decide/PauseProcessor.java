package io.distric.workflow.decide;

import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EntryBudget;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.pauses.PauseMarks;
import io.distric.workflow.decide.pauses.PausedQueues;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Processes the commands that pause and resume work, and brings their effect to a limited number of
 * instances with each log entry. Used for one entry.
 */
final class PauseProcessor {

  /** Maximum number of paused task types, connections, schedules and workflows. */
  static final int NAMED_MAX = 1000;

  /** Number of instances that an entry reviews. */
  static final int REVIEWS_MAX = 250;

  /**
   * Number of instances among which an entry searches those that need a review. It may read each
   * from the disk.
   */
  private static final int SCAN_MAX = 250;

  private final EngineState state;
  private final EntryBudget budget;
  private final Decider decider;

  PauseProcessor(EngineState state, EntryBudget budget, Decider decider) {
    this.state = state;
    this.budget = budget;
    this.decider = decider;
  }

  void pause(Decision decision, Command.PauseWork command) {
    Pause.Target target = command.target();
    if (target.kind() == Pause.Kind.INSTANCE) {
      InstanceState instance = open(decision, target, "pause");
      if (instance != null) {
        new PauseMarks(state, decision)
            .review(instance, pause(command, Pauses.own(instance)), true);
      }
      return;
    }
    Pause old = state.pauses.named().get(target);
    if (old == null && state.pauses.named().size() >= NAMED_MAX) {
      String why = ": there are already " + NAMED_MAX + " pauses, the maximum; end one of them";
      decision.reject(Outcome.Reason.NOT_POSSIBLE, "cannot pause " + target.text() + why);
      return;
    }
    decision.change(state.pauses, new Pauses.Added(pause(command, old)));
  }

  private Pause pause(Command.PauseWork command, @Nullable Pause old) {
    return new Pause(
        command.target(), command.reason(), command.who(), old == null ? state.now : old.at());
  }

  void resume(Decision decision, Command.ResumeWork command) {
    Pause.Target target = command.target();
    if (target.kind() != Pause.Kind.INSTANCE) {
      decision.change(state.pauses, new Pauses.Removed(target));
      return;
    }
    InstanceState instance = open(decision, target, "resume");
    if (instance != null) {
      new PauseMarks(state, decision).review(instance, null, true);
    }
  }

  /** Returns null after it has rejected the command. */
  private @Nullable InstanceState open(Decision decision, Pause.Target target, String verb) {
    InstanceState instance = state.instances.get(UUID.fromString(target.name()));
    if (instance == null || instance.phase == Phase.HELD) {
      decision.reject(
          Outcome.Reason.NOT_FOUND,
          "cannot " + verb + " " + target.text() + ": no open instance has this id");
      return null;
    }
    return instance;
  }

  /**
   * Reviews the next instances that a pause or resume has not reached.
   *
   * @param followed returns the number of follow-ups that the entry has processed
   */
  void spread(IntSupplier followed) {
    if (!state.pauses.isSpreading()) {
      return;
    }
    if (state.pauses.nextToReview() == null) {
      var _ = decider.decide(this::scan);
    }
    int end = followed.getAsInt() + 2 * FollowUp.ENTRY_MAX;
    for (int i = 0; i < REVIEWS_MAX && followed.getAsInt() < end; i++) {
      UUID next = state.pauses.nextToReview();
      if (next == null || !budget.allows(EntryBudget.Work.PAUSE_REVIEWS)) {
        return;
      }
      review(next);
    }
  }

  private void scan(Decision decision) {
    List<UUID> ids = state.openIndex.all(Objects.requireNonNull(state.pauses.scanned()), SCAN_MAX);
    PauseMarks marks = new PauseMarks(state, decision);
    List<UUID> outdated = new ArrayList<>();
    int read = 0;
    while (read < ids.size() && budget.allows(EntryBudget.Work.PAUSE_SCAN)) {
      InstanceState instance = Objects.requireNonNull(state.instances.get(ids.get(read++)));
      budget.count(instance);
      if (marks.isOutdated(instance)) {
        outdated.add(instance.header.id());
      }
    }
    boolean ended = read == ids.size() && read < SCAN_MAX;
    decision.change(state.pauses, new Pauses.Affected(List.copyOf(outdated.reversed())));
    decision.change(state.pauses, new Pauses.Scanned(ended ? null : ids.get(read - 1)));
  }

  private void review(UUID instance) {
    InstanceState open = state.instances.get(instance);
    if (open != null) {
      budget.count(open);
    }
    var _ =
        decider.decide(
            decision -> {
              decision.change(state.pauses, new Pauses.Reviewed(instance));
              decision.followUps.add(new FollowUp.ReviewPauses(instance, false));
            });
  }

  /** Reviews an instance whose timer is due. Returns whether this has changed the instance. */
  @SuppressWarnings("ReferenceEquality") // states are immutable: a change replaces the object
  boolean changesBeforeTimer(InstanceState instance) {
    // A queue has no marks yet if the pause in front of it is older than the engine level.
    boolean unmarked =
        state.pauses.isInUse() && new PausedQueues(state).markAhead(instance) != null;
    if (!state.pauses.isSpreading() && !unmarked) {
      return false;
    }
    if (instance.header.timesOutAt() <= state.now) {
      reviewNested(instance);
      for (InstanceHeader other : new PausedQueues(state).ahead(instance)) {
        Optional.ofNullable(state.instances.get(other.id())).ifPresent(this::reviewNested);
        review(other.id());
      }
    }
    review(instance.header.id());
    return state.instances.get(instance.high, instance.low) != instance;
  }

  /** A deadline must not pass because the pause has not reached a nested instance yet. */
  private void reviewNested(InstanceState instance) {
    for (UUID id : PauseMarks.nested(instance)) {
      InstanceState nested = state.instances.get(id);
      if (nested != null) {
        reviewNested(nested);
        review(id);
      }
    }
  }

  /** Parks the next task of the ready queue if it is paused. Returns whether it did. */
  boolean parks(InstanceState instance, int ordinal, Supplier<Decision> unused) {
    boolean held =
        state.pauses.isInUse() && new PauseMarks(state, unused.get()).holds(instance, ordinal);
    if (held) {
      review(instance.header.id());
    }
    return held;
  }
}
