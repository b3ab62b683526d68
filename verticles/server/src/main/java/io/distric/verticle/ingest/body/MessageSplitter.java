package io.distric.verticle.ingest.body;

import io.distric.api.ProblemCode;
import io.distric.dsl.match.message.MessagePackType;
import io.distric.dsl.source.TextDecoder;
import io.distric.verticle.http.Refused;
import java.util.Arrays;

/**
 * Finds the beginning and end of each message in a body: elements of an array, lines that are not
 * blank, or binary messages that follow each other. Does not check the messages themselves.
 */
public final class MessageSplitter {

  /** The body cannot be divided into messages. */
  static final class Malformed extends Exception {
    private static final long serialVersionUID = 1L;

    private final int position;

    Malformed(String message, int position) {
      super(message, null, false, false);
      this.position = position;
    }

    int position() {
      return position;
    }
  }

  private final byte[] bytes;
  private final int length;
  private final int itemsMax;
  private int[] bounds = new int[32];
  private int size;

  private MessageSplitter(byte[] bytes, int length, int itemsMax) {
    this.bytes = bytes;
    this.length = length;
    this.itemsMax = itemsMax;
  }

  /** Finds the elements of a JSON array. */
  static MessageSplitter array(byte[] bytes, int length, int itemsMax) throws Malformed, Refused {
    MessageSplitter splitter = new MessageSplitter(bytes, length, itemsMax);
    splitter.readArray();
    return splitter;
  }

  /** Finds the lines that are not blank. */
  static MessageSplitter lines(byte[] bytes, int length, int itemsMax) throws Refused {
    MessageSplitter splitter = new MessageSplitter(bytes, length, itemsMax);
    splitter.readLines();
    return splitter;
  }

  /** Finds the elements of a MessagePack array, or several MessagePack values. */
  static MessageSplitter packed(byte[] bytes, int length, int itemsMax) throws Malformed, Refused {
    MessageSplitter splitter = new MessageSplitter(bytes, length, itemsMax);
    boolean list = MessagePackType.isList(bytes[0] & 0xff);
    int at = list ? MessagePackType.firstElement(bytes, 0) : 0;
    // Negative if the array is not complete.
    int end = list ? MessagePackType.skip(bytes, 0, length) : length;
    while (at < end) {
      int next = MessagePackType.skip(bytes, at, end);
      if (next < 0) {
        // The value is not complete.
        break;
      }
      splitter.add(at, next);
      at = next;
    }
    if (at != length) {
      String problem =
          end < 0 || at < end ? "the body is not complete" : "there are more bytes after the array";
      throw new Malformed(problem, Math.max(at, end));
    }
    return splitter;
  }

  /** Finds Protobuf messages that each have their length before them. */
  static MessageSplitter delimited(byte[] bytes, int length, int itemsMax)
      throws Malformed, Refused {
    MessageSplitter splitter = new MessageSplitter(bytes, length, itemsMax);
    int at = 0;
    while (at < length) {
      // Each byte of the length has 7 bits, the lowest first. All but the last are negative.
      int start = at;
      long size = 0;
      int shift = 0;
      while (at < length && bytes[at] < 0 && shift < Integer.SIZE) {
        size |= (bytes[at++] & 0x7fL) << shift;
        shift += 7;
      }
      // If the body ends within the length, the size becomes too large, and is refused below.
      size |= at < length ? (long) bytes[at++] << shift : length;
      if (size < 0 || size > length - at) {
        throw new Malformed("the body ends within a message", start);
      }
      splitter.add(at, at + (int) size);
      at += (int) size;
    }
    return splitter;
  }

  /** Returns the index of the first byte that is not white space, or {@code length}. */
  public static int firstByte(byte[] bytes, int length) {
    return skip(bytes, 0, length);
  }

  /** Replaces a byte-order mark with white space. */
  public static void blankByteOrderMark(byte[] bytes, int length) {
    Arrays.fill(bytes, 0, TextDecoder.utf8MarkBytes(bytes, length), (byte) ' ');
  }

