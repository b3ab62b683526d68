package io.distric.client;

import io.distric.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events of a stream. All conditions must hold. Immutable: each method returns a copy,
 * and null removes a condition.
 */
public final class Subscription {

  /** The position after the newest event. */
  public static final String NOW = "now";

  /** The position before the oldest event that the node has kept. */
  public static final String START = "start";

  /** All events from the time of the subscription. */
  public static final Subscription ALL =
      new Subscription("events", Parameters.NONE, NOW, lost -> {});

  private final String name;
  private final Parameters filter;
  private final String from;
  private final Consumer<DistricException> onRetry;

  private Subscription(
      String name, Parameters filter, String from, Consumer<DistricException> onRetry) {
    this.name = name;
    this.filter = filter;
    this.from = from;
    this.onRetry = onRetry;
  }

  /** Begins after a position: {@link #NOW}, {@link #START}, or an {@link EventStream#cursor()}. */
  public Subscription from(String cursor) {
    return new Subscription(name, filter, cursor, onRetry);
  }

  /** Selects types of events, such as {@code task.failed} or {@code node.*}. */
  public Subscription types(List<String> types) {
    return where("type", String.join(",", types));
  }

  /** Selects the events of a message and of the instances that it started. */
  public Subscription message(@Nullable String id) {
    return where("message_id", id);
  }

  /** Selects the events of the messages that a client has sent. */
  public Subscription client(@Nullable String name) {
    return where("client", name);
  }

  /** Selects the events of a workflow. */
  public Subscription workflow(@Nullable String id) {
    return where("workflow_id", id);
  }

  /** Selects the events of a workflow instance. */
  public Subscription instance(@Nullable String id) {
    return where("workflow_instance_id", id);
  }

  /** Adds the events of the child workflows of the {@link #instance}, at any depth. */
  public Subscription withChildren() {
    return where("children", "true");
  }

  /** Selects the events that rules emit with a topic. */
  public Subscription topic(@Nullable String topic) {
    return where("topic", topic);
  }

  /** Sets the field {@code id} in the JSON of each event. */
  public Subscription named(String name) {
    return new Subscription(name, filter, from, onRetry);
  }

  /**
   * Sets a listener, for example to log lost connections. The thread that reads the stream calls it
   * with the reason, before each new attempt to connect.
   */
  public Subscription onRetry(Consumer<DistricException> listener) {
    return new Subscription(name, filter, from, listener);
  }

  private Subscription where(String key, @Nullable String value) {
    return new Subscription(name, filter.with(key, value), from, onRetry);
  }

  Map<String, String> filter() {
    return filter.values();
  }

  String start() {
    return from;
  }

  void retrying(DistricException reason) {
    onRetry.accept(reason);
  }

  /** Returns the frame that subscribes after a cursor. */
  String frame(String cursor) {
    return "{\"op\":\"subscribe\",\"id\":%s,\"filter\":%s,\"from\":%s}"
        .formatted(Json.write(name), Json.write(filter()), Json.write(cursor));
  }
}
