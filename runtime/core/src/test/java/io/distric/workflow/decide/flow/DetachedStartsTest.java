package io.distric.workflow.decide.flow;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.Labels;
import io.distric.command.Requester;
import io.distric.command.Retry.Repair;
import io.distric.command.Room;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.ValueBudget;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A step with {@code detached} starts its workflow once, and leaves it alone. */
final class DetachedStartsTest {

  private static final String ACCOUNT =
      """
      workflow account {
        allow { start: [] }
        key input.loan
        task open: t.open { by: instance.started_by } undo { task close: t.close }
        wait paid: signal("paid") after open
        on failure { compensate }
      }
      """;

  private static final String LOAN =
      ACCOUNT
          + """
          workflow main {
            task pay: t.pay undo { task refund: t.refund }
            workflow life: account { loan: "L1" } after pay with { detached: true }
            task mail: t.mail after life
            output { id: life.result }
            %s
          }
          """;

  @Test
  void shouldStartWithItsKeyAndOutliveItsStarter() {
    TestWorld world = new TestWorld(LOAN.formatted(""));

    world.start("{}");

    assertEquals("{'id':'" + account(world) + "'}", world.output());
    assertEquals(List.of("pay", "mail", "open client"), world.effects);
  }

  @Test
  void shouldGiveATypedLabelItsStandardSpelling() {
    TestWorld world =
        new TestWorld(
            """
            workflow account { input { day: timestamp }  labels { day: input.day }  task a: t.a }
            workflow main { workflow life: account { day: input.day } with { detached: true }  output { id: life.result } }
            """);

    world.start("{\"day\":\"2026-01-15T01:00:00+01:00\"}");

    UUID id = UUID.fromString(world.output().replaceAll(".*:'(.*)'.*", "$1"));
    TaggedFields fields = world.record(id).fields();
    assertEquals(List.of("day:2026-01-15T00:00:00Z"), Labels.of(fields).pairs());
  }

  @Test
  void shouldNotStartAgainInARetryAfterItHasEnded() {
    GuardRig rig = failing("");
    UUID first = account(rig.world);
    rig.cancel(first, OTTO);

    rig.world.repairAndRetry("pay");

    assertEquals("{'id':'" + first + "'}", rig.world.output());
    assertEquals(List.of(), EngineRig.open(rig.world.rig.engine));
  }

  @Test
  void shouldStayAfterACompensationAndNotStartAgainInRestarts() {
    GuardRig rig = failing("on failure { compensate }");
    InstanceRecord ended = rig.world.end();

    for (int i = 0; i < 2; i++) {
      ended = rig.world.record(GuardRig.instance(rig.runAgain(ended, OTTO)));
    }

    assertEquals(3, Collections.frequency(rig.world.effects, "refund"));
    assertEquals(1, EngineRig.open(rig.world.rig.engine).size());
    assertEquals(0, Collections.frequency(rig.world.effects, "close"));
  }

  @Test
  void shouldNotStartAgainInTheRestartOfADeadLetter() {
    GuardRig rig = failing("");

    rig.runAgain(rig.world.rig.engine.forNewStart(rig.world.instance()).orElseThrow(), OTTO);

    assertEquals(1, EngineRig.open(rig.world.rig.engine).size());
  }

  @Test
  void shouldRememberTheStartsOfAllRounds() {
    TestWorld world =
        new TestWorld(
            ACCOUNT
                + """
                workflow main {
                  repeat r: until r.round == 25 with { every: 1s, max: 25 } {
                    workflow life: account { loan: "L${r.round}" } with { detached: true }
                  }
                  task mail: t.mail after r
                }
                """);
    world.rig.diskLanguage = null;
    world.failing.put("mail", "no_luck");
    world.start("{}");

    for (int i = 0; i < 50; i++) {
      if (i == 25) {
        world.repairAndRetry("r");
      }
      world.advance(1000);
    }

    assertEquals("completed", world.status());
    assertEquals(25, Collections.frequency(world.effects, "open client"));
  }

