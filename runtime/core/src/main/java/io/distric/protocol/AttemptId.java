package io.distric.protocol;

import java.util.UUID;

/** An attempt of a task. Attempts count from 1. */
public record AttemptId(UUID task, int attempt) implements Comparable<AttemptId> {
  @Override
  public int compareTo(AttemptId other) {
    return task.equals(other.task)
        ? Integer.compare(attempt, other.attempt)
        : task.compareTo(other.task);
  }
}
