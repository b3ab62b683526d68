package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NamespaceSettingsTest {

  @TempDir Path dir;

  private final AtomicInteger percent = new AtomicInteger(4);

  @Test
  void shouldHaveADecisionForEachKey() {
    assertEquals(
        new TreeSet<>(ConfigKeys.all().stream().map(ConfigKey::dotted).toList()),
        new TreeSet<>(Inheritance.all().keySet()),
        "list each key in Inheritance. If a namespace inherited it, could its authors use data,"
            + " credentials or code of the node?");
  }

  @Test
  void shouldNameTheFilesAndSettingsThatFollowAName() throws IOException {
    // given
    Path secrets = Files.createDirectories(dir.resolve("secrets/pay"));
    Path rules = Files.createDirectories(dir.resolve("rules/pay"));
    Path settings = Files.writeString(dir.resolve("pay.yaml"), "");
    NodeConfig node =
        ConfigLoader.with(
            Map.of(
                "secrets.dir", dir.resolve("secrets").toString(),
                "namespaces.catalogDir", dir.resolve("rules").toString(),
                "namespaces.configDir", dir.toString(),
                "tls.certificateFile", "c",
                "tls.keyFile", "k",
                "tls.authoritiesFile", "a",
                "tls.coordinators", "n",
                "tls.clients", "viewer=a, pay/client=b"));

    // then
    assertEquals(
        List.of(
            "the secrets in " + secrets,
            "the settings in " + settings,
            "the watched folder " + rules,
            "the roles pay/* in tls.clients"),
        NamespaceSettings.following(node, "pay"));
    assertEquals(List.of(), NamespaceSettings.following(node, "ay"));
  }

  @Test
  void shouldNotInheritCommands() {
    assertEquals(Inheritance.OWN, Inheritance.all().get("execute.commandsDir"));
  }

  @Test
  void shouldNotInheritBrokersPluginsOrFolders() throws IOException {
    // given
    NodeConfig node =
        ConfigLoader.with(
            Map.of(
                "kafka.servers", "kafka:9092",
                "kafka.sendTopics", "orders",
                "mqtt.url", "mqtt://broker",
                "mqtt.topics", "a/#",
                "execute.pluginsDir", "plugins",
                "execute.httpPrivateAllowed", "false",
                "catalog.mvel", "true",
                "catalog.dir", "rules",
                "replica.skipEntries", "tasks-0:7,fraud/facts:8,fraud2/facts:9",
                "secrets.dir", "secrets"));

    // when
    NodeConfig fraud = derive(node);

    // then
    assertEquals(NodeConfig.defaults().kafka(), fraud.kafka());
    assertEquals(NodeConfig.defaults().mqtt(), fraud.mqtt());
    assertEquals("", fraud.execute().pluginsDir());
    assertFalse(fraud.execute().httpPrivateAllowed());
    assertFalse(fraud.catalog().mvel());
    assertEquals("", fraud.catalog().dir());
    assertEquals("facts:8", fraud.replica().skipEntries());
    assertEquals(Path.of("secrets", "fraud").toString(), fraud.secrets().dir());
    assertEquals(dir.toString(), fraud.node().data());
    assertEquals("id-1", fraud.node().clusterId());
    assertEquals(List.of("a:1", "b:2"), fraud.cluster().addresses());
  }

  @Test
  void shouldKnowWhichRetentionsTheNodeOrTheFileHasSet() throws IOException {
    // given
    Files.writeString(dir.resolve("fraud.yaml"), "coordinate: {dedupWindow: 24h}");
    Map<String, String> node =
        Map.of("namespaces.configDir", dir.toString(), "journal.retention", "3d");

    // when
    NodeConfig fraud = derive(ConfigLoader.with(node));

    // then
    assertEquals(
        Set.of(RetentionSetting.ID_AGE, RetentionSetting.JOURNAL_AGE), fraud.retentionsSet());
  }

  @Test
  void shouldReadTheFileOfTheNamespace() throws IOException {
    // given
    Files.writeString(dir.resolve("fraud.yaml"), "mqtt: {url: 'mqtt://own', topics: pay}");
    Files.writeString(dir.resolve("fraud2.yaml"), "journal: {retention: 1d}");
    Map<String, String> node =
        Map.of("namespaces.configDir", dir.toString(), "journal.retention", "3d");

    // when
    NodeConfig fraud = derive(ConfigLoader.with(node));

    // then
    assertEquals("mqtt://own", fraud.mqtt().url());
    assertEquals(Duration.ofDays(3), fraud.journal().retention());
  }

  @Test
  void shouldRefuseKeysOfTheNodeInTheFile() throws IOException {
    // given
    Files.writeString(dir.resolve("fraud.yaml"), "secrets:\n  dir: /etc\nhttp:\n  port: 1\n");
    NodeConfig node = ConfigLoader.with(Map.of("namespaces.configDir", dir.toString()));

    // when
    String error = String.valueOf(assertThrows(IOException.class, () -> derive(node)).getMessage());

    // then
    assertTrue(error.contains("namespace 'fraud', because its configuration has 2"), error);
    assertTrue(error.matches("(?s).*secrets.dir = /etc +cannot be set.*fraud.yaml:2.*"), error);
  }

  @Test
  void shouldFollowTheBudgetWithoutTheShareOfDefault() throws IOException {
    // given
    NodeConfig node = ConfigLoader.with(Map.of("coordinate.openBytesMax", "1000"));
    NodeConfig rest = NamespaceSettings.withMemory(node, () -> (100 - percent.get()) / 100.0);
    NodeConfig fraud = derive(rest);
    assertEquals(40, fraud.coordinate().openBytesMax().bytes());

    // when
    percent.set(25);

    // then
    assertEquals(250, fraud.coordinate().openBytesMax().each(2));
    assertEquals(750, rest.coordinate().openBytesMax().bytes());
    assertEquals(1000, node.coordinate().openBytesMax().bytes());
  }

  private NodeConfig derive(NodeConfig node) throws IOException {
    return NamespaceSettings.derive(
        node,
        new Scope("fraud", "id-1", () -> percent.get() / 100.0, MessageRate.NONE),
        dir,
        List.of("a:1", "b:2"),
        List.of(),
        node.coordinate().partitions());
  }
}
