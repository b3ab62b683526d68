package io.distric.task.host;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Sends the log lines of one request to the node, and then its response. Thread-safe. */
public final class CallReplies {

  /** A longer line is cut. The node masks its secrets, and then cuts it much shorter. */
  static final int LINE_CHARS_MAX = 16 << 10;

  private final DataOutputStream out;
  private boolean ended;

  CallReplies(DataOutputStream out) {
    this.out = out;
  }

  /**
   * Sends a line at once, so that it survives a crash. Lines after the response are dropped,
   * because the node would add them to another attempt.
   *
   * @param level one of the levels in {@code distric_task.h}
   */
  public synchronized void log(int level, String text) {
    if (ended) {
      return;
    }
    String line = text.substring(0, Math.min(text.length(), LINE_CHARS_MAX));
    try {
      new TaskReply(TaskReply.Kind.LOGGED, level, line.getBytes(StandardCharsets.UTF_8)).write(out);
    } catch (IOException e) {
      // The node has ended, and this process ends too.
      ended = true;
    }
  }

  synchronized void end(TaskReply response) throws IOException {
    ended = true;
    response.write(out);
  }
}
