package io.distric.verticle.http;

import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many messages each client sends in a second. A node has one object for all event loops
 * and protocols, so that a client cannot send more over several connections. Thread-safe.
 */
public final class RateLimits {

  /** Maximum number of clients that are remembered. A forgotten client can send a full burst. */
  private static final int CLIENTS_MAX = 10_000;

  private static final double NANOS_PER_SECOND = 1e9;

  private final double perSecond;
  private final int burst;
  private final Map<String, Bucket> buckets = new LinkedHashMap<>(16, 0.75f, true);
  private final ReentrantLock lock = new ReentrantLock();

  /** The limits of keys with a rate. Keys of one client with the same rate share a bucket. */
  private final Map<KeyScope.Rate, RateLimits> ofKeys = new ConcurrentHashMap<>();

  /**
   * Creates limits, which are the same for each client.
   *
   * @param perSecond messages per second; 0: no limit
   * @param burst maximum number of messages at once
   */
  public RateLimits(double perSecond, int burst) {
    this.perSecond = perSecond;
    this.burst = Math.max(burst, 1);
  }

  /**
   * Counts messages of a client.
   *
   * @return the error if the client exceeds its limit, with the time until it can try again; null
   *     if the messages are accepted
   */
  public @Nullable Problem refusal(String client, int messages) {
    int seconds = take(client, messages, System.nanoTime());
    return seconds == 0
        ? null
        : ProblemCode.OVERLOADED.retry(
            "client '%s' exceeded its limit of %d messages per second (ingest.ratePerSecond)"
                .formatted(client, (long) perSecond),
            seconds);
  }

  /** Counts messages or signals for the rate of a client's key. Returns the error, or null. */
  public @Nullable Problem refusalOfKey(Client client, int messages) {
    KeyScope.Rate rate = client.scope().rate();
    if (rate == null) {
      return null;
    }
    if (messages > rate.count()) {
      return ProblemCode.BATCH_TOO_LONG.problem(
          "the body contains %d messages, but the key has the rate %s; send batches of at most %d"
              .formatted(messages, rate, rate.count()));
    }
    int seconds = of(rate).take(client.name(), messages, System.nanoTime());
    return seconds == 0
        ? null
        : ProblemCode.OVERLOADED.retry(
            "client '%s' exceeded the rate of its key, %s".formatted(client.name(), rate), seconds);
  }

  /** Returns the limits for the keys with a rate. */
  public RateLimits of(KeyScope.Rate rate) {
    if (ofKeys.size() > CLIENTS_MAX) {
      ofKeys.clear();
    }
    return ofKeys.computeIfAbsent(
        rate,
        it -> new RateLimits(it.count() * NANOS_PER_SECOND / it.period().toNanos(), it.count()));
  }

  /**
   * Takes tokens for messages of a client. A request with more messages than the burst is accepted
   * when the bucket is full. The number of tokens is then negative.
   *
   * @return 0 if the request is accepted, else the seconds until the client can try again
   */
  public int take(String client, int messages, long nanos) {
    if (perSecond <= 0) {
      return 0;
    }
    lock.lock();
    try {
      Bucket bucket = filled(client, nanos);
      double wanted = Math.min(messages, burst);
      if (bucket.tokens < wanted) {
        return (int) Math.ceil((wanted - bucket.tokens) / perSecond);
      }
      bucket.tokens -= messages;
      return 0;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the HTTP headers that tell a client how much of its limit is left: {@code r} messages
   * now, and a full burst in {@code t} seconds. Empty if there is no limit.
   */
  public Map<String, String> headers(String client, long nanos) {
    if (perSecond <= 0) {
      return Map.of();
    }
    double tokens;
    lock.lock();
    try {
      tokens = filled(client, nanos).tokens;
    } finally {
      lock.unlock();
    }
    long left = (long) Math.max(0, tokens);
    return Map.of(
        "ratelimit-policy",
        "\"messages\";q=" + burst + ";w=" + seconds(burst),
        "ratelimit",
        "\"messages\";r=" + left + ";t=" + seconds(burst - tokens));
  }

  private long seconds(double tokens) {
    return (long) Math.ceil(tokens / perSecond);
  }

  /** Returns the bucket of a client with the tokens that it has at a time. */
  private Bucket filled(String client, long nanos) {
    Bucket bucket = buckets.computeIfAbsent(client, name -> new Bucket(burst, nanos));
    if (buckets.size() > CLIENTS_MAX) {
      buckets.remove(buckets.keySet().iterator().next());
    }
    // Another event loop may have read the clock later, but got the lock earlier.
    if (nanos - bucket.at > 0) {
      double added = (nanos - bucket.at) / NANOS_PER_SECOND * perSecond;
      bucket.tokens = Math.min(burst, bucket.tokens + added);
      bucket.at = nanos;
    }
    return bucket;
  }

  private static final class Bucket {
    private double tokens;
    private long at;

    Bucket(double tokens, long at) {
      this.tokens = tokens;
      this.at = at;
    }
  }
}
