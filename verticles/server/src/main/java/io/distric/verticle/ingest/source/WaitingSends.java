package io.distric.verticle.ingest.source;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Counts the attempts of {@code message.send} that wait for room. They get further slots, or else
 * they would hold up the messages that make room. Thread-safe.
 */
public final class WaitingSends {

  private static final int SLOTS_MAX = 16_384;

  /** Estimated memory of an attempt with its thread, without its message. */
  private static final int ATTEMPT_BYTES = 4096;

  /** An attempt has its message twice as JSON, and once as objects. */
  private static final int COPIES = 6;

  private final LongSupplier bytesMax;
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  /** Creates the count. The attempts in further slots can take {@code bytesMax} of memory. */
  public WaitingSends(LongSupplier bytesMax) {
    this.bytesMax = bytesMax;
  }

  public int count() {
    return count.get();
  }

  /** Returns the number of slots that the task type gets in addition. */
  public int slots() {
    double fitting = Math.min(1, (double) bytesMax.getAsLong() / Math.max(1, bytes.get()));
    return Math.min(SLOTS_MAX, (int) (fitting * count.get()));
  }

  void add(int messageBytes) {
    bytes.addAndGet(memory(messageBytes));
    count.incrementAndGet();
  }

  void remove(int messageBytes) {
    count.decrementAndGet();
    bytes.addAndGet(-memory(messageBytes));
  }

  private static long memory(int messageBytes) {
    return ATTEMPT_BYTES + (long) COPIES * messageBytes;
  }
}
