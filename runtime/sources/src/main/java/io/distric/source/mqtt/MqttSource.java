package io.distric.source.mqtt;

import io.distric.packages.PackageFaults;
import io.distric.source.Source;
import io.distric.source.SourceNode;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads from an MQTT broker, with a connection for each topic filter. Thread-safe. */
final class MqttSource implements Source {

  private static final Duration CLOSE_MAX = Duration.ofSeconds(10);

  private final SourceNode node;
  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1))
          .exceptionHandler(PackageFaults::uncaught);
  private final List<MqttSubscription> subscriptions;

  MqttSource(MqttSettings settings, SourceNode node, InstantSource clock) {
    this.node = node;
    this.subscriptions =
        settings.config().filters().stream()
            .map(filter -> new MqttSubscription(vertx, settings, filter, node, clock))
            .toList();
  }

  void start() {
    subscriptions.forEach(MqttSubscription::start);
  }

  @Override
  public String state() {
    List<String> parts = new ArrayList<>();
    parts.add(node.missing());
    long reading = subscriptions.stream().filter(MqttSubscription::isReading).count();
    parts.add("reads %d of %d topic filters".formatted(reading, subscriptions.size()));
    subscriptions.stream()
        .flatMap(subscription -> Stream.of(subscription.waitsFor(), subscription.fault()))
        .distinct()
        .forEach(parts::add);
    parts.removeIf(String::isEmpty);
    return String.join("; ", parts);
  }

  @Override
  public boolean isFailing() {
    return subscriptions.stream().anyMatch(subscription -> !subscription.fault().isEmpty());
  }

  @Override
  public long lag() {
    return subscriptions.stream().mapToLong(MqttSubscription::lag).sum();
  }

  @Override
  public long dropped() {
    return subscriptions.stream().mapToLong(MqttSubscription::dropped).sum();
  }

  @Override
  public long tombstones() {
    return 0;
  }

  @Override
  public void close() {
    // All subscriptions begin to stop before the first one is awaited.
    subscriptions.forEach(subscription -> subscription.stop(Duration.ZERO));
    subscriptions.forEach(subscription -> subscription.stop(CLOSE_MAX));
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
