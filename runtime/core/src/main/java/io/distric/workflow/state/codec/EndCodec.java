package io.distric.workflow.state.codec;

import io.distric.api.ends.EndReason;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.UndoLimit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads and writes the parts of an {@link EffectRecord} that only one that decides once has. */
@SuppressWarnings("EnumOrdinal") // constants are only appended, because the format has ordinals
final class EndCodec {

  private static final int FAILED = 0;
  private static final int ESCALATED = 1;
  private static final int CANCELLED = 2;
  private static final int UNDONE = 3;
  private static final int FINISHED = 4;
  private static final int WAIT_ENDED = 5;
  private static final int STOPPED = 6;

  private EndCodec() {}

  static void write(WireWriter out, EffectRecord record, Consumer<String> words) {
    out.varint(record.points().size());
    for (Point point : record.points()) {
      words.accept(point.step());
      out.u8(point.kind().ordinal());
      words.accept(point.name());
      out.varint(point.first() - Point.WHOLE);
      out.varint(point.last() - Point.WHOLE);
    }
    UndoLimit limit = record.limit();
    if (limit != null) {
      out.varint(limit.continued().size());
      limit.continued().forEach(words);
    }
    EndCause cause = record.cause();
    if (cause != null) {
      write(out, cause.requireEnd());
      out.u8(cause.decided().ordinal());
    }
  }

  private static void write(WireWriter out, End end) {
    switch (end) {
      case End.Failed(EndReason reason) -> write(out, FAILED, reason);
      case End.Escalated(EndReason reason) -> write(out, ESCALATED, reason);
      case End.Cancelled(EndReason reason) -> write(out, CANCELLED, reason);
      case End.Undone(EndReason reason) -> write(out, UNDONE, reason);
      case End.Finished(EndReason reason, byte[] output) -> {
        write(out, FINISHED, reason);
        out.bytes(output);
      }
      case End.WaitEnded(boolean undoes) -> {
        out.u8(WAIT_ENDED);
        out.flag(undoes);
      }
      case End.Stopped(End.By by) -> {
        out.u8(STOPPED);
        out.u8(by.ordinal());
      }
    }
  }

  private static void write(WireWriter out, int type, EndReason reason) {
    out.u8(type);
    out.text(reason.toText());
  }

  /** Adds these parts to a record that has its limit and its cause. */
  static EffectRecord read(WireReader in, EffectRecord begun, Supplier<String> words) {
    EffectRecord record = begun;
    for (int left = in.count(5); left > 0; left--) {
      record =
          record.with(
              new Point(
                  words.get(),
                  constant(in, Point.Kind.values()),
                  words.get(),
                  number(in),
                  number(in)));
    }
    UndoLimit limit = record.limit();
    if (limit != null) {
      record = record.with(new UndoLimit(limit.point(), limit.steps(), in.list(1, words), false));
    }
    EndCause cause = record.cause();
    return cause == null
        ? record
        : record.withCause(
            new EndCause(
                cause.failure(),
                cause.step(),
                readEnd(in),
                constant(in, EndCause.Decided.values())));
  }

  private static End readEnd(WireReader in) {
    return switch (in.varintIn(FAILED, STOPPED)) {
      case FAILED -> new End.Failed(EndReason.parse(in.text()));
      case ESCALATED -> new End.Escalated(EndReason.parse(in.text()));
      case CANCELLED -> new End.Cancelled(EndReason.parse(in.text()));
      case UNDONE -> new End.Undone(EndReason.parse(in.text()));
      case FINISHED -> new End.Finished(EndReason.parse(in.text()), in.bytes());
      case WAIT_ENDED -> new End.WaitEnded(in.flag());
      default -> new End.Stopped(constant(in, End.By.values()));
    };
  }

  static <T> T constant(WireReader in, T[] all) {
    return all[in.varintIn(0, all.length - 1)];
  }

  private static int number(WireReader in) {
    return in.varintIn(0, Integer.MAX_VALUE) + Point.WHOLE;
  }
}
