package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the catalog of a node with two partitions while work is running. */
final class ChangeEffectsTest {

  private static final String ORDERS =
      """
      message Placed match type == "placed" { id: string  bad?: boolean }
      message Shipped match type == "shipped" { id: string }
      rule place { on Placed  run order { id: id, bad: bad ?? false } }
      rule ship { on Shipped  signal order.sent with { key: id } }
      workflow order {
        input { id: string  bad: boolean }
        key input.id with { on_running: "skip" }
        steps {
          if input.bad == true { task broken: core.fail { code: "x" } with { retry: 0 } }
          foreach each: part in [1] { wait parcel: signal("sent") }
        }
      }
      """;
  private static final String RENAMED = ORDERS.replace("sent", "dispatched");
  private static final String FACTS =
      """
      window recent { key card  over 1h }
      table blocked key card live
      rule pay { when type == "pay"  reply { n: recent.count, no: blocked[card] is present } }
      """;

  @TempDir private Path dir;

  @Test
  void shouldRefuseToStrandInstancesUntilThatIsAccepted() throws Exception {
    try (LocalNode node = start()) {
      // given
      run(node, 0, "apply -f " + file(ORDERS));
      place(node, "\"id\": \"a\"");
      place(node, "\"id\": \"b\"");
      place(node, "\"id\": \"c\", \"bad\": true");
      LocalCluster.await("the dead letter", () -> node.count("failed") == 1);
    }
    try (LocalNode node = start()) {
      // when
      String tried = run(node, 5, "apply --dry-run -f " + file(RENAMED));
      String refused = run(node, 5, "apply -f " + file(RENAMED));
      String accepted = run(node, 0, "apply --accept-effects -f " + file(RENAMED));

      // then
      for (String answer : new String[] {tried, refused, accepted}) {
        assertContains("3 open instances or dead letters of workflow 'order' (version 1)", answer);
      }
      assertContains("DC-3009", refused);
      assertContains("accepted effects: 1", run(node, 0, "catalog history"));
      place(node, "\"id\": \"d\"");
      assertContains("1 open instance or dead letter", run(node, 5, "catalog rollback 1"));
      assertContains("(version 2)", run(node, 5, "emergency rollback 1 --reason wrong"));
      run(node, 0, "emergency rollback 1 --reason wrong --dry-run --accept-effects");
      run(node, 0, "catalog rollback 1 --accept-effects");
    }
  }

  @Test
  void shouldApplyARenamingWhenTheInstancesHaveEnded() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "", "catalog.dir", "")) {
      // given
      run(node, 0, "apply -f " + file(ORDERS));
      place(node, "\"id\": \"a\"");
      run(node, 5, "apply -f " + file(RENAMED));

      // when
      node.result("{\"type\": \"shipped\", \"id\": \"a\"}");

      // then
      run(node, 0, "apply -f " + file(RENAMED));
    }
  }

  @Test
  void shouldRefuseToLoseCountsRowsOrTheWholeCatalog() throws Exception {
    try (LocalNode node = start()) {
      // given
      run(node, 0, "apply -f " + file(FACTS));
      run(node, 0, "table put blocked 7");
      assertEquals(202, node.send("{\"type\": \"pay\", \"card\": \"7\"}").statusCode());
      Path empty = Files.createDirectory(dir.resolve("empty"));

      // when
      String changed = FACTS.replace("1h", "2h").replace("card live", "card by network live");
      String refused = run(node, 5, "apply -f " + file(changed));

      // then
      assertContains("loses the counts of 1 key", refused);
      assertContains("the 1 row of live table 'blocked'", refused);
      assertContains("contains no rule file", run(node, 4, "apply --prune -f " + empty));
      assertContains("contains no rule file", run(node, 4, "check -f " + empty));
      assertContains("deletes 3 items", run(node, 5, "apply --prune -f " + file("// nothing")));
      assertContains("\"deleted\":3", run(node, 0, "apply --prune --accept-effects -f " + empty));
    }
  }

  @Test
  void shouldHoldBackAWatchedFolderAlsoAtAStartUntilACommentAccepts() throws Exception {
    // given
    Path rules = Files.createDirectory(dir.resolve("catalog")).resolve("orders.distric");
    Files.writeString(rules, ORDERS);
    try (LocalNode node = watching()) {
      place(node, "\"id\": \"a\"");
    }
    Files.writeString(rules, RENAMED + "# accept-effects: 12\n");

    try (LocalNode node = watching()) {
      LocalCluster.await(
          "the refusal", () -> node.get("/health/ready").body().contains("# accept-effects: 1'"));
      assertEquals(1, version(node));

      // when
      Files.writeString(rules.resolveSibling("accept.distric"), "# accept-effects: 1\n");

      // then
      LocalCluster.await("the new rules", () -> version(node) == 2);
    }
  }

  private LocalNode start() throws Exception {
    return LocalNode.start(dir, "", "catalog.dir", "", "coordinate.partitions", "2");
  }

  private LocalNode watching() throws Exception {
    return LocalNode.start(dir, "rules: []", "catalog.dirAcceptsEffects", "false");
  }

  private static long version(LocalNode node) {
    return node.json("/api/v1/catalog/versions").getLong("catalog_version");
  }

  private static void place(LocalNode node, String fields) throws Exception {
    assertEquals(202, node.send("{\"type\": \"placed\", " + fields + "}").statusCode());
  }

  private Path file(String text) throws IOException {
    return Files.writeString(dir.resolve("rules.distric"), text);
  }

  private static String run(LocalNode node, int exitCode, String command) {
    Console console = new Console();
    assertEquals(exitCode, console.run(command + " --url " + node.node().url()), console::err);
    return console.out() + console.err();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
