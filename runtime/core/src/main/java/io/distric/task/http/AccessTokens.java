package io.distric.task.http;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the access tokens of OAuth 2 in memory. Attempts that need the same token wait for one
 * request. Thread-safe.
 */
final class AccessTokens {

  private static final int TOKENS_MAX = 256;

  /** A token is replaced this long before its end, or after half of a short lifetime. */
  private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** After a 403 that a new token has not cured, further ones cause no renewal for this time. */
  private static final long DENIED_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final LongSupplier nanos;

  /** The most recently used entry is the last. */
  private final LinkedHashMap<Object, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

  AccessTokens(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** A token as the server has issued it. */
  record Token(String value, Duration lifetime) {}

  /**
   * A token for an attempt.
   *
   * @param cached whether it was issued before the attempt has asked for it
   */
  record Found(String value, boolean cached) {}

  /** Requests a token. */
  interface Source {
    Token request() throws UnresolvedException;
  }

  /** A token for which the server has answered 403, although it was new. */
  private record Denial(String token, long at) {}

  /** Only the holder of the lock uses the fields that are not volatile. */
  private static final class Entry {
    final ReentrantLock lock = new ReentrantLock();
    String value = "";
    long validUntil;
    @Nullable UnresolvedException failure;
    long answeredAt;
    volatile @Nullable Denial denial;
  }

  /**
   * Returns a valid token.
   *
   * @param key equal for requests that can share a token
   * @param refused a token that must not be returned again; can be empty
   * @return empty if the request of another attempt takes longer than {@code waitMillisMax}
   */
  Optional<Found> get(Object key, Source source, String refused, long waitMillisMax)
      throws UnresolvedException, InterruptedException {
    long asked = nanos.getAsLong();
    Entry entry = entry(key);
    if (!entry.lock.tryLock(waitMillisMax, TimeUnit.MILLISECONDS)) {
      return Optional.empty();
    }
    try {
      if (entry.failure != null && entry.answeredAt - asked > 0) {
        // Otherwise each attempt that has waited would wait for a failure of its own.
        throw entry.failure;
      }
      if (entry.value.isEmpty()
          || entry.value.equals(refused)
          || entry.validUntil - nanos.getAsLong() <= 0) {
        renew(entry, source);
        return Optional.of(new Found(entry.value, false));
      }
      return Optional.of(new Found(entry.value, true));
    } finally {
      entry.lock.unlock();
    }
  }

  /** Records that the server has answered 403 to the token that replaced a refused one. */
  void denied(Object key, String token) {
    entry(key).denial = new Denial(token, nanos.getAsLong());
  }

  /** Whether a new token can help against a 403. Some providers bill or limit each token. */
  boolean mayBeWithdrawn(Object key, String token) {
    Denial denial = entry(key).denial;
    return denial == null
        || !denial.token.equals(token)
        || nanos.getAsLong() - denial.at >= DENIED_NANOS;
  }

  private void renew(Entry entry, Source source) throws UnresolvedException {
    entry.value = "";
    entry.failure = null;
    long start = nanos.getAsLong();
    try {
      Token token = source.request();
      long lifetime = token.lifetime.toNanos();
      entry.value = token.value;
      entry.validUntil = start + lifetime - Math.min(MARGIN_NANOS, lifetime / 2);
    } catch (UnresolvedException e) {
      entry.failure = e;
      throw e;
    } finally {
      entry.answeredAt = nanos.getAsLong();
    }
  }

  private synchronized Entry entry(Object key) {
    Entry entry = entries.computeIfAbsent(key, _ -> new Entry());
    if (entries.size() > TOKENS_MAX) {
      entries.pollFirstEntry();
    }
    return entry;
  }
}
