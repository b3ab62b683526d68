package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Says that an open instance waits for the end of a pause. The deadline of such an instance does
 * not pass.
 *
 * @param cause the paused work; one of them if several pauses apply
 * @param stopped true: the instance starts nothing, and its timers do not fire. False: only some of
 *     its tasks or nested instances wait, or an instance that has its business key
 * @param since engine time from which the time limits of the instance have not been extended yet
 * @param own the pause of this very instance, or null
 */
public record PauseMark(Pause.Target cause, boolean stopped, long since, @Nullable Pause own) {

  /** Reads the fields of an instance. Returns null if it waits for no pause. */
  public static @Nullable PauseMark of(TaggedFields fields) {
    byte[] bytes = fields.bytes(TaggedFields.Field.PAUSE);
    if (bytes == null) {
      return null;
    }
    WireReader in = new WireReader(bytes);
    return new PauseMark(
        Pause.Target.readFrom(in), in.flag(), in.signed(), in.flag() ? Pause.readFrom(in) : null);
  }

  /** Returns the fields of an instance with this mark. */
  public TaggedFields addTo(TaggedFields fields) {
    WireWriter out = new WireWriter(64);
    cause.writeTo(out);
    out.flag(stopped);
    out.signed(since);
    out.flag(own != null);
    if (own != null) {
      own.writeTo(out);
    }
    return fields.withBytes(TaggedFields.Field.PAUSE, out.toByteArray());
  }

  /** Describes the event for which the instance waits. */
  public String awaited() {
    return "the end of the pause of " + cause.text();
  }
}
