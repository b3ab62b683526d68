package io.distric.worker;

import io.distric.grpc.v1.WorkerMessage;
import io.grpc.Status;
import java.util.Set;

/**
 * What the worker has sent on one stream, and how the stream has ended. Confined to the loop. Times
 * are those of {@link System#nanoTime}.
 */
final class StreamUsage {

  /** A broken connection, silence and a stopping coordinator have the code UNAVAILABLE instead. */
  private static final Set<Status.Code> RESETS =
      Set.of(
          Status.Code.INTERNAL,
          Status.Code.CANCELLED,
          Status.Code.RESOURCE_EXHAUSTED,
          Status.Code.UNKNOWN);

  private final String address;
  private final int number;
  private long welcomedAt;
  private long bytes;
  private long payloads;
  private boolean ended;
  private long endedAt;
  private boolean reset;

  /**
   * Describes a stream on which nothing was sent.
   *
   * @param number counts the streams to this address, including those that could not be opened
   */
  StreamUsage(String address, int number) {
    this.address = address;
    this.number = number;
  }

  String address() {
    return address;
  }

  int number() {
    return number;
  }

  /** Whether this is the next stream after another one, to the same address. */
  boolean follows(StreamUsage other) {
    return address.equals(other.address) && number == other.number + 1;
  }

  void welcomed(long nanos) {
    welcomedAt = nanos;
  }

  /** The time of the first Welcome. */
  long welcomedAt() {
    return welcomedAt;
  }

  void sent(WorkerMessage message) {
    bytes += message.getSerializedSize();
    payloads += message.hasHello() ? 0 : 1;
  }

  long bytes() {
    return bytes;
  }

  /** The number of sent messages without the heartbeats. */
  long payloads() {
    return payloads;
  }

  void end(Status status, long nanos) {
    ended = true;
    endedAt = nanos;
    reset = RESETS.contains(status.getCode()) && status.getCause() == null;
  }

  boolean hasEnded() {
    return ended;
  }

  long endedAt() {
    return endedAt;
  }

  /** Whether the other side has ended the stream on a working connection, as a proxy does. */
  boolean wasReset() {
    return reset;
  }
}
