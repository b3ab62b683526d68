package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.json.JsonMap;
import io.distric.client.model.DeadLetter;
import io.distric.client.model.MoveResult;
import io.distric.client.model.OperationResult;
import io.distric.client.model.Receipt;
import io.distric.client.model.Status;
import io.distric.client.model.View;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Compares the requests of the client, and the fields that it reads, with the OpenAPI file. */
final class ApiContractTest {

  private static final Instant TIME = Instant.parse("2026-01-31T08:00:00Z");
  private static final Duration WAIT = Duration.ofSeconds(1);
  private static final ChangeOptions CHECKED =
      ChangeOptions.NONE.dryRun(true).ifVersion(3).comment("c");

  /** For each method of the views: whether an answer has given it a value. */
  private final Map<String, Boolean> accessors = new TreeMap<>();

  @Test
  void shouldUseOnlyDocumentedOperationsParametersAndFields() throws Exception {
    try (ScriptedNode node = new ScriptedNode()) {
      // given
      node.always(new DocumentedApi());
      Client client = Client.builder().url(node.url()).build().after("position");

      // when
      read(
          List.of(
              messages(client),
              instances(client),
              deadRequests(client),
              repairs(client),
              catalog(client),
              operations(client)));

      // then
      assertTrue(accessors.size() > 150, accessors.toString());
      accessors.values().removeIf(hasValue -> hasValue);
      assertEquals(Set.of(), accessors.keySet(), "these methods read no documented field");
    }
  }

  private static List<?> messages(Client client) {
    Message message = Message.of(Map.of()).id("m").type("t").key("k").source("s").time(TIME);
    RunOptions options = RunOptions.NONE.id("r").key("k").businessKey("b");
    return List.of(
        incomplete(() -> client.send(message.explained().awaitingResults(WAIT)), Receipt::new),
        incomplete(
            () ->
                client.send(
                    Message.encoded("application/octet-stream", new byte[1]).awaitingResults()),
            Receipt::new),
        incomplete(() -> client.sendAll(List.of(Map.of())), Receipt::new),
        client.messages().explain("m", true),
        client.messages().explain("m", "rule"),
        incomplete(
            () -> client.instances().start("w", Map.of(), options.awaitingResult()), Receipt::new),
        incomplete(
            () -> client.instances().start("w", Map.of(), options.awaitingResult(WAIT)),
            Receipt::new));
  }

  /** The sample answers have each field, so they also have errors and open instances. */
  private static <T> List<T> incomplete(Executable call, Function<JsonMap, T> view) {
    return assertThrows(IncompleteException.class, call).items(view);
  }

  private static List<?> instances(Client client) {
    InstanceHandle instance = client.instance("i");
    InstanceFilter filter =
        InstanceFilter.ALL
            .status(Status.FAILED)
            .workflow("w")
            .rule("r")
            .message("m")
            .businessKey("b")
            .errorCode("e")
            .createdFrom(TIME)
            .createdBefore(TIME)
            .parent("p");
    List<MoveResult> moved = new ArrayList<>();
    client.instances().moveAll("w", "latest", true, moved::add);
    DeadLetters.Filter letters = new DeadLetters.Filter("w", "s", "e");
    return List.of(
        instance.get(),
        instance.await(WAIT),
        client.instances().count("w"),
        moved,
        instance.signal(new Signal("s", 1, "k")),
        instance.graph(),
        instance.cancel("r"),
        instance.cancelNow("r"),
        instance.pause("r"),
        instance.resume(),
        client.instances().signal("w", "b", new Signal("s", 1, "k")),
        client.instances().list(filter).pageSize(1).from("c").page(),
        client.instances().tasks(filter).page(),
        client.instances().task("t"),
        client.instances().workflows(),
        client.instances().graph("w"),
        client.instances().list(filter.search("s").needsAttention().paused()).page(),
        client
            .deadLetters()
            .list(
                letters
                    .businessKey("b")
                    .search("s")
                    .errorText("t")
                    .failedFrom(TIME)
                    .failedBefore(TIME))
            .page(),
        client.bulkActions().start(BulkRequest.cancelNow("r").where(filter).rate(1).dryRun()),
        client.bulkActions().get("b"),
        client.bulkActions().erase(ErasureRequest.businessKey("w", "k").cancel().dryRun()),
        client.bulkActions().list(),
        client.bulkActions().stop("b"),
        client.deadLetters().causes(letters),
        client.deadLetters().list(letters).page(),
        incomplete(() -> client.deadLetters().retry(List.of("i")), OperationResult::new),
        incomplete(() -> client.deadLetters().discard(List.of("i")), OperationResult::new));
  }

  private static List<?> deadRequests(Client client) {
    return List.of(
        client.deadLetters().requestCauses(DeadLetters.Filter.ALL),
        client.deadLetters().requests(DeadLetters.Filter.ALL.where("kind", "signal")).page(),
        client.deadLetters().request("i"),
        incomplete(
            () -> client.deadLetters().deliverRequests(List.of("i")), DeadLetter.Result::new),
        incomplete(
            () -> client.deadLetters().discardRequests(List.of("i")), DeadLetter.Result::new));
  }

