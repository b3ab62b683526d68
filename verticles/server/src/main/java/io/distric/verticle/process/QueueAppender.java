package io.distric.verticle.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.encoder.Encoder;
import java.io.ByteArrayOutputStream;

/** Writes log events to a {@link LogQueue}. Thread-safe. */
final class QueueAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

  private final LogQueue queue;
  private final Encoder<ILoggingEvent> encoder;
  private final boolean escaped;
  private boolean journal;

  /**
   * Creates an appender that has to be started.
   *
   * @param encoder converts an event to a line
   * @param escaped whether to escape control characters, because the encoder does not
   */
  QueueAppender(LogQueue queue, Encoder<ILoggingEvent> encoder, boolean escaped) {
    this.queue = queue;
    this.encoder = encoder;
    this.escaped = escaped;
  }

  /** Adds priorities for the journal of systemd. Call it before the start. */
  void setJournal(boolean toJournal) {
    journal = toJournal;
  }

  @Override
  protected void append(ILoggingEvent event) {
    byte[] line = encoder.encode(new ShortEvent(event, escaped));
    byte[] plain = escaped ? line : withPlainSlashes(line);
    queue.add(journal ? JournalPriority.addTo(plain, event) : plain);
  }

  /** Logback writes a backslash before each slash in JSON, so that paths are hard to search for. */
  private static byte[] withPlainSlashes(byte[] json) {
    ByteArrayOutputStream plain = new ByteArrayOutputStream(json.length);
    boolean afterBackslash = false;
    for (byte next : json) {
      if (afterBackslash && next != '/') {
        plain.write('\\');
      }
      afterBackslash = !afterBackslash && next == '\\';
      if (!afterBackslash) {
        plain.write(next);
      }
    }
    return plain.toByteArray();
  }
}
