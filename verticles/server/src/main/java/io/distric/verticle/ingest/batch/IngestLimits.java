package io.distric.verticle.ingest.batch;

import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.ClientPriorities;
import io.distric.config.IngestConfig;
import io.distric.config.Scope;
import io.distric.telemetry.MessageLimit;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.NamespaceRate;
import io.distric.verticle.http.RateLimits;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits for the messages of a client and for all messages that wait for their reply. Confined to
 * the context of the server.
 */
public final class IngestLimits {

  /** From this percentage of a limit on, the messages of all clients are refused. */
  private static final int ALL = 100;

  /** So many messages can wait for any time, for example for a new leader. */
  private static final int PATIENT_MESSAGES = 4096;

  private final IngestConfig config;
  private final Scope scope;
  private final ClientPriorities priorities;
  private final RateLimits rates;
  private final PendingTable pending;
  private final IngestMeters meters;
  private final OverloadLimit limit;
  private final RefusalPace pace;
  private final LongSupplier clock;

  /**
   * Creates the limits of one server.
   *
   * @param rates limits of the clients, see {@link KeyGate#rates}
   */
  public IngestLimits(
      IngestConfig config, RateLimits rates, PendingTable pending, IngestMeters meters) {
    this(config, rates, pending, meters, System::nanoTime);
  }

  /** Creates limits that notice an overload with another clock, which returns nanoseconds. */
  public IngestLimits(
      IngestConfig config,
      RateLimits rates,
      PendingTable pending,
      IngestMeters meters,
      LongSupplier clock) {
    this.clock = clock;
    this.pace = new RefusalPace(clock.getAsLong());
    this.config = config;
    this.scope = config.scope();
    this.priorities = new ClientPriorities(config);
    this.rates = rates;
    this.pending = pending;
    this.meters = meters;
    this.limit = new OverloadLimit(config.queueAgeMax(), clock.getAsLong());
    pending.onReplies(limit::answered);
  }

  /** Returns true if a single message is within the limits, and counts it. */
  public boolean admits(String client) {
    boolean admitted =
        pending.hasRoomFor(1)
            && use().percent < priorities.percent(client)
            && NamespaceRate.refusal(scope, 1) == null
            && rates.take(client, 1, System.nanoTime()) == 0;
    if (admitted) {
      count(1);
    }
    return admitted;
  }

  private void count(int messages) {
    scope.rate().count(messages);
    limit.admitted(messages);
  }

  /**
   * Returns for how many nanoseconds the server does not read from a connection that got status
   * 429, see {@link RefusalPace}. This is 0 unless messages of all clients are refused.
   */
  public long delayAfterRefusal() {
    return use().percent >= ALL ? pace.delayNanos(limit.answeredPerSecond(), clock.getAsLong()) : 0;
  }

  /** Returns whether a stream has to wait after a refusal. If so, an action runs afterwards. */
  public boolean delayStream(Vertx vertx, Runnable afterwards) {
    long millis = TimeUnit.NANOSECONDS.toMillis(delayAfterRefusal());
    if (millis > 0) {
      vertx.setTimer(millis, _ -> afterwards.run());
    }
    return millis > 0;
  }

  /**
   * Returns how many messages of a stream can wait before the server stops reading from it. So a
   * stream is slowed down, and does not overload the server by itself.
   */
  public int streamMessagesMax() {
    return (int) (limit.messages() / 2);
  }

  /** How much of a limit is in use. */
  private record Use(MessageLimit limit, long percent) {}

  /** Returns the limit of which most is in use. */
  private Use use() {
    long now = clock.getAsLong();
    int size = pending.size();
    long inflight = 100L * size / config.inflightMax();
    long queue = limit.percent(size, now);
    if (size > PATIENT_MESSAGES) {
      queue = Math.max(queue, 100 * pending.oldestNanos(now) / config.queueAgeMax().toNanos());
    }
    Use use =
        queue > inflight
            ? new Use(MessageLimit.QUEUE_AGE, queue)
            : new Use(MessageLimit.INFLIGHT, inflight);
    if (use.percent >= ALL) {
      limit.reached(now);
    }
    return use;
  }

  /** Counts messages for the limits of the node, and then for the rate of the client's key. */
  public @Nullable Problem refusal(Client client, int messages) {
    Problem refusal = refusalByName(client.name(), messages);
    if (refusal != null) {
      return refusal;
    }
    Problem tooFast = rates.refusalOfKey(client, messages);
    if (tooFast != null) {
      meters.shed(MessageLimit.KEY_RATE, messages);
    } else {
      count(messages);
    }
    return tooFast;
  }

  /** Counts messages of a sender without a key. Returns the error if they exceed a limit. */
  public @Nullable Problem refusal(String client, int messages) {
    Problem refusal = refusalByName(client, messages);
    if (refusal == null) {
      count(messages);
    }
    return refusal;
  }

  /** Does not count for the namespace, because refused messages must not use up its rate. */
  private @Nullable Problem refusalByName(String client, int messages) {
    // First, because messages without room must not count for the rate of the client.
    if (!pending.hasRoomFor(messages)) {
      meters.shed(MessageLimit.INFLIGHT, messages);
      return ProblemCode.OVERLOADED.retry(
          pending.size()
              + " messages are in flight, and "
              + messages
              + " more would exceed ingest.inflightMax, "
              + config.inflightMax()
              + "; try again",
          1);
    }
    Problem overload = overload(client, messages);
    if (overload != null) {
      return overload;
    }
    Problem flooded = NamespaceRate.refusal(scope, messages);
    if (flooded != null) {
      meters.shed(MessageLimit.NAMESPACE_RATE, messages);
      return flooded;
    }
    Problem tooFast = rates.refusal(client, messages);
    if (tooFast != null) {
      meters.shed(MessageLimit.RATE, messages);
    }
    return tooFast;
  }

  /** Returns the error if the node is too busy for messages of a client. */
  public @Nullable Problem overload(String client, int messages) {
    Use use = use();
    int percent = priorities.percent(client);
    if (use.percent < percent) {
      return null;
    }
    meters.shed(use.limit, messages);
    String reserved =
        percent < ALL
            ? ", but accepts messages of client '%s' only below %d %% (see ingest.priorities)"
                .formatted(client, percent)
            : "";
    return ProblemCode.OVERLOADED.retry(
        "the node is overloaded: it uses "
            + use.percent
            + " % of "
            + use.limit.key()
            + reserved
            + "; try again",
        1);
  }

  /** Returns the HTTP headers with the rate limit of a client; empty if it has none. */
  public Map<String, String> headers(String client) {
    return rates.headers(client, System.nanoTime());
  }

  /** Returns the headers for the rate of a client's key, or else for the limit of the node. */
  public Map<String, String> headers(Client client) {
    KeyScope.Rate rate = client.scope().rate();
    return (rate == null ? rates : rates.of(rate)).headers(client.name(), System.nanoTime());
  }
}
