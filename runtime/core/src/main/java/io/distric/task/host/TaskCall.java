package io.distric.task.host;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A request of a node to the process of a task.
 *
 * @param type the task type, because a file can have several
 * @param texts ids of the instance, the task and the step, the idempotency key, and the headers
 *     {@code traceparent} and {@code tracestate}, which can be empty; no texts if the request is
 *     not about an attempt
 * @param deadline end of the time limit, in milliseconds since 1970
 * @param json input of the task, or its constant parameters
 */
public record TaskCall(
    Kind kind, String type, List<String> texts, int attempt, long deadline, byte[] json) {

  /** Kinds of requests. */
  public enum Kind {
    /** Run an attempt. */
    EXECUTE,
    /** Check constant parameters. */
    VALIDATE,
    /** Return the signature of the task type, or nothing if it has none. */
    DESCRIBE,
    /** Ask the running attempt to end. */
    STOP
  }

  public TaskCall {
    texts = List.copyOf(texts);
  }

  /** Creates a request that is not about an attempt. */
  public static TaskCall of(Kind kind, String type, long deadline, byte[] json) {
    return new TaskCall(kind, type, List.of(), 0, deadline, json);
  }

  /** Writes the request, and flushes the stream. */
  public void write(DataOutputStream out) throws IOException {
    out.writeUTF(kind.name());
    out.writeUTF(type);
    out.writeByte(texts.size());
    for (String text : texts) {
      write(out, text.getBytes(StandardCharsets.UTF_8));
    }
    out.writeInt(attempt);
    out.writeLong(deadline);
    write(out, json);
    out.flush();
  }

  static TaskCall read(DataInputStream in) throws IOException {
    Kind kind = Kind.valueOf(in.readUTF());
    String type = in.readUTF();
    int count = in.readByte();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      texts.add(new String(bytes(in, in.readInt()), StandardCharsets.UTF_8));
    }
    return new TaskCall(kind, type, texts, in.readInt(), in.readLong(), bytes(in, in.readInt()));
  }

  /** Reads bytes, and fails if the stream ends before. */
  static byte[] bytes(DataInputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  static void write(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }
}
