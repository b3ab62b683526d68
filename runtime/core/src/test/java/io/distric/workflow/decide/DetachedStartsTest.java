package io.distric.workflow.decide;

import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.state.Outcome.Reason.APPROVAL_AVOIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.distric.api.InstanceRecord;
import io.distric.command.Labels;
import io.distric.command.TaggedFields;
import io.distric.command.Command;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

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
  void shouldGiveATypedKeyAndLabelTheirStandardSpelling() {
    TestWorld world =
        new TestWorld(
            """
            workflow account { input { day: timestamp }  key input.day  labels { day: input.day }  task a: t.a }
            workflow main { workflow life: account { day: input.day } with { detached: true }  output { id: life.result } }
            """);

    world.start("{\"day\":\"2026-01-15T01:00:00+01:00\"}");

    UUID id = UUID.fromString(world.output().replaceAll(".*:'(.*)'.*", "$1"));
    TaggedFields fields = world.record(id).fields();
    assertEquals("2026-01-15T00:00:00Z", fields.text(TaggedFields.Field.BUSINESS_KEY));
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

  private static GuardRig failing(String more) {
    GuardRig rig = new GuardRig(LOAN.formatted(more));
    rig.world.failing.put("mail", "no_luck");
    return rig.started();
  }

  private static UUID account(TestWorld world) {
    return Objects.requireNonNull(world.rig.engine.withKey("account", "L1"));
  }
}
