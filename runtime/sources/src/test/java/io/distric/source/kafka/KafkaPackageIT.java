package io.distric.source.kafka;

import io.distric.qa.fixtures.ShippedNode;
import io.distric.qa.fixtures.ShippedPackage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads the package as users do: into the jar, from the folder that the build has filled. */
@Tag("all")
final class KafkaPackageIT {

  private static final String RULES =
      """
      rule first { when n > 0  run forward { n: n } }
      workflow forward {
        input { n: int }
        task send: kafka.send { topic: "TOPIC", value: { forwarded: input.n } }
      }
      rule second { when forwarded > 0  run arrive }
      workflow arrive {
        task note: core.noop
      }
      """;

  private static KafkaBroker broker;

  @TempDir Path dir;

  @BeforeAll
  static void startBroker(@TempDir Path logs) throws Exception {
    broker = new KafkaBroker(logs);
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @Test
  void shouldReadAndSendRecordsWithEachCompression() throws Exception {
    // given
    List<String> compressions = List.of("none", "gzip", "lz4", "snappy", "zstd");
    broker.create("orders", 1);
    try (ShippedNode node = start(ShippedPackage.named("kafka"), "orders")) {

      // when
      for (String compression : compressions) {
        broker.sendCompressed("orders", compression, "{\"n\": 1}");
      }

      // then
      node.awaitCompleted("arrive", compressions.size());
      node.assertNothingBroken();
    }
  }

  @Test
  void shouldReportAClassThatOnlySomeRecordsNeed() throws Exception {
    // given
    ShippedPackage broken = ShippedPackage.named("kafka").without("zstd", dir.resolve("broken"));
    broker.create("packed", 1);
    try (ShippedNode node = start(broken, "packed")) {

      // when
      broker.sendCompressed("packed", "zstd", "{\"n\": 1}");

      // then
      node.assertBroken("kafka", broken, "com/github/luben/zstd");
    }
  }

  private ShippedNode start(ShippedPackage shipped, String topic) throws IOException {
    return new ShippedNode(
        dir,
        RULES.replace("TOPIC", topic),
        Map.of(
            "kafka.servers",
            broker.servers(),
            "kafka.topics",
            topic,
            "kafka.startTime",
            "1970-01-01T00:00:00Z",
            "kafka.sendTopics",
            topic,
            "kafka.packageDir",
            shipped.folder().toString()));
  }
}
