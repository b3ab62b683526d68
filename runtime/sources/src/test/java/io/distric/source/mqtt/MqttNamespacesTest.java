package io.distric.source.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.ConfigLoader;
import io.distric.config.MessageRate;
import io.distric.config.Scope;
import io.distric.source.MemoryNode;
import io.distric.source.ReadingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("all")
final class MqttNamespacesTest {

  private static final String READS = "reads 1 of 1 topic filters";

  @TempDir private Path dir;

  @Test
  void shouldGiveEachNamespaceItsOwnSession() throws Exception {
    // given: equal settings
    MemoryNode plain = new MemoryNode();
    MemoryNode fraud = new MemoryNode();
    Scope scope = new Scope("fraud", UUID.randomUUID().toString(), () -> 0.04, MessageRate.NONE);
    try (MosquittoBroker broker = new MosquittoBroker(dir, "allow_anonymous true")) {
      try (MqttSource first = source(plain, broker, Scope.NODE);
          MqttSource second = source(fraud, broker, scope)) {
        ReadingNode.await(() -> first.state().equals(READS) && second.state().equals(READS));
      }

      // when: the broker keeps a message for each session
      broker.publish("pay", "{\"n\": 1}");
      try (var _ = source(plain, broker, Scope.NODE);
          var _ = source(fraud, broker, scope)) {
        ReadingNode.await(() -> !plain.ids().isEmpty() && !fraud.ids().isEmpty());
      }
    }

    // then
    assertEquals(List.of("{\"n\": 1}"), plain.contents());
    assertEquals(List.of("{\"n\": 1}"), fraud.contents());
  }

  private static MqttSource source(MemoryNode node, MosquittoBroker broker, Scope scope)
      throws IOException {
    Map<String, String> config = Map.of("mqtt.url", broker.url(), "mqtt.topics", "pay");
    MqttSettings settings = MqttSettings.of(ConfigLoader.with(config).mqtt()).in(scope);
    MqttSource source = new MqttSource(settings, node, InstantSource.system());
    source.start();
    return source;
  }
}
