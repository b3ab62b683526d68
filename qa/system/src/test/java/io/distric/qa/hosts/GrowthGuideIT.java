package io.distric.qa.hosts;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the guide that grows a node, from {@code distric dev} to a cluster. */
@Tag("all")
final class GrowthGuideIT {

  private static final String RULES =
      """
      message Placed match type == "placed" { type: string  id: string }
      message Shipped match type == "shipped" { type: string  id: string }
      rule placed { on Placed  run order { id: id } }
      rule shipped { on Shipped  signal order.shipped with { key: id } }
      workflow order {
        input { id: string }
        key input.id with { once: 30d, other_input: "skip" }
        steps {
          wait shipping: signal("shipped")
          task bill: core.noop
        }
      }
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path dir;

  @Test
  @Timeout(600)
  void shouldKeepTheDataAndTheKeyAndSurviveTheLossOfTheFirstNode() throws Exception {
    try (Shell shell = new Shell(dir);
        Machines machines = new Machines(shell, dir)) {
      // given
      var guide = machines.commandsOf(Shell.TOP.resolve("docs/operate/growth.md"));
      assertEquals(4, guide.size());
      Files.writeString(Files.createDirectory(dir.resolve("rules")).resolve("shop.distric"), RULES);
      Process dev = shell.start("dev", Machines.FREE_PORTS + " exec distric dev --catalog rules");
      await("the node", () -> shell.log("dev").contains("is ready:"));
      shell.run(send("placed", "") + "; distric namespace create shop --partitions 2");
      String key = Files.readString(dir.resolve("data/key")).strip();
      dev.destroy();
      dev.waitFor();

      // when
      shell.run(guide.get(0));
      machines.awaitReady(1);
      await("the namespace", () -> succeeds(shell, "distric cluster status --namespace shop"));
      shell.run(guide.get(1));
      shell.run(
          """
          mkdir copy; cp -r rules copy
          for file in cluster/*/distric.yaml; do printf 'catalog:\\n  dir: %s\\n' "$PWD/copy/rules" >>$file; done
          """);
      shell.run(guide.get(2));
      machines.awaitReady(1, 2, 3);

      // then
      await("a spare coordinator", () -> status(shell).getInteger("survives_failures") == 1);
      String first = Files.readAllLines(dir.resolve("service/identity")).getFirst();
      shell.run(
          "distric namespace place shop --on %s,%s,%s"
              .formatted(first, machines.address(2), machines.address(3)));
      await("a report without problems", () -> succeeds(shell, guide.get(3)));
      shell.run("! distric cluster init --from service --out again --coordinators a,b,c");
      assertTrue(shell.log("output").contains("belongs to a cluster"), shell.log("output"));

      // when
      machines.kill(1);

      // then
      String second =
          " --url https://%s:8080 --authorities cluster/authorities.pem --key %s"
              .formatted(machines.address(2), key);
      await("a new leader", () -> succeeds(shell, send("shipped", second)));
      shell.run(send("placed", second));
      String list = "distric instance list -o name 2>/dev/null" + second;
      await("the order", () -> shell.run(list + " --status completed").lines().count() == 1);
      assertEquals(1, shell.run(list).lines().count());
    }
  }

  private static String send(String type, String options) {
    return "distric message send '{\"type\": \"%s\", \"id\": \"17\"}'%s".formatted(type, options);
  }

  private static boolean succeeds(Shell shell, String script) throws Exception {
    return shell.start("attempt", script).waitFor() == 0;
  }

  private static JsonObject status(Shell shell) throws Exception {
    return new JsonObject(shell.run("distric cluster status -o json 2>/dev/null"));
  }
}
