package io.distric.workflow;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.EngineRig.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceJson;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.Assignment;
import io.distric.storage.InstanceCodec;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the fields that a worker reports with an error. */
final class ErrorDetailsTest {

  private static final String SOURCE =
      """
      workflow f {
        task a: call with { optional: true }
        task b: call after a
        task c: call { status: a.error.status, why: a.error.body.why, code: a.error.code } after b
      }
      """;
  private static final String DETAILS =
      "{\"status\":402,\"body\":{\"why\":\"card\"},\"code\":\"x\"}";
  private static final String ONLY_CODE = "{\"code\":\"http_4xx\"}";

  @Test
  void shouldKeepTheFieldsInASnapshot() {
    // then
    assertEquals(
        "{\"status\":402,\"why\":\"card\",\"code\":\"http_4xx\"}",
        inputAfter(DETAILS, EngineFeature.ERROR_DETAILS.level()));
  }

  @Test
  void shouldIgnoreTheFieldsAtAnEarlierLevelAndIfTheyAreInvalid() {
    // given
    int level = EngineFeature.ERROR_DETAILS.level();

    // then
    assertEquals(ONLY_CODE, inputAfter(DETAILS, level - 1));
    assertEquals(ONLY_CODE, inputAfter("{\"status\":", level));
    assertEquals(ONLY_CODE, inputAfter(DETAILS + " ".repeat(Command.FailTask.DETAILS_MAX), level));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"status":402,"body":{"why":"card"},"code":"x"} | ,"status":402,"body":{"why":"card"} | ,"status":402,"body":{"why":"card"}
          {"status":503,"body":"LONG"}                    | ,"status":503,"body":"LONG"         | ,"status":503
          {"status":                                      | ''                                  | ''
          """)
  void shouldShowStatusAndBodyOfTheLastAndOfPastAttempts(String details, String last, String past) {
    // given
    String body = "x".repeat(3000);
    String source =
        "workflow f { task a: call with { retry: { attempts: 2, backoff: fixed(0s) } } }";
    EngineRig rig = new EngineRig();
    rig.workflows.put(
        "f",
        new SourceReader()
            .read(new SourceText("a.distric", source))
            .model()
            .workflows()
            .getFirst());
    UUID task = only(rig.start("f", "{}")).task();

    // when
    String sent = details.replace("LONG", body);
    rig.apply(new Command.FailTask(task, 1, "c", "first", true).withDetails(sent));
    rig.engine = rig.restored();
    Applied ended = rig.apply(new Command.FailTask(task, 2, "c", "last", true).withDetails(sent));

    // then
    JsonText json = new JsonText(256);
    new InstanceJson(client -> client)
        .write(json, InstanceCodec.decode(new InstanceCodec().encode(EngineRig.finished(ended))));
    String text = json.toString().replace(body, "LONG");
    assertTrue(text.contains("{\"code\":\"c\",\"message\":\"last\"" + last + "}"), text);
    assertTrue(text.contains("{\"code\":\"c\",\"message\":\"first\"" + past + "}"), text);
  }

  /** Returns the input of the last task, with a snapshot after the failure of the first one. */
  private static String inputAfter(String details, int level) {
    Workflow workflow =
        new SourceReader().read(new SourceText("a.distric", SOURCE)).model().workflows().getFirst();
    EngineRig rig = new EngineRig();
    rig.workflows.put("f", workflow);
    rig.engine = new PartitionEngine(0, rig.language());
    rig.engine.apply(
        0, new Entry(0, 0, List.of(), List.of(), List.of(new Command.RaiseLevel(level))));
    Assignment first = only(rig.start("f", "{}"));
    Command.FailTask failure = new Command.FailTask(first.task(), 1, "http_4xx", "no", false);
    Assignment second = only(rig.apply(failure.withDetails(details)));
    rig.engine = rig.restored();
    return text(only(rig.complete(second, "{}")).input());
  }
}
