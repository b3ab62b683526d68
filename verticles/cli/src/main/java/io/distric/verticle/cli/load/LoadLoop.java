package io.distric.verticle.cli.load;

import io.distric.verticle.node.FailureText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests on the connections of one event loop. Confined to it until all requests ended. */
final class LoadLoop {

  /** Time in which a server must accept a connection and answer its first frame. */
  private static final int CONNECT_SECONDS_MAX = 10;

  private static final long RETRY_MILLIS = 100;
  private static final byte[] REFUSED = ":\"refused\"".getBytes(StandardCharsets.US_ASCII);

  private final LoadPlan plan;
  private final Vertx vertx;
  private final NetClient client;
  private final List<LoadConnection> connections = new ArrayList<>();

  /** Contains each connection as often as it can send another request. */
  private final ArrayDeque<LoadConnection> idle = new ArrayDeque<>();

  private final LoadResult result;

  /** Number of the next connection, among those of all event loops. */
  private int nextConnection;

  private long sent;
  private long begin;
  private long measureFrom;
  private long end;
  private boolean running;

  /**
   * Creates a loop without connections.
   *
   * @param firstConnection number of its first connection, among those of all event loops
   */
  LoadLoop(LoadPlan plan, Vertx vertx, NetClient client, int firstConnection) {
    this.plan = plan;
    this.vertx = vertx;
    this.client = client;
    this.nextConnection = firstConnection;
    result = new LoadResult(plan);
  }

  Future<?> connect(int count) {
    List<Future<?>> opening = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      opening.add(connect());
    }
    return Future.all(opening);
  }

  /** Begins to send. All event loops get the same time. */
  void start(long now) {
    begin = now;
    measureFrom = now + plan.warmup().toNanos();
    end = measureFrom + plan.length().toNanos();
    running = true;
    sendDue();
  }

  /** Sends the due requests on idle connections. */
  void sendDue() {
    while (running && !idle.isEmpty()) {
      long now = System.nanoTime();
      long dueAt = plan.rate() == 0 ? now : dueAt(sent);
      if (dueAt >= end || now >= end + plan.grace().toNanos()) {
        running = false;
        return;
      }
      if (dueAt > now) {
        return;
      }
      result.unanswered++;
      result.sent += now >= measureFrom && now < end ? 1 : 0;
      idle.poll().send(sent++, new SendTime(dueAt, now));
    }
  }

  Vertx vertx() {
    return vertx;
  }

  /** Opens a TCP connection. */
  Future<NetSocket> open(URI target) {
    return client.connect(target.getPort(), target.getHost());
  }

  /** Counts the refused messages in the answer to a batch. */
  int refused(byte[] bytes, int from, int to) {
    int refused = 0;
    for (int i = from; plan.batch() > 1 && i + REFUSED.length <= to; i++) {
      if (bytes[i] == REFUSED[0]
          && bytes[i + 1] == REFUSED[1]
          && Arrays.equals(bytes, i, i + REFUSED.length, REFUSED, 0, REFUSED.length)) {
        refused++;
      }
    }
    return refused;
  }

  void answered(LoadConnection connection, int status, int refusals, SendTime time) {
    result.unanswered--;
    long now = System.nanoTime();
    if (time.planned() >= measureFrom) {
      result.answered(status, refusals, time, now, measureFrom);
    }
    // In an overload, requests are sent long after they were planned.
    if (time.actual() >= measureFrom) {
      result.took(status, now - time.actual());
    }
    idle.add(connection);
    sendDue();
  }

  void lost(LoadConnection connection) {
    result.broken++;
    int openRequests = plan.pipelined();
    while (idle.remove(connection)) {
      openRequests--;
    }
    result.unanswered -= openRequests;
    connections.remove(connection);
    reconnect();
  }

  /** Replaces a lost connection. The next attempt goes to the next node. */
  private void reconnect() {
    if (running) {
      connect()
          .onSuccess(ignored -> sendDue())
          .onFailure(refused -> vertx.setTimer(RETRY_MILLIS, timer -> reconnect()));
    }
  }

  /** Returns true if all requests were sent and answered. */
  boolean ended() {
    return !running && result.unanswered <= 0;
  }

  /** Closes the connections and returns the measurements. */
  LoadResult close() {
    connections.forEach(LoadConnection::close);
    result.unsent = unsent();
    return result;
  }

  /** Counts requests of the measurement that were not sent because no connection was idle. */
  private long unsent() {
    return plan.rate() == 0
        ? 0
        : Math.max(0, dueBefore(end) - Math.max(sent, dueBefore(measureFrom)));
  }

  private long dueAt(long request) {
    return begin + (long) (request * plan.intervalNanos());
  }

  /** Returns the number of requests that are due before a time. */
  private long dueBefore(long moment) {
    long requests = (long) Math.ceil((moment - begin) / plan.intervalNanos());
    // Rounding can make the number too high by 1.
    return requests > 0 && dueAt(requests - 1) >= moment ? requests - 1 : requests;
  }

  /** Connects to each node in turn. */
  private Future<?> connect() {
    URI target = plan.targets().get(nextConnection++ % plan.targets().size());
    Future<? extends LoadConnection> opening = plan.protocol().connect(this, target);
    return opening
        .timeout(CONNECT_SECONDS_MAX, TimeUnit.SECONDS)
        // The connection can still open after the time-out.
        .onFailure(failed -> opening.onSuccess(LoadConnection::close))
        .onSuccess(
            connection -> {
              connections.add(connection);
              idle.addAll(Collections.nCopies(plan.pipelined(), connection));
            })
        .recover(
            failed -> Future.failedFuture(new IOException(target + ": " + reason(failed), failed)));
  }

  private static String reason(Throwable failed) {
    String advice = "; check that the node runs, or change --url";
    return switch (failed) {
      case TimeoutException _ -> "no answer within " + CONNECT_SECONDS_MAX + " s" + advice;
      case ConnectException refused -> refused.getMessage() + advice;
      default -> FailureText.of(failed);
    };
  }
}
