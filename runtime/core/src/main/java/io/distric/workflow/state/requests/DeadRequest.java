package io.distric.workflow.state.requests;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Locale;
import java.util.UUID;

/**
 * A confirmed request that nothing has used.
 *
 * @param id sorts the requests by their time, see {@link #idOf}
 * @param code the reason as a word, such as {@code unmatched}, or as an error code
 * @param reason the reason as a sentence; can quote values of the request
 * @param bytes estimated memory
 */
public record DeadRequest(UUID id, String code, String reason, RequestContent content, long bytes) {

  /** Estimated memory of the objects and index entries of a request, in bytes. */
  private static final long OVERHEAD = 700;

  private static final int TIME_SHIFT = 16;
  private static final long VERSION = 0x7000;
  private static final long PARTITION_MASK = 0xFF;
  private static final int INDEX_SHIFT = 20;

  /** The kinds of requests. The HTTP API has their names in lower case. */
  public enum Kind {
    SIGNAL,
    CANCELLATION,
    START,
    INPUT;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static DeadRequest of(UUID id, String code, String reason, RequestContent content) {
    long bytes = OVERHEAD + new DeadRequest(id, code, reason, content, 0).toBytes().length;
    return new DeadRequest(id, code, reason, content, bytes);
  }

  /**
   * Returns a UUID of version 7, which no instance has.
   *
   * @param number counts the requests of the log entry with the {@code index}
   */
  static UUID idOf(long time, int partition, long index, int number) {
    return new UUID(
        time << TIME_SHIFT | VERSION | (partition & PARTITION_MASK),
        Long.MIN_VALUE | index << INDEX_SHIFT | number);
  }

  /** Returns the engine time at which the request with an id became a dead letter. */
  public static long timeOf(UUID id) {
    return id.getMostSignificantBits() >>> TIME_SHIFT;
  }

  /** Returns the partition that stores this request. */
  public int partition() {
    return (int) (id.getMostSignificantBits() & PARTITION_MASK);
  }

  /** Returns the engine time at which this request became a dead letter. */
  public long at() {
    return timeOf(id);
  }

  public Kind kind() {
    return content.kind();
  }

  byte[] toBytes() {
    WireWriter out = new WireWriter(256);
    out.uuid(id);
    out.text(code);
    out.text(reason);
    RequestCodec.write(out, content);
    return out.toByteArray();
  }

  static DeadRequest readFrom(WireReader in) {
    return of(in.uuid(), in.text(), in.text(), RequestCodec.read(in));
  }
}
