package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.tables.BusinessKeys;
import java.util.Objects;

/**
 * Decides when an instance begins to run: at once, after its delay, or when its business key is
 * free.
 *
 * <p>A new instance enters at {@link #begin}, and a retried one at {@link #retry}. One with a delay
 * or a key limit then waits, and a follow-up calls {@link #startOrWait}. When an instance ends,
 * {@link #startNext} plans the follow-up that calls {@link #leaveQueue} for the next one with its
 * key.
 */
public final class Starts {

  private Starts() {}

  /** Starts an instance, or lets it wait. */
  public static void begin(InstanceDraft instance) {
    if (InputChecks.refusal(instance.context(), instance.header()) != null) {
      // It fails at once, and so replaces no other instance with its business key.
      start(instance);
    } else if (instance.header().start.notBefore() > instance.now()) {
      instance.take(Transition.DELAY);
      instance.follow(new FollowUp.Queue(instance.id()));
    } else {
      queue(instance);
    }
  }

  /**
   * Handles the timer of an instance that has not started: its deadline, or the end of its delay.
   */
  public static void timerFires(InstanceDraft instance) {
    if (instance.header().timesOutAt() > instance.now()) {
      if (instance.phase() == Phase.STARTING) {
        startWaiting(instance, Turn.NOW);
      } else {
        queue(instance);
      }
      return;
    }
    Event.Failure cause =
        new Event.Failure("deadline", "the instance did not start by its deadline");
    if (instance.has(EngineFeature.ON_FAILURE_BEFORE_START)) {
      Endings.fail(instance, cause);
    } else {
      Endings.abort(instance, Status.FAILED, cause);
    }
  }

  private static void queue(InstanceDraft instance) {
    if (instance.header().start.limit() == null) {
      start(instance);
      return;
    }
    instance.take(Transition.QUEUE);
    // Other instances of the same message can have the same key. The follow-up is processed when
    // all of them are in the state.
    instance.follow(new FollowUp.Queue(instance.id()));
  }

  /** Starts an instance, or lets it wait for its time or for others with its business key. */
  public static void startOrWait(InstanceDraft instance, EngineState state) {
    BusinessKeys keys = state.keys;
    boolean delayed = instance.phase() == Phase.DELAYED;
    String reason = "instance " + instance.id() + " with the same business key replaces it";
    // During its delay, the instance replaces only others that have not started.
    for (InstanceHeader other : keys.replacedBy(instance.header(), !delayed)) {
      if (mayReplace(instance.decision(), other)) {
        instance.follow(new FollowUp.Cancel(other.id(), reason));
      }
    }
    if (delayed || !keys.mayStart(instance.header())) {
      instance.publish(Status.PENDING);
    } else if (!Replacements.failIfBlocked(instance, state)) {
      start(instance);
    }
  }

  private static boolean mayReplace(Decision decision, InstanceHeader other) {
    InstanceState open = Objects.requireNonNull(decision.instances.get(other.id()));
    return new Guards(decision.context()).mayReplace(Lineage.of(open, decision.instances::get));
  }

  /** Continues with a queued instance whose business key has become free. */
  public static void leaveQueue(InstanceDraft instance, EngineState state, Turn turn) {
    if (!Replacements.failIfBlocked(instance, state)) {
      startWaiting(instance, turn);
    }
  }

  /** Starts an instance that has waited. The next one with the same key may start too. */
  public static void startWaiting(InstanceDraft instance, Turn turn) {
    if (turn != Turn.NOW) {
      instance.take(Transition.START_LATER);
      return;
    }
    start(instance);
    if (instance.finished() == null) {
      startNext(instance);
    }
  }

  private static void start(InstanceDraft instance) {
    boolean retried = isQueuedRetry(instance);
    instance.take(Transition.START);
    if (retried) {
      Flow.retry(instance);
    } else {
      Flow.start(instance);
    }
  }

  /**
   * Continues a retried instance, or lets it wait for its business key. In the queue, it has the
   * place of its creation. It replaces no other instance, and undo tasks never wait.
   */
  public static void retry(InstanceDraft instance, BusinessKeys keys) {
    if (instance.phase() == Phase.MAIN && !keys.mayStart(instance.header())) {
      instance.take(Transition.QUEUE);
      instance.publish(Status.PENDING);
    } else {
      Flow.retry(instance);
    }
  }

  /** Returns whether a waiting instance has steps or effects from before its retry. */
  static boolean isQueuedRetry(InstanceDraft instance) {
    return instance.phase().isPending()
        && instance.has(EngineFeature.QUEUED_RETRIES)
        && (instance.tasks().stream().anyMatch(Objects::nonNull)
            || (instance.effects() != null && !instance.record().isEmpty()));
  }

  /** Starts the next instance with the same key, after this one has been applied. */
  static void startNext(InstanceDraft instance) {
    String key = instance.header().start.key();
    if (key != null) {
      instance.follow(new FollowUp.StartNext(instance.id(), instance.plan().workflow, key));
    }
  }
}
