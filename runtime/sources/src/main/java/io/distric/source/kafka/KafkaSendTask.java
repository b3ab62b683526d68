package io.distric.source.kafka;

import io.distric.config.KafkaConfig;
import io.distric.task.SendingTask;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.header.Headers;

/** {@code kafka.send { topic, value, key, headers }}: writes one record. Thread-safe. */
final class KafkaSendTask implements SendingTask {

  private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");
  private static final String ID_HEADER = "Idempotency-Key";

  /** A working broker confirms a record within this time, so that its producer can stay open. */
  private static final long GRACE_MILLIS = 250;

  /** Maximum number of tries in one attempt. Its time limit normally ends them earlier. */
  private static final int TRIES_MAX = 100;

  private final KafkaConfig config;
  private final KafkaProducers producers;

  KafkaSendTask(KafkaConfig config, KafkaProducers producers) {
    this.config = config;
    this.producers = producers;
  }

  @Override
  public String name() {
    return "kafka.send";
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    if (!(context.input().get("topic") instanceof String topic)
        || !TOPIC.matcher(topic).matches()) {
      return TaskOutcome.rejected(
          "bad_input", "topic must have 1 to 249 letters, digits, dots, hyphens or underscores");
    }
    if (config.sendTopicNames().stream().noneMatch(allowed -> allows(allowed, topic))) {
      return TaskOutcome.rejected(
          "forbidden", "kafka.sendTopics does not allow the topic '" + topic + "'");
    }
    ProducerRecord<byte[], byte[]> record;
    try {
      record = record(topic, context);
    } catch (IllegalArgumentException e) {
      return TaskOutcome.rejected("bad_input", String.valueOf(e.getMessage()));
    }
    return send(record, context.atMostOnce());
  }

  private static boolean allows(String allowed, String topic) {
    return allowed.endsWith("*")
        ? topic.startsWith(allowed.substring(0, allowed.length() - 1))
        : topic.equals(allowed);
  }

  private static ProducerRecord<byte[], byte[]> record(String topic, TaskContext context) {
    Map<String, Object> input = context.input();
    // A missing field must not delete the key in a compacted topic.
    if (!input.containsKey("value")) {
      throw new IllegalArgumentException(
          "value is missing: it is not set, or its expression reads a missing field");
    }
    Object value = input.get("value");
    Object key = input.get("key");
    ProducerRecord<byte[], byte[]> record =
        new ProducerRecord<>(
            topic,
            key == null ? null : scalar("key", key),
            value == null ? null : SendingTask.content(value));
    Headers headers = record.headers();
    if (!(Objects.requireNonNullElse(input.get("headers"), Map.of()) instanceof Map<?, ?> given)) {
      throw new IllegalArgumentException("headers must be a map of names and values");
    }
    given.forEach(
        (name, text) -> {
          if (text != null) {
            headers.add(String.valueOf(name), scalar("the header '" + name + "'", text));
          }
        });
    addIfAbsent(headers, given, ID_HEADER, context.idempotencyKey());
    context.traceparent().ifPresent(parent -> addIfAbsent(headers, given, "traceparent", parent));
    return record;
  }

