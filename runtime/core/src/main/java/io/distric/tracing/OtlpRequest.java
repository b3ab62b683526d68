package io.distric.tracing;

import com.google.protobuf.WireFormat;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;

/**
 * Encodes spans as an {@code ExportTraceServiceRequest} of OTLP. The numbers are those of the
 * fields in its files {@code trace.proto} and {@code common.proto}.
 */
final class OtlpRequest {

  private static final int KNOWS_IF_REMOTE = 0x100;
  private static final int REMOTE = 0x200;

  private OtlpRequest() {}

  /** Encodes at least one span. All spans must be from the same tracer. */
  static byte[] encode(Collection<SpanData> spans) {
    SpanData first = spans.iterator().next();
    Fields scope =
        new Fields()
            .message(1, new Fields().text(1, first.getInstrumentationScopeInfo().getName()));
    spans.forEach(span -> scope.message(2, span(span)));
    Fields resource = attributes(new Fields(), 1, first.getResource().getAttributes());
    return new Fields()
        .message(1, new Fields().message(1, resource).message(2, scope))
        .out
        .toByteArray();
  }

  private static Fields span(SpanData span) {
    SpanContext parent = span.getParentSpanContext();
    Fields fields = ids(span.getSpanContext());
    if (parent.isValid()) {
      fields.bytes(4, parent.getSpanIdBytes());
    }
    int kind =
        switch (span.getKind()) {
          case INTERNAL -> 1;
          case SERVER -> 2;
          case CLIENT -> 3;
          case PRODUCER -> 4;
          case CONSUMER -> 5;
        };
    fields.text(5, span.getName()).number(6, kind);
    fields.fixed64(7, span.getStartEpochNanos()).fixed64(8, span.getEndEpochNanos());
    attributes(fields, 9, span.getAttributes());
    for (EventData event : span.getEvents()) {
      Fields named = new Fields().fixed64(1, event.getEpochNanos()).text(2, event.getName());
      fields.message(11, attributes(named, 3, event.getAttributes()));
    }
    for (LinkData link : span.getLinks()) {
      SpanContext other = link.getSpanContext();
      fields.message(
          13,
          attributes(ids(other), 4, link.getAttributes())
              .fixed32(6, flags(other, other.isRemote())));
    }
    int status =
        switch (span.getStatus().getStatusCode()) {
          case UNSET -> 0;
          case OK -> 1;
          case ERROR -> 2;
        };
    fields.message(15, new Fields().text(2, span.getStatus().getDescription()).number(3, status));
    return fields.fixed32(16, flags(span.getSpanContext(), parent.isRemote()));
  }

  private static Fields ids(SpanContext span) {
    Fields fields = new Fields().bytes(1, span.getTraceIdBytes()).bytes(2, span.getSpanIdBytes());
    StringJoiner state = new StringJoiner(",");
    span.getTraceState().forEach((key, value) -> state.add(key + "=" + value));
    return state.length() == 0 ? fields : fields.text(3, state.toString());
  }

  private static int flags(SpanContext span, boolean remote) {
    return Byte.toUnsignedInt(span.getTraceFlags().asByte())
        | KNOWS_IF_REMOTE
        | (remote ? REMOTE : 0);
  }

  private static Fields attributes(Fields into, int field, Attributes attributes) {
    attributes.forEach(
        (key, value) ->
            into.message(field, new Fields().text(1, key.getKey()).message(2, value(value))));
    return into;
  }

  private static Fields value(Object value) {
    return switch (value) {
      case Boolean flag -> new Fields().number(2, flag ? 1 : 0);
      case Long whole -> new Fields().number(3, whole);
      case Double real -> new Fields().fixed64(4, Double.doubleToLongBits(real));
      case List<?> elements -> {
        Fields array = new Fields();
        elements.forEach(element -> array.message(1, value(element)));
        yield new Fields().message(5, array);
      }
      default -> new Fields().text(1, value.toString());
    };
  }

  /** The fields of one Protobuf message. */
  private static final class Fields {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Fields number(int field, long value) {
      return tag(field, WireFormat.WIRETYPE_VARINT).varint(value);
    }

    Fields fixed32(int field, int value) {
      return tag(field, WireFormat.WIRETYPE_FIXED32).littleEndian(value, Integer.SIZE);
    }

    Fields fixed64(int field, long value) {
      return tag(field, WireFormat.WIRETYPE_FIXED64).littleEndian(value, Long.SIZE);
    }

    Fields text(int field, String value) {
      return bytes(field, value.getBytes(StandardCharsets.UTF_8));
    }

    Fields message(int field, Fields value) {
      return bytes(field, value.out.toByteArray());
    }

    Fields bytes(int field, byte[] value) {
      tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED).varint(value.length);
      out.writeBytes(value);
      return this;
    }

    private Fields tag(int field, int type) {
      return varint(((long) field << 3) | type);
    }

    private Fields varint(long value) {
      long rest = value;
      for (; (rest >>> 7) != 0; rest >>>= 7) {
        out.write((int) rest | 0x80);
      }
      out.write((int) rest);
      return this;
    }

    private Fields littleEndian(long value, int bits) {
      for (int shift = 0; shift < bits; shift += Byte.SIZE) {
        out.write((int) (value >>> shift));
      }
      return this;
    }
  }
}
