package io.distric.verticle.ingest.batch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Knows up to which time replies are timely, for the {@link WorkLimit}. Replies can be slow because
 * of load, but also because of a distance or a disk, and then less work would only lower the rate.
 * So the target is generous at first, and gets shorter as the signs of load add up. Has no clock.
 * Confined to the context of the server.
 */
final class ReplyTarget {

  /**
   * Each target includes this time, divided by the root of the limit: 160 ms at 400 messages, and
   * 40 ms at 6400. So servers that feed the same log end up with the same limit, and a fast server
   * keeps few messages in memory.
   */
  private static final double SLACK_NANOS = 3.2e9;

  /** A server is saturated when so many full rounds have used up the generous target. */
  private static final int SATURATED_ROUNDS = 2;

  /** The limit stays high enough for this share of the rate before an overload. */
  private static final double RATE_SHARE = 0.6;

  /** The shortest target is given up when so many rounds in a row have only reached this rate. */
  private static final int STARVED_ROUNDS = 3;

  /** The target stays short for so long after an overload, which often begins again. */
  private static final long WARY_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final double NEARLY = 0.9;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** Replies may take so long without load. */
  private final long distanceNanosMax;

  /** The time of the fastest round that has stored a message, and of the fastest other one. */
  private long fastestStoring;

  private long fastestOther;

  /** The one of these two that fits the last round. */
  private long fastest;

  private int saturatedRounds;
  private int starvedRounds;
  private boolean isWary;
  private long overloadedAt;

  /** Messages per nanosecond in the last second without an overload. */
  private double rate;

  private long secondBeganAt;
  private long answeredInSecond;

  ReplyTarget(Duration queueAgeMax, long now) {
    distanceNanosMax = queueAgeMax.toNanos() / 5 * 2;
    fastestStoring = distanceNanosMax;
    fastestOther = distanceNanosMax;
    secondBeganAt = now;
  }

  /** Counts messages that got their replies. */
  void answered(int messages) {
    answeredInSecond += messages;
  }

  /** Notes whether a client is being refused now. */
  void advance(boolean isOverloaded, long now) {
    overloadedAt = isOverloaded ? now : overloadedAt;
    isWary = isOverloaded || (isWary && now - overloadedAt < WARY_NANOS);
    if (now - secondBeganAt >= SECOND) {
      rate = isOverloaded ? rate : (double) answeredInSecond / (now - secondBeganAt);
      secondBeganAt = now;
      answeredInSecond = 0;
    }
  }

  /**
   * Learns from a round.
   *
   * @param nanos average time of its messages
   * @param wasFull whether a request has had to wait
   */
  void measured(double limit, long nanos, boolean hasStored, boolean wasFull) {
    if (hasStored) {
      fastestStoring = Math.min(fastestStoring, nanos);
    } else {
      fastestOther = Math.min(fastestOther, nanos);
    }
    fastest = hasStored ? fastestStoring : fastestOther;
    double slack = slackNanos(limit);
    boolean isSaturated = nanos > NEARLY * (generousNanos() + slack);
    saturatedRounds = wasFull ? saturatedRounds + (isSaturated ? 1 : 0) : 0;
    if (!isWary || starvedRounds < STARVED_ROUNDS) {
      boolean isStarved = isWary && wasFull && nanos > slack && NEARLY * limit < messagesMin(nanos);
      starvedRounds = isStarved ? starvedRounds + 1 : 0;
    }
  }

  private static double slackNanos(double limit) {
    return SLACK_NANOS / Math.sqrt(limit);
  }

  /** Returns the target for a limit. */
  double nanos(double limit) {
    double slack = slackNanos(limit);
    if (isWary && starvedRounds < STARVED_ROUNDS) {
      // Even the fastest reply can have been late, because the node was cold.
      return slack;
    }
    return slack + (isWary || saturatedRounds >= SATURATED_ROUNDS ? 2 * fastest : generousNanos());
  }

  private double generousNanos() {
    return Math.max(distanceNanosMax, 2 * fastest);
  }

  /** Returns how many messages have to stay in work if replies take so long. */
  double messagesMin(long nanos) {
    return RATE_SHARE * rate * Math.min(nanos, distanceNanosMax);
  }
}