  private static void addIfAbsent(Headers headers, Map<?, ?> given, String name, String value) {
    if (given.keySet().stream().noneMatch(own -> name.equalsIgnoreCase(String.valueOf(own)))) {
      headers.add(name, value.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static byte[] scalar(String what, Object value) {
    if (value instanceof Map || value instanceof List) {
      throw new IllegalArgumentException(what + " must be a text or a number");
    }
    return SendingTask.content(value);
  }

  /** Sends a record, and sends it again if another attempt closes its producer. */
  private TaskOutcome send(ProducerRecord<byte[], byte[]> record, boolean atMostOnce)
      throws InterruptedException {
    boolean sent = false;
    for (int tries = 0; tries < TRIES_MAX && !producers.isClosed(); tries++) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      try {
        return sendOnce(record);
      } catch (ProducerClosedException closed) {
        sent |= closed.hadRecord;
        if (sent && atMostOnce) {
          break;
        }
      } catch (ExecutionException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        return sent ? unconfirmed(cause) : failure(cause, record.topic(), true);
      } catch (InterruptException e) {
        throw new InterruptedException();
      } catch (KafkaException e) {
        // The closed producer would have waited for a broker, so its successor does too.
        if (!sent || !(e instanceof RetriableException)) {
          return sent ? unconfirmed(e) : failure(e, record.topic(), false);
        }
      }
    }
    return sent
        ? TaskOutcome.failed(
            "connection_lost", "Kafka has not confirmed the record before its producer closed")
        : TaskOutcome.failed("connect_failed", "the producer closed before it took the record");
  }

  private TaskOutcome sendOnce(ProducerRecord<byte[], byte[]> record)
      throws ProducerClosedException, ExecutionException, InterruptedException {
    KafkaProducer<byte[], byte[]> producer = producers.take();
    boolean knowsTopic = false;
    try {
      // This fails if no broker knows the topic. The record has then certainly not been sent.
      var _ = producer.partitionsFor(record.topic());
      knowsTopic = true;
      RecordMetadata stored = deliver(producer, record);
      return TaskOutcome.completed(
          Map.of("partition", stored.partition(), "offset", stored.offset()));
    } catch (InterruptException e) {
      throw e;
    } catch (ExecutionException | KafkaException | IllegalStateException e) {
      if (!producers.isOpen(producer)) {
        throw new ProducerClosedException(e);
      }
      if (knowsTopic && e instanceof KafkaException) {
        // A producer stays unusable after some errors, such as a refused login.
        producers.discard(producer);
      }
      throw e;
    } finally {
      producers.release(producer);
    }
  }

  /** Another attempt, or the end of the worker, has closed the producer. */
  private static final class ProducerClosedException extends Exception {
    private static final long serialVersionUID = 1;

    /** Whether Kafka may have the record. */
    final boolean hadRecord;

    ProducerClosedException(Exception cause) {
      super(cause);
      this.hadRecord = cause instanceof ExecutionException;
    }
  }

  private RecordMetadata deliver(
      KafkaProducer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record)
      throws ExecutionException, InterruptedException {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    try {
      return producer.send(record, (_, _) -> ended.complete(true)).get();
    } catch (InterruptedException e) {
      // The producer would keep trying, so that the record could follow the undo tasks. The method
      // join ignores interrupts, which the worker repeats.
      if (!ended.completeOnTimeout(false, GRACE_MILLIS, TimeUnit.MILLISECONDS).join()) {
        producers.discard(producer);
      }
      throw e;
    }
  }

  private static TaskOutcome unconfirmed(Throwable fault) {
    return TaskOutcome.failed(
        "connection_lost", "Kafka has not confirmed the record: " + fault.getMessage());
  }

  private TaskOutcome failure(Throwable fault, String topic, boolean sent) {
    if (!sent && fault.getCause() instanceof UnknownTopicOrPartitionException) {
      return TaskOutcome.failed("connect_failed", "Kafka has no topic '" + topic + "'; create it");
    }
    return switch (fault) {
      case AuthorizationException _ ->
          TaskOutcome.rejected(
              "forbidden",
              "Kafka has refused access; give the user the permission WRITE for '" + topic + "'");
      case RecordTooLargeException _, InvalidRecordException _, InvalidTopicException _ ->
          TaskOutcome.rejected("bad_input", "Kafka refuses the record: " + fault.getMessage());
      case RetriableException _ when sent -> unconfirmed(fault);
      default ->
          TaskOutcome.failed(
              sent ? "connection_lost" : "connect_failed", KafkaFaults.explain(fault, config));
    };
  }

  @Override
  public void close() {
    producers.close();
  }
}
