package io.distric.client;

import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides whether, when and where one call is repeated. Used by one thread.
 *
 * <p>After a failure, the next coordinator is asked at once. When all have failed, the call pauses.
 * A coordinator that has reached a limit is asked again after its pause, because a change would
 * only move the load.
 */
final class Attempts {

  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
  private static final int TOO_MANY_REQUESTS = 429;

  private final Coordinators coordinators;
  private final long retryNanos;
  private int index;
  private boolean hasFailed;
  private long firstFailure;
  private int failuresSincePause;
  private long backoffNanos = PAUSE_NANOS_MIN;

  /** The longest {@code Retry-After} since the last pause. */
  private long requestedNanos;

  Attempts(Coordinators coordinators, Duration retryFor) {
    this.coordinators = coordinators;
    retryNanos = TimeUnit.NANOSECONDS.convert(retryFor);
    index = coordinators.current();
  }

  URI url() {
    return coordinators.urls().get(index);
  }

  /** Returns whether the reason for a failure can pass, or another coordinator may not have it. */
  static boolean isTemporary(DistricException failure) {
    if (failure instanceof ProblemException refused) {
      return refused.kind() == ProblemException.Kind.UNAVAILABLE;
    }
    if (!(failure instanceof UnreachableException lost)) {
      return false;
    }
    boolean untrusted =
        Stream.iterate(lost, Objects::nonNull, Throwable::getCause)
            .anyMatch(CertificateException.class::isInstance);
    return !untrusted && List.of(0, TOO_MANY_REQUESTS, 502, 503, 504).contains(lost.status());
  }

  /**
   * Prepares the attempt after a temporary failure, and pauses if necessary.
   *
   * @param status HTTP status of the failure; 0: none
   * @param retryAfter pause that the node has asked for
   * @return false if the pause would end after the time for retries
   */
  boolean next(int status, Duration retryAfter) {
    if (!hasFailed) {
      hasFailed = true;
      firstFailure = System.nanoTime();
    }
    requestedNanos = Math.max(requestedNanos, TimeUnit.NANOSECONDS.convert(retryAfter));
    if (status != TOO_MANY_REQUESTS) {
      index = coordinators.after(index);
      if (++failuresSincePause < coordinators.urls().size()) {
        return true;
      }
    }
    // The random part keeps clients that failed together from coming back together.
    long jitter = ThreadLocalRandom.current().nextLong(backoffNanos / 2);
    long pause = Math.max(requestedNanos, backoffNanos);
    if (pause > retryNanos - (System.nanoTime() - firstFailure)) {
      return false;
    }
    pause(Duration.ofNanos(pause).plusNanos(jitter));
    backoffNanos = Math.min(PAUSE_NANOS_MAX, backoffNanos * 2);
    requestedNanos = 0;
    failuresSincePause = 0;
    return true;
  }

  /**
   * Like {@link #next}, but throws the failure if no attempt follows.
   *
   * @param unknown whether an attempt may have had its effect
   */
  void nextOrThrow(DistricException failure, int status, Duration retryAfter, boolean unknown) {
    try {
      if (!isTemporary(failure) || !next(status, retryAfter)) {
        throw failure;
      }
    } catch (DistricException last) {
      throw last.withOutcomeUnknown(unknown);
    }
  }

  /**
   * Begins again after a connection that has worked. The short pause slows down the attempts if
   * nodes accept connections and close them at once.
   */
  void restart() {
    hasFailed = false;
    failuresSincePause = 0;
    requestedNanos = 0;
    backoffNanos = PAUSE_NANOS_MIN;
    pause(Duration.ofNanos(PAUSE_NANOS_MIN));
  }

  static void pause(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(time));
    } catch (InterruptedException e) {
      throw CallInterruptedException.of(e);
    }
  }
}
