package io.distric.verticle.ingest.batch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits the messages in work: those that have gone to an evaluator, and have no reply yet. It
 * grows while replies are timely, and shrinks when they are late. It refuses nothing, so a wrong
 * estimate costs only a wait.
 *
 * <p>It measures in rounds. A round ends when all requests that were in work at its beginning have
 * their replies, and their average time counts. Has no clock. Confined to the context of the
 * server.
 */
final class WorkLimit {

  /** The limit is never lower, so that the entries of the logs stay large. */
  static final int MESSAGES_MIN = 128;

  /**
   * The allowed time of a reply includes this one, divided by the root of the limit: 160 ms at 400 messages, and 40 ms at 6400. So servers that feed the same log end up with the same limit, and a fast server keeps few messages in memory.
*/
  private static final double SLACK_NANOS = 3.2e9;

  private static final double GROWTH_MAX = 3;

  /** In an overload, the limit is enough for this share of the rate that passed without a wait before. */
private static final double USUAL_RATE_SHARE = 0.6;

private static final long RATE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A round has stalled if it has had no reply for so long, and for twice the usual time. */
  private static final long STALL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

  /** So many stalled messages do not count, so that messages which need another log can pass. */
  private static final int STALLED_MAX = 4096;

  /** The excuse fades by one second in so many. */
  private static final int EXCUSE_FADING = 10;

  private static final long EXCUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private final long fastestNanosMax;
  private double limit = MESSAGES_MIN;

  /** The time of the fastest round that has stored a message, and of the fastest other one. */
  private long fastestStoring;

  private long fastestOther;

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

  /** Messages per nanosecond in the last second in which no request had to wait. */
  private double usualRate;

  private long secondBeganAt;
  private long answeredInSecond;
  private boolean wasFullInSecond;
  private long excuseNanos;
  private long excusedAt;

  /**
   * Creates the limit of an idle server.
   *
   * @param now a time in nanoseconds, as in all methods
   */
  WorkLimit(Duration queueAgeMax, long now) {
    fastestNanosMax = queueAgeMax.toNanos() / 5 * 2;
    fastestStoring = fastestNanosMax;
    fastestOther = fastestNanosMax;
    secondBeganAt = now;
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
    wasFullInSecond = true;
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
    answeredInSecond += request.size();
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
    if (now - secondBeganAt >= RATE_NANOS) {
      usualRate =
          wasFullInSecond || isOverloaded
              ? usualRate
              : (double) answeredInSecond / (now - secondBeganAt);
      secondBeganAt = now;
      answeredInSecond = 0;
      wasFullInSecond = false;
    }
    if (roundSize > 0 && measured == 0) {
      endRound(isOverloaded, now);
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

  private void endRound(boolean isOverloaded, long now) {
long before = usualNanos;
usualNanos = Math.max(1, roundNanos / roundSize);
if (hasStored) {
fastestStoring = Math.min(fastestStoring, usualNanos);
} else {
fastestOther = Math.min(fastestOther, usualNanos);
}
double fit = allowedNanos(isOverloaded) / usualNanos;
if (fit < 1) {
// If a disk has become slow, the same load needs more messages in work.
double forUsualRate = USUAL_RATE_SHARE * usualRate * Math.min(usualNanos, fastestNanosMax);
limit = Math.max(MESSAGES_MIN, Math.clamp(Math.max(roundSize * fit, forUsualRate), limit / 2, limit));
} else if (wasFull) {
limit = Math.max(limit, roundSize * Math.min(GROWTH_MAX, fit));
// More work has not made the replies slower, so only this limit has caused the wait.
if (fit > 1.25 && usualNanos < 1.25 * before) {
excuse(usualNanos, now);
}
}
roundSize = 0;
wasFull = false;
}

/**
 * Returns up to which time replies are timely. This is generous until a client is refused, because replies can have become slow for another reason than load.
 */
private double allowedNanos(boolean isOverloaded) {
long fastest = hasStored ? fastestStoring : fastestOther;
double base = isOverloaded ? 1.5 * fastest : Math.max(fastestNanosMax, 2 * fastest);
return base + SLACK_NANOS / Math.sqrt(limit);
}

private void onStall(long now) {
    excuse(now - lastReplyAt, now);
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
