package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.AccessKey;
import io.distric.client.model.Instance;
import io.distric.client.model.Status;
import io.distric.client.model.Ticket;
import io.distric.client.model.View;
import io.distric.client.model.Webhook;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientTest {

  private static final String OPEN = "{'workflow_instance_id':'i1','status':'running'}";
  private static final String ENDED =
      "{'workflow_instance_id':'i1','completed_at':'2026-01-31T08:00:00Z',%s}";
  private static final Duration LONG = Duration.ofMinutes(1);

  private record Payout(BigDecimal amount, long account) {}

  private final ScriptedNode node = new ScriptedNode();
  private final Client client = Client.builder().url(node.url()).build();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldReadTheVariablesOfTheCommandLine() {
    // given
    node.answers(200, "{}");
    Map<String, String> variables =
        Map.of(
            "DISTRIC_URL", node.url() + "/proxy/api/v1/messages",
            "DISTRIC_KEY", "dk_1\n",
            "DISTRIC_AUTHORITIES", "");

    // when
    Client.builder().environment(variables).build().instance("a b/$1{}").get();

    // then
    assertEquals(
        "/proxy/api/v1/instances/a%20b%2F%241%7B%7D", node.seen.getFirst().uri().toString());
    assertEquals("dk_1", node.seen.getFirst().header("X-API-Key"));
  }

  @Test
  void shouldRefuseUnusableArgumentsWithoutARequest(@TempDir Path folder) throws IOException {
    Path empty = Files.createFile(folder.resolve("empty.pem"));
    List<Runnable> calls =
        List.of(
            () -> Client.builder().build(),
            () -> Client.builder().url("127.0.0.1:8080"),
            () -> Client.builder().url(node.url() + ","),
            () -> Client.builder().key("dk\n1"),
            () -> Client.builder().timeout(Duration.ZERO),
            () -> Client.builder().retryFor(Duration.ofSeconds(-1)),
            () -> Client.builder().authorities(empty),
            () -> Client.builder().authorities(folder.resolve("missing.pem")),
            () -> client.at(URI.create(node.url() + "/other")),
            () -> client.instance("").get(),
            () -> client.catalog().rules().delete("..", ChangeOptions.NONE),
            () -> client.send("{\"text\":\"not an object\"}"),
            () -> client.send(Map.of("n", Double.NaN)),
            () -> client.send(Message.batch(List.of(Map.of()))),
            () -> Message.of(Map.of()).key("Zoë"),
            () -> Message.of(Map.of()).header("a b", "c"));
    for (Runnable call : calls) {
      assertEquals(Optional.of("DC-7001"), assertThrows(DistricException.class, call::run).code());
    }
    assertEquals(List.of(), node.seen);
  }

  @Test
  void shouldSendExactNumbersAndEncodedHeaders() {
    // given
    node.answers(202, "{}");
    Payout payout = new Payout(new BigDecimal("0.10"), 9_007_199_254_740_993L);

    // when
    client.send(Message.of(payout).header("City", "Köln 1%").traceParent("00-a-b-01"));

    // then
    ScriptedNode.Seen request = node.seen.getFirst();
    assertEquals("{\"amount\":0.10,\"account\":9007199254740993}", request.body());
    assertEquals("K%C3%B6ln%201%25", request.header("Message-Header-City"));
    assertEquals("00-a-b-01", request.header("traceparent"));
  }

  @Test
  void shouldRequestPagesOnlyWhenTheyAreNeeded() {
    // given
    node.answers(200, "{'instances':[{'workflow_instance_id':'a'}],'next':'c/1'}");
    node.answers(200, "{'instances':[],'next':'c2'}");
    node.answers(200, "{'instances':[{'workflow_instance_id':'b'}],'next':null}");
    InstanceFilter filter = InstanceFilter.ALL.status(Status.RUNNING, Status.FAILED);

    // when
    Iterator<Instance> instances = client.instances().list(filter).pageSize(1).iterator();

    // then
    assertEquals("a", instances.next().id());
    assertEquals(1, node.seen.size());
    assertEquals("b", instances.next().id());
    assertThrows(NoSuchElementException.class, instances::next);
    assertEquals(
        "limit=1&status=running%2Cfailed&cursor=c%2F1", node.seen.get(1).uri().getRawQuery());
  }

  @Test
  void shouldWaitForAResultAlsoIfTheNodeAnswersAtOnce() {
    // given
    node.answers(200, OPEN).answers(200, OPEN);
    node.answers(200, ENDED.formatted("'status':'completed','output':{'amount':0.10,'account':7}"));

    // when
    Payout payout = client.instance("i1").result(Payout.class, LONG);

    // then
    assertEquals(new Payout(new BigDecimal("0.10"), 7), payout);
    assertEquals("wait=result&timeout=25000ms", node.seen.getFirst().uri().getQuery());
  }

  @Test
  void shouldReportWhyAnInstanceHasNoResult() {
    // given
    node.answers(
        200, ENDED.formatted("'status':'failed','error':{'code':'timeout','message':'m'}"));
    node.answers(200, OPEN.replace("}", ",'reason':{'message':'no worker'}}"));
    InstanceHandle instance = client.instance("i1");

    // when
    InstanceFailedException failed =
        assertThrows(InstanceFailedException.class, () -> instance.result(LONG));
    WaitTimeoutException late =
        assertThrows(WaitTimeoutException.class, () -> instance.result(Duration.ZERO));

    // then
    assertEquals(Optional.of("timeout"), failed.code());
    assertEquals(Status.FAILED, failed.instance().status());
    assertEquals(Optional.of("DC-7006"), late.code());
    assertTrue(
        late.getMessage().contains("i1 is still running after 0 ms: no worker;"),
        late.getMessage());
  }

  @Test
  void shouldAddAPositionOnlyToReadsThatCanWaitForIt() {
    // given
    node.answers(200, "{'position':'p1'}").answers(200, "{}").answers(200, "{}");

    // when
    Client later = client.after(client.instance("i1").retry().position().orElseThrow());
    later.instances().list(InstanceFilter.ALL).page();
    later.catalog().rules().list().page();

    // then
    assertEquals("position=p1", node.seen.get(1).uri().getQuery());
    assertNull(node.seen.get(2).uri().getQuery());
  }

  @Test
  void shouldMoveAllPagesToTheVersionOfTheFirstOne() {
    // given
    node.answers(200, "{'workflow_version':7,'results':[{'status':'done'}],'next':'c'}");
    String refused =
        "{'workflow_instance_id':'i','status':'refused','error':{'code':'c','message':'m'}}";
    node.answers(200, "{'workflow_version':7,'results':[" + refused + "],'next':null}");
    List<String> results = new ArrayList<>();

    // when
    IncompleteException thrown =
        assertThrows(
            IncompleteException.class,
            () -> client.instances().moveAll("w", "latest", false, it -> results.add(it.status())));

    // then
    assertEquals(List.of(7L), thrown.items(json -> json.number("workflow_version")));
    assertEquals(List.of("done", "refused"), results);
    assertEquals("to=7&cursor=c", node.seen.getLast().uri().getQuery());
  }

  @Test
  void shouldKeepFieldsAndStatusesThatItDoesNotKnow() {
    node.answers(200, "{'status':'paused','new':{'n':1.50}}");
    Instance instance = client.instance("i1").get();
    assertEquals(Status.UNKNOWN, instance.status());
    assertEquals("{\"status\":\"paused\",\"new\":{\"n\":1.50}}", instance.json().toString());
  }

  @Test
  void shouldReturnTheChecksOfANodeThatIsNotReady() {
    node.answers(503, "{'status':'down','checks':[{'name':'log'}]}").refuses(404, "DC-5001");
    assertFalse(client.cluster().readiness().isUp());
    assertThrows(ProblemException.class, client.cluster()::readiness);
  }

  @Test
  void shouldDownloadABackupAfterARefusal() throws IOException {
    node.refuses(503, "DC-5004").answers(200, "PK");
    try (InputStream backup = client.cluster().backup(false)) {
      assertEquals("PK", new String(backup.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void shouldKeepSecretsOutOfLogs() {
    JsonMap json =
        Json.parseObject("{\"key\":\"S\",\"secret\":\"S\",\"ticket\":\"S\"}".replace("S", "dk_1"));
    for (View view : List.of(new AccessKey(json), new Webhook(json), new Ticket(json))) {
      assertFalse(view.toString().contains("dk_1"), view.toString());
    }
  }
}
