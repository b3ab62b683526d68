package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.ProblemException;
import io.distric.client.model.StandingEffect;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists the effects that stand, and undoes them before a restart. */
final class RestartAfterUndoTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  private static final String WORKFLOWS =
      """
      workflow pay {
        defaults { auto_undo: false }
        input { iban: string }
        task mail: message.send { message: { type: "note" } }
        task charge: core.echo after mail undo { task refund: core.echo }
        fail invalid: "bad_iban" after charge if input.iban == "typo"
        wait shipped: signal("shipped") after charge if input.iban == "slow"
      }
      workflow sold {
        steps { task charge: core.echo undo { task refund: core.echo }  commit  task mail: core.fail }
      }
      workflow sent {
        steps {
          task hold: core.echo undo { task free: core.echo }
          foreach seats: n in [1] { task book: core.echo undo { task leave: core.echo } }
          task charge: core.sleep { duration: 5ms } undo { task refund: core.echo }
          task transfer: message.send { message: { type: "note" } }
          task mail: core.fail
        }
      }
      workflow stuck { defaults { auto_undo: false }  task book: core.echo undo { task free: core.fail }  fail no: "no" after book }
      workflow slow { defaults { auto_undo: false }  task hold: core.echo undo { task drop: core.noop }  fail no: "no" after hold }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir.resolve("node"), LocalNode.NO_MATCH);
    client = Client.builder().url(node.node().url()).build();
    run(0, "apply -f " + Files.writeString(dir.resolve("flows.distric"), WORKFLOWS));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldPreviewTheUndosInTheirOrderAndWhatRemains() throws Exception {
    // given
    InstanceHandle failed = client.run("sent", Map.of());
    assertEquals(Status.FAILED, failed.await(LONG).status());

    // when
    Console preview = run(0, "instance undo " + failed.id() + " --dry-run");

    // then
    assertEquals(
        List.of(
            "compensate charge (refund)",
            "compensate seats[0].book (leave)",
            "compensate hold (free)",
            "abandon transfer (no undo)",
            "start refund (core.echo)"),
        preview.out().lines().toList());
    assertTrue(preview.err().contains("undone only in part"), preview::err);
  }

  @Test
  void shouldUndoOnlyIfTheRestartIsPossibleAndStartOneInstance() throws Exception {
    // given
    InstanceHandle old = failed("pay", Map.of("iban", "typo"));
    String shown = run(0, "instance show " + old.id()).out();
    String restart = "instance restart " + old.id() + " --undo -o json --body ";

    // when
    assertThrows(ProblemException.class, () -> old.undoAndRestart(Map.of("ibna", "DE1")));
    List<String> afterRefusal = standing(old);
    String unaccepted = run(5, restart + "{\"iban\":\"DE1\"}").err();
    assertEquals(afterRefusal, standing(old));
    Console first = run(0, restart + "{\"iban\":\"DE1\"} --accept-effects");
    Console second = run(0, restart + "{\"iban\":\"DE1\"}");

    // then
    assertTrue(
        shown.matches("(?s).*effects that stand: 2.*charge +certain +\\S+ +refund.*"), shown);
    assertEquals(List.of("mail", "charge"), afterRefusal);
    assertEquals(Status.CANCELLED, old.get().status());
    assertEquals(List.of("mail"), standing(old));
    assertTrue(unaccepted.strip().endsWith("a second time: mail"), unaccepted);
    assertEquals(idOf(first), idOf(second));
    assertEquals(Status.COMPLETED, client.instance(idOf(first)).await(LONG).status());
    assertTrue(run(0, "instance show " + idOf(first)).out().contains("2; -o json lists them"));
    assertFalse(node.get("/api/v1/instances").body().contains("standing_effects"));
  }

  @Test
  void shouldUndoCommittedEffectsWithoutARestart() throws Exception {
    // given
    InstanceHandle old = failed("sold", Map.of());
    String preview = run(0, "instance undo " + old.id() + " --dry-run").out();
    assertTrue(preview.contains("compensate charge (refund)"), preview);
    assertEquals(List.of("charge"), standing(old));

    // when
    run(0, "instance undo " + old.id());

    // then
    assertEquals(Status.CANCELLED, old.await(LONG).status());
    assertEquals(List.of(), standing(old));
    assertEquals(0, restartsOf(old));
    assertThrows(ProblemException.class, old::undo);
  }

  @Test
  void shouldStartNothingUntilAFailedUndoIsDoneByHand() throws Exception {
    // given
    InstanceHandle old = failed("stuck", Map.of());
    String restart = "instance restart " + old.id() + " --undo --body {}";

    // when
    String refused = run(5, restart).err();

    // then
    assertTrue(
        refused.contains("has not started") && refused.contains("book (its undo 'free' has failed"),
        refused);
    assertEquals("compensation_failed", old.get().error().orElseThrow().code());
    assertEquals(0, restartsOf(old));
    old.acceptEffects().skip("free");
    run(0, restart);
    assertEquals(1, restartsOf(old));
  }

  @Test
  void shouldRefuseTheUndoOfACancelledInstanceAndItsUnacceptedRetry() throws Exception {
    // given
    InstanceHandle old = started("pay", Map.of("iban", "slow"));
    LocalCluster.await("it waits", () -> node.instance(old.id()).containsKey("awaited_signals"));
    old.acceptEffects().cancelNow("test");

    // when
    String refused =
        run(5, "instance restart " + old.id() + " --undo --body {\"iban\":\"A\"}").err();
    int started = restartsOf(old);
    String warned = run(5, "instance retry " + old.id()).err();

    // then
    assertTrue(refused.contains("these effects stand: mail, charge"), refused);
    assertEquals(0, started);
    assertTrue(warned.contains("a second time: mail, charge"), warned);
    run(2, "instance retry " + old.id() + " --undo");
  }

  @Test
  @Tag("all")
  void shouldStartWithARepeatedRequestIfTheUndoTakesLong() throws Exception {
    // given
    InstanceHandle old = failed("slow", Map.of());
    run(0, "pause task-type core.noop");

    // when
    String waiting = run(5, "instance restart " + old.id() + " --undo --body {}").err();
    int started = restartsOf(old);
    run(0, "resume task-type core.noop");
    old.undoAndRestart(Map.of());

    // then
    assertTrue(waiting.contains("still undoing") && waiting.contains("has not started"), waiting);
    assertEquals(0, started);
    assertEquals(1, restartsOf(old));
  }

  private static List<String> standing(InstanceHandle instance) {
    return instance.get().standingEffects().orElseThrow().listed().stream()
        .map(StandingEffect::step)
        .toList();
  }

  private static int restartsOf(InstanceHandle old) throws Exception {
    return LocalNode.object(node.get("/api/v1/instances?message=retry-" + old.id()))
        .getJsonArray("instances")
        .size();
  }

  private static String idOf(Console shown) {
    return new JsonObject(shown.out()).getString("workflow_instance_id");
  }

  private static InstanceHandle failed(String workflow, Map<String, ?> input) throws Exception {
    InstanceHandle instance = started(workflow, input);
    assertEquals(Status.FAILED, instance.await(LONG).status());
    return instance;
  }

  private static InstanceHandle started(String workflow, Map<String, ?> input) throws Exception {
    byte[] body = new JsonObject(Map.<String, Object>copyOf(input)).toBuffer().getBytes();
    String path = "/api/v1/workflows/" + workflow + "/run";
    return client.instance(
        LocalNode.object(node.post(path, "application/json", body))
            .getJsonArray("instances")
            .getString(0));
  }

  private static Console run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }
}
