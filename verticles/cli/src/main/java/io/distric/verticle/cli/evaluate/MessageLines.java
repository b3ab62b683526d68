package io.distric.verticle.cli.evaluate;

import io.distric.dsl.source.TextDecoder;
import io.distric.dsl.source.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads JSON messages from a stream. A message can take one line or, when formatted, several. The
 * messages can also be the elements of one JSON array. Skips blank lines. Lines end with LF, CRLF
 * or CR.
 */
final class MessageLines {

  /** Longer than any message that a configuration can allow. */
  private static final int LINE_BYTES_MAX = 64 << 20;

  private InputStream in;
  private final byte[] chunk = new byte[1 << 16];
  private int chunkAt;
  private int chunkEnd;
  private byte[] line = new byte[1 << 12];
  private int length;
  private long number;

  /** Number of lines that were read. */
  private long lines;

  /** Whether the messages are the elements of a JSON array, with one on each line. */
  private boolean list;

  /**
   * Whether {@link MessageArray} was already applied to the input. It needs the whole input in
   * memory, so an array whose first line is only a bracket is read line by line instead.
   */
  private boolean split;

  /** Whether the input has had an LF. From then on, a single CR is a space inside its line. */
  private boolean hasLineFeeds;

  /** Whether the last byte was a CR that has ended a line. */
  private boolean afterReturn;

  MessageLines(InputStream in) {
    this.in = in;
  }

  /** Reads the next message. Returns false at the end. */
  boolean next() throws IOException {
    while (readLine(0)) {
      number = lines;
      // Brackets of a JSON array with one message per line.
      boolean bracket = isOnly('[') || (list && isOnly(']'));
      list |= bracket;
      if (bracket || isBlank()) {
        continue;
      }
      if (isOnly('{') || afterReturn) {
        readToEndOfObject();
      }
      if (list) {
        removeComma();
      }
      return true;
    }
    return false;
  }

  private void removeComma() {
    int end = length;
    while (end > 0 && isSpace(line[end - 1])) {
      end--;
    }
    length = end > 0 && line[end - 1] == ',' ? end - 1 : length;
  }

  /** Reads more lines until the object that begins on this line ends. */
  private void readToEndOfObject() throws IOException {
    boolean formatted = isOnly('{');
    int depth = 0;
    boolean text = false;
    int at = 0;
    do {
      for (; at < length; at++) {
        byte b = line[at];
        if (b == '"') {
          text = !text;
        } else if (text && b == '\\') {
          at++;
        } else if (!text) {
          depth += b == '{' ? 1 : b == '}' ? -1 : 0;
        }
      }
    } while (depth > 0 && (formatted || isAfterSingleReturn()) && readLine(length));
  }

  /** Inside an object, a CR without an LF is white space of JSON. */
  private boolean isAfterSingleReturn() throws IOException {
    return afterReturn && (chunkAt < chunkEnd || fill()) && chunk[chunkAt] != '\n';
  }

  /** Number of the first line of this message, from 1. */
  long number() {
    return number;
  }

  /** Buffer that contains this message from index 0. Valid until {@link #next}. */
  byte[] bytes() {
    return line;
  }

  int length() {
    return length;
  }

  byte[] copy() {
    return Arrays.copyOf(line, length);
  }

  /** Appends the next line to the first {@code kept} bytes of the buffer. */
  private boolean readLine(int kept) throws IOException {
    length = kept;
    if (kept > 0) {
      line = kept < line.length ? line : Arrays.copyOf(line, 2 * kept);
      line[length++] = '\n';
    }
    boolean read = appendLine();
    if (read) {
      lines++;
      length -= length > kept && line[length - 1] == '\r' ? 1 : 0;
    }
    return read;
  }

  private boolean appendLine() throws IOException {
    boolean any = false;
    while (true) {
      if (chunkAt == chunkEnd && !fill()) {
        return any;
      }
      if (skipLineFeed()) {
        continue;
      }
      any = true;
      int end = chunkAt;
      while (end < chunkEnd && chunk[end] != '\n' && (hasLineFeeds || chunk[end] != '\r')) {
        end++;
      }
      append(end);
      if (end < chunkEnd) {
        afterReturn = chunk[end] == '\r';
        hasLineFeeds = !afterReturn;
        chunkAt = end + 1;
        return true;
      }
      chunkAt = end;
    }
  }

  /** Skips the second byte of a CRLF, which can arrive in another chunk than the first. */
  private boolean skipLineFeed() {
    boolean found = afterReturn && chunk[chunkAt] == '\n';
    afterReturn = false;
    if (found) {
      hasLineFeeds = true;
      chunkAt++;
    }
    return found;
  }

  private boolean fill() throws IOException {
    chunkEnd = Math.max(0, in.read(chunk));
    chunkAt = 0;
    boolean isFirst = lines == 0 && length == 0;
    if (isFirst && !TextDecoder.isUtf8(chunk, chunkEnd, null)) {
      String text = TextFiles.decode(readAll(), "the file of messages");
      in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
      return fill();
    }
    chunkAt = isFirst ? TextDecoder.utf8MarkBytes(chunk, chunkEnd) : 0;
    if (lines == 0 && !split && beginsWithFilledArray()) {
      split = true;
      byte[] all = readAll();
      in = new ByteArrayInputStream(MessageArray.lines(all).orElse(all));
      return fill();
    }
    return chunkEnd > 0;
  }

  private byte[] readAll() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(chunk, chunkAt, chunkEnd - chunkAt);
    in.transferTo(all);
    return all.toByteArray();
  }

  /** Returns true if the first line begins an array and contains a part of its first element. */
  private boolean beginsWithFilledArray() {
    int at = skipSpaces(chunk, chunkAt, chunkEnd);
    if (at == chunkEnd || chunk[at] != '[') {
      return false;
    }
    at++;
    while (at < chunkEnd && chunk[at] != '\n' && isSpace(chunk[at])) {
      at++;
    }
    return at < chunkEnd && chunk[at] != '\n';
  }

  private void append(int end) throws IOException {
    int count = end - chunkAt;
    if (length + count > LINE_BYTES_MAX) {
      throw new IOException(
          "line %d of the messages has more than 64 MiB; write one message on each line"
              .formatted(lines + 1));
    }
    if (length + count > line.length) {
      line = Arrays.copyOf(line, Math.max(2 * line.length, length + count));
    }
    System.arraycopy(chunk, chunkAt, line, length, count);
    length += count;
  }

  private boolean isBlank() {
    return skipSpaces(line, 0, length) == length;
  }

  /** Returns true if the line contains only this character and spaces. */
  private boolean isOnly(char c) {
    int at = skipSpaces(line, 0, length);
    return at < length && line[at] == c && skipSpaces(line, at + 1, length) == length;
  }

  /** Returns the position of the first byte that is not a space, or the end. */
  private static int skipSpaces(byte[] bytes, int from, int end) {
    int at = from;
    while (at < end && isSpace(bytes[at])) {
      at++;
    }
    return at;
  }

  private static boolean isSpace(byte b) {
    return b == ' ' || b == '\t' || b == '\n' || b == '\r';
  }
}
