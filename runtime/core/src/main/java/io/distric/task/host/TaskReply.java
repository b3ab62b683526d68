package io.distric.task.host;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The response of a task's process.
 *
 * @param result what the function of the task returned, see {@code distric_task.h}
 * @param text output of the task as JSON, the task types, or an error, in UTF-8; can be empty
 */
public record TaskReply(Kind kind, int result, byte[] text) {

  /** Result of an attempt that succeeded. */
  public static final int COMPLETED = 0;

  /** Result of an attempt that failed, but another one may succeed. */
  public static final int FAILED = 1;

  /** Result of an attempt that failed, and another one cannot succeed. */
  public static final int REJECTED = 2;

  /** Enough for a log line in UTF-8. */
  private static final int TEXT_BYTES_MAX = 4 * CallReplies.LINE_CHARS_MAX;

  /** Kinds of responses. */
  public enum Kind {
    /** The file is loaded; the text has a line for each of its task types. */
    LOADED,
    /** The file cannot be used; the text is the reason. */
    UNUSABLE,
    /** A line for the log of the attempt; the result is its level. A response follows. */
    LOGGED,
    /** The function returned. */
    RETURNED,
    /** The output is larger than the limit; the text is its size. */
    TOO_LARGE,
    /** The process ended; the text is the reason. The node creates this response itself. */
    ENDED
  }

  /** Creates a response with a text. */
  public static TaskReply of(Kind kind, String text) {
    return new TaskReply(kind, 0, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Decodes the text. */
  public String asText() {
    return new String(text, StandardCharsets.UTF_8);
  }

  void write(DataOutputStream out) throws IOException {
    out.writeUTF(kind.name());
    out.writeInt(result);
    TaskCall.write(out, text);
    out.flush();
  }

  /**
   * Reads a response.
   *
   * @param bytesMax maximum size of a result; log lines and errors can be longer than a small limit
   * @throws IOException if the stream ends or has no response
   */
  public static TaskReply read(DataInputStream in, int bytesMax) throws IOException {
    String kind = in.readUTF();
    int result = in.readInt();
    int length = in.readInt();
    if (length < 0 || length > Math.max(bytesMax, TEXT_BYTES_MAX)) {
      throw new IOException("the response has an invalid length: " + length);
    }
    try {
      return new TaskReply(Kind.valueOf(kind), result, TaskCall.bytes(in, length));
    } catch (IllegalArgumentException e) {
      throw new IOException("unknown response '" + kind + "'", e);
    }
  }
}
