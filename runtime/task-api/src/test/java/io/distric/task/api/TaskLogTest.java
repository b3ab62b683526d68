package io.distric.task.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TaskLogTest {

  private final List<String> lines = new ArrayList<>();
  private final TaskLog log = (level, text) -> lines.add(level + " " + text);

  @Test
  void shouldWriteEachLineWithItsLevel() {
    // when
    log.debug("a");
    log.info("b");
    log.warn("c");
    log.error("d");

    // then
    assertEquals(List.of("DEBUG a", "INFO b", "WARN c", "ERROR d"), lines);
  }

  @Test
  void shouldAddTheStackAndTheCauseOfAnException() {
    // when
    log.error("failed", new IllegalStateException("outer", new ArithmeticException("inner")));

    // then
    String line = lines.getFirst();
    assertTrue(line.startsWith("ERROR failed\njava.lang.IllegalStateException: outer"), line);
    assertTrue(line.contains("Caused by: java.lang.ArithmeticException: inner"), line);
  }
}
