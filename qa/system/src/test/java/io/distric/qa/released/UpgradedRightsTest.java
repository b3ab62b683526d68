package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import io.distric.verticle.launch.WorkerNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a node whose worker has the admin key, and whose access tokens need no scope. */
final class UpgradedRightsTest {

  private static final String KEY = "dk_0123456789abcdef0123456789abcdef";
  private static final String RULES = "rules: [{id: seen, actions: [{emit: seen}]}]";
  private static final String FINISH = "cluster finish-upgrade";
  private static final String METRICS_KEY = "token create prometheus --role metrics:read";

  @TempDir private Path dir;

  @Test
  @Timeout(120)
  void shouldListWhatTheUpgradeLocksOutAndThenRefuseIt() throws Exception {
    // given
    String[] settings = {
      "http.insecure", "false",
      "http.key", KEY,
      "ports.grpc", "0",
      "oidc.issuer", "http://127.0.0.1:" + FreePorts.find(1).getFirst(),
      "oidc.audience", "api",
      "oidc.roles", "viewer=staff"
    };
    LocalNode.start(12, dir, RULES, settings).close();
    try (LocalNode node = LocalNode.start(dir, RULES, settings)) {
      WorkerNode worker = startWorker(node);
      try {
        // when, then
        List<String> listed = List.of("setting/oidc.tokenScope", "worker/w1");
        LocalCluster.await(
            "the entries",
            () -> run(node, 0, FINISH + " --dry-run -o name").lines().toList().equals(listed));
        assertHas("until then, use viewer", run(node, 1, METRICS_KEY));
        assertHas("nothing was changed", run(node, 1, FINISH + " --accept " + listed.getFirst()));

        // when
        run(node, 0, FINISH + " --accept-all");

        // then
        assertHas("token create NAME --role worker", worker.awaitStop().orElse(""));
        assertHas("dk_", run(node, 0, METRICS_KEY));
      } finally {
        worker.stop();
      }
    }
  }

  private WorkerNode startWorker(LocalNode node) throws Exception {
    Map<String, String> settings =
        Map.of(
            "node.id",
            "w1",
            "node.data",
            dir.resolve("w1").toString(),
            "cluster.coordinators",
            "127.0.0.1:" + ScriptedWorker.port(node),
            "http.key",
            KEY);
    return WorkerNode.start(ConfigLoader.load(null, Map.of(), settings), List.of());
  }

  private static String run(LocalNode node, int code, String command) {
    Console console = new Console();
    int exit = console.run(command + " --key " + KEY + " --url " + node.node().url());
    assertEquals(code, exit, () -> console.out() + console.err());
    return code == 0 ? console.out() : console.out() + console.err();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
