package io.distric.source.mqtt;

import io.distric.qa.fixtures.ShippedNode;
import io.distric.qa.fixtures.ShippedPackage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads the package as users do: into the jar, from the folder that the build has filled. */
@Tag("all")
final class MqttPackageIT {

  private static final String RULES =
      """
      rule first { when n > 0  run forward { n: n } }
      workflow forward {
        input { n: int }
        task send: mqtt.send { topic: "lamps", payload: { forwarded: input.n } }
      }
      rule second { when forwarded > 0  run arrive }
      workflow arrive {
        task note: core.noop
      }
      """;

  @TempDir Path dir;

  @Test
  void shouldReadAndSendMessages() throws Exception {
    // given
    try (MosquittoBroker broker = new MosquittoBroker(dir, "allow_anonymous true");
        ShippedNode node = start(ShippedPackage.named("mqtt"), broker)) {
      node.await("the subscription", () -> broker.subscriptions("lamps") > 0);

      // when
      broker.publish("lamps", "{\"n\": 1}");

      // then
      node.awaitCompleted("arrive", 1);
      node.assertNothingBroken();
    }
  }

  @Test
  void shouldReportAMissingClassAndStayReady() throws Exception {
    // given
    ShippedPackage broken =
        ShippedPackage.named("mqtt").without("netty-codec-mqtt", dir.resolve("broken"));

    // when
    try (MosquittoBroker broker = new MosquittoBroker(dir, "allow_anonymous true");
        ShippedNode node = start(broken, broker)) {

      // then
      node.assertBroken("mqtt", broken, "io/netty/handler/codec/mqtt");
    }
  }

  private ShippedNode start(ShippedPackage shipped, MosquittoBroker broker) throws IOException {
    return new ShippedNode(
        dir,
        RULES,
        Map.of(
            "mqtt.url",
            broker.url(),
            "mqtt.topics",
            "lamps",
            "mqtt.sendTopics",
            "lamps",
            "mqtt.packageDir",
            shipped.folder().toString()));
  }
}
