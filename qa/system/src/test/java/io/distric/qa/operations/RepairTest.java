package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.ProblemException;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves, repairs and restarts instances on a node, with the command line and the Java client. */
final class RepairTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir.resolve("node"), "rules: []");
    client = Client.builder().url(node.node().url()).build();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldListTheEffectsOfAMoveBeforeItIsMade() throws Exception {
    // given
    apply("workflow overdue { wait grace: signal(\"paid\") with { timeout: 1d } }");
    String id = start("overdue", Map.of());
    apply(
        """
        workflow overdue {
          defaults { strict_input: false }
          input { language: string, fee: int = 500 }
          task charge: core.echo { fee: input.fee }
          wait grace: signal("paid") after charge with { timeout: 14d }
        }
        """);

    // when
    String one = run(0, "instance move " + id + " --dry-run").out();
    String all = run(0, "instance move --workflow overdue --all --dry-run --run charge").out();
    long unchanged = client.instance(id).get().workflowVersion();
    String moved = run(0, "instance move --workflow overdue --all").out();

    // then
    assertLinesMatch(
        List.of(
            "input (fee)",
            "violation (/language is missing)",
            "timer grace \\(time-out\\) from \\S+ to \\S+",
            "skip charge"),
        one.lines().toList());
    assertTrue(all.startsWith(id + " possible") && all.contains("  start charge (core.echo)"), all);
    assertEquals(1, unchanged);
    assertTrue(moved.startsWith(id + " done") && moved.contains("  skip charge"), moved);
    assertEquals(500, node.instance(id).getJsonObject("input").getInteger("fee"));
    assertEquals(1, node.instance(id).getJsonArray("violations").size());
  }

  @Test
  void shouldListAndAuditARepairThatChangesAnApprovedTask() throws Exception {
    // given
    apply(
        """
        workflow payout {
          wait ok: signal("approved") with { roles: ["finance"] }
          task payee: core.fail after ok
          task pay: core.echo { iban: payee.result.iban }
        }
        """);
    String id = start("payout", Map.of());
    run(0, "instance signal " + id + " approved");
    assertEquals(Status.FAILED, client.instance(id).await(LONG).status());
    String repair = "instance retry " + id + " --complete payee --body {\"iban\":\"B\"}";

    // when
    String listed = run(0, repair + " --dry-run").out();
    run(2, "instance signal " + id + " approved --dry-run");
    Status unchanged = client.instance(id).get().status();
    run(0, repair);

    // then
    assertEquals(
        List.of(
            "parameters pay (iban; behind the approval 'ok')",
            "complete payee",
            "start pay (core.echo)"),
        listed.lines().toList());
    assertEquals(Status.FAILED, unchanged);
    LocalCluster.await(
        "the audit log names the task",
        () -> node.get("/api/v1/audit").body().contains("changes the parameters of 'pay' (iban"));
  }

  @Test
  void shouldSkipAStepSupplyAResultAndShowWhatATaskWasSent() throws Exception {
    // given
    apply(
        """
        workflow order {
          task check: core.fail
          task charge: core.fail after check
          task ship: core.echo { payment: charge.result.id }
        }
        """);
    String id = failed("order", Map.of());

    // when
    String wrong = run(5, "instance retry " + id + " --skip charge").err();
    run(0, "instance retry " + id + " --skip check");
    LocalCluster.await("charge has failed", () -> task(id, 1).getString("status").equals("failed"));
    run(2, "instance retry " + id + " --complete charge");
    run(0, "instance retry " + id + " --complete charge --body {\"id\":\"ch_1\"}");

    // then
    assertTrue(wrong.contains("these have failed: check"), wrong);
    assertEquals(Status.COMPLETED, client.instance(id).await(LONG).status());
    assertEquals(
        Map.of("payment", "ch_1"),
        client.instances().task(task(id, 2).getString("task_instance_id")).input());
    assertTrue(
        node.get("/api/v1/instances/" + id + "/graph?input_of=ship").body().contains("ch_1"));
    String audit = node.get("/api/v1/audit").body();
    assertTrue(audit.contains("done: skip step check of instance " + id), audit);
    assertTrue(audit.contains("done: supply the result of step charge of instance " + id), audit);
  }

  @Test
  void shouldWarnOfOptionsThatARetryIgnores() throws Exception {
    // given
    apply("workflow flaky { task t: core.fail }");
    String id = failed("flaky", Map.of());

    // when
    String err = run(0, "instance retry " + id + " --to 1 --body {}").err();

    // then
    assertTrue(err.contains("ignores --to") && err.contains("ignores --body"), err);
  }

  @Test
  void shouldMoveAndRetry() throws Exception {
    // given
    apply("workflow fixed { task t: core.fail { until_attempt: 9 } }");
    String id = failed("fixed", Map.of());
    apply("workflow fixed { task t: core.fail { until_attempt: 1 } }");

    // when
    String preview = run(0, "instance move " + id + " --retry --dry-run").out();
    run(0, "instance move " + id + " --retry");

    // then
    assertEquals(List.of("start t (core.fail)"), preview.lines().toList());
    assertEquals(Status.COMPLETED, client.instance(id).await(LONG).status());
  }

  @Test
  void shouldStartADeadLetterAgainWithAChangedInputAndItsKey() throws Exception {
    // given
    apply(
        """
        workflow pay {
          defaults { auto_undo: false }
          input { iban: string }
          key input.iban // intended: R490
          task charge: core.echo undo { task refund: core.echo }
          fail invalid: "bad_iban" after charge if input.iban == "typo"
        }
        """);
    String id = failed("pay", Map.of("iban", "typo"));
    InstanceHandle first = client.instance(id);

    // when
    assertThrows(ProblemException.class, () -> first.restart(Map.of("ibna", "DE1")));
    int kept = client.instances().count("pay").workflows().size();
    String command = "instance restart " + id + " --body {\"iban\":\"DE1\"} -o json";
    String refused = run(5, command).err();
    Console restart = run(0, command + " --accept-effects");

    // then
    JsonObject again = new JsonObject(restart.out());
    assertTrue(refused.contains("a second time: charge"), refused);
    assertEquals(1, kept);
    assertEquals("DE1", again.getString("business_key"));
    assertEquals(
        Status.COMPLETED,
        client.instance(again.getString("workflow_instance_id")).await(LONG).status());
    assertNotEquals(id, again.getString("workflow_instance_id"));
    assertThrows(ProblemException.class, first::retry);
    String listed = run(0, "instance list --message retry-" + id).out();
    assertTrue(listed.contains(again.getString("workflow_instance_id")), listed);
    assertThrows(ProblemException.class, () -> first.restart(Map.of("iban", "DE2")));
  }

  @Test
  void shouldRefuseAResultWithoutThePartsThatAreRead() throws Exception {
    // given
    apply(
        """
        workflow back { workflow c: refunds }
        workflow refunds {
          task refund: core.fail
          task tell: core.echo { a: refund.result.body.ref, b: refund.result.ref, c: refund.result.note ?? "" }
        }
        """);
    String complete = " --complete refund --body ";

    // when
    String partial =
        run(5, "instance retry " + failed("back", Map.of()) + complete + "{\"ref\":1}").err();
    String whole =
        run(
                0,
                "instance retry "
                    + failed("refunds", Map.of())
                    + complete
                    + "{\"ref\":1,\"body\":{\"ref\":1}}")
            .err();
    String skipped =
        run(5, "instance retry " + failed("back", Map.of()) + " --skip c.refund").err();

    // then
    assertTrue(
        partial.lines().anyMatch(it -> it.endsWith("reads refund.result.body.ref")), partial);
    assertEquals("", whole);
    assertTrue(skipped.contains("reads refund.result.body.ref, refund.result.ref"), skipped);
  }

  @Test
  void shouldNameTheSignalsThatARestartForgets() throws Exception {
    // given
    apply(
        """
        workflow parcel {
          wait short: 1ms
          wait here: signal("arrived") after short
          fail bad: "bad" after here
        }
        """);
    String id = start("parcel", Map.of());
    run(0, "instance signal " + id + " arrived");
    assertEquals(Status.FAILED, client.instance(id).await(LONG).status());

    // when
    String warning = run(0, "instance restart " + id + " --body {\"n\":1}").err();

    // then
    assertTrue(warning.strip().endsWith("still apply: 'arrived'"), warning);
  }

  @Test
  void shouldRefuseOrWarnOfAMisspeltFilterOnlyIfNothingMatches() throws Exception {
    // given
    apply("workflow returns { labels { former: \"a\" }  wait refund: signal(\"approved\") }");
    start("returns", Map.of());
    apply("workflow returns { labels { customer: \"a\" }  wait refund: signal(\"approved\") }");
    Map<String, String> misspelt =
        Map.of(
            "cancel --workflow returs", "returns",
            "cancel --workflow returns --label custmer:a", "customer",
            "cancel --waiting-for aproved", "approved",
            "retry --workflow returns --step refnud", "refund");

    // when, then
    misspelt.forEach(
        (command, meant) -> {
          Console console = new Console();
          assertNotEquals(0, console.run("bulk " + command + " --url " + node.node().url()));
          assertTrue(console.err().contains("did you mean " + meant + "?"), console.err());
        });
    String list = node.get("/api/v1/instances?workflow=returs").body();
    assertTrue(list.contains("did you mean returns?") && list.contains("\"instances\":[]"), list);
    assertTrue(run(0, "bulk cancel --label customer:b").out().contains("0 of 0 done"));
    assertTrue(run(0, "bulk cancel --label former:a").out().contains("1 of 1 done"));
  }

  private static JsonObject task(String instance, int position) {
    return node.instance(instance).getJsonArray("tasks").getJsonObject(position);
  }

  private static String failed(String workflow, Map<String, ?> input) throws Exception {
    String id = start(workflow, input);
    assertEquals(Status.FAILED, client.instance(id).await(LONG).status());
    return id;
  }

  private static String start(String workflow, Map<String, ?> input) throws Exception {
    byte[] body = new JsonObject(Map.<String, Object>copyOf(input)).toBuffer().getBytes();
    return LocalNode.object(
            node.post("/api/v1/workflows/" + workflow + "/run", "application/json", body))
        .getJsonArray("instances")
        .getString(0);
  }

  private static void apply(String workflow) throws Exception {
    run(0, "apply -f " + Files.writeString(dir.resolve("flow.distric"), workflow));
  }

  private static Console run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }
}
