package io.distric.workflow.decide.flow;

import static io.distric.workflow.decide.MoveRig.DAY;
import static io.distric.workflow.decide.MoveRig.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time of a step, months, and rounds without a pause. */
final class ClockTest {

  @Test
  void shouldKeepTheTimeOfAStepInRetries() {
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              wait pause: 1h
              task pay: t.pay { at: epoch_millis(clock()) } after pause
              task mail: t.mail after pay
              output { age: clock() - now() }
            }
            """);
    world.failing.put("mail", "no_luck");
    world.start("{}");
    world.advance(HOUR);

    world.advance(HOUR);
    world.repairAndRetry("pay");

    assertEquals(List.of("pay " + (EngineRig.START + HOUR), "mail"), world.effects);
    assertEquals("{'age':'2h'}", world.output());
  }

  @Test
  void shouldCheckStrictConditionsWithTheTimeOfTheirStep() {
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              defaults { strict_values: true }
              wait pause: 1h
              finish late: { late: true } after pause if clock() > now() or input.absent
            }
            """);
    world.start("{}");

    world.advance(HOUR);

    assertEquals("{'late':true}", world.output());
  }

  @Test
  void shouldNameTheClockInTheFaultOfAFinish() {
    TestWorld world =
        new TestWorld(
            "workflow main { defaults { strict_values: true }  finish late: {} if clock() > input.n"
                + " }");

    world.start("{\"n\":1}");

    String error = String.valueOf(world.end().error());
    assertTrue(error.contains("value_invalid") && error.contains("clock()"), error);
  }

  @Test
  void shouldCountFromTheStartOfAWaitThatAMoveCorrects() {
    String flow =
        "workflow main { wait a: 1d  wait b: signal(\"x\") after a with { until: %s + 2d } }";
    MoveRig rig = new MoveRig(flow.formatted("now()"), "{}");
    rig.world.advance(DAY);
    rig.world.advance(HOUR);

    assertEquals("timer b time-out 48h>72h", rig.move(flow.formatted("clock()")));
    assertEquals("", rig.move(flow.formatted("clock()")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "@2024-01-31T10:00:00Z, 1 | 2024-02-29T10:00:00Z",
        "@2024-02-29T10:00:00Z, -12 | 2023-02-28T10:00:00Z",
        "@2026-02-28T23:00:00Z, 1, \"Europe/Berlin\" | 2026-03-31T22:00:00Z",
        "\"2026-01-15T00:00:00Z\", 2.0 | 2026-03-15T00:00:00Z",
        "@2026-01-15T00:00:00Z, 1.5 | none",
        "@2026-01-15T00:00:00Z, 1e30 | none",
        "@2026-01-15T00:00:00Z, 100000 | none"
      })
  void shouldAddMonthsByTheCalendar(String arguments, String expected) {
    TestWorld world =
        new TestWorld(
            "workflow main { task a: t.a  output { t: add_months(%s) ?? \"none\" } }"
                .formatted(arguments));

    world.start("{}");

    assertEquals("{'t':'" + expected + "'}", world.output());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add_days(@2027-03-27T08:00:00Z, 1) | 2027-03-28T08:00:00Z
          add_days(@2027-03-27T08:00:00Z, 1, BERLIN) | 2027-03-28T07:00:00Z
          add_days(@2027-03-27T01:30:00Z, 1, BERLIN) | 2027-03-28T01:30:00Z
          add_days(@2027-03-27T08:00:00Z, 0.5) | none
          add_working_days(@2027-01-14T08:00:00Z, 2) | 2027-01-18T08:00:00Z
          add_working_days(@2027-01-16T08:00:00Z, 1) | 2027-01-18T08:00:00Z
          add_working_days(@2027-01-16T08:00:00Z, 0) | 2027-01-16T08:00:00Z
          add_working_days(@2027-01-14T23:30:00Z, 1, BERLIN) | 2027-01-17T23:30:00Z
          add_working_days(@2027-03-26T01:30:00Z, 1, BERLIN) | 2027-03-29T00:30:00Z
          add_working_days(@2027-03-25T08:00:00Z, 2, BERLIN, EASTER) | 2027-03-31T07:00:00Z
          add_working_days(@2027-03-31T07:00:00Z, -2, BERLIN, EASTER) | 2027-03-25T08:00:00Z
          add_working_days(@2027-03-25T20:00:00Z, 1, "-08:00", EASTER) | 2027-03-30T20:00:00Z
          add_working_days(@2027-03-25T08:00:00Z, 1, BERLIN, ["26.3.2027"]) | none
          add_working_days(@2027-03-25T08:00:00Z, 1, BERLIN, input.absent) | none
          add_working_days(@2027-03-25T08:00:00Z, 1001) | none
          """)
  void shouldAddDaysInLocalTime(String call, String expected) {
    TestWorld world =
        new TestWorld(
            "workflow main { task a: t.a  output { t: %s ?? \"none\" } }"
                .formatted(call)
                .replace("BERLIN", "\"Europe/Berlin\"")
                .replace("EASTER", "[\"2027-03-26\", @2027-03-29]"));

    world.start("{}");

    assertEquals("{'t':'" + expected + "'}", world.output());
  }

  @ParameterizedTest
  @CsvSource({"7, 'every: 1ms,', round 2", "8, '', round 1"})
  void shouldNameARoundAsItsAddressDoes(int level, String every, String round) {
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              repeat r: until false with { %s max: 5 } {
                wait w: 1h
                fail no: "no" after w if r.round == 2 with { message: "why" }
              }
            }
            """
                .formatted(every),
            level);
    world.start("{}");

    List.of(HOUR, 1L, HOUR).forEach(world::advance);

    assertEquals(round + " of 'r': why", world.error());
  }
}
