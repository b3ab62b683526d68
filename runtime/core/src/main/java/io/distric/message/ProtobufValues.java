package io.distric.message;

import static io.distric.message.ProtobufParts.NONE;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MalformedMessage.Kind;
import io.distric.dsl.match.message.BinaryNumbers;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.message.ProtobufType.Field;
import java.time.Duration;
import java.time.Instant;

/** Converts single values in Protobuf messages to JSON. Confined to one thread. */
final class ProtobufValues {

  /** The first and the last second of {@code google.protobuf.Timestamp}. */
  private static final long TIME_MIN = Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();

  private static final long TIME_MAX = Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

  /** The longest {@code google.protobuf.Duration}, in seconds. */
  private static final long DURATION_MAX = 315_576_000_000L;

  /** Position of the seconds in the types of Google. */
  private static final int SECONDS = 0;

  private static final int NANOS = 1;
  private static final int NANOS_MAX = 999_999_999;

  private final ProtobufParts parts;
  private final ProtobufReader in;
  private final JsonWriter json;

  ProtobufValues(ProtobufParts parts, ProtobufReader in, JsonWriter json) {
    this.parts = parts;
    this.in = in;
    this.json = json;
  }

  /** Returns the key of a map's entry. */
  String key(Field key, int part) throws MalformedMessage {
    if (part == NONE) {
      return switch (key.kind()) {
        case STRING -> "";
        case BOOL -> "false";
        default -> "0";
      };
    }
    if (key.kind() == FieldDescriptor.Type.STRING) {
      return in.text(part);
    }
    in.go(part);
    long number = in.whole(key.kind(), parts.to(part));
    return switch (key.kind()) {
      case BOOL -> Boolean.toString(number != 0);
      case UINT64, FIXED64 -> Long.toUnsignedString(number);
      default -> Long.toString(number);
    };
  }

  void write(Field field, int part) throws MalformedMessage {
    int end = parts.to(part);
    switch (field.kind()) {
      case STRING -> json.text(in.bytes(), parts.from(part), end);
      case BYTES -> json.base64(in.bytes(), parts.from(part), end);
      case DOUBLE -> {
        double value = Double.longBitsToDouble(in.fixed(Double.BYTES, end));
        requireFinite(value, part);
        json.value(new Value.Num(BinaryNumbers.ofDouble(value)));
      }
      case FLOAT -> {
        float value = Float.intBitsToFloat((int) in.fixed(Float.BYTES, end));
        requireFinite(value, part);
        json.value(new Value.Num(BinaryNumbers.ofFloat(value)));
      }
      case BOOL ->
          json.value(in.whole(field.kind(), end) == 0 ? Value.Bool.FALSE : Value.Bool.TRUE);
      case ENUM -> {
        int number = (int) in.whole(field.kind(), end);
        byte[] word = field.words().get(number);
        if (word == null) {
          json.number(number, 0);
        } else {
          json.raw(word);
        }
      }
      case UINT64, FIXED64 -> json.unsigned(in.whole(field.kind(), end));
      case INT64, INT32, FIXED32, UINT32, SFIXED32, SFIXED64, SINT32, SINT64 ->
          json.number(in.whole(field.kind(), end), 0);
      case MESSAGE, GROUP ->
          throw new IllegalStateException("internal error: a message is read as a number");
    }
  }

  private void requireFinite(double value, int part) throws MalformedMessage {
    if (!Double.isFinite(value)) {
      throw in.faultIn(part, Kind.NUMBER_RANGE, value + " is not a number that rules can read");
    }
  }

  /** Returns a {@code google.protobuf.Timestamp} in ISO 8601. */
  String time(ProtobufType type, int frame, int part) throws MalformedMessage {
    long seconds = whole(type, frame, SECONDS);
    if (seconds < TIME_MIN || seconds > TIME_MAX) {
      throw in.faultIn(part, Kind.NUMBER_RANGE, "the timestamp is not in the years 1 to 9999");
    }
    long nanos = whole(type, frame, NANOS);
    if (nanos < 0 || nanos > NANOS_MAX) {
      throw in.faultIn(
          part,
          Kind.NUMBER_RANGE,
          "the timestamp has " + nanos + " nanoseconds, but only 0 to " + NANOS_MAX + " are valid");
    }
    return Instant.ofEpochSecond(seconds, nanos).toString();
  }

  /** Returns a {@code google.protobuf.Duration} as rules read it, such as {@code 90s}. */
  String duration(ProtobufType type, int frame, int part) throws MalformedMessage {
    long seconds = whole(type, frame, SECONDS);
    if (Math.abs(seconds) > DURATION_MAX || seconds == Long.MIN_VALUE) {
      throw in.faultIn(part, Kind.NUMBER_RANGE, "the duration is longer than 10 000 years");
    }
    return Times.spell(Duration.ofSeconds(seconds, whole(type, frame, NANOS)));
  }

  private long whole(ProtobufType type, int frame, int index) throws MalformedMessage {
    int part = parts.first(frame, index);
    if (part == NONE) {
      return 0;
    }
    in.go(part);
    return in.whole(type.field(index).kind(), parts.to(part));
  }
}
