package io.distric.dsl.trees;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads UBJSON as XGBoost writes it. Numbers get the spelling that they have in JSON. */
final class BinaryJson {

  private static final int DEPTH_MAX = 32;

  private final ByteBuffer in;
  private final JsonParts parts = new JsonParts(JsonParts.COUNT_MAX);

  private BinaryJson(byte[] bytes) {
    in = ByteBuffer.wrap(bytes);
  }

  /** Whether a file begins with a map, and the length of its first key. */
  static boolean begins(byte[] bytes) {
    return bytes.length > 1 && bytes[0] == '{' && "iUIlL".indexOf(bytes[1]) >= 0;
  }

  static JsonPart parse(byte[] bytes) {
    try {
      BinaryJson reader = new BinaryJson(bytes);
      return reader.value(reader.in.get(), 0);
    } catch (BufferUnderflowException e) {
      throw damaged();
    }
  }

  private JsonPart value(byte type, int depth) {
    if (depth > DEPTH_MAX) {
      throw damaged();
    }
    return switch (type) {
      case '{' -> map(depth + 1);
      case '[' -> list(depth + 1);
      case 'S' -> parts.scalar(text(), false);
      case 'T' -> parts.scalar("true", false);
      case 'F' -> parts.scalar("false", false);
      case 'Z' -> parts.scalar("null", false);
      default -> number(type);
    };
  }

  private JsonPart map(int depth) {
    Map<String, JsonPart> fields = new HashMap<>();
    while (!skip('}')) {
      fields.put(text(), value(in.get(), depth));
    }
    return parts.map(fields);
  }

  /** A list can begin with the type of all its numbers, and with its length. */
  private JsonPart list(int depth) {
    byte type = skip('$') ? in.get() : 0;
    int length = skip('#') ? length() : -1;
    parts.expect(length);
    List<JsonPart> items = new ArrayList<>();
    while (length < 0 ? !skip(']') : items.size() < length) {
      items.add(type == 0 ? value(in.get(), depth) : number(type));
    }
    return parts.list(items);
  }

  private JsonPart number(byte type) {
    return parts.scalar(
        switch (type) {
          case 'd' -> Float.toString(in.getFloat());
          case 'D' -> Double.toString(in.getDouble());
          default -> Long.toString(integer(type));
        },
        true);
  }

  private long integer(byte type) {
    return switch (type) {
      case 'i' -> in.get();
      case 'U' -> Byte.toUnsignedInt(in.get());
      case 'I' -> in.getShort();
      case 'l' -> in.getInt();
      case 'L' -> in.getLong();
      default -> throw damaged();
    };
  }

  private String text() {
    byte[] bytes = new byte[length()];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Each element has at least one byte, so a damaged length cannot fill the heap. */
  private int length() {
    long length = integer(in.get());
    if (length < 0 || length > in.remaining()) {
      throw damaged();
    }
    return (int) length;
  }

  private boolean skip(char marker) {
    boolean found = in.hasRemaining() && in.get(in.position()) == marker;
    if (found) {
      in.get();
    }
    return found;
  }

  private static ModelException damaged() {
    return ModelException.damaged("its UBJSON is not valid or not complete");
  }
}
