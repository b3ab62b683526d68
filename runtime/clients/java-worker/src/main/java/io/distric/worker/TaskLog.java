package io.distric.worker;

import java.lang.System.Logger.Level;

/**
 * The log of an attempt, which {@code distric task show} displays. The lines reach the cluster
 * while the attempt runs. The last lines are kept, and the values of secrets are replaced.
 * Thread-safe.
 */
@FunctionalInterface
public interface TaskLog {

  /** Adds a line. */
  void add(Level level, String text);

  /** Adds a line with the level debug. */
  default void debug(String text) {
    add(Level.DEBUG, text);
  }

  /** Adds a line with the level info. */
  default void info(String text) {
    add(Level.INFO, text);
  }

  /** Adds a line with the level warn. */
  default void warn(String text) {
    add(Level.WARNING, text);
  }

  /** Adds a line with the level error. */
  default void error(String text) {
    add(Level.ERROR, text);
  }
}
