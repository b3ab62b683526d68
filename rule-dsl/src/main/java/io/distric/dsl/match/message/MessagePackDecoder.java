package io.distric.dsl.match.message;

import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MalformedMessage.Kind;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;

/**
 * Converts MessagePack messages to JSON, which the {@link JsonDecoder} reads. Numbers stay exact,
 * timestamps become ISO 8601 texts, and bytes become Base64. Confined to one thread.
 */
public final class MessagePackDecoder {

  /** Number of the extension type for timestamps, as a byte. */
  private static final int TIMESTAMP = 0xff;

  /** Timestamps of 8 bytes have the seconds in the lower bits, and the nanoseconds above them. */
  private static final int SECONDS_BITS = 34;

  private static final int NANOS_MAX = 999_999_999;

  /** The largest limit that the {@link JsonDecoder} can have. It checks the actual one. */
  private static final int DEPTH_MAX = 1000;

  private final JsonWriter json = new JsonWriter();
  private byte[] bytes = {};
  private int start;
  private int end;
  private int at;

  /**
   * Converts a message. {@link #json} contains the result, beginning at position 0.
   *
   * @return length of the JSON text in bytes
   * @throws MalformedMessage if the message is invalid; contains the position
   */
  public int read(byte[] source, int offset, int length) throws MalformedMessage {
    json.reset();
    bytes = source;
    start = offset;
    at = offset;
    end = offset + length;
    value(0);
    if (at < end) {
      throw fault(Kind.SYNTAX, "there are more bytes after the message", at);
    }
    return json.size();
  }

  /** Returns the buffer with the JSON text. The next call of {@link #read} overwrites it. */
  public byte[] json() {
    return json.array();
  }

  private void value(int depth) throws MalformedMessage {
    int from = at;
    int type = (int) number(1);
    switch (MessagePackType.of(type)) {
      case SMALL -> json.number((byte) type, 0);
      case NULL -> json.value(Value.Null.NULL);
      case FALSE -> json.value(Value.Bool.FALSE);
      case TRUE -> json.value(Value.Bool.TRUE);
      case UNSIGNED -> json.unsigned(number(MessagePackType.width(type)));
      case SIGNED -> {
        int width = MessagePackType.width(type);
        int shift = Long.SIZE - Byte.SIZE * width;
        json.number(number(width) << shift >> shift, 0);
      }
      case FLOAT -> {
        float value = Float.intBitsToFloat((int) number(Float.BYTES));
        requireFinite(value, from);
        json.value(new Value.Num(BinaryNumbers.ofFloat(value)));
      }
      case DOUBLE -> {
        double value = Double.longBitsToDouble(number(Double.BYTES));
        requireFinite(value, from);
        json.value(new Value.Num(BinaryNumbers.ofDouble(value)));
      }
      case TEXT -> text(size(type));
      case BINARY -> {
        int content = take(size(type));
        json.base64(bytes, content, at);
      }
      case EXTENSION -> extension(size(type), from);
      case LIST -> list(size(type), enter(depth, from));
      case MAP -> map(size(type), enter(depth, from));
      case INVALID -> throw fault(Kind.SYNTAX, "the byte 0xc1 is not valid MessagePack", from);
    }
  }

  private int size(int type) throws MalformedMessage {
    int width = MessagePackType.width(type);
    return width == 0 ? MessagePackType.size(type) : length(number(width));
  }

  /** Checks a size. Each element has at least one byte, so the remaining bytes limit the size. */
  private int length(long size) throws MalformedMessage {
    if (size > end - at) {
      throw incomplete();
    }
    return (int) size;
  }

  private int enter(int depth, int from) throws MalformedMessage {
    if (depth >= DEPTH_MAX) {
      throw fault(
          Kind.TOO_DEEP, "the message is nested deeper than " + DEPTH_MAX + " levels", from);
    }
    return depth + 1;
  }

  private void list(int size, int depth) throws MalformedMessage {
    json.raw('[');
    for (int i = 0; i < size; i++) {
      try {
        value(depth);
      } catch (MalformedMessage e) {
        throw within(Integer.toString(i), e);
      }
      json.raw(',');
    }
    // This also removes the last comma.
    json.close(']');
  }

  private void map(int size, int depth) throws MalformedMessage {
    json.raw('{');
    for (int i = 0; i < size; i++) {
      int from = at;
      int type = (int) number(1);
      if (MessagePackType.of(type) != MessagePackType.TEXT) {
        throw fault(Kind.SYNTAX, "the keys of a map must be texts", from);
      }
      int length = size(type);
      int key = at;
      text(length);
      json.raw(':');
      try {
        value(depth);
      } catch (MalformedMessage e) {
        throw within(new String(bytes, key, length, StandardCharsets.UTF_8), e);
      }
      json.raw(',');
    }
    json.close('}');
  }

  private void text(int length) throws MalformedMessage {
    int from = take(length);
    json.text(bytes, from, at);
  }

  private void requireFinite(double value, int from) throws MalformedMessage {
    if (!Double.isFinite(value)) {
      throw fault(Kind.NUMBER_RANGE, value + " is not a number that rules can read", from);
    }
  }

  private void extension(int length, int from) throws MalformedMessage {
    int type = (int) number(1);
    if (type != TIMESTAMP || (length != 4 && length != 8 && length != 12)) {
      throw fault(
          Kind.SYNTAX,
          "extension type %d with %d bytes is not supported; only timestamps (type -1) are"
              .formatted((byte) type, length),
          from);
    }
    long nanos = length == 12 ? number(4) : 0;
    long seconds = number(Math.min(length, Long.BYTES));
    if (length == 8) {
      nanos = seconds >>> SECONDS_BITS;
      seconds &= (1L << SECONDS_BITS) - 1;
    }
    if (nanos > NANOS_MAX) {
      throw fault(
          Kind.NUMBER_RANGE,
          "the timestamp has " + nanos + " nanoseconds, but at most " + NANOS_MAX + " are valid",
          from);
    }
    try {
      json.text(Instant.ofEpochSecond(seconds, nanos).toString());
    } catch (DateTimeException | ArithmeticException e) {
      throw fault(Kind.NUMBER_RANGE, "the timestamp is too far from the present", from);
    }
  }

  /** Reads an unsigned number. One with eight bytes can be negative. */
  private long number(int width) throws MalformedMessage {
    int from = take(width);
    long number = 0;
    for (int i = from; i < at; i++) {
      number = number << Byte.SIZE | bytes[i] & 0xff;
    }
    return number;
  }

  /** Skips bytes and returns the position of the first one. */
  private int take(int count) throws MalformedMessage {
    if (count > end - at) {
      throw incomplete();
    }
    at += count;
    return at - count;
  }

  private MalformedMessage incomplete() {
    return fault(Kind.SYNTAX, "the message is not complete", end);
  }

  private MalformedMessage fault(Kind kind, String message, int position) {
    return new MalformedMessage(kind, message, position - start, "");
  }

  private static MalformedMessage within(String step, MalformedMessage inner) {
    return new MalformedMessage(
        inner.kind(),
        String.valueOf(inner.getMessage()),
        inner.position(),
        Json.pointerTo(step) + inner.pointer());
  }
}
