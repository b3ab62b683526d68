package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how retries and undos follow from how far the requests of failed attempts got. */
final class FailureVerdictTest {

  /** Each report is a delivery, the shown code and perhaps an exact code. Further attempts work. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12 | priority: 5       | priority: 5        | NOT_SENT io_error          | pay pay
          12 | priority: 5       | priority: 5        | NOT_SENT auth_failed       | pay pay
          12 | priority: 5       | priority: 5        | NOT_RESENT auth_failed     | pay pay
          12 | priority: 5       | at_most_once: true | NOT_RESENT auth_failed     | pay
          12 | priority: 5       | priority: 5        | ANSWERED auth_failed       | pay
          11 | priority: 5       | priority: 5        | NOT_RESENT auth_failed     | pay
          11 | priority: 5       | priority: 5        | NOT_SENT io_error          | pay
          12 | priority: 5       | priority: 5        | UNREPORTED io_error        | pay
          12 | priority: 5       | priority: 5        | UNREPORTED connect_failed  | pay pay
          12 | auto_retry: false | priority: 5        | NOT_SENT timeout           | pay
          11 | auto_retry: false | priority: 5        | NOT_SENT timeout           | pay back
          12 | priority: 5       | at_most_once: true | NOT_SENT io_error          | pay
          12 | priority: 5       | retry: 0           | NOT_SENT io_error          | pay
          12 | priority: 5       | priority: 5        | BLOCKED io_error           | pay
          12 | priority: 5       | retry: 1           | BLOCKED auth_failed        | pay pay
          12 | priority: 5       | priority: 5        | UNKNOWN io_error           | pay back
          12 | priority: 5       | priority: 5        | ANSWERED http_5xx http_503 | pay pay
          12 | priority: 5       | priority: 5        | ANSWERED http_5xx http_504 | pay back
          12 | priority: 5       | priority: 5        | ANSWERED http_4xx http_402 | pay
          12 | priority: 5 | priority: 5 | ANSWERED connect_failed effect_unknown   | pay back
          12 | priority: 5 | priority: 5 | UNREPORTED connect_failed effect_unknown | pay pay
          12 | priority: 5 | retry: 1 | UNKNOWN timeout, NOT_SENT io_error          | pay pay back
          12 | priority: 5 | retry: 1 | UNKNOWN timeout, NOT_RESENT auth_failed     | pay pay back
          12 | priority: 5 | retry: 1 | UNKNOWN timeout, BLOCKED too_large          | pay pay back
          12 | priority: 5 | retry: 1 | UNKNOWN timeout, ANSWERED http_4xx http_402 | pay pay
          12 | priority: 5 | retry: 1 | UNKNOWN timeout, ANSWERED http_4xx http_407 | pay pay back
          12 | priority: 5 | retry: 1 | UNKNOWN timeout, ANSWERED http_3xx          | pay pay back
          11 | priority: 5 | retry: 1 | UNKNOWN timeout, ANSWERED http_4xx http_407 | pay pay
          12 | priority: 5 | retry: 1 | ANSWERED http_4xx http_407                  | pay
          """)
  void shouldRepeatAndUndoByTheDelivery(
      int level, String defaults, String options, String reports, String expected) {
    // given
    EngineRig rig = new TestWorld(order(defaults, options), level).rig;
    List<String> waiting = new ArrayList<>(List.of(reports.split(", ", -1)));
    List<String> steps = new ArrayList<>();

    // when
    Applied applied = rig.start("main", "{}");
    while (applied.finished().isEmpty() && rig.log.size() < 50) {
      if (applied.assignments().isEmpty()) {
        applied = rig.advance(60_000);
        continue;
      }
      Assignment task = EngineRig.only(applied);
      steps.add(task.step());
      applied = answer(rig, task, waiting);
    }

    // then
    assertEquals(expected, String.join(" ", steps));
    assertEquals(1, applied.finished().size());
  }

  @ParameterizedTest
  @CsvSource({"12, http_407, 1", "12, http_409, 1", "12, http_402, 0", "11, http_407, 0"})
  void shouldKeepTheDoubtOfAnInstanceWithoutARecordOfEffects(int level, String code, int undos) {
    // given
    String flow =
        """
        workflow main {
          steps {
            task pay: http.post { url: "https://bank.test" }
              with { retry: { attempts: 2, backoff: 0s } } undo { task back: bank.back }
          }
          on failure { compensate }
        }
        """;
    EngineRig rig = new TestWorld(flow, 7).rig;
    Assignment first = EngineRig.only(rig.start("main", "{}"));
    rig.apply(new Command.RaiseLevel(level));
    Assignment second = EngineRig.only(rig.apply(failure(first, "UNKNOWN timeout")));

    // when
    Applied refused = rig.apply(failure(second, "ANSWERED http_4xx " + code));

    // then
    assertEquals(undos, refused.assignments().size());
  }

  @ParameterizedTest
  @CsvSource({"11, false", "12, true"})
  void shouldAdviseFailIfForBrokenJson(int level, boolean advises) {
    // given
    String flow = "workflow main { steps { task pay: http.post { url: \"https://bank.test\" } } }";
    EngineRig rig = new TestWorld(flow, level).rig;

    // when
    Applied ended =
        rig.complete(EngineRig.only(rig.start("main", "{}")), "{\"body_error\":\"cut\"}");

    // then
    String error = String.valueOf(EngineRig.finished(ended).error());
    assertEquals(advises, error.contains("fail_if: false"), error);
  }

  @Test
  void shouldNameTheCauseInsteadOfQuotingABodyThatIsNoText() {
    // given
    String flow = "workflow main { steps { task pay: http.post { url: \"https://bank.test\" } } }";
    EngineRig rig = new TestWorld(flow).rig;
    String result =
        """
        {"status":200,"body_error":"not UTF-8","body":{"response_bytes":"Ivwi"}}\
        """;

    // when
    Applied ended = rig.complete(EngineRig.only(rig.start("main", "{}")), result);

    // then
    String message = Objects.requireNonNull(EngineRig.finished(ended).error()).message();
    assertTrue(message.contains("cannot be read as JSON: not UTF-8"), message);
    assertFalse(message.contains("Ivwi"), message);
  }

  private static String order(String defaults, String options) {
    return """
    workflow main {
      defaults { %s }
      steps {
        task pay: http.post { url: "https://bank.test" } with { %s } undo { task back: bank.back }
      }
    }
    """
        .formatted(defaults, options);
  }

  private static Applied answer(EngineRig rig, Assignment task, List<String> reports) {
    return reports.isEmpty()
        ? rig.complete(task, "{}")
        : rig.apply(failure(task, reports.removeFirst()));
  }

  private static Command failure(Assignment task, String report) {
    String[] words = report.split(" ", -1);
    boolean retryable = TaskError.isRetryable(words[1]);
    return new Command.FailTask(
            task.task(), task.attempt(), words[1], words[words.length - 1], "no", retryable, 0, "")
        .withDelivery(Delivery.valueOf(words[0]));
  }
}
