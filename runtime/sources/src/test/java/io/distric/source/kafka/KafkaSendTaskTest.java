package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.KafkaConfig;
import io.distric.source.ReadingNode;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("all")
final class KafkaSendTaskTest {

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSendAgainWhenAnotherAttemptClosesTheProducer(boolean atMostOnce) throws Exception {
    try (KafkaBroker kafka = new KafkaBroker(dir)) {
      // given: a record waits in the producer
      Path slow = Files.writeString(dir.resolve("kafka.properties"), "linger.ms=10000");
      kafka.create("t", 1);
      KafkaConfig config =
          ConfigLoader.with(
                  Map.of(
                      "kafka.servers",
                      kafka.servers(),
                      "kafka.sendTopics",
                      "t",
                      "kafka.propertiesFile",
                      slow.toString()))
              .kafka();
      KafkaProducers producers = new KafkaProducers(KafkaSettings.of(config));
      KafkaSendTask task = new KafkaSendTask(config, producers);
      try {
        Attempt attempt =
            new Attempt("t", "i", "s", 1, "k", atMostOnce, Map.of("topic", "t", "value", "a"));
        KafkaProducer<byte[], byte[]> shared = producers.take();
        producers.release(shared);
        FutureTask<TaskOutcome> patient = new FutureTask<>(() -> task.execute(attempt));
        Thread.ofPlatform().start(patient);
        assertTrue(ReadingNode.await(() -> holdsRecord(shared)));

        // when
        producers.discard(shared);

        // then
        TaskOutcome outcome = patient.get();
        assertEquals(!atMostOnce, outcome instanceof TaskOutcome.Completed, outcome::toString);
      } finally {
        task.close();
      }
    }
  }

  private static boolean holdsRecord(KafkaProducer<?, ?> producer) {
    return metric(producer, "buffer-available-bytes") < metric(producer, "buffer-total-bytes");
  }

  private static double metric(KafkaProducer<?, ?> producer, String name) {
    return producer.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals(name))
        .mapToDouble(metric -> (Double) metric.metricValue())
        .sum();
  }

  private record Attempt(
      String taskId,
      String instanceId,
      String stepId,
      int attempt,
      String idempotencyKey,
      boolean atMostOnce,
      Map<String, Object> input)
      implements TaskContext {

    @Override
    public Instant deadline() {
      return Instant.MAX;
    }
  }
}
