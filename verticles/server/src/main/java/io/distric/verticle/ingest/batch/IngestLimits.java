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
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.NamespaceRate;
import io.distric.verticle.http.RateLimits;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits for the messages of a client and for all messages that wait for their reply. Confined to
 * the context of the server.
 */
public final class IngestLimits {

  /** From this percentage of a limit on, the messages of all clients are refused. */
  private static final int ALL = 100;

  /** A stream is slowed down at this percentage of the use at which its client is refused. */
  private static final int STREAM_PERCENT = 95;

  /**
   * A client with many open messages can use so much of a limit, so that others still find room.
   */
  private static final int HEAVY_PERCENT = 90;

  private final IngestConfig config;
  private final Scope scope;
  private final ClientPriorities priorities;
  private final RateLimits rates;
  private final PendingTable pending;
  private final IngestMeters meters;
  private final ClientQueues queues;

  /**
   * Creates the limits of one server.
   *
   * @param rates limits of the clients, see {@link KeyGate#rates}
   */
  public IngestLimits(
      IngestConfig config,
      RateLimits rates,
      PendingTable pending,
      ClientQueues queues,
      IngestMeters meters) {
    this.queues = queues;
    this.config = config;
    this.scope = config.scope();
    this.priorities = new ClientPriorities(config);
    this.rates = rates;
    this.pending = pending;
    this.meters = meters;
  }

  /** Returns true if a single message is within the limits, and counts it. */
  public boolean admits(String client) {
    boolean admitted =
        pending.hasRoomFor(1)
            && usedPercent() < priorities.percent(client)
            && !queues.refuses(client)
            && takenReserve(client, 1) == null
            && NamespaceRate.refusal(scope, 1) == null
            && rates.take(client, 1, System.nanoTime()) == 0;
    if (admitted) {
      scope.rate().count(1);
    }
    return admitted;
  }

  /**
   * Returns for how many nanoseconds the server does not read from a connection that got status
   * 429, see {@link RefusalPace}. This is 0 unless the node is overloaded.
   */
  public long delayAfterRefusal() {
    return queues.isOverloaded() || usedPercent() >= priorities.percent("*")
        ? queues.delayNanos()
        : 0;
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
   * Returns whether further messages of a client would have to wait, or would soon be refused. A
   * stream that has waiting messages then stops reading, so that it is slowed down instead.
   */
  public boolean areNear(String client) {
    return queues.hasQueue(client)
        || 100 * usedPercent() >= (long) STREAM_PERCENT * priorities.percent(client);
  }

  private long usedPercent() {
    return 100L * pending.size() / config.inflightMax();
  }

  /**
   * Returns the limit whose last part a client would take although it is kept for others, or null.
   */
  private @Nullable MessageLimit takenReserve(String client, int messages) {
    if (!queues.keepsRoom()) {
      return null;
    }
    long allowed = (long) config.inflightMax() * priorities.percent(client) / ALL;
    boolean tooMany = 100L * (pending.size() + messages) > HEAVY_PERCENT * allowed;
    if (tooMany && queues.isHeavy(client, MessageLimit.INFLIGHT)) {
      return MessageLimit.INFLIGHT;
    }
    MemoryBudget memory = pending.memory();
    long bytes = memory.bytesMax() / ALL * (ALL - HEAVY_PERCENT) + messages * PendingTable.OVERHEAD;
    return !memory.hasRoomFor(bytes) && queues.isHeavy(client, MessageLimit.INFLIGHT_BYTES)
        ? MessageLimit.INFLIGHT_BYTES
        : null;
  }

  /**
   * Counts a request for which there is no memory, and returns its error.
   *
   * @param client empty if it is unknown
   */
  public Problem noMemory(String client) {
    meters.shed(MessageLimit.INFLIGHT_BYTES, 1);
    queues.blameIfHeavy(client, 1, MessageLimit.INFLIGHT_BYTES);
    return pending.memory().refusal();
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
      scope.rate().count(messages);
    }
    return tooFast;
  }

  /** Counts messages of a sender without a key. Returns the error if they exceed a limit. */
  public @Nullable Problem refusal(String client, int messages) {
    Problem refusal = refusalByName(client, messages);
    if (refusal == null) {
      scope.rate().count(messages);
    }
    return refusal;
  }

  /** Does not count for the namespace, because refused messages must not use up its rate. */
  private @Nullable Problem refusalByName(String client, int messages) {
    // First, because messages without room must not count for the rate of the client.
    Problem overload = overload(client, messages);
    if (overload != null) {
      return overload;
    }
    if (!pending.hasRoomFor(messages)) {
      meters.shed(MessageLimit.INFLIGHT, messages);
      queues.blameIfHeavy(client, messages, MessageLimit.INFLIGHT);
      return ProblemCode.OVERLOADED.retry(
          pending.size()
              + " messages are in flight, and "
              + messages
              + " more would exceed ingest.inflightMax, "
              + config.inflightMax()
              + "; try again",
          1);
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
    Problem stayed = queues.refusal(client, messages);
    if (stayed != null) {
      return stayed;
    }
    MessageLimit nearlyFull = takenReserve(client, messages);
    if (nearlyFull != null) {
      return queues.overload(client, messages, nearlyFull);
    }
    return beyondPriority(client, messages);
  }

  private @Nullable Problem beyondPriority(String client, int messages) {
    long used = usedPercent();
    int percent = priorities.percent(client);
    if (used < percent) {
      return null;
    }
    meters.shed(MessageLimit.INFLIGHT, messages);
    queues.blameIfHeavy(client, messages, MessageLimit.INFLIGHT);
    String reserved =
        percent < ALL
            ? ", but accepts messages of client '%s' only below %d %% (see ingest.priorities)"
                .formatted(client, percent)
            : "";
    return ProblemCode.OVERLOADED.retry(
        "the node is overloaded: it uses "
            + used
            + " % of ingest.inflightMax"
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
