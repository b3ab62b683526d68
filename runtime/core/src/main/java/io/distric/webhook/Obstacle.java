package io.distric.webhook;

import io.distric.api.Cursor.Position;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command.SetValue;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The place at which a webhook waits. An operator's skip names it, so that a repeated or late
 * request skips nothing else.
 *
 * @param at position of the first event that was not delivered
 */
public record Obstacle(Kind kind, Position at) {

  /** The keys of the last skipped obstacles of webhooks begin with this text. */
  static final String SKIP_KEY = "webhook-skip/";

  /** The reason for the wait. The ordinals are stored. */
  public enum Kind {
    /** The receiver does not accept an event. */
    EVENT,
    /** The journal lacks events. */
    GAP,
    /** The receiver does not accept the {@code stream.gap} that stands for skipped events. */
    NOTICE
  }

  /** Returns the change by which a webhook passes this obstacle. */
  public SetValue skipIn(String webhook) {
    WireWriter out = new WireWriter(32);
    write(out);
    return new SetValue(SKIP_KEY + webhook, out.toByteArray(), null);
  }

  /** Returns the last obstacle that an operator has skipped in a webhook. */
  static @Nullable Obstacle skipped(String webhook, SortedMap<String, byte[]> values) {
    byte[] value = values.get(SKIP_KEY + webhook);
    return value == null ? null : read(new WireReader(value));
  }

  @SuppressWarnings("EnumOrdinal") // the ordinals are the stored form
  void write(WireWriter out) {
    out.varint(kind.ordinal());
    out.varint(at.partition());
    out.varint(at.index());
    out.varint(at.ordinal());
  }

  static Obstacle read(WireReader in) {
    Kind kind = Kind.values()[in.varintIn(0, Kind.values().length - 1)];
    int partition = in.varintIn(0, Integer.MAX_VALUE);
    return new Obstacle(
        kind, new Position(partition, in.varint(), in.varintIn(0, Integer.MAX_VALUE)));
  }
}
