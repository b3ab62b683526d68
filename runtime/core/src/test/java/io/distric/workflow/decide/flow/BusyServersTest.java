package io.distric.workflow.decide.flow;

import static io.distric.workflow.EngineRig.finished;
import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.steps;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry.Delivery;
import io.distric.command.TaskLimit;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BusyServersTest {

  private static final String CALLS =
      """
      workflow main { steps { task t: http.post { connection: "llm", path: "/" } with { OPTIONS } } }
      workflow next { steps { task n: http.post { connection: "llm", path: "/" } } }
      workflow shop { steps { task s: http.post { connection: "shop", path: "/" } } }
      workflow soon {
        steps {
          task s: http.post { connection: "llm", path: "/" } with { start_timeout: 10s, retry: 0 }
        }
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          13 | http_429 | retry: { attempts: 5, jitter: 0 }                     | 15 | 543
          13 | http_503 | retry: { attempts: 2, jitter: 0 }                     | 12 | 363
          13 | http_429 | retry: { attempts: 5, jitter: 0, on: ["timeout"] }    | 11 | 303
          13 | http_503 | retry: { attempts: 2, jitter: 0, backoff: fixed(1h) } |  3 | 7200
          13 | http_500 | retry: { attempts: 5, jitter: 0 }                     |  5 | 15
          13 | http_429 | retry: 0                                              |  1 | 0
          13 | http_429 | at_most_once: true                                    |  1 | 0
          12 | http_429 | retry: { attempts: 5, jitter: 0 }                     |  5 | 15
          """)
  void shouldUseUpNoAttemptsForFiveMinutes(
      int level, String code, String options, int attempts, long seconds) {
    // given
    EngineRig rig = rig(options, level);

    // when
    List<Long> times = failAlways(rig, code, 0);

    // then
    assertEquals(attempts, times.size());
    assertEquals(seconds * 1000, times.getLast());
  }

  @Test
  void shouldKeepAShortBackoffOnlyForItsAttempts() {
    // given
    EngineRig rig = rig("retry: { attempts: 3, jitter: 0, backoff: fixed(10ms) }");

    // when
    List<Long> times = failAlways(rig, "http_429", 0);

    // then
    assertEquals(List.of(0L, 10L, 20L), times.subList(0, 3));
    assertTrue(times.size() < 16 && times.getLast() >= 300_000, times::toString);
  }

  @Test
  void shouldLoseNoPatienceByRetryAfter() {
    // when
    List<Long> times = failAlways(rig("retry: { attempts: 2, jitter: 0 }"), "http_429", 600_000);

    // then
    assertEquals(12, times.size());
  }

  @Test
  void shouldLeaveAllAttemptsToOtherErrorsAlsoAfterARestore() {
    // given
    EngineRig rig = rig("retry: { attempts: 2 }");
    Assignment task = only(rig.start("main", "{}"));
    for (int i = 0; i < 4; i++) {
      rig.apply(failure(task, "http_429", 0));
      rig.engine = rig.restored();
      task = only(rig.advance(60_000));
    }

    // when
    rig.apply(failure(task, "http_500", 0));
    Applied last = rig.apply(failure(only(rig.advance(60_000)), "http_500", 0));

    // then
    assertEquals(6, finished(last).tasks().getFirst().attempt());
  }

  @Test
  void shouldCountAStatusBehindARequestThatMayHaveActed() {
    // given
    EngineRig rig = rig("retry: { attempts: 3, on: [\"timeout\"] }");
    Assignment task = only(rig.start("main", "{}"));

    // when
    Applied failed = rig.apply(failure(task, "http_503", 0).withDelivery(Delivery.UNKNOWN));

    // then
    assertEquals("http_5xx", finished(failed).error().code());
  }

  @ParameterizedTest
  @CsvSource({"20000, 20000", "3600000, 60000"})
  void shouldHoldBackTheOtherTasksOfTheConnection(long retryAfter, long held) {
    // given
    EngineRig rig = rig("retry: 0");
    rig.apply(failure(only(rig.start("main", "{}")), "http_429", retryAfter));

    // when
    List<String> same = steps(rig.start("next", "{}"));
    List<String> other = steps(rig.start("shop", "{}"));
    rig.engine = rig.restored();

    // then
    assertEquals(List.of(), same);
    assertEquals(List.of("s"), other);
    assertEquals(0, rig.engine.gauges().plainTasks(rig.now + held - 1));
    assertEquals(rig.now + held, rig.engine.gauges().nextTimer());
    assertEquals(List.of(), steps(rig.advance(held - 1)));
    assertEquals(List.of("n"), steps(rig.advance(1)));
  }

  @ParameterizedTest
  @CsvSource({"12, http_429", "13, http_409"})
  void shouldHoldNothingBelowItsLevelOrAfterAFinalError(int level, String code) {
    // given
    EngineRig rig = rig("retry: 0", level);
    rig.apply(failure(only(rig.start("main", "{}")), code, 20_000));

    // when
    Applied next = rig.start("next", "{}");

    // then
    assertEquals(List.of("n"), steps(next));
  }

  @Test
  void shouldHoldNothingAfterTheTimeoutOfAnExclusiveTask() {
    // given
    EngineRig rig = rig("exclusive: true, timeout: 10s, retry: 0");
    rig.start("main", "{}");
    Applied late = rig.advance(rig.engine.gauges().nextTimer() - rig.now);

    // when
    Applied next = rig.start("next", "{}");

    // then
    assertEquals("timeout", finished(late).error().code());
    assertEquals(List.of("n"), steps(next));
  }

  @Test
  void shouldCountAHoldAgainstNoStartTimeout() {
    // given: the connection lets one task run
    EngineRig rig = rig("retry: 0");
    rig.apply(new Command.LimitConnection("llm", new TaskLimit(0, 1, 1), 1));
    Assignment first = only(rig.start("main", "{}"));
    rig.start("next", "{}");
    rig.start("soon", "{}");
    rig.apply(failure(first, "http_429", 20_000));

    // when
    List<String> during = EngineRig.events(rig.advance(10_000));
    List<String> behind = steps(rig.advance(10_000));
    List<String> before = EngineRig.events(rig.advance(9_999));
    Applied late = rig.advance(1);

    // then
    assertEquals(List.of(), during);
    assertEquals(List.of("n"), behind);
    assertEquals(List.of(), before);
    assertEquals("not_started", finished(late).error().code());
  }

  private static EngineRig rig(String options) {
    return rig(options, EngineFeature.LEVEL_MAX);
  }

  private static EngineRig rig(String options, int level) {
    EngineRig rig = new TestWorld(CALLS.replace("OPTIONS", options), level).rig;
    rig.marksStarts = EngineFeature.SAFE_PLANS.isIn(level);
    return rig;
  }

  /** Returns the times of the attempts in milliseconds since the first one. */
  private static List<Long> failAlways(EngineRig rig, String code, long retryAfterMillis) {
    List<Long> times = new ArrayList<>();
    long start = rig.now;
    Applied applied = rig.start("main", "{}");
    while (rig.engine.gauges().openInstances() > 0) {
      if (steps(applied).isEmpty()) {
        applied = rig.advance(rig.engine.gauges().nextTimer() - rig.now);
      } else {
        times.add(rig.now - start);
        applied = rig.apply(failure(only(applied), code, retryAfterMillis));
      }
    }
    return times;
  }

  private static Command.FailTask failure(Assignment task, String code, long retryAfterMillis) {
    String general = code.substring(0, "http_4".length()) + "xx";
    boolean retryable = !code.equals("http_409");
    return new Command.FailTask(
        task.task(), task.attempt(), general, code, "busy", retryable, retryAfterMillis, "");
  }
}
