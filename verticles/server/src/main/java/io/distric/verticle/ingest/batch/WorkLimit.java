package io.distric.verticle.ingest.batch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits the messages in work: those that have gone to an evaluator, and have no reply yet. It
 * grows while replies meet their {@link ReplyTarget}, and shrinks when they are late. It refuses
 * nothing, so a wrong estimate costs only a wait.
 *
 * <p>It measures in rounds. A round ends when all requests that were in work at its beginning have
 * their replies, and their average time counts. Has no clock. Confined to the context of the
 * server.
 */
final class WorkLimit {

  /** The limit is never lower, so that the entries of the logs stay large. */
  static final int MESSAGES_MIN = 128;

  /** A round changes the limit by at most this factor. */
  private static final double STEP_MAX = 3;

  /** Times that differ by a smaller factor count as equal. */
  private static final double CLEARLY = 1.25;

  /** A round has stalled if it has had no reply for so long, and for twice the usual time. */
  private static final long STALL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

  /** Up to this number, stalled messages do not count. Messages for other logs can then pass. */
  private static final int STALLED_MAX = 4096;

  /** The excuse fades by one second in so many. */
  private static final int EXCUSE_FADING = 10;

  private static final long EXCUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private final ReplyTarget target;
  private double limit = MESSAGES_MIN;

  /** The time of the last round, or of a stalled request that has got its receipt after all. */
  private long usualNanos = 2 * STALL_NANOS_MIN;

  private long round;
  private int requests;

  /** Messages in work that have passed in this round, in the one before, and even earlier. */
  private int newer;

  private int measured;
  private int stalled;

  /** Number of messages that this round measures; 0: no round has begun. */
  private int roundSize;

  /** Sum of the times of its messages. */
  private long roundNanos;

  private long lastReplyAt;

  /** Whether a request has had to wait in this round. */
  private boolean wasFull;

  private boolean hasStored;

  private long excuseNanos;
  private long excusedAt;

  /**
   * Creates the limit of an idle server.
   *
   * @param now a time in nanoseconds, as in all methods
   */
  WorkLimit(Duration queueAgeMax, long now) {
    target = new ReplyTarget(queueAgeMax, now);
    excusedAt = now;
  }

  /** Returns how many messages may be in work. */
  int messages() {
    return (int) limit;
  }

  /** One large request is not enough, because it uses the stages of a node one after the other. */
  boolean hasRoom() {
    return newer + measured < messages() || requests < 2;
  }

  /** Notes that a request has to wait. */
  void reached() {
    wasFull = true;
  }

  /** Counts a request that goes to an evaluator. */
  void add(Request request, long now) {
    request.pass(round, now);
    requests++;
    newer += request.size();
  }

  /** Counts a request whose messages all have their replies. */
  void remove(Request request, long now) {
    long nanos = now - request.passedAt();
    requests--;
    target.answered(request.size());
    if (request.round() == round) {
      newer -= request.size();
    } else if (request.round() == round - 1) {
      measured -= request.size();
      lastReplyAt = now;
      roundNanos += nanos * request.size();
      hasStored |= request.wasStored();
    } else {
      stalled -= request.size();
      usualNanos = request.hasTimedOut() ? usualNanos : Math.max(usualNanos, nanos);
    }
  }

  /** Ends the round if it is complete or has stalled, and adapts the limit. */
  void adapt(boolean isOverloaded, long now) {
    target.advance(isOverloaded, now);
    if (roundSize > 0 && measured == 0) {
      endRound(now);
    } else if (roundSize > 0 && now - lastReplyAt > Math.max(STALL_NANOS_MIN, 2 * usualNanos)) {
      onStall(now);
    }
  }

  /** Begins a round with the requests that are in work, unless one is running. */
  void beginRound(long now) {
    if (roundSize == 0 && newer > 0) {
      nextRound(now);
    }
  }

  private void nextRound(long now) {
    round++;
    roundSize = newer;
    measured = newer;
    newer = 0;
    roundNanos = 0;
    hasStored = false;
    lastReplyAt = now;
  }

  private void endRound(long now) {
    long before = usualNanos;
    usualNanos = Math.max(1, roundNanos / roundSize);
    target.measured(limit, usualNanos, hasStored, wasFull);
    double fit = target.nanos(limit) / usualNanos;
    if (fit < 1) {
      double fitting = Math.max(roundSize * fit, target.messagesMin(usualNanos));
      limit = Math.max(MESSAGES_MIN, Math.clamp(fitting, limit / STEP_MAX, limit));
    } else if (wasFull) {
      limit = Math.max(limit, roundSize * Math.min(STEP_MAX, fit));
      // More work has not made the replies slower, so only this limit has caused the wait.
      if (fit > CLEARLY && usualNanos < CLEARLY * before) {
        excuse(usualNanos, now);
      }
    }
    roundSize = 0;
    wasFull = false;
  }

  private void onStall(long now) {
    // More than the pause, because the servers do not catch up equally fast.
    excuse((now - lastReplyAt) * 3 / 2, now);
    lastReplyAt = now;
    if (stalled + measured <= STALLED_MAX) {
      stalled += measured;
      nextRound(now);
    }
  }

  private void excuse(long nanos, long now) {
    excuseNanos = Math.min(EXCUSE_NANOS_MAX, excuseNanos(now) + nanos);
    excusedAt = now;
  }

  /**
   * Returns how much of a wait no client has caused: the logs have paused, as in an election, or
   * this limit was much too low.
   */
  long excuseNanos(long now) {
    return Math.max(0, excuseNanos - (now - excusedAt) / EXCUSE_FADING);
  }
}
