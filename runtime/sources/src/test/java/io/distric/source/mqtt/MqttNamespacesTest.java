package io.distric.source.mqtt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.MessageRate;
import io.distric.config.Scope;
import io.distric.source.MemoryNode;
import io.distric.source.ReadingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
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

  @Test
  void shouldReadAllMessagesAtTheRateOfTheNamespace() throws Exception {
    // given
    String rules =
        "rule all { when n > 0  run work {} }  workflow work { task echo: core.echo {} }";
    Path teams = Files.createDirectories(dir.resolve("teams/fraud")).getParent();
    Files.writeString(teams.resolve("fraud/a.distric"), rules);
    Map<String, String> config =
        Map.of("namespaces.configDir", teams.toString(), "namespaces.catalogDir", teams.toString());
    try (MosquittoBroker broker = new MosquittoBroker(dir, "allow_anonymous true");
        ReadingNode node = new ReadingNode(dir, rules, config)) {
      Files.writeString(
          teams.resolve("fraud.yaml"), "mqtt: {url: '%s', topics: pay}".formatted(broker.url()));
      node.createNamespace("fraud", 5);
      assertTrue(
          ReadingNode.await(() -> node.getIn("fraud", "/api/v1/sources").encode().contains(READS)));
      long start = System.nanoTime();

      // when
      broker.publish("pay", Collections.nCopies(20, "{\"n\": 1}").toArray(String[]::new));

      // then: 5 at once, and 5 in each further second
      assertTrue(
          ReadingNode.await(
              () ->
                  node.getIn("fraud", "/api/v1/instances").getJsonArray("instances").size() == 20));
      assertTrue(System.nanoTime() - start > Duration.ofMillis(2900).toNanos());
      assertEquals(List.of(), node.instances());
    }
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
