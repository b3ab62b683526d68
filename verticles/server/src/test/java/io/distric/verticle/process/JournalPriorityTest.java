package io.distric.verticle.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JournalPriorityTest {

  @ParameterizedTest
  @CsvSource({"ERROR, <3>", "WARN, <4>", "INFO, <6>", "DEBUG, <7>"})
  void shouldMarkEachLineOfAnEvent(String level, String prefix) {
    // given
    LoggingEvent event = new LoggingEvent();
    event.setLevel(Level.valueOf(level));

    // when
    byte[] marked = JournalPriority.addTo("fault\n\tat a\n".getBytes(UTF_8), event);

    // then
    assertEquals(prefix + "fault\n" + prefix + "\tat a\n", new String(marked, UTF_8));
  }

  @Test
  void shouldIgnoreTheVariableForAnotherStream(@TempDir Path other) {
    assertFalse(JournalPriority.isJournal(other, Map.of("JOURNAL_STREAM", "0:0")));
  }
}
