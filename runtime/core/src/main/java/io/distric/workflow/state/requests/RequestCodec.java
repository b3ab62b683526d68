package io.distric.workflow.state.requests;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Reach;
import io.distric.command.RefusedRecord.InvalidInput;
import io.distric.command.TaggedFields;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.requests.DeadRequest.Kind;
import io.distric.workflow.state.requests.RequestContent.Address;
import io.distric.workflow.state.requests.RequestContent.Invalid;
import io.distric.workflow.state.requests.RequestContent.LostSignal;
import io.distric.workflow.state.requests.RequestContent.Senders;
import io.distric.workflow.state.requests.RequestContent.SkippedStart;
import io.distric.workflow.state.requests.RequestContent.Unlisted;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The stored form of a {@link RequestContent}. */
final class RequestCodec {

  private static final int SIGNAL = 1;
  private static final int UNLISTED = 2;
  private static final int START = 3;
  private static final int INPUT = 4;

  /** The positions are stored. */
  private static final List<Kind> COUNTED = List.of(Kind.SIGNAL, Kind.CANCELLATION, Kind.START);

  private RequestCodec() {}

  static void write(WireWriter out, RequestContent content) {
    switch (content) {
      case LostSignal signal -> {
        out.u8(SIGNAL);
        signal.routed().writeTo(out);
        signal.reach().writeTo(out);
        write(out, signal.instance());
        out.flag(signal.isAnswer());
      }
      case Unlisted(Senders senders, long count) -> {
        out.u8(UNLISTED);
        out.varint(COUNTED.indexOf(senders.kind()));
        out.text(senders.workflow());
        out.text(senders.ruleId());
        out.flag(senders.areStray());
        out.varint(count);
      }
      case SkippedStart start -> {
        out.u8(START);
        write(out, start.address());
        out.bytes(start.input());
        TaggedFields.write(out, start.fields());
      }
      case Invalid(InvalidInput input) -> {
        out.u8(INPUT);
        input.writeTo(out);
      }
    }
  }

  private static void write(WireWriter out, Address address) {
    out.text(address.sender());
    out.text(address.messageId());
    out.text(address.ruleId());
    out.text(address.workflow());
    out.textOrNull(address.key());
    write(out, address.instance());
  }

  private static void write(WireWriter out, @Nullable UUID instance) {
    out.flag(instance != null);
    if (instance != null) {
      out.uuid(instance);
    }
  }

  static RequestContent read(WireReader in) {
    int tag = in.u8();
    return switch (tag) {
      case SIGNAL ->
          new LostSignal(RoutedSignal.readFrom(in), Reach.readFrom(in), instance(in), in.flag());
      case UNLISTED -> {
        Kind kind = COUNTED.get(in.varintIn(0, COUNTED.size() - 1));
        yield new Unlisted(new Senders(kind, in.text(), in.text(), in.flag()), in.varint());
      }
      case START ->
          new SkippedStart(
              new Address(
                  in.text(), in.text(), in.text(), in.text(), in.textOrNull(), instance(in)),
              in.bytes(),
              TaggedFields.read(in));
      case INPUT -> new Invalid(InvalidInput.readFrom(in));
      default -> throw in.unknown("dead letter " + tag);
    };
  }

  private static @Nullable UUID instance(WireReader in) {
    return in.flag() ? in.uuid() : null;
  }
}
