package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.MessageSignals;
import io.distric.command.TaggedFields;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The start of an instance, which a {@link Signal} carries until a wait takes it.
 *
 * @param place index of the signal in the receipt of its message
 */
public record SignalStart(Origin origin, Command.Run run, int place, Stage stage) {

  private static final long OVERHEAD = 400;

  /** The way of the signal so far. The names are stored. */
  public enum Stage {
    /** It is in the instance that the receipt of its message names. */
    DELIVERED,
    /** It has waited for a repair, or has passed to another instance. */
    PASSED,
    /** It was left unused, and has started its instance. It starts no further one. */
    LAST
  }

  /**
   * The parts of the message that a new instance needs.
   *
   * @param key the partition key
   */
  public record Origin(
      String messageId,
      @Nullable String key,
      long receivedAt,
      byte[] payload,
      TaggedFields fields) {

    private static Origin of(Command.AcceptMessage message) {
      return new Origin(
          message.messageId(),
          message.key(),
          message.receivedAt(),
          message.payload(),
          message.fields().without(TaggedFields.Field.SIGNALS).without(TaggedFields.Field.REPLY));
    }
  }

  public static SignalStart of(Command.AcceptMessage message, Command.Run run, int place) {
    return new SignalStart(Origin.of(message), run, place, Stage.DELIVERED);
  }

  /** Returns a message that has only this start. */
  public Command.AcceptMessage toMessage(String sender) {
    return new Command.AcceptMessage(
        sender,
        origin.messageId,
        0,
        origin.key,
        null,
        origin.receivedAt,
        0,
        List.of(),
        origin.payload,
        FieldChanges.NONE,
        List.of(run),
        List.of(),
        origin.fields);
  }

  /** Returns the start at a stage, unless it has a later one. */
  public SignalStart at(Stage next) {
    return next.compareTo(stage) > 0 ? new SignalStart(origin, run, place, next) : this;
  }

  public SignalStart with(Command.Run other) {
    return new SignalStart(origin, other, place, stage);
  }

  long bytes() {
    return OVERHEAD
        + origin.payload.length
        + origin.fields.size()
        + run.input().length
        + run.fields().size();
  }

  public void writeTo(WireWriter out) {
    out.text(origin.messageId);
    out.textOrNull(origin.key);
    out.signed(origin.receivedAt);
    out.bytes(origin.payload);
    TaggedFields.write(out, origin.fields);
    MessageSignals.writeStart(out, run);
    out.varint(place);
    out.text(stage.name());
  }

  public static SignalStart readFrom(WireReader in) {
    return new SignalStart(
        new Origin(in.text(), in.textOrNull(), in.signed(), in.bytes(), TaggedFields.read(in)),
        MessageSignals.readStart(in),
        in.varintIn(0, Integer.MAX_VALUE),
        Stage.valueOf(in.text()));
  }
}
