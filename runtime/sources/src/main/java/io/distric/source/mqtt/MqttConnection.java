package io.distric.source.mqtt;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.messages.MqttPublishMessage;
import io.vertx.mqtt.messages.MqttSubAckMessage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the broker with one subscription. The client calls it on its event loop, and the
 * {@link MqttReader} on a thread of its own.
 */
final class MqttConnection implements AutoCloseable {

  /** With this quality of service, the broker repeats a message until it is acknowledged. */
  private static final int QOS = 1;

  private static final long ANSWER_SECONDS = 20;
  private static final long PING_MILLIS = 15_000;

  private final MqttSettings settings;
  private final String filter;
  private final Context context;
  private final MqttClient client;
  private final MqttInbox inbox;
  private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
  private final CompletableFuture<Void> subscribed = new CompletableFuture<>();

  /** Whether the broker has sent a message. */
  private final CountDownLatch received = new CountDownLatch(1);

  /** Explains to the operator why the connection has ended; null while it is open. */
  private volatile @Nullable IOException fault;

  // Confined to the event loop.
  private final Deque<CompletableFuture<Void>> pings = new ArrayDeque<>();

  /** Whether the client has a connection, or is opening one. */
  private boolean mustDisconnect;

  private long pingTimer = -1;

  /** Creates a connection that is not open yet. */
  MqttConnection(
      Vertx vertx, MqttSettings settings, String clientId, String filter, MqttInbox inbox) {
    this.inbox = inbox;
    this.settings = settings;
    this.filter = filter;
    this.context = vertx.getOrCreateContext();
    this.client =
        MqttClient.create(new MqttVertx((VertxInternal) vertx), settings.options(clientId));
  }

  /**
   * Connects.
   *
   * @return whether the broker still had the session of an earlier connection
   * @throws IOException if that fails; the message is for the operator
   */
  boolean open() throws IOException, InterruptedException {
    context.runOnContext(event -> connect());
    return await(connected);
  }

  /** Returns whether the broker has sent a message, or sends one within a time. */
  boolean receivesWithin(long millis) throws InterruptedException {
    return received.await(millis, TimeUnit.MILLISECONDS);
  }

  /**
   * Subscribes. The broker then sends all retained messages.
   *
   * @throws IOException if that fails; the message is for the operator
   */
  void subscribe() throws IOException, InterruptedException {
    context.runOnContext(
        event -> {
          if (client.isConnected()) {
            client.subscribe(filter, QOS).onFailure(cause -> end(explained(cause)));
          }
        });
    await(subscribed);
  }

  private void connect() {
    client.publishHandler(this::receive);
    client.subscribeCompletionHandler(this::onSubscribed);
    client.pingResponseHandler(event -> onPingAnswered());
    client.exceptionHandler(cause -> end(explained(cause)));
    client.closeHandler(event -> onClosed(new IOException(closedByBroker())));
    mustDisconnect = true;
    client
        .connect(settings.port(), settings.host())
        .onSuccess(answer -> onConnected(answer.isSessionPresent()))
        .onFailure(cause -> onClosed(explained(cause)));
  }

  private String closedByBroker() {
    return ("the broker has closed the connection. If this happens often, another client probably"
            + " uses the client id '%s'; give each cluster its own mqtt.name")
        .formatted(client.clientId());
  }

  private void onConnected(boolean hasSession) {
    pingTimer = context.owner().setPeriodic(PING_MILLIS, timer -> ping(new CompletableFuture<>()));
    connected.complete(hasSession);
  }

  private void onSubscribed(MqttSubAckMessage answer) {
    if (answer.grantedQoSLevels().equals(List.of(QOS))) {
      subscribed.complete(null);
    } else {
      end(
          new IOException(
              ("the broker has refused the subscription to '%s' with QoS 1; give the user the"
                      + " permission to read these topics, and allow QoS 1 in the broker")
                  .formatted(filter)));
    }
  }

  private void receive(MqttPublishMessage message) {
    received.countDown();
    inbox.add(message);
  }

  /**
   * Returns the next messages, or none if none arrives in time.
   *
   * @throws IOException if the connection has ended; the message is for the operator
   */
  List<MqttPublishMessage> take(long waitMillis) throws IOException, InterruptedException {
    List<MqttPublishMessage> messages = inbox.take(waitMillis);
    IOException ended = fault;
    if (messages.isEmpty() && ended != null) {
      throw ended;
    }
    return messages;
  }

  /** Acknowledges messages, in the order in which {@link #take} has returned them. */
  void acknowledge(List<MqttPublishMessage> messages) {
    context.runOnContext(
        event -> {
          if (client.isConnected()) {
            messages.forEach(MqttPublishMessage::ack);
          }
          inbox.release(messages);
        });
  }

  /**
   * Returns when the broker has processed all acknowledgements.
   *
   * @throws IOException if the connection ends before that; the message is for the operator
   */
  void confirm() throws IOException, InterruptedException {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    context.runOnContext(event -> ping(answered));
    await(answered);
  }

  /** Sends a ping. The broker answers it after it has processed all earlier packets. */
  private void ping(CompletableFuture<Void> answered) {
    if (client.isConnected()) {
      pings.add(answered);
      client.ping();
    } else {
      answered.completeExceptionally(new IOException(closedByBroker()));
    }
  }

  private void onPingAnswered() {
    CompletableFuture<Void> first = pings.poll();
    if (first != null) {
      first.complete(null);
    }
  }

  private void onClosed(IOException cause) {
    mustDisconnect = false;
    end(cause);
  }

  private void end(IOException cause) {
    if (fault == null) {
      fault = cause;
    }
    context.owner().cancelTimer(pingTimer);
    connected.completeExceptionally(cause);
    subscribed.completeExceptionally(cause);
    pings.forEach(ping -> ping.completeExceptionally(cause));
    pings.clear();
  }

  private <T> T await(CompletableFuture<T> answer) throws IOException, InterruptedException {
    try {
      return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      IOException ended = fault;
      throw ended == null ? explained(failed) : ended;
    }
  }

  private IOException explained(Throwable cause) {
    return new IOException(MqttFaults.explain(cause, settings.config()), cause);
  }

  /** Disconnects. The broker keeps the session, and stores further messages. */
  @Override
  public void close() {
    context.runOnContext(
        event -> {
          if (mustDisconnect) {
            var _ = client.disconnect();
          }
          inbox.close();
        });
  }
}
