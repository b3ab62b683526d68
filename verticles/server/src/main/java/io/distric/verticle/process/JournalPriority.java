package io.distric.verticle.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Gives log lines the prefix from which the journal of systemd takes their priority. */
final class JournalPriority {

  private JournalPriority() {}

  /**
   * Returns whether a stream leads to the journal. The variable alone does not tell this, because
   * the children of a service inherit it.
   */
  static boolean isJournal(Path stream, Map<String, String> variables) {
    String journal = variables.get("JOURNAL_STREAM");
    try {
      return journal != null
          && journal.equals(
              Files.getAttribute(stream, "unix:dev")
                  + ":"
                  + Files.getAttribute(stream, "unix:ino"));
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Adds the prefix to each line of an event. */
  static byte[] addTo(byte[] lines, ILoggingEvent event) {
    String prefix = "<" + LevelToSyslogSeverity.convert(event) + ">";
    ByteArrayOutputStream marked = new ByteArrayOutputStream(lines.length + prefix.length());
    for (int i = 0; i < lines.length; i++) {
      if (i == 0 || lines[i - 1] == '\n') {
        marked.writeBytes(prefix.getBytes(UTF_8));
      }
      marked.write(lines[i]);
    }
    return marked.toByteArray();
  }
}
