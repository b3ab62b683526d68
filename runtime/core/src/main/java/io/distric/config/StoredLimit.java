package io.distric.config;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The limit that a leader applies to one kind of stored data. It is the setting with the share of
 * the namespace, but not less than the data that the leader has found, so that neither a default
 * nor a share deletes data. Only two acts of an operator do: setting the limit, and lowering the
 * share of a namespace. Confined to one thread, except for {@link #configured}.
 */
public final class StoredLimit {

  private static final long UNKNOWN = -1;

  /**
   * How long a new leader still applies a lower share. A follower cannot tell from the data whether
   * the leader has applied it, because the leader can have a larger heap.
   */
  private static final long SHRINK_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final MemorySize setting;
  private final int logs;
  private final LongSupplier nanos;
  private double part;

  /** Whether the operator has just lowered the share, and the data does not fit yet. */
  private boolean shrinks;

  private long partChangedAt;

  /** The value of {@link #configured} for which {@link #limit} was chosen. */
  private long chosenFor = UNKNOWN;

  private long limit;

  /**
   * Creates the limit of one log.
   *
   * @param logs number of logs that share a percentage of the heap
   */
  public StoredLimit(MemorySize setting, int logs) {
    this(setting, logs, System::nanoTime);
  }

  StoredLimit(MemorySize setting, int logs, LongSupplier nanos) {
    this.nanos = nanos;
    this.setting = setting;
    this.logs = logs;
    this.part = setting.scope().memoryPart().getAsDouble();
  }

  /** Returns the limit in bytes that the setting and the share give. Any thread. */
  public long configured() {
    return setting.each(logs);
  }

  /** Takes the data of the next {@link #update} as found, because another leader has stored it. */
  public void findAgain() {
    chosenFor = UNKNOWN;
  }

  /**
   * Returns the limit in bytes. Followers call this too, so that they know of a lower share if they
   * become the leader within a minute.
   *
   * @param bytes current size of the data
   */
  public long update(long bytes) {
    // In this order, a change between the two reads is noticed by the next call.
    double newPart = setting.scope().memoryPart().getAsDouble();
    long configured = configured();
    if (newPart != part) {
      // The share of default falls when other namespaces arrive.
      shrinks = newPart < part && !setting.scope().isDefault();
      part = newPart;
      partChangedAt = nanos.getAsLong();
    }
    shrinks = shrinks && bytes > configured && nanos.getAsLong() - partChangedAt < SHRINK_NANOS;
    if (shrinks || bytes <= configured) {
      limit = configured;
    } else if (configured != chosenFor) {
      // Chosen once: a limit that followed the data would sink with each displaced item.
      limit = setting.set() ? Math.min(bytes, setting.in(Scope.NODE).each(logs)) : bytes;
    }
    chosenFor = configured;
    return limit;
  }
}
