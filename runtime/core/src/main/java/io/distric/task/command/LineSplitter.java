package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/** Divides an output of a command into lines. Not thread-safe. */
final class LineSplitter {

  /** More than the log keeps of a line, so that it can mask a secret at the end of that part. */
  private static final int LINE_BYTES_MAX = 16 << 10;

  private final Consumer<String> receiver;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private boolean inGap;
  private boolean afterReturn;

  LineSplitter(Consumer<String> receiver) {
    this.receiver = receiver;
  }

  /** Text after a CR replaces its line, so that a progress bar does not fill the log. */
  void add(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      byte next = bytes[i];
      if (inGap) {
        inGap = next != '\n' && next != '\r';
      } else if (next == '\n') {
        endLine();
      } else if (next != '\r') {
        if (afterReturn) {
          line.reset();
        }
        if (line.size() < LINE_BYTES_MAX) {
          line.write(next);
        }
      }
      afterReturn = next == '\r';
    }
  }

  /** Drops the lines at both ends of a gap: a part of a secret has no mask. */
  void skip() {
    line.reset();
    inGap = true;
  }

  /** Passes on a last line without a line break. */
  void end() {
    if (line.size() > 0) {
      endLine();
    }
  }

  private void endLine() {
    String text = line.toString(UTF_8);
    line.reset();
    receiver.accept(text);
  }
}
