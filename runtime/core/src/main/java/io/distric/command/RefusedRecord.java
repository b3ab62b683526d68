package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;

/**
 * A record of a source that is not a valid message.
 *
 * @param part part of the source, see {@link SourceOffset}
 * @param offset number of the record
 * @param at engine time of the refusal in milliseconds since the epoch; 0 until it is stored
 * @param code error code, see {@code ProblemCode}
 */
public record RefusedRecord(String part, long offset, long at, String code, String detail) {

  /** Returns a copy with the time of the refusal. */
  public RefusedRecord stored(long now) {
    return new RefusedRecord(part, offset, now, code, detail);
  }

  public void writeTo(WireWriter out) {
    out.text(part);
    out.varint(offset);
    out.signed(at);
    out.text(code);
    out.text(detail);
  }

  /** Reads a record that {@link #writeTo} has written. */
  public static RefusedRecord readFrom(WireReader in) {
    return new RefusedRecord(in.text(), in.varint(), in.signed(), in.text(), in.text());
  }
}
