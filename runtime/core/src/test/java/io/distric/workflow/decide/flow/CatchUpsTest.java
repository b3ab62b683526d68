package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests retries of the failed elements that a wait or a {@code finish} has stopped. */
final class CatchUpsTest {

  /** The third element is open when the loop is stopped, and the fourth has not started. */
  private static final String LOOP =
      """
      foreach each: p in [1, 2, 3, 4] with { keep_going: 9 } {
        task pay: bank.pay { p: p } undo { task back: bank.back { p: p } }
        if p == 3 { wait w: 1h }
        task tell: hr.tell { p: p }
      }
      """;

  private static final String CHILD = " workflow child { steps { " + LOOP + " task late: x.y } }";

  private TestWorld world = new TestWorld("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LOOP",
        "LOOP task late: x.y",
        "parallel { LOOP steps { wait v: 1m  task late: x.y } }",
        "foreach outer: o in [1, 2] { LOOP task late: x.y }",
        "repeat r: until false with { max: 2, every: 1h } { LOOP }",
        "wait inner: 1d while { LOOP }",
        "workflow c: child"
      })
  void shouldRetryOnlyTheFailedElementsBehindAWaitThatHasEnded(String block) {
    // given
    start("wait limit: 59s while { " + block + " } task last: x.y", "pay 1", "pay 2");
    world.advance(59_000);
    assertRequests("pay 1, pay 2, pay 3");
    assertTrue(world.error().contains("'limit' has ended, so a retry runs only"), world::error);

    // when
    world.failing.remove("pay 1");
    world.retry(null);

    // then
    assertRequests("pay 1, tell 1, pay 2");
    assertTrue(world.error().contains("1 of 4 elements of 'each' failed: 1 ("), world::error);

    // when
    world.repairAndRetry(null);

    // then
    assertRequests("pay 2, tell 2, last");
    assertEquals("completed", world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOOP", "workflow c: child"})
  void shouldRetryTheFailedElementsIfTheWaitEndsBeforeTheRetry(String block) {
    // given
    String wait = "wait limit: now() + 1d while { " + block + " } task last: x.y";
    start(wait, "pay 1");
    world.advance(3_600_000);
    assertEquals("failed declined", world.status());
    world.advance(86_400_000);
    world.requests.clear();

    // when
    world.repairAndRetry(null);
    world.advance(1);

    // then
    assertRequests("pay 1, tell 1, last");
    assertEquals("completed", world.status());
  }

  @Test
  void shouldLeaveOutAFailedTaskThatAnOperatorSkips() {
    // given
    start("wait limit: 1m while { LOOP } task last: x.y", "pay 1");
    world.advance(60_000);
    world.requests.clear();

    // when
    world.run(new Command.RetryInstance(world.instance(), new Retry.Repair("pay", null)));

    // then
    assertRequests("tell 1, last");
    assertEquals("completed", world.status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parallel { wait limit: 1d while { LOOP } STOP }",
        "parallel { STOP wait limit: 1d while { LOOP } }",
        "parallel { STOP wait limit: 1d while { workflow c: child } }",
        "wait limit: 1d while { parallel { LOOP STOP } }",
        "parallel { STOP foreach outer: o in [1] { wait limit: 1d while { LOOP } } }"
      })
  void shouldRetryTheFailedElementsInsideAWaitBeforeAFinish(String form) {
    // given
    start(form.replace("STOP", "steps { wait s: 1m  finish done: { by: 0 } }"), "pay 1");
    world.advance(60_000);
    assertEquals("failed declined", world.status());
    world.requests.clear();

    // when
    world.repairAndRetry(null);

    // then
    assertRequests("pay 1, tell 1");
    assertEquals("{'by':0}", world.output());
  }

  @Test
  void shouldNotHoldBackTheOnFailureOfAChildWhenTheWaitEnds() {
    // given
    world =
        new TestWorld(
            """
            workflow main { steps { wait limit: 1m while { workflow c: child } task last: x.y } }
            workflow child {
              steps { task pay: bank.pay }
              on failure { foreach each: p in [1] { wait w: 2m  task tell: hr.tell } }
            }
            """);
    world.failing.put("pay", "declined");
    world.start("{}");

    // when
    world.advance(60_000);
    world.advance(60_000);

    // then
    assertRequests("pay, tell, last");
  }

  private void start(String steps, String... failing) {
    world =
        new TestWorld("workflow main { steps { " + steps.replace("LOOP", LOOP) + " } }" + CHILD);
    for (String request : failing) {
      world.failing.put(request, "declined");
    }
    world.start("{}");
  }

  /** Checks the requests since the last call. */
  private void assertRequests(String expected) {
    assertEquals(expected, String.join(", ", world.requests));
    world.requests.clear();
  }
}
