package io.distric.verticle.refusal;

import io.distric.access.Client;
import io.distric.api.Event;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The room that a full partition has for the instances that {@code message.send} starts. Confined
 * to the partition's context.
 *
 * <p>It counts how far these starts have raised the number of outermost instances, so the end of
 * any such instance gives a place back. A fixed higher limit would not do: batches, loops and
 * results can exceed it without any message of a workflow.
 */
public final class SendReserve {

  /** The reserve has this fraction of the memory, which leaves room for the results of tasks. */
  private static final int BYTES_DIVISOR = 4;

  private final long openInstancesMax;
  private final LongSupplier openBytesMax;
  private final long lostNanos;

  /** The messages that have places and are not in the log yet, by their ids, the oldest first. */
  private final LinkedHashMap<String, Starts> pending = new LinkedHashMap<>();

  private long pendingInstances;
  private long pendingBytes;
  private long usedInstances;
  private long usedBytes;
  private int outermost;

  /**
   * The instances that a message would start.
   *
   * @param depth the position of the message in its chain, from 1
   * @param nanos when it arrived, by {@link System#nanoTime}
   */
  public record Starts(int instances, long bytes, int depth, long nanos) {}

  /**
   * Creates the reserve for the limits of a partition.
   *
   * @param proposalTimeout after this time, a message that is not in the log loses its places
   */
  public SendReserve(long openInstancesMax, LongSupplier openBytesMax, Duration proposalTimeout) {
    this.openInstancesMax = openInstancesMax;
    this.openBytesMax = openBytesMax;
    this.lostNanos = proposalTimeout.toNanos();
  }

  /**
   * Takes places for a message, or returns false. Later messages of a chain can use more of the
   * reserve (1/2, 2/3, 3/4…), because the instances before them may wait for their result.
   */
  public boolean take(String messageId, Starts starts) {
    forget(messageId);
    while (!pending.isEmpty() && starts.nanos - pending.firstEntry().getValue().nanos > lostNanos) {
      forget(pending.firstEntry().getKey());
    }
    int depth = starts.depth;
    long instances = usedInstances + pendingInstances;
    long bytesMax = openBytesMax.getAsLong() / BYTES_DIVISOR / (depth + 1) * depth;
    if (instances >= openInstancesMax * depth / (depth + 1) + depth
        || (instances >= depth && usedBytes + pendingBytes >= bytesMax)) {
      return false;
    }
    pending.put(messageId, starts);
    pendingInstances += starts.instances;
    pendingBytes += starts.bytes;
    return true;
  }

  /** Notes that all open instances fit into the limits of the partition. */
  public void refill() {
    usedInstances = 0;
    usedBytes = 0;
  }

  /** Notes the events of a log entry, and the number of outermost instances after it. */
  public void applied(List<Event> events, int outermostInstances) {
    long instancesBefore = pendingInstances;
    long bytesBefore = pendingBytes;
    for (int i = 0; i < events.size() && !pending.isEmpty(); i++) {
      if (events.get(i) instanceof Event.MessageAccepted it
          && it.client().equals(Client.WORKFLOWS)) {
        forget(it.messageId());
      }
    }
    long withStarts = usedInstances + instancesBefore - pendingInstances;
    // A start can be skipped, and other instances can end in the same entry.
    usedInstances = Math.clamp(usedInstances + outermostInstances - outermost, 0, withStarts);
    usedBytes =
        withStarts == 0 ? 0 : (usedBytes + bytesBefore - pendingBytes) / withStarts * usedInstances;
    outermost = outermostInstances;
  }

  private void forget(String messageId) {
    Starts starts = pending.remove(messageId);
    if (starts != null) {
      pendingInstances -= starts.instances;
      pendingBytes -= starts.bytes;
    }
  }
}
