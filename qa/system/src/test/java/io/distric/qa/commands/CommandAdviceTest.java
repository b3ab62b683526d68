package io.distric.qa.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the warnings and explanations of client commands, with a node with two partitions. */
final class CommandAdviceTest {

  @TempDir private static Path dir;
  private static LocalNode node;

  private final Console console = new Console();
  @TempDir private Path rules;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, "rules: []", "coordinate.partitions", "2");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldWarnOnlyOfTaskTypesThatNoWorkerOffers() throws Exception {
    try (ScriptedWorker worker = new ScriptedWorker("w1", "shop.tax", 1)) {
      // given
      worker.connect(List.of(node));
      LocalCluster.await("w1", () -> node.get("/api/v1/workers").body().contains("shop.tax"));

      // when
      apply(
          """
          workflow price {
            input { items: list<int> }
            task tax: shop.tax
            foreach each: item in input.items {
              task fee: shop.fee
            }
          }
          """);

      // then
      String file = rules.resolve("a.distric").toString();
      assertTrue(
          console
              .err()
              .startsWith(file + ":5:5: warning R504: no worker offers the task type 'shop.fee'"),
          console::err);
      assertTrue(console.err().contains("task fee: shop.fee"), console::err);
      assertFalse(console.err().contains("shop.tax"), console::err);
      JsonObject warning =
          new JsonObject(console.out()).getJsonArray("diagnostics").getJsonObject(0);
      assertEquals(file, warning.getString("file"));
      assertEquals(5, warning.getInteger("line"));
    }
  }

  @Test
  void shouldWarnOfLimitsThatCountInEachPartition() throws Exception {
    // when
    apply(
        """
        workflow ship { task look: core.noop }
        rule keyed { when kind == "a" run ship with { key: id } } // intended: R490
        rule once { when kind == "b" run ship with { key: id, on_running: "skip" } }
        """);

    // then
    assertTrue(console.err().contains("a.distric:3:1: warning R509: rule 'once'"), console::err);
    assertFalse(console.err().contains("keyed"), console::err);
    run("limit set http.post --rate 6/1s");
    run("doctor");
    assertTrue(
        console.out().contains("1 rules limit the instances of a business key"), console::out);
    assertTrue(console.out().contains("share of the limits for http.post"), console::out);
  }

  @Test
  void shouldWarnOfSignalsThatStayInTheirPartition() throws Exception {
    // when
    apply(
        """
        workflow parcel { key input.id  wait look: signal("go") } // intended: R490
        rule go { when kind == "a" signal parcel.go with { key: id } }
        rule end { when kind == "b" cancel parcel with { key: id } }
        """);

    // then
    assertTrue(console.err().contains("a.distric:2:1: warning R343: rule 'go'"), console::err);
    assertTrue(console.err().contains("R343: rule 'end' sends a cancellation"), console::err);
  }

  @Test
  void shouldNameFilesThatAreSkipped() throws Exception {
    // given
    Files.writeString(Path.of(URI.create(rules.toUri() + "gr%F6sse.yaml")), "rules: []");

    // when
    apply("const SIZE = 1");

    // then
    assertTrue(console.err().contains("its name is not UTF-8"), console::err);
    assertEquals(0, console.run("check -f " + rules), console::err);
    assertEquals(1, console.run("check --strict -f " + rules));
  }

  @Test
  void shouldShowTheAttemptsInLoops() throws Exception {
    // given
    apply(
        """
        rule order { when kind == "order" run order { items: items } }
        workflow order {
          input { items: list<int> }
          foreach each: item in input.items {
            task reserve: core.noop undo { task release: core.noop }
            task pack: core.fail { code: "no_box" } after reserve if item == 2
          }
          on failure { compensate }
        }
        """);
    String id =
        node.result("{\"kind\":\"order\",\"items\":[1,2]}").getString("workflow_instance_id");

    // when
    run("instance why " + id);

    // then
    List<String> lines = console.out().lines().toList();
    assertTrue(
        lines.stream().anyMatch(line -> line.matches("each\\[1]/pack .*no_box.*")), console::out);
    assertTrue(lines.stream().anyMatch(line -> line.matches(".*/release +1 .*")), console::out);
    run("instance show " + id);
    assertTrue(console.err().contains("distric instance why " + id), console::err);
  }

  @Test
  void shouldMentionANewerVersionAtARetry() throws Exception {
    // given
    String workflow = "workflow refund { task pay: core.fail { code: \"%s\" } }";
    apply("rule refund { when kind == \"refund\" run refund }\n" + workflow.formatted("old"));
    String id = node.result("{\"kind\":\"refund\"}").getString("workflow_instance_id");
    run("instance retry " + id);
    assertEquals("", console.err());
    LocalCluster.await("it fails", () -> node.instance(id).getString("status").equals("failed"));
    apply(workflow.formatted("new"));

    // when
    run("instance retry " + id);

    // then
    assertTrue(console.err().contains("distric instance move " + id), console::err);
  }

  private void apply(String text) throws IOException {
    Files.writeString(rules.resolve("a.distric"), text);
    run("apply -f " + rules);
  }

  private void run(String command) {
    int exitCode = console.run(command + " --url " + node.node().url());
    assertEquals(0, exitCode, () -> console.out() + console.err());
  }
}
