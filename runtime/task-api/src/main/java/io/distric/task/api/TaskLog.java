package io.distric.task.api;

import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * The log of one attempt. The cluster keeps its last lines with the attempt, up to 512 KiB, and
 * {@code distric task show} prints them. A line is cut after 4 KiB. The values of the task's
 * secrets are masked. Any thread can write lines while the attempt runs.
 */
@FunctionalInterface
public interface TaskLog {

  /** Discards all lines. */
  TaskLog NONE = (level, text) -> {};

  /** The importance of a line. Lines of all levels are kept. */
  enum Level {
    /** A detail for developers. */
    DEBUG,
    /** Normal progress. */
    INFO,
    /** A problem that the task can handle. */
    WARN,
    /** A problem that the task cannot handle. */
    ERROR
  }

  /** Adds a line. Its text can contain line breaks. */
  void write(Level level, String text);

  /** Adds a line with the level {@link Level#DEBUG}. */
  default void debug(String text) {
    write(Level.DEBUG, text);
  }

  /** Adds a line with the level {@link Level#INFO}. */
  default void info(String text) {
    write(Level.INFO, text);
  }

  /** Adds a line with the level {@link Level#WARN}. */
  default void warn(String text) {
    write(Level.WARN, text);
  }

  /** Adds a line with the level {@link Level#ERROR}. */
  default void error(String text) {
    write(Level.ERROR, text);
  }

  /** Adds a line with the level {@link Level#ERROR} that ends with a stack trace. */
  default void error(String text, Throwable thrown) {
    StringWriter stack = new StringWriter();
    thrown.printStackTrace(new PrintWriter(stack));
    error(text + "\n" + stack.toString().stripTrailing());
  }
}
