package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.BulkRequest;
import io.distric.client.Client;
import io.distric.client.DeadLetters;
import io.distric.client.Definition;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceFilter;
import io.distric.client.Move;
import io.distric.client.ProblemException;
import io.distric.client.RunOptions;
import io.distric.client.model.BulkAction;
import io.distric.client.model.Instance;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actions on the instances that match a filter, at one node. */
final class BulkActionsTest {
  private static final String ADMIN = "dk_" + "k".repeat(40);
  private static final String WAITS =
      "workflow %s { labels { customer: input.customer }  wait w: signal(\"go\") }";
  private static final String FAILS =
      "workflow %s { task a: core.fail { code: \"bad\", message: input.customer } }";

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node =
        LocalNode.start(
            dir,
            "rules: []",
            "coordinate.partitions",
            "2",
            "http.insecure",
            "false",
            "http.key",
            ADMIN);
    client = client(ADMIN);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Client client(String key) {
    return Client.builder().url(node.node().url()).key(key).build();
  }

  /** Starts an instance for each customer, and returns the filter for the workflow. */
  private static InstanceFilter given(String source, String workflow, String... customers) {
    apply(source.formatted(workflow));
    for (String customer : customers) {
      var _ = client.instances().start(workflow, Map.of("customer", customer), RunOptions.NONE);
    }
    return InstanceFilter.ALL.workflow(workflow);
  }

  private static void apply(String source) {
    var _ = client.catalog().apply(Definition.language(source));
  }

  private static BulkAction run(BulkRequest request) {
    return ended(client.bulkActions().start(request));
  }

  private static BulkAction ended(BulkAction action) {
    LocalCluster.await(
        "the action has ended", () -> client.bulkActions().get(action.id()).endedAt().isPresent());
    return client.bulkActions().get(action.id());
  }

  private static String counts(BulkAction action) {
    return "%s %d: %d done, %d unchanged, %d refused"
        .formatted(
            action.status(),
            action.total().orElse(-1),
            action.done(),
            action.unchanged(),
            action.refused());
  }

  private static List<Instance> list(InstanceFilter filter) {
    return client.instances().list(filter).stream().toList();
  }

  private static void await(InstanceFilter filter, Status status, int count) {
    LocalCluster.await(count + " are " + status, () -> list(filter.status(status)).size() == count);
  }

  private static HttpResponse<String> post(String path, String body) throws Exception {
    return node.post(
        "/api/v1/" + path,
        "application/json",
        body.getBytes(StandardCharsets.UTF_8),
        "X-API-Key",
        ADMIN);
  }

  @Test
  void shouldCancelOnlyWhatMatchesAndRecordIt() {
    // given
    InstanceFilter all = given(WAITS, "cancelled", "a", "b", "a");
    BulkRequest request = BulkRequest.cancel("gone").where(all.label("customer", "a"));
    assertEquals("completed 2: 2 done, 0 unchanged, 0 refused", counts(run(request.dryRun())));
    assertEquals(3, list(all.status(Status.RUNNING)).size());

    // when
    BulkAction action = run(request.id("once"));

    // then
    assertEquals("completed 2: 2 done, 0 unchanged, 0 refused", counts(action));
    assertEquals(1, list(all.status(Status.RUNNING)).size());
    assertEquals(action.id(), run(request.id("once")).id());
    assertThrows(ProblemException.class, () -> run(request.id("once").rate(5)));
    String audit = client.access().audit().stream().toList().toString();
    assertTrue(audit.contains("done: start bulk action " + action.id() + ": "), audit);
    assertTrue(audit.contains("completed: bulk action " + action.id() + ": 2 done"), audit);
  }

  @Test
  void shouldRetryEachDeadLetterOnceAlthoughItFailsAgain() {
    // given
    InstanceFilter all = given(FAILS, "again", "acme", "beta", "acme", "acme");
    await(all, Status.FAILED, 4);
    DeadLetters.Filter acme = new DeadLetters.Filter("again", null, null).errorText("acme");

    // when
    BulkAction action = run(BulkRequest.retry(null).where(acme).rate(2));

    // then
    assertEquals("completed 3: 3 done, 0 unchanged, 0 refused", counts(action));
    await(all, Status.FAILED, 4);
    assertEquals(
        List.of(1L, 2L, 2L, 2L),
        list(all).stream()
            .map(it -> client.instance(it.id()).get().tasks().getFirst().attempt())
            .sorted()
            .toList());
    assertEquals(3, run(BulkRequest.discard().where(acme)).done());
    assertEquals(1, list(all.needsAttention()).size());
  }

  @Test
  void shouldMoveAndRetryWhatNeedsAttention() {
    // given
    InstanceFilter all = given(FAILS, "mended", "a", "b");
    await(all, Status.FAILED, 2);
    apply("workflow mended { task a: core.fail { until_attempt: 1 } }");

    // when
    BulkAction action =
        run(BulkRequest.move(Move.to("latest").andRetry()).where(all.needsAttention()));

    // then
    assertEquals("completed 2: 2 done, 0 unchanged, 0 refused", counts(action));
    await(all, Status.COMPLETED, 2);
  }

