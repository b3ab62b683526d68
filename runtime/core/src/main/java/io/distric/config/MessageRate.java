package io.distric.config;

import java.util.function.IntSupplier;

/**
 * Limits the messages of a namespace on this node, over all clients and entrances. The messages of
 * one second can arrive at once. Thread-safe; without a limit it takes no lock.
 */
public final class MessageRate {

  /** Accepts all messages. */
  public static final MessageRate NONE = new MessageRate(() -> 0);

  private static final double NANOS_PER_SECOND = 1e9;

  private final IntSupplier perSecond;

  /** The rate for which {@link #tokens} were counted. */
  private int counted;

  private double tokens;
  private long filledAt;

  /**
   * Creates a limit.
   *
   * @param perSecond returns the current number of messages per second; 0: no limit
   */
  public MessageRate(IntSupplier perSecond) {
    this.perSecond = perSecond;
  }

  /** Returns the current number of messages per second; 0: no limit. */
  public int perSecond() {
    return perSecond.getAsInt();
  }

  /**
   * Returns the seconds until some messages are accepted; 0 if they are accepted now. A batch that
   * is longer than the rate needs a whole second without other messages.
   *
   * @param nanos the time by {@link System#nanoTime}
   */
  public int waitSeconds(int messages, long nanos) {
    int rate = perSecond();
    if (rate == 0) {
      return 0;
    }
    synchronized (this) {
      fill(rate, nanos);
      return (int) Math.max(0, Math.ceil((Math.min(messages, rate) - tokens) / rate));
    }
  }

  /** Counts accepted messages. Those beyond the rate delay the next ones. */
  public void count(int messages) {
    if (perSecond() != 0) {
      synchronized (this) {
        tokens -= messages;
      }
    }
  }

  /** Counts as many of some messages as the rate allows now, and returns their number. */
  public int takeUpTo(int messages, long nanos) {
    int rate = perSecond();
    if (rate == 0) {
      return messages;
    }
    synchronized (this) {
      fill(rate, nanos);
      int taken = Math.clamp((long) tokens, 0, messages);
      tokens -= taken;
      return taken;
    }
  }

  private void fill(int rate, long nanos) {
    if (rate != counted) {
      counted = rate;
      tokens = rate;
      filledAt = nanos;
    } else if (nanos - filledAt > 0) {
      // Another thread may have read the clock later, but got the lock earlier.
      tokens = Math.min(rate, tokens + (nanos - filledAt) / NANOS_PER_SECOND * rate);
      filledAt = nanos;
    }
  }
}
