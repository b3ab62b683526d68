package io.distric.source.mqtt;

import io.distric.packages.PackageFaults;
import io.distric.task.SendingTask;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** {@code mqtt.send { topic, payload, retain }}: publishes one message with QoS 1. Thread-safe. */
final class MqttSendTask implements SendingTask {

  private static final int TOPIC_BYTES_MAX = 65_535;

  private final MqttSettings settings;
  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1))
          .exceptionHandler(PackageFaults::uncaught);
  private @Nullable MqttPublisher publisher;

  MqttSendTask(MqttSettings settings) {
    this.settings = settings;
  }

  @Override
  public String name() {
    return "mqtt.send";
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    Map<String, Object> input = context.input();
    if (!(input.get("topic") instanceof String topic) || !isTopic(topic)) {
      return TaskOutcome.rejected(
          "bad_input",
          "topic must be a text of 1 to 65535 bytes, without +, # and control characters");
    }
    if (settings.config().sendFilters().stream().noneMatch(filter -> matches(filter, topic))) {
      return TaskOutcome.rejected(
          "forbidden", "mqtt.sendTopics does not allow the topic '" + topic + "'");
    }
    if (!input.containsKey("payload")
        || !(Objects.requireNonNullElse(input.get("retain"), false) instanceof Boolean retain)) {
      return TaskOutcome.rejected(
          "bad_input", "payload must have a value, and retain must be true or false");
    }
    MqttPublisher connection = publisher();
    try {
      connection.connected().get();
    } catch (ExecutionException e) {
      return TaskOutcome.failed("connect_failed", MqttFaults.explain(e, settings.config()));
    }
    try {
      connection.publish(topic, SendingTask.content(input.get("payload")), retain).get();
      return TaskOutcome.completed();
    } catch (ExecutionException e) {
      return TaskOutcome.failed(
          "connection_lost",
          "the MQTT broker has not confirmed the message. If this repeats, check its limits and"
              + " the permissions for the topic '"
              + topic
              + "'");
    }
  }

  /** A broker closes the connection of all tasks after a topic with other characters. */
  private static boolean isTopic(String topic) {
    return !topic.isEmpty()
        && topic.getBytes(StandardCharsets.UTF_8).length <= TOPIC_BYTES_MAX
        && topic.codePoints().allMatch(MqttSendTask::isAllowed);
  }

  private static boolean isAllowed(int c) {
    boolean noCharacter = (c & 0xFFFE) == 0xFFFE || (c >= 0xFDD0 && c <= 0xFDEF);
    return c != '+' && c != '#' && !Character.isISOControl(c) && !noCharacter;
  }

  private static boolean matches(String filter, String topic) {
    // Wildcards do not match the topics of the broker itself.
    if (topic.startsWith("$") && !filter.startsWith("$")) {
      return false;
    }
    String[] wanted = filter.split("/", -1);
    String[] levels = topic.split("/", -1);
    for (int i = 0; i < wanted.length; i++) {
      if (wanted[i].equals("#")) {
        return true;
      }
      if (i == levels.length || !(wanted[i].equals("+") || wanted[i].equals(levels[i]))) {
        return false;
      }
    }
    return wanted.length == levels.length;
  }

  private synchronized MqttPublisher publisher() {
    MqttPublisher known = publisher;
    if (known == null || known.hasEnded()) {
      known = new MqttPublisher(vertx, settings);
      known.connect();
      publisher = known;
    }
    return known;
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