  @Test
  void shouldSumTheEffectsAndRefusalsOfMoves() {
    // given
    InstanceFilter all = given("workflow %s { wait gone: 1h }", "moved", "a", "b");
    var _ = given("workflow %s { wait w: 1h }", "moved", "c", "d", "e");
    var _ = given("workflow %s { wait w: 2h  wait extra: 1h }", "moved", "f");
    BulkRequest request = BulkRequest.move(Move.to("latest")).where(all);

    // when
    BulkAction predicted = run(request.dryRun());
    BulkAction action = run(request);

    // then
    assertEquals("completed 6: 3 done, 1 unchanged, 2 refused", counts(action));
    assertEquals(counts(action), counts(predicted));
    assertEquals(action.refusals(), predicted.refusals());
    assertEquals(List.of(2), action.refusals().stream().map(it -> it.examples().size()).toList());
    assertEquals(
        List.of("start extra 3", "timer w 3"),
        predicted.effects().stream()
            .map(it -> it.kind() + " " + it.step().orElse("") + " " + it.count())
            .sorted()
            .toList());
  }

  @Test
  void shouldPauseResumeAndSignalFromTheCommandLine() {
    // given
    InstanceFilter all = given(WAITS, "typed", "a", "b");
    String options = " --workflow typed --url " + node.node().url() + " --key " + ADMIN;
    Console console = new Console();

    // when, then
    assertEquals(0, console.run("bulk pause --search a --reason down" + options));
    assertEquals(
        List.of("paused", "waiting"),
        list(all).stream().map(it -> it.reason().orElseThrow().kind()).sorted().toList());
    assertEquals(1, list(all.paused()).size());
    assertEquals(1, run(BulkRequest.cancel(null).where(all.paused()).dryRun()).done());
    assertEquals(0, console.run("bulk resume" + options));
    assertTrue(
        console.out().contains("resume, completed: 1 of 2 done, 1 unchanged, 0 refused"),
        console.out());
    assertEquals(2, console.run("bulk resume --now" + options));
    assertEquals(2, console.run("bulk list" + options));
    assertEquals(0, console.run("bulk list" + options.replace("--workflow typed ", "")));
    assertEquals(0, console.run("bulk signal go" + options));
    await(all, Status.COMPLETED, 2);
  }

  @Test
  void shouldActOnAParentInsteadOfItsChild() {
    // given
    apply("workflow kid { wait w: signal(\"go\") }");
    InstanceFilter parents = given("workflow %s { workflow c: kid }", "family", "a");
    await(InstanceFilter.ALL.workflow("kid"), Status.RUNNING, 1);
    InstanceFilter both = InstanceFilter.ALL.message(list(parents).getFirst().messageId());

    // when
    BulkAction action = run(BulkRequest.cancel(null).where(both));

    // then
    assertEquals("completed 1: 1 done, 0 unchanged, 0 refused", counts(action));
    await(both, Status.CANCELLED, 2);
  }

  @Test
  void shouldResumeAChildThatHasItsOwnPause() {
    // given
    apply("workflow napper { wait w: signal(\"go\") }");
    InstanceFilter parents = given("workflow %s { workflow c: napper }", "nursery", "a");
    InstanceFilter both = InstanceFilter.ALL.message(list(parents).getFirst().messageId());
    assertEquals(1, run(BulkRequest.pause(null).where(both.workflow("napper"))).done());

    // when
    BulkAction action = run(BulkRequest.resume().where(both));

    // then
    assertEquals("completed 2: 1 done, 1 unchanged, 0 refused", counts(action));
  }

  @Test
  void shouldActOnTheInstanceWhoseLoopWaits() {
    // given
    String source = "workflow %s { foreach each: n in [1, 2] { wait w: signal(\"go\") } }";
    InstanceFilter all = given(source, "looping", "a");
    InstanceFilter waiting = all.waitingFor("go");

    // when
    BulkAction action = run(BulkRequest.cancel(null).where(waiting));

    // then
    assertEquals("completed 1: 1 done, 0 unchanged, 0 refused", counts(action));
    await(all, Status.CANCELLED, 1);
  }

  @Test
  void shouldGoOnAfterAnInstanceThatHasNoRoomForASignal() throws Exception {
    // given
    String source = "workflow %s { wait w: signal(\"go\")  wait l: signal(\"later\") after w }";
    InstanceFilter all = given(source, "full", "a", "b");
    String path = "instances/" + list(all).getFirst().id() + "/signals";
    String later = "\"name\": \"later\", \"payload\": {\"text\": \"%s\"}";
    for (int i = 0; i < 9; i++) {
      HttpResponse<String> kept = post(path, "{" + later.formatted("x".repeat(931_000)) + "}");
      assertEquals(200, kept.statusCode(), kept.body());
    }
    String body =
        "{\"action\": \"signal\", \"filter\": {\"workflow\": \"full\"}, %s}"
            .formatted(later.formatted("x".repeat(15_000)));

    // when
    String id = LocalNode.object(post("bulk-actions", body)).getString("bulk_action_id");

    // then
    assertEquals(
        "completed 2: 1 done, 0 unchanged, 1 refused", counts(ended(client.bulkActions().get(id))));
  }

