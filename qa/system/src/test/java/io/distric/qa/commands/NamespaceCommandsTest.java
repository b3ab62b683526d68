package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.EventStream;
import io.distric.client.InstanceHandle;
import io.distric.client.Subscription;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the namespaces of a cluster with the command line and the Java client. */
@Tag("all")
final class NamespaceCommandsTest {

  private static final String ADMIN = "dk_0123456789abcdef0123456789abcdef0123456789abcdef";
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String RULES =
      """
      rules: [{id: large, when: amount > 0, actions: [{workflow: pay}]}]
      workflows: [{id: pay, tasks: [{id: book, task: core.echo}]}]
      """;

  @TempDir private static Path dir;
  private static LocalCluster cluster;

  private final Console console = new Console();

  @BeforeAll
  static void start() throws Exception {
    cluster =
        LocalCluster.start(
            dir,
            "rules: [{id: shared, actions: [{emit: seen}]}]",
            "http.insecure",
            "false",
            "http.key",
            ADMIN,
            "secrets.dir",
            Files.createDirectories(dir.resolve("secrets")).toString(),
            "ports.tcp",
            "0");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void shouldApplyRulesWithTheKeyOfANamespaceAndMoveIt() throws Exception {
    // given
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(rules.resolve("pay.yaml"), RULES);

    // when
    succeed(ADMIN, "namespace create fraud");
    String key = succeed(ADMIN, "token create ci --namespace fraud --role author --role client");
    succeed(key, "apply -f " + rules);
    String placed = succeed(ADMIN, "namespace place fraud --on n1,n2 --timeout 3m");

    // then
    assertTrue(placed.matches("(?s).*fraud +ready +n1,n2 +- .*"), placed);
    assertEquals("large", succeed(key, "get rules -o name"));
    assertEquals("shared", succeed(ADMIN, "get rules -o name"));
    assertEquals("fraud", succeed(key, "namespace list -o name"));
    assertTrue(succeed(key, "token whoami").endsWith(" fraud"), console.out());
    assertTrue(succeed(ADMIN, "token list --namespace fraud").endsWith(" fraud"), console.out());
    assertTrue(succeed(ADMIN, "cluster status").matches("(?s).*fraud +ready +n1,n2.*"));
    assertNotEquals(0, run(key, "get rules --namespace default"));
    assertTrue(console.err().contains("DC-5461"), console.err());
  }

  @Test
  void shouldLimitAndDeleteANamespace() {
    // given
    succeed(ADMIN, "namespace create trial --on n0 --memory 5");
    String key = succeed(ADMIN, "token create ci --namespace trial --role viewer");

    // when
    JsonObject limited = new JsonObject(succeed(ADMIN, "namespace limit trial --rate 7 -o json"));
    succeed(ADMIN, "namespace delete trial --confirm trial");

    // then
    assertEquals(
        List.of(5, 7),
        List.of(limited.getInteger("memory_percent"), limited.getInteger("rate_per_second")));
    assertFalse(succeed(ADMIN, "namespace list").contains("trial"));
    assertNotEquals(0, run(key, "token whoami"));
    assertNotEquals(0, run(ADMIN, "get rules --namespace trial"));
    assertTrue(console.err().contains("DC-5460"), console.err());
  }

  @Test
  void shouldNameTheSecretsThatOutliveANamespace() throws Exception {
    // given
    succeed(ADMIN, "namespace create reused --on n0");
    assertFalse(console.err().contains("files and settings"), console.err());
    Path folder = Files.createDirectories(dir.resolve("secrets/reused"));
    Path secret = Files.writeString(folder.resolve("token"), "old");
    String named = "the secrets in " + folder + ", on n0, n1, n2";

    // when
    succeed(ADMIN, "namespace delete reused --confirm reused");
    String deletion = console.err();
    succeed(ADMIN, "namespace create reused --on n0");

    // then
    assertTrue(deletion.contains(named), deletion);
    assertTrue(console.err().contains(named), console.err());
    assertTrue(Files.exists(secret));
  }

  @Test
  void shouldStreamEventsThroughACoordinatorThatDoesNotHoldTheNamespace() {
    // given
    succeed(ADMIN, "namespace create remote --on n2");
    Client client = admin().inNamespace("remote");
    client.catalog().apply(Definition.yaml(RULES));

    try (EventStream events = client.events(Subscription.ALL)) {
      // when
      InstanceHandle payment = client.run("pay", Map.of());

      // then
      assertEquals(Status.COMPLETED, payment.await(PATIENCE).status());
      assertTrue(events.poll(PATIENCE).isPresent());
    }
    assertEquals("remote", client.access().identity().namespace());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "grpc", "tcp"})
  void shouldSendLoadToTheNamespace(String protocol) {
    // given
    succeed(ADMIN, "namespace create " + protocol + " --on n0");
    Client client = admin().inNamespace(protocol);
    client.catalog().apply(Definition.yaml(RULES));
    String load =
        "load -o json --for 1s --warmup 0s --grace 60s --rate 10 --connections 2 --key %s --protocol %s --namespace %s --data "
            .formatted(ADMIN, protocol, protocol);

    // when
    int exit = console.run(load + cluster.data(0));

    // then
    assertEquals(0, exit, () -> console.err() + console.out());
    int sent = new JsonObject(console.out()).getInteger("messages");
    assertTrue(sent > 0);
    LocalCluster.await(
        "an instance for each message",
        () ->
            succeed(ADMIN, "instance list -o name --namespace " + protocol).lines().count()
                == sent);
    if (!protocol.equals("http")) {
      assertNotEquals(0, console.run(load + cluster.data(1)));
      assertTrue(console.err().contains("DC-5463"), console.err());
    }
  }

  private static Client admin() {
    return Client.builder().url(cluster.urls().getFirst()).key(ADMIN).build();
  }

  private String succeed(String key, String command) {
    assertEquals(0, run(key, command), () -> command + ": " + console.err());
    return console.out().strip();
  }

  private int run(String key, String command) {
    return console.run(command + " --key " + key + " --url " + cluster.urls().getFirst());
  }
}