  private static List<?> repairs(Client client) {
    InstanceHandle instance = client.instance("i");
    return List.of(
        instance.retry(),
        instance.retryFrom("s"),
        instance.move("latest"),
        instance.previewMove(Move.to("latest").run(List.of("s")).andRetry()),
        instance.skip("s"),
        instance.complete("s", 1),
        instance.previewSkip("s"),
        instance.previewComplete("s", 1),
        instance.previewRetry("s"),
        instance.move(Move.to("latest").carry("r.a", "1")),
        instance.previewRestart(Map.of(), Set.of(InstanceHandle.RestartOption.values())),
        instance.undoAndRestart(Map.of()),
        instance.restart(Map.of()));
  }

  private static List<?> catalog(Client client) {
    Catalog catalog = client.catalog();
    Proposals proposals = client.proposals();
    return List.of(
        catalog.rules().list().page(),
        catalog.workflows().get("w"),
        catalog.schedules().get("s"),
        catalog.schedules().delete("s", CHECKED),
        catalog.rules().put("r", Definition.json("{}"), ChangeOptions.NONE.ifAbsent()),
        catalog.descriptors().put("d", Definition.descriptorSet(new byte[1]), CHECKED),
        catalog.apply(Definition.language("")),
        catalog.applyAndPrune(Definition.yaml("rules: []"), CHECKED),
        catalog.currentVersion(),
        catalog.version(1),
        catalog.rollback(1, CHECKED),
        catalog.upgrade(Definition.yaml(""), List.of("rule/r"), false, ChangeOptions.NONE),
        catalog.rollback(1, List.of(new Catalog.Item("rule", "r")), CHECKED),
        catalog.searchRules(RuleFilter.ALL.idContains("i").tag("t").text("x").workflow("w")).page(),
        catalog.difference(1, 2).page(),
        catalog.tryMessage(
            Trial.of(Map.of())
                .type("t")
                .endpoint("e")
                .at(TIME)
                .rules(Definition.yaml(""))
                .alone()
                .explainingAll()),
        catalog.disableInEmergency(List.of("r"), "reason", true),
        catalog.rollbackInEmergency(1, "reason", false),
        proposals.approval(),
        proposals.requireApproval(false),
        proposals.list(),
        proposals.get(1),
        proposals.approve(1, "c"),
        proposals.reject(1, "c"),
        proposals.withdraw(1, "c"));
  }

  private static List<?> operations(Client client) {
    Cluster cluster = client.cluster();
    Subscription events = Subscription.ALL.message("m").client("c").instance("i").topic("t");
    return List.of(
        List.of(cluster.status(), cluster.members(), cluster.sources(), cluster.metrics()),
        List.of(cluster.add("n"), cluster.remove("n"), cluster.drain("n")),
        List.of(cluster.transferLeader("n"), cluster.finishUpgrade(), cluster.release()),
        cluster.raiseEngineLevel(),
        List.of(cluster.readiness(), cluster.liveness()),
        List.of(cluster.clock(), cluster.previewClock(), cluster.confirmClock(Instant.EPOCH, true)),
        cluster.giveUpHistory(true),
        cluster.endpoints(),
        cluster.findings().stream().map(it -> it.what() + it.advice()).toList(),
        client.namespaces().list(),
        client.namespaces().create("n", List.of("c"), new Namespaces.Limits(1, 2)),
        client.namespaces().place("n", List.of("c")),
        client.namespaces().limit("n", new Namespaces.Limits(1, 2)),
        client.workers().list(),
        client.workers().revoke(List.of("w"), true),
        client.workers().scale("w", 2),
        client.workers().release("t"),
        client.workers().run("host.uptime", Map.of(), Map.of(), "k"),
        client.workers().limits(),
        client.workers().limit("t", "1/1s", 2),
        client.workers().removeLimit("t"),
        Stream.of(Pauses.Kind.values()).map(it -> client.pauses().pause(it, "n", "r")).toList(),
        Stream.of(Pauses.Kind.values()).map(it -> client.pauses().resume(it, "n")).toList(),
        client.pauses().list("instance").page(),
        client.instances().runSchedule("s", null),
        client.access().identity(),
        client.access().keys(),
        client.access().createKey("c", List.of("client"), TIME),
        client.access().revokeKey("k"),
        client.access().ticketForEvents(events),
        client.access().ticketForMessages(),
        client.access().audit().page(),
        client.access().audit(1, "keys").page(),
        client.webhooks().list(),
        client.webhooks().create("u", List.of("t"), Subscription.NOW),
        client.webhooks().skip("w"),
        client.webhooks().delete("w"));
  }

  /** Calls all accessors of the views in a value. Returns whether the value has content. */
  private boolean read(Object value) throws ReflectiveOperationException {
    if (value instanceof View view) {
      for (Method method : view.getClass().getDeclaredMethods()) {
        if (Modifier.isPublic(method.getModifiers()) && method.getParameterCount() == 0) {
          String name = view.getClass().getSimpleName() + "." + method.getName();
          accessors.merge(name, read(method.invoke(view)), Boolean::logicalOr);
        }
      }
    } else if (value instanceof List<?> list) {
      for (Object item : list) {
        read(item);
      }
    } else if (value instanceof Optional<?> optional) {
      return read(optional.orElse(null));
    }
    return value != null
        && !List.of(false, List.of(), Map.of(), OptionalLong.empty()).contains(value);
  }
}