  @Test
  void shouldGiveTheNewInstanceTheSignalsThatWereSentToIt() {
    TestWorld world = new TestWorld(LOAN.formatted(""));
    world.start("{}");
    UUID id = account(world);

    world.run(new Command.SendSignal(id, "paid", TestWorld.json("{}"), "ann"));

    assertNotNull(world.record(id));
  }

  @Test
  void shouldGuardItsParametersBehindAnApproval() {
    String flow =
        ACCOUNT
            + """
            workflow main {
              wait ok: signal("approved") with { roles: ["finance"] }
              wait pause: 1d after ok
              workflow life: account { loan: "%s" } after pause with { detached: true }
            }
            """;
    GuardRig rig = new GuardRig(flow.formatted("L1")).started();
    rig.approve(GuardRig.MARIA);

    assertRefused(APPROVAL_AVOIDED, "'life' (loan)", rig.move(flow.formatted("L2"), OTTO));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldStartEachKeyOnceIfThePagesShift(boolean restarts) {
    GuardRig rig =
        beforeRerun(
            """
            repeat all: until all.round == 2 with { every: 1s, max: 2 } {
              task fetch: t.fetch { page: all.round }
              foreach each: loan in fetch.result.loans after fetch {
                workflow life: keyed { loan: loan } with { detached: true }
              }
            }
            """,
            Map.of("fetch 1", "{'loans':['A']}", "fetch 2", "{'loans':['B','C']}"));

    rig.world.reads.putAll(Map.of("fetch 1", "{'loans':['B']}", "fetch 2", "{'loans':['A','D']}"));
    rerun(rig, restarts);

    assertEquals(List.of("open A", "open B", "open C", "open D"), opened(rig));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldStartAnotherKeyOfTheSameRound(boolean restarts) {
    GuardRig rig =
        beforeRerun(
            """
            repeat all: until all.round == 2 with { every: 1s, max: 2 } {
              task fetch: t.fetch { page: all.round }
              workflow life: keyed { loan: fetch.result.loan } after fetch with { detached: true }
            }
            """,
            Map.of("fetch 1", "{'loan':'A'}", "fetch 2", "{'loan':'A'}"));

    rig.world.reads.put("fetch 1", "{'loan':'B'}");
    rerun(rig, restarts);

    assertEquals(List.of("open A", "open A", "open B"), opened(rig));
    assertTrue(rig.world.effects.contains("open B"));
  }

  @ParameterizedTest
  @CsvSource({"keyed,false", "keyed,true", "plain,false", "plain,true"})
  void shouldStartOnceForEachOfSeveralEqualElements(String workflow, boolean restarts) {
    GuardRig rig =
        beforeRerun(
            """
            task all: t.all
            foreach each: loan in all.result.loans after all with { parallel: 3 } {
              workflow life: %s { loan: loan } with { detached: true }
              task note: t.note after life
            }
            """
                .formatted(workflow),
            Map.of("all", "{'loans':['A','A']}"));

    rig.world.reads.put("all", "{'loans':['A','A','A']}");
    rerun(rig, restarts);

    assertEquals(List.of("open A", "open A", "open A"), opened(rig));
  }

  @Test
  void shouldSpreadAChainOfStartsOverEntries() {
    EngineRig rig = chain();
    assertTrue(EngineRig.open(rig.engine).size() < 600);

    advance(rig);

    assertEquals(781, EngineRig.open(rig.engine).size());
  }

  @Test
  void shouldWaitForRoom() {
    EngineRig rig = chain(new Room(60_000, ValueBudget.BYTES_MIN).toCommand());
    advance(rig);
    assertTrue(EngineRig.open(rig.engine).size() <= 100);

    rig.engine = rig.restored();
    rig.apply(Room.INITIAL.toCommand());
    advance(rig);

    assertEquals(781, EngineRig.open(rig.engine).size());
  }

  @Test
  void shouldKeepAPostponedStartThroughASignalAndAMove() {
    String flow =
        ACCOUNT
            + """
            workflow main {
              workflow life: account { loan: "L1" } with { detached: true }
              wait ok: signal("approved") after life
            }
            """;
    GuardRig rig = new GuardRig(flow);
    rig.world.run(new Room(1, ValueBudget.BYTES_MIN).toCommand());
    rig.started();
    assertEquals(DONE, rig.approve(OTTO));
    assertEquals(DONE, rig.moveToNext(flow.replace("L1", "L2"), OTTO));

    rig.world.run(Room.INITIAL.toCommand());
    rig.world.advance(1000);

    assertEquals("completed", rig.world.status());
    assertNotNull(rig.world.rig.engine.withKey("account", "L2"));
  }

  @Test
  void shouldGuardItsApprovalsUntilItHasStarted() {
    String flow =
        """
        workflow payout {
          wait ok: signal("approved") if input.risk > 5 with { roles: ["finance"] }
          task pay: t.pay after ok
        }
        workflow main {
          task score: t.score
          workflow out: payout { risk: score.result.risk } after score with { detached: true }
          task mail: t.mail after out
        }
        """;
    GuardRig rig = new GuardRig(flow);
    rig.world.failing.putAll(Map.of("score", "no_luck", "mail", "no_luck"));
    rig.started();

    assertRefused(APPROVAL_AVOIDED, "'out'", supplyScore(rig, OTTO));
    assertRefused(APPROVAL_AVOIDED, "'ok'", rig.moveToNext(flow.replace("> 5", "> 50"), OTTO));
    assertRefused(
        APPROVAL_AVOIDED, "'out'", rig.moveToNext(flow.replace("score.result.risk", "0"), OTTO));
    assertEquals(DONE, supplyScore(rig, GuardRig.MARIA));
    assertEquals(DONE, rig.moveToNext(flow.replace("> 5", "> 50"), OTTO));
  }

  private static String supplyScore(GuardRig rig, Requester sender) {
    Repair repair = new Repair("score", "{\"risk\":0}");
    Command retry = new Command.RetryInstance(rig.world.instance(), sender, repair);
    return GuardRig.text(rig.world.run(retry).outcomes().getFirst());
  }

  /** Runs some steps, the first of which is {@code all}, in an instance that then fails. */
  private static GuardRig beforeRerun(String steps, Map<String, String> reads) {
    String open = "task open: t.open { loan: input.loan }";
    GuardRig rig =
        new GuardRig(
            "workflow keyed { key input.loan  %s } workflow plain { %s }".formatted(open, open)
                + "workflow main { %s wait pause: 1m  task mail: t.mail after pause }"
                    .formatted(steps));
    rig.world.reads.putAll(reads);
    rig.world.failing.put("mail", "no_luck");
    rig.started().world.advance(1000);
    rig.world.advance(60_000);
    return rig;
  }

  private static void rerun(GuardRig rig, boolean restarts) {
    if (restarts) {
      rig.runAgain(rig.world.rig.engine.forNewStart(rig.world.instance()).orElseThrow(), OTTO);
    } else {
      rig.world.repairAndRetry("all");
    }
    rig.world.advance(1000);
  }

  private static List<String> opened(GuardRig rig) {
    return rig.world.requests.stream().filter(it -> it.startsWith("open")).sorted().toList();
  }

  /** Starts the first of five workflows that each start the next one five times, and then wait. */
  private static EngineRig chain(Command... before) {
    StringBuilder text = new StringBuilder();
    for (int level = 0; level < 5; level++) {
      text.append("workflow %s { wait stay: 1d\n".formatted(level == 0 ? "main" : "w" + level));
      for (int i = 0; i < 5 && level < 4; i++) {
        text.append("workflow s%d: w%d with { detached: true }\n".formatted(i, level + 1));
      }
      text.append("}\n");
    }
    TestWorld world = new TestWorld(text.toString());
    world.rig.diskLanguage = null;
    List.of(before).forEach(world::run);
    world.start("{}");
    return world.rig;
  }

  private static void advance(EngineRig rig) {
    for (int i = 0; i < 10; i++) {
      rig.now += 60_000;
      rig.apply(new Command.Advance());
    }
  }

  private static GuardRig failing(String more) {
    GuardRig rig = new GuardRig(LOAN.formatted(more));
    rig.world.failing.put("mail", "no_luck");
    return rig.started();
  }

  private static UUID account(TestWorld world) {
    return Objects.requireNonNull(world.rig.engine.withKey("account", "L1"));
  }
}
