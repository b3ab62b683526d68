package io.distric.conformance;

import io.distric.grpc.v1.Released;
import io.distric.grpc.v1.Report;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The expectations of cases. One that is not met throws an {@link AssertionError}. */
final class Expect {

  /** How long an expected event can take. Only a failing case waits this long. */
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int SHOWN_CHARS_MAX = 300;

  private Expect() {}

  static void that(boolean met, String expected, @Nullable Object found) {
    if (!met) {
      String shown = String.valueOf(found).strip().replaceAll("\\s+", " ");
      throw new AssertionError(
          "expected "
              + expected
              + ", but found: "
              + shown.substring(0, Math.min(shown.length(), SHOWN_CHARS_MAX)));
    }
  }

  static void equal(String name, @Nullable Object expected, @Nullable Object found) {
    that(Objects.equals(expected, found), name + " to be " + expected, found);
  }

  static void contains(String name, String part, String found) {
    that(found.contains(part), name + " to contain '" + part + "'", found);
  }

  /** Waits until a search finds something, and returns it. */
  static <T> T soon(String event, Duration limit, Supplier<Optional<T>> search) {
    long start = System.nanoTime();
    while (true) {
      boolean late = System.nanoTime() - start > limit.toNanos();
      Optional<T> found = search.get();
      if (found.isPresent()) {
        return found.get();
      }
      if (late) {
        throw new AssertionError("expected within " + limit.toSeconds() + " s: " + event);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  static void soon(String event, BooleanSupplier happened) {
    soon(event, PATIENCE, () -> Optional.of(event).filter(_ -> happened.getAsBoolean()));
  }

  /** Repeats a check for some time, to show that something does not happen. */
  static void during(Duration time, Runnable check) {
    long start = System.nanoTime();
    do {
      LockSupport.parkNanos(POLL_NANOS);
      check.run();
    } while (System.nanoTime() - start < time.toNanos());
  }

  static void released(Report report, Released.Progress progress) {
    that(
        report.getReleased().getProgress() == progress,
        "the report 'released' with " + progress,
        report);
  }
}
