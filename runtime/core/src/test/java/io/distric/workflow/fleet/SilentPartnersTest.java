package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.protocol.Assignment;
import io.distric.protocol.PartnerValues;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a host that does not answer leaves slots to others. */
final class SilentPartnersTest {

  private static final int SLOTS = 40;
  private static final String COMPUTED = "url: input.url";
  private static final String CATALOG =
      """
      connection crm { url "https://crm.test" }
      const BASE = "https://crm.test"
      rule a { when kind == "first"  run first { url: url, id: "7" } }
      rule b { when kind == "other"  run other { url: url } }
      rule c { when kind == "get"  run get { url: url } }
      workflow first { task call: http.post { @params } with { timeout: 1m } }
      workflow other { task call: http.post { url: input.url } with { timeout: 1m } }
      workflow get { task call: http.get { url: input.url } with { timeout: 1m } }
      """;

  private final List<Assignment> running = new ArrayList<>();
  private FleetRig fleet;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          url: input.url | the host 'crm.test'
          url: "https://ann:pw@CRM.test:8443/notes" | the host 'crm.test:8443'
          url: "${BASE}/notes/${input.id}" | the host 'crm.test'
          url: "https://crm${input.id}.test/?key=${secret("key")}" | the host 'crm7.test'
          url: secret("hook") | the host in the secret 'hook'
          url: "https://${secret("tenant")}.crm.test/" | the host in the secret 'tenant'
          url: "https://${input.id}.${secret("domain")}/" | a host with a secret address
          connection: "crm", path: "/notes" | the host 'crm.test' of the connection 'crm'
          """)
  void shouldLetAnotherHostPassTheTasksOfOneThatHangs(String params, String host) {
    // given
    start(params, EngineFeature.LEVEL_MAX);
    UUID last = send("first", "crm", 60);

    // when
    UUID payment = send("other", "bank", 1);

    // then
    assertEquals(37, running.size());
    assertEquals(payment, running.getLast().instance());
    assertEquals(
        "its turn: "
            + host
            + " has not answered 36 running tasks, and the remaining slots are kept for other"
            + " hosts",
        fleet.waitingFor(last, "call"));
    assertEquals(0, fleet.rig.engine.gauges().readyTasks());
  }

  @Test
  void shouldGiveAllSlotsToAHostWhileItAnswers() {
    // given
    start(COMPUTED, EngineFeature.LEVEL_MAX);
    send("first", "crm", 60);

    // when
    complete(running.getFirst());

    // then
    assertEquals(SLOTS, running.size());
  }

  @Test
  void shouldKeepRoomAfterTimeOutsAndStartTheTimeLimitWithTheAttempt() {
    // given
    start(COMPUTED, EngineFeature.LEVEL_MAX);
    send("first", "crm", 90);
    complete(running.getFirst());

    // when
    fleet.rig.now += 60_000;
    running.clear();
    apply(new Command.Advance());

    // then
    assertEquals(1 + SLOTS, fleet.finished.size());
    assertEquals(36, running.size());
    assertEquals(fleet.rig.now + 60_000, running.getLast().deadline());
  }

  @Test
  void shouldLeaveRoomIfSeveralHostsHang() {
    // given
    start(COMPUTED, EngineFeature.LEVEL_MAX);
    for (int i = 0; i < 30; i++) {
      send("first", "crm", 1);
      send("first", "erp", 1);
    }

    // when
    UUID payment = send("other", "bank", 1);

    // then
    assertEquals(payment, running.getLast().instance());
  }

  @Test
  void shouldGiveAllSlotsToOneHostBeforeTheUpgrade() {
    // given
    start("url: \"https://crm.test\"", EngineFeature.ROOM_FOR_PARTNERS.level() - 1);

    // when
    send("first", "crm", 60);

    // then
    assertEquals(SLOTS, running.size());
  }

  /** The rig compares each entry with a replica from a snapshot, which has other lanes. */
  @Test
  void shouldStartEachTaskOnceAndAgreeWithARestoredReplica() {
    // given
    Random random = new Random(Seed.get());
    start(COMPUTED, EngineFeature.LEVEL_MAX);
    List<UUID> sent = new ArrayList<>();

    // when
    for (int step = Cases.of(300, 1500); step > 0; step--) {
      String host = List.of("crm", "crm", "crm", "erp", "bank").get(random.nextInt(5));
      switch (random.nextInt(8)) {
        case 0, 1 -> {
          if (!running.isEmpty()) {
            complete(running.get(random.nextInt(running.size())));
          }
        }
        case 2, 3 -> fleet.rig.now += random.nextInt(2) * 1000L;
        case 4 -> sent.add(send("get", host, 1));
        default -> sent.add(send("first", host, 1));
      }
      running.stream()
          .filter(it -> it.deadline() < fleet.rig.now + 5000)
          .toList()
          .forEach(this::complete);
    }
    while (!running.isEmpty()) {
      complete(running.getFirst());
    }

    // then
    assertEquals(
        sent.stream().sorted().toList(),
        fleet.assigned.stream().map(Assignment::instance).sorted().toList());
    assertTrue(fleet.rig.engine.gauges().demands().held().isEmpty());
  }

  private void start(String params, int level) {
    fleet = new FleetRig(CATALOG.replace("@params", params), level);
    if (EngineFeature.ROOM_FOR_PARTNERS.isIn(level)) {
      Map<String, Long> slots = Map.of("http.post", (long) SLOTS, "http.get", 10L);
      PartnerValues.changes(slots, 1, "crm //crm.test\n", Map.of()).forEach(this::apply);
    }
  }

  /** Returns the last instance. */
  private UUID send(String kind, String host, int count) {
    String message = "{'kind':'%s','url':'https://%s.test/notes'}".formatted(kind, host);
    UUID last = null;
    for (int i = 0; i < count; i++) {
      last = EngineRig.instance(apply(fleet.starts.message(message)));
    }
    return last;
  }

  private void complete(Assignment task) {
    running.remove(task);
    apply(EngineRig.completion(task, "{}"));
  }

  private Applied apply(Command command) {
    fleet.offer("w/1", SLOTS - running.size());
    Applied applied = fleet.apply(command);
    running.addAll(applied.assignments());
    return applied;
  }
}
