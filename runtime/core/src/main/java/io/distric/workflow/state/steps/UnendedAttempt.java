package io.distric.workflow.state.steps;

import io.distric.protocol.AttemptId;
import io.distric.workflow.plan.UrlTemplate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * An attempt that the engine has given up, but that may still run. It counts for the limits of its
 * task until its worker confirms its end, or must have stopped it.
 *
 * @param instance the instance that users see as its owner
 * @param step its name in that instance
 * @param connection empty if it has none
 * @param since when the engine has given it up
 * @param keys the keys that it claims until its end
 * @param undoKey the key that keeps its undo waiting, until {@code undoUntil}
 * @param undoUntil {@link #NEVER} if no undo waits for it
 * @param stoppedAt when it must have ended, if its worker is lost or cannot know the end of its
 *     request; else {@link #NEVER}
 */
public record UnendedAttempt(
    AttemptId id,
    UUID instance,
    String workflow,
    String step,
    String type,
    String connection,
    WorkerRef worker,
    long since,
    List<Long> keys,
    long undoKey,
    long undoUntil,
    long stoppedAt) {

  public static final long NEVER = Long.MAX_VALUE;

  /** Returns whether it ends at {@link #stoppedAt}, and not with a report of its worker. */
  public boolean endsByTime() {
    return stoppedAt != NEVER;
  }

  /** Returns whether a report of its worker ends it. That of a lost worker can still arrive. */
  public boolean awaitsWorker() {
    return !endsByTime() || !UrlTemplate.isHttp(type);
  }

  /** Returns all keys that it claims at present. */
  public List<Long> claims() {
    return undoUntil == NEVER ? keys : Stream.concat(keys.stream(), Stream.of(undoKey)).toList();
  }

  /** Returns the next time at which it loses a claim, or {@link #NEVER}. */
  public long due() {
    return Math.min(undoUntil, stoppedAt);
  }

  /** Returns the attempt after the loss of its worker. */
  public UnendedAttempt stoppingAt(long time) {
    return with(undoUntil, Math.min(stoppedAt, time));
  }

  /** Returns the attempt for which its undo does not wait any longer. */
  public UnendedAttempt withoutUndo() {
    return with(NEVER, stoppedAt);
  }

  private UnendedAttempt with(long undoEnd, long stop) {
    return new UnendedAttempt(
        id,
        instance,
        workflow,
        step,
        type,
        connection,
        worker,
        since,
        keys,
        undoKey,
        undoEnd,
        stop);
  }
}
