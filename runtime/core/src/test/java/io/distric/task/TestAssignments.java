package io.distric.task;

import io.distric.dsl.ast.Isolation;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Assignments for tests. */
public final class TestAssignments {

  public static final UUID TASK = new UUID(0x8000, 0x8000_0000_0000_0001L);

  private TestAssignments() {}

  public static Assignment of(String type, String input) {
    return of(type, input, 1, Duration.ofMinutes(1));
  }

  public static Assignment of(String type, String input, int attempt, Duration timeout) {
    return of(type, input, attempt, timeout, null);
  }

  /** Creates an assignment of a task that is traced, unless {@code trace} is null. */
  public static Assignment of(
      String type, String input, int attempt, Duration timeout, @Nullable String trace) {
    return of(type, input, attempt, timeout, trace, null);
  }

  public static Assignment of(
      String type,
      String input,
      int attempt,
      Duration timeout,
      @Nullable String trace,
      @Nullable Isolation isolation) {
    return of(type, input, attempt, timeout, trace, isolation, false);
  }

  public static Assignment of(
      String type,
      String input,
      int attempt,
      Duration timeout,
      @Nullable String trace,
      @Nullable Isolation isolation,
      boolean safeDefaults) {
    return new Assignment(
        0,
        TASK,
        new UUID(0x8000, 0x8000_0000_0000_0000L),
        "step",
        type,
        attempt,
        "node",
        "node/1",
        System.currentTimeMillis() + timeout.toMillis(),
        "key-1",
        input.getBytes(StandardCharsets.UTF_8),
        false,
        false,
        trace,
        TaskReferences.NONE,
        isolation,
        safeDefaults);
  }
}
