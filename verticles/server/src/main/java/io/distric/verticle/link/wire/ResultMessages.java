package io.distric.verticle.link.wire;

import com.google.protobuf.UnsafeByteOperations;
import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields;
import io.distric.protocol.EndedInstances;
import java.util.ArrayList;
import java.util.List;

/** Converts the results of workflow instances that a leader sends to another coordinator. */
public final class ResultMessages {

  /** Further results would delay the receipts on the stream. The receiver's replica has them. */
  static final int BYTES_MAX = 256 << 10;

  private ResultMessages() {}

  /** Encodes the results that fit into {@link #BYTES_MAX}. */
  public static io.distric.grpc.v1.EndedInstances encode(EndedInstances ended) {
    WireWriter out = new WireWriter(512);
    for (Event.InstanceChanged event : ended.events()) {
      int start = out.size();
      write(out, event);
      if (out.size() > BYTES_MAX) {
        out.truncate(start);
      }
    }
    return io.distric.grpc.v1.EndedInstances.newBuilder()
        .setPartition(ended.partition())
        .setIndex(ended.index())
        .setEvents(UnsafeByteOperations.unsafeWrap(out.buffer(), 0, out.size()))
        .build();
  }

  public static EndedInstances decode(io.distric.grpc.v1.EndedInstances ended) {
    List<Event.InstanceChanged> events = new ArrayList<>();
    for (WireReader in = new WireReader(ended.getEvents().toByteArray()); in.remaining() > 0; ) {
      events.add(read(in));
    }
    return new EndedInstances(ended.getPartition(), ended.getIndex(), events);
  }

  private static void write(WireWriter out, Event.InstanceChanged event) {
    out.signed(event.time());
    out.uuid(event.instance());
    out.text(event.workflow());
    out.signed(event.version());
    out.text(event.messageId());
    out.text(event.ruleId());
    out.text(event.status().name());
    out.bytesOrNull(event.output());
    Event.Failure error = event.error();
    out.flag(error != null);
    if (error != null) {
      out.text(error.code());
      out.text(error.message());
      out.text(error.details());
    }
    TaggedFields.write(out, event.fields());
  }

  private static Event.InstanceChanged read(WireReader in) {
    return new Event.InstanceChanged(
        in.signed(),
        in.uuid(),
        in.text(),
        in.signed(),
        in.text(),
        in.text(),
        Status.valueOf(in.text()),
        in.bytesOrNull(),
        in.flag() ? new Event.Failure(in.text(), in.text(), in.text()) : null,
        TaggedFields.read(in));
  }
}
