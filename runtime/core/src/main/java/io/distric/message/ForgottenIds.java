package io.distric.message;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Notes when a full memory makes a replica forget ids of messages or signals early. It is not part
 * of the replicated state. Thread-safe.
 */
public final class ForgottenIds {

  private static final long REPORTED_MILLIS = Duration.ofHours(1).toMillis();

  private record Forgotten(long at, long ageMillis) {}

  private volatile @Nullable Forgotten last;

  /** Notes an id that was forgotten early. Both times are milliseconds since the epoch. */
  public void note(long storedAt, long now) {
    last = new Forgotten(now, Math.max(1, now - storedAt));
  }

  /** Returns the time at which the last such id was stored, or 0. */
  public long lastStoredAt() {
    Forgotten id = last;
    return id == null ? 0 : id.at - id.ageMillis;
  }

  /** Returns the age that the last such id had, or zero if there was none in the last hour. */
  public Duration lastAge(long now) {
    Forgotten id = last;
    return id == null || now - id.at >= REPORTED_MILLIS
        ? Duration.ZERO
        : Duration.ofMillis(id.ageMillis);
  }
}
