package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the key of a cluster with the steps of the guide on access keys. */
@Tag("all")
final class ClusterKeyTest {

  private static final String OLD = "dk_" + "01".repeat(24);
  private static final String NEW = "dk_" + "ab".repeat(24);

  private final Console console = new Console();

  @Test
  void shouldKeepDataAndAccessKeysButRefuseTheOldKey(@TempDir Path dir) throws Exception {
    try (LocalCluster cluster =
        new LocalCluster(dir, "", "catalog.dir", "", "http.insecure", "false")) {
      // given
      start(cluster, OLD);
      Path rules = Files.writeString(dir.resolve("a.distric"), "workflow a { task b: core.echo }");
      ask(cluster, OLD, "apply -f " + rules);
      String key = ask(cluster, OLD, "token create shop --role client --role viewer");
      String instance = ask(cluster, key, "workflow run a -o name");

      // when
      for (int n = 0; n < 3; n++) {
        cluster.stop(n);
      }
      start(cluster, NEW);

      // then
      assertTrue(ask(cluster, key, "instance show " + instance).contains(instance));
      assertTrue(ask(cluster, NEW, "workflow run a --wait -o json").contains("completed"));
      for (String url : cluster.urls()) {
        LocalCluster.await(
            "a refusal", () -> console.run("token list --key " + OLD + " --url " + url) == 6);
      }
    }
  }

  private static void start(LocalCluster cluster, String key) throws Exception {
    for (int n = 0; n < 3; n++) {
      var _ = cluster.startLater(n, "http.key", key);
    }
    for (int n = 0; n < 3; n++) {
      cluster.node(n);
    }
  }

  private String ask(LocalCluster cluster, String key, String command) {
    String line = command + " --url " + cluster.urls().getFirst() + " --key " + key;
    LocalCluster.await(command, () -> console.run(line) == 0);
    return console.out().strip();
  }
}