  /** Returns the index after the first object or list, or {@code length} if it does not end. */
  static int firstEnd(byte[] bytes, int length) {
    int depth = 0;
    boolean quoted = false;
    for (int at = 0; at < length; at++) {
      switch (bytes[at]) {
        case '"' -> quoted = !quoted;
        case '\\' -> at++;
        case '{', '[' -> depth += quoted ? 0 : 1;
        case '}', ']' -> depth -= quoted ? 0 : 1;
        default -> {
          continue;
        }
      }
      if (depth == 0 && !quoted) {
        return at + 1;
      }
    }
    return length;
  }

  public int size() {
    return size;
  }

  public int offset(int item) {
    return bounds[2 * item];
  }

  public int length(int item) {
    return bounds[2 * item + 1] - bounds[2 * item];
  }

  private void readLines() throws Refused {
    int start = 0;
    while (start < length) {
      int end = start;
      while (end < length && bytes[end] != '\n') {
        end++;
      }
      addTrimmed(start, end);
      start = end + 1;
    }
  }

  private void addTrimmed(int start, int end) throws Refused {
    int first = skip(bytes, start, end);
    int last = end;
    while (first < last && blank(bytes[last - 1])) {
      last--;
    }
    if (first < last) {
      add(first, last);
    }
  }

  private void readArray() throws Malformed, Refused {
    int at = skip(firstByte(bytes, length) + 1);
    if (at < length && bytes[at] == ']') {
      ensureNothingFollows(at + 1);
      return;
    }
    while (true) {
      int end = element(at);
      addTrimmed(at, end);
      if (bytes[end] == ']') {
        ensureNothingFollows(end + 1);
        return;
      }
      at = skip(end + 1);
    }
  }

  /** Returns the index of the comma or bracket after an element. */
  private int element(int start) throws Malformed {
    int depth = 0;
    for (int at = start; at < length; at++) {
      switch (bytes[at]) {
        case '"' -> at = closingQuote(at + 1);
        case '{', '[' -> depth++;
        case ',', '}', ']' -> {
          if (depth == 0) {
            return nonEmpty(start, at);
          }
          if (bytes[at] != ',') {
            depth--;
          }
        }
        default -> {
          // Part of a name, number or word.
        }
      }
    }
    throw new Malformed("the array or an object in it is not closed", length);
  }

  private int nonEmpty(int start, int end) throws Malformed {
    if (bytes[end] == '}') {
      throw new Malformed("'}' closes no object of this array", end);
    }
    if (skip(start) >= end) {
      throw new Malformed("an element is missing before '" + (char) bytes[end] + "'", end);
    }
    return end;
  }

  private int closingQuote(int start) throws Malformed {
    for (int at = start; at < length; at++) {
      if (bytes[at] == '\\') {
        at++;
      } else if (bytes[at] == '"') {
        return at;
      }
    }
    throw new Malformed("a text is not closed", start - 1);
  }

  private void ensureNothingFollows(int start) throws Malformed {
    int at = skip(start);
    if (at < length) {
      throw new Malformed("there is more text after the array", at);
    }
  }

  private int skip(int start) {
    return skip(bytes, start, length);
  }

  /** Returns the index of the first byte that is not white space, or {@code end}. */
  private static int skip(byte[] bytes, int start, int end) {
    int at = start;
    while (at < end && blank(bytes[at])) {
      at++;
    }
    return at;
  }

  private void add(int start, int end) throws Refused {
    if (size == itemsMax) {
      throw new Refused(
          ProblemCode.BATCH_TOO_LONG.problem(
              "a request can contain at most " + itemsMax + " messages"));
    }
    if (2 * size == bounds.length) {
      bounds = Arrays.copyOf(bounds, 2 * bounds.length);
    }
    bounds[2 * size] = start;
    bounds[2 * size + 1] = end;
    size++;
  }

  private static boolean blank(byte b) {
    return b == ' ' || b == '\n' || b == '\r' || b == '\t';
  }
}