  @Test
  void shouldStopOnRequest() {
    // given
    InstanceFilter all = given(WAITS, "slow", "x".repeat(120).split(""));
    BulkAction started = client.bulkActions().start(BulkRequest.cancel(null).where(all).rate(1));
    LocalCluster.await("it has begun", () -> client.bulkActions().get(started.id()).done() > 0);

    // when
    BulkAction action = ended(client.bulkActions().stop(started.id()));

    // then
    assertEquals("stopped", action.status());
    assertEquals(120 - action.done(), client.instances().count("slow").total().running());
    assertTrue(action.done() < 120, counts(action));
  }

  @Test
  void shouldKeepToTheScopeOfAKeyAndEndWithTheKey() throws Exception {
    // given
    var _ = given(WAITS, "mine", "x".repeat(120).split(""));
    InstanceFilter others = given(WAITS, "theirs", "a");
    String foreign = run(BulkRequest.cancel(null).where(others).dryRun()).id();
    JsonObject key =
        LocalNode.object(
            post(
                "tokens",
                "{\"client\": \"team\", \"roles\": [\"operator\"], \"scope\": {\"workflows\":"
                    + " [\"mine\"]}}"));
    Client team = client(key.getString("key"));
    assertThrows(ProblemException.class, () -> team.bulkActions().stop(foreign));
    assertThrows(
        ProblemException.class, () -> team.bulkActions().start(BulkRequest.resume().where(others)));
    BulkAction started = team.bulkActions().start(BulkRequest.cancel(null).all().rate(1));
    assertEquals(
        List.of(started.id()), team.bulkActions().list().stream().map(BulkAction::id).toList());
    LocalCluster.await("it has begun", () -> client.bulkActions().get(started.id()).done() > 0);

    // when
    var _ = client.access().revokeKey(key.getString("token_id"));

    // then
    BulkAction action = ended(started);
    assertEquals("failed", action.status());
    assertEquals(120, action.total().orElseThrow());
    assertTrue(action.message().orElseThrow().contains("revoked"));
    assertEquals(1, list(others.status(Status.RUNNING)).size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"action": "cancel"}                                           | no condition
          {"action": "cancel", "filter": {}}                             | no condition
          {"action": "cancel", "filter": {"search": " "}}                | not empty
          {"action": "cancel", "filter": {"workflow": null}}             | not empty
          {"action": "cancel", "filter": {"label": []}}                  | not empty
          {"action": "cancel", "all": true, "filter": {"workflw": "a"}}  | unknown filter 'workflw'
          {"action": "cancel", "all": true, "workflow": "a"}             | has no key 'workflow'
          {"action": "cancel", "all": true, "dry_run": "yes"}            | true or false
          {"action": "retry", "all": true, "now": true}                  | has no key 'now'
          {"action": "retry", "filter": {"status": "completed"}}         | use the action 'restart'
          {"action": "restart", "filter": {"workflow": "order"}}         | needs the filter 'status'
          {"action": "cancel", "filter": {"error_text": "a"}}            | applies to open instances
          {"action": "move", "all": true}                                | needs the filter 'workflow'
          {"action": "pause", "all": true, "rate": 0.5}                  | whole number
          {"action": "cancle", "all": true}                              | no action 'cancle'
          """)
  void shouldRefuseWhatCouldSelectTooMuch(String body, String message) throws Exception {
    HttpResponse<String> answer = post("bulk-actions", body);

    assertEquals(400, answer.statusCode(), answer.body());
    assertTrue(answer.body().contains(message), answer.body());
  }

  @Test
  void shouldRefuseAFilterInTheQuery() throws Exception {
    assertEquals(
        400,
        post("bulk-actions?workflow=a", "{\"action\": \"resume\", \"all\": true}").statusCode());
  }

  @Test
  void shouldNotReviveACancelledInstance() {
    // given
    String source =
        "workflow sold { steps { task a: core.echo undo { task b: core.echo } commit wait w:"
            + " signal(\"go\") %s } }";
    apply(source.formatted(""));
    var _ = client.instances().start("sold", Map.of(), RunOptions.NONE);
    InstanceFilter sold = InstanceFilter.ALL.workflow("sold");
    LocalCluster.await(
        "it waits", () -> client.instances().list(sold.waitingFor("go")).iterator().hasNext());
    var order = client.instance(client.instances().list(sold).iterator().next().id());
    assertThrows(IncompleteException.class, () -> order.cancel("too late"));
    apply(source.formatted("task c: core.echo"));

    // when
    BulkAction action = run(BulkRequest.retry(null).where(sold));
    assertThrows(IncompleteException.class, () -> client.deadLetters().retry(List.of(order.id())));

    // then
    assertTrue(action.refusals().getFirst().message().contains("was cancelled"), action::toString);
    assertEquals(1, run(BulkRequest.move(Move.to("latest").andRetry()).where(sold)).refused());
    assertEquals(Status.FAILED, order.get().status());
  }
}
