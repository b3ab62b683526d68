package io.distric.qa.namespaces;

import static io.distric.qa.fixtures.LocalCluster.await;
import static io.distric.qa.namespaces.PlacedNamespace.assertRefused;
import static io.distric.qa.namespaces.PlacedNamespace.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code doctor} and errors say about namespaces that need attention. */
final class NamespaceAdviceTest {

  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";

  @TempDir private Path dir;

  @Test
  @Tag("all")
  void shouldReportFaultsAtACoordinatorThatDoesNotHoldTheNamespace() throws Exception {
    Path settings = Files.createDirectory(dir.resolve("settings"));
    try (LocalCluster cluster =
        LocalCluster.start(
            dir,
            "rules: []",
            "http.drainTimeout",
            "3s",
            "namespaces.configDir",
            settings.toString())) {
      // given
      cluster.awaitNewestLevel();
      String doctor = "doctor --url " + cluster.urls().getFirst();
      assertStatus(201, new PlacedNamespace(cluster, "fraud").tryCreate(0, "n1", "n2"));
      awaitOutput(doctor, "distric namespace place fraud");

      // when
      cluster.stop(1);

      // then
      awaitOutput(doctor, "namespace 'fraud' has no majority");

      // when
      Files.writeString(settings.resolve("fraud.yaml"), "http: {port: 1}");
      cluster.start(1);

      // then
      awaitOutput(doctor, "namespace 'fraud' does not work on coordinator n1: ");
      awaitOutput(doctor, "http.port");
      assertFalse(cluster.node(1).get("/health/ready").body().contains("fraud"));
    }
  }

  @Test
  void shouldNameTheNamespaceInAdviceAndKeepItsFaultsFromOtherClients() throws Exception {
    try (LocalNode node =
        LocalNode.start(dir, "rules: []", "http.insecure", "false", "http.key", KEY)) {
      // given
      String url = " --url " + node.node().url() + " --key ";
      String admin = url + KEY;
      Path backup = dir.resolve("pay.backup");
      String restore =
          "backup restore " + backup + " --namespace pay --data " + dir.resolve("data");
      succeed("namespace create pay" + admin);
      succeed("backup create " + backup + " --namespace pay" + admin);

      // when
      succeed(restore);
      succeed(restore + " --as copy");

      // then
      String release = "distric cluster release --namespace copy";
      awaitOutput("doctor --namespace copy" + admin, release);
      awaitOutput("cluster status --namespace copy" + admin, release);
      awaitOutput("doctor" + admin, "namespace 'pay' has restored data that waits");
      String viewer = key(succeed("token create v --role viewer" + admin));
      assertFalse(
          node.get("/api/v1/cluster/findings", "X-API-Key", viewer).body().contains("'pay'"));
      String ofPay = key(succeed("token create ci --role admin --namespace pay" + admin));
      awaitOutput("namespace limit pay --rate 5" + url + ofPay, "need an admin of the cluster");
      assertRefused(
          404,
          "check the namespace",
          node.post("/hooks/pya/shop", "application/json", new byte[] {'1'}));
    }
  }

  private static String key(String output) {
    Matcher key = Pattern.compile("dk_[\\w-]{20,}").matcher(output);
    assertTrue(key.find(), output);
    return key.group();
  }

  private static String succeed(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), console::err);
    return console.out();
  }

  private static void awaitOutput(String command, String text) {
    await(
        text,
        () -> {
          Console console = new Console();
          console.run(command);
          return (console.out() + console.err()).contains(text);
        });
  }
}
