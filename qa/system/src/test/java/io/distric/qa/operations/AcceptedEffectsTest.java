package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.BulkRequest;
import io.distric.client.Client;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceFilter;
import io.distric.client.InstanceHandle;
import io.distric.client.ProblemException;
import io.distric.client.RunOptions;
import io.distric.client.model.BulkAction;
import io.distric.client.model.Instance;
import io.distric.client.model.MoveEffect;
import io.distric.client.model.OperationResult;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An action says first what it will do, and repeats or abandons only the effects that are accepted.
 */
final class AcceptedEffectsTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private static final String WORKFLOWS =
      """
      workflow sale {
        input { id: string }
        key input.id with { once: 90d }
        steps { if input.id == "paid" { task charge: core.echo undo { task refund: core.echo } } }
      }
      workflow kept {
        input { charges: boolean }
        steps {
          if input.charges { task charge: core.echo undo { task refund: core.echo } }
          commit
          task ship: core.fail
          task tell: core.echo { ref: ship.result.ref }
        }
      }
      workflow open {
        input { sends: boolean }
        steps {
          task charge: core.echo undo { task refund: core.echo }
          if input.sends { task send: message.send { message: { type: "note" } } }
          wait done: signal("done")
        }
      }
      workflow undone { steps { task charge: core.echo undo { task refund: core.echo }  fail no: "no" } }
      workflow leg { task book: core.fail }
      workflow trip { steps { workflow first: leg {} } }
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
  void shouldRestartCompletedInstancesOnceAlthoughTheyHaveUsedTheirKeys() throws Exception {
    // given
    InstanceHandle paid = ended("sale", Map.of("id", "paid"));
    InstanceHandle declined = ended("sale", Map.of("id", "declined"));
    BulkRequest restart =
        BulkRequest.restart()
            .where(InstanceFilter.ALL.workflow("sale").where("status", "completed"));
    BulkAction predicted = bulk(restart.dryRun());

    // when
    BulkAction first = bulk(restart);

    // then
    assertEquals(List.of(1L, 0L, 1L), counts(predicted));
    assertEquals(counts(predicted), counts(first));
    assertEquals("DC-3009", first.refusals().getFirst().code());
    Instance successor = declined.restart();
    assertTrue(successor.isAlreadyStarted());
    assertEquals(
        List.of(successor.id()), List.of(client.run("sale", Map.of("id", "declined")).id()));
    assertTrue(run(5, "instance restart " + paid.id()).err().contains("--accept-effects"));
    assertFalse(paid.acceptEffects().restart().isAlreadyStarted());
    assertTrue(run(0, "instance restart " + paid.id()).err().contains("nothing has started"));
    assertThrows(ProblemException.class, () -> bulk(BulkRequest.restart().all()));
  }

  @Test
  void shouldRetryCompensatedInstancesInBulkAndNameTheirSuccessorsAtARepetition() {
    // given
    List<InstanceHandle> all = List.of(ended("undone", Map.of()), ended("undone", Map.of()));
    InstanceFilter filter = InstanceFilter.ALL.workflow("undone").where("status", "compensated");
    assertEquals(List.of(2L, 0L, 0L), counts(bulk(BulkRequest.retry(null).where(filter).rate(1))));

    // when
    BulkAction again =
        bulk(BulkRequest.retry(null).where(filter.where("search", all.getFirst().id())));

    // then
    assertEquals(List.of(0L, 1L, 0L), counts(again));
    assertTrue(again.json().toString().contains(all.getFirst().retry().id()), again::toString);
  }

  @Test
  void shouldDiscardAStandingChargeOnlyAfterAnAcceptance() throws Exception {
    // given
    String charged = ended("kept", Map.of("charges", true)).id();
    List<String> ids = List.of(charged, ended("kept", Map.of("charges", false)).id());
    String preview = run(1, "dead-letter discard --dry-run " + charged).out();

    // when
    List<OperationResult> results =
        assertThrows(IncompleteException.class, () -> client.deadLetters().discard(ids))
            .items(OperationResult::new);

    // then
    assertTrue(preview.contains("abandon charge (its undo 'refund' will not run)"), preview);
    assertEquals(
        List.of("refused", "done"), results.stream().map(OperationResult::status).toList());
    assertTrue(results.getFirst().effects().getFirst().needsAcceptance());
    assertEquals(
        charged + " done", run(0, "dead-letter discard --accept-effects " + charged).out().strip());
  }

  @Test
  void shouldRefuseAResultOfTheWrongShapeAndARepeatedChargeButNoPlainRetry() {
    // given
    InstanceHandle failed = ended("kept", Map.of("charges", true));

    // when
    var unfit =
        assertThrows(ProblemException.class, () -> failed.complete("ship", Map.of("id", 1)));

    // then
    assertTrue(unfit.getMessage().contains("reads ship.result.ref"), unfit::getMessage);
    var repeated = assertThrows(ProblemException.class, () -> failed.retryFrom("charge"));
    assertTrue(repeated.getMessage().contains("a second time: charge"), repeated::getMessage);
    var _ = failed.retry();
    assertEquals(Status.FAILED, failed.await(LONG).status());
    var _ = failed.complete("ship", Map.of("ref", 1));
    assertEquals(Status.COMPLETED, failed.await(LONG).status());
  }

  @Test
  void shouldCountACancellationThatEndsAsADeadLetterApart() throws Exception {
    // given
    InstanceHandle plain = client.run("open", Map.of("sends", false));
    InstanceHandle sent = client.run("open", Map.of("sends", true));
    InstanceFilter waiting = InstanceFilter.ALL.workflow("open").where("waiting_for", "done");
    LocalCluster.await("both wait", () -> client.instances().list(waiting).stream().count() == 2);
    assertThrows(ProblemException.class, () -> plain.cancelNow(null));
    List<String> kinds = plain.previewCancel(false).stream().map(MoveEffect::kind).toList();
    String warned = run(0, "instance cancel --dry-run " + sent.id()).err();

    // when
    BulkAction cancelled = bulk(BulkRequest.cancel(null).where(waiting));

    // then
    assertEquals(List.of("compensate", "end"), kinds);
    assertTrue(warned.contains("it would end as a dead letter"), warned);
    assertEquals(List.of(1L, 1L), List.of(cancelled.done(), cancelled.deadLetters()));
    assertEquals(Status.CANCELLED, plain.await(LONG).status());
    assertEquals(Status.FAILED, sent.await(LONG).status());
  }

  @Test
  void shouldRetryTheParentForTheCauseOfItsFailedChild() {
    // given
    var _ = ended("trip", Map.of());

    // when
    BulkAction retried =
        bulk(
            BulkRequest.retry(null)
                .where(InstanceFilter.ALL.workflow("leg").where("failed_step", "book")));

    // then
    assertEquals(List.of(1L, 0L, 0L), counts(retried));
  }

  @Test
  void shouldNotStartAnInstanceASecondTimeAfterTheDedupWindow() throws Exception {
    String[] window = {"coordinate.dedupWindow", "1s"};
    try (LocalNode other = LocalNode.start(dir.resolve("short"), "rules: []", window)) {
      // given
      Client own = applied(other, WORKFLOWS);
      List<InstanceHandle> all = List.of(own.run("undone", Map.of()), own.run("undone", Map.of()));
      all.forEach(it -> assertEquals(Status.COMPENSATED, it.await(LONG).status()));
      String successor = all.getFirst().retry().id();
      RunOptions probe = RunOptions.NONE.id("probe");
      String first = own.run("leg", Map.of(), probe).id();
      LocalCluster.await(
          "the node has forgotten the ids since the retry",
          () -> {
            var refused =
                assertThrows(
                    ProblemException.class, () -> all.getFirst().previewRestart(null, Set.of()));
            assertTrue(refused.getMessage().contains(successor), refused::getMessage);
            return !own.run("leg", Map.of(), probe).id().equals(first);
          });
      assertEquals(Status.COMPENSATED, own.instance(successor).await(LONG).status());
      InstanceFilter filter = InstanceFilter.ALL.workflow("undone").where("status", "compensated");

      // when
      BulkAction again = bulk(own, BulkRequest.retry(null).where(filter));

      // then
      assertEquals(List.of(2L, 1L, 0L), counts(again));
      assertTrue(again.json().toString().contains(successor), again::toString);
      assertThrows(ProblemException.class, () -> all.getFirst().retry());
    }
  }

  @Test
  void shouldRefuseTheFilterOfReasonsInBulkBeforeTheUpgradeIsFinished() throws Exception {
    try (LocalNode old = LocalNode.start(12, dir.resolve("old"), "rules: []")) {
      // given
      Client own = Client.builder().url(old.node().url()).build();
      BulkRequest request =
          BulkRequest.discard().where(InstanceFilter.ALL.where("end_reason", "fail"));

      // when
      var refused = assertThrows(ProblemException.class, () -> bulk(own, request));

      // then
      assertTrue(
          refused.getMessage().contains("'end_reason' until the upgrade"), refused::getMessage);
    }
  }

  @Test
  void shouldNeedTheRightToStartOnlyForAnotherInputOrACompletedInstance() throws Exception {
    // given
    String open =
        "workflow guarded { input { fails: boolean } %s steps { if input.fails { task x: core.fail"
            + " } } }";
    var _ = applied(node, open.formatted(""));
    InstanceHandle failed = ended("guarded", Map.of("fails", true));
    InstanceHandle completed = ended("guarded", Map.of("fails", false));
    var _ = applied(node, open.formatted("allow { start: [] }"));
    assertThrows(ProblemException.class, () -> failed.restart(Map.of("fails", false)));
    assertThrows(ProblemException.class, completed::restart);

    // when
    Instance successor = failed.restart();

    // then
    assertNotEquals(failed.id(), successor.id());
  }

  private static Client applied(LocalNode target, String workflows) throws Exception {
    Path file = Files.writeString(dir.resolve("more.distric"), workflows);
    Console console = new Console();
    assertEquals(
        0, console.run("apply -f " + file + " --url " + target.node().url()), console::err);
    return Client.builder().url(target.node().url()).build();
  }

  private static InstanceHandle ended(String workflow, Map<String, Object> input) {
    InstanceHandle instance = client.run(workflow, input);
    var _ = instance.await(LONG);
    return instance;
  }

  private static BulkAction bulk(BulkRequest request) {
    return bulk(client, request);
  }

  private static BulkAction bulk(Client sender, BulkRequest request) {
    try {
      return sender.bulkActions().await(sender.bulkActions().start(request).id(), _ -> {});
    } catch (IncompleteException partly) {
      return partly.items(BulkAction::new).getFirst();
    }
  }

  private static List<Long> counts(BulkAction action) {
    return List.of(action.done(), action.unchanged(), action.refused());
  }

  private static Console run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }
}
