package io.distric.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterJson;
import io.distric.api.ClusterStatus;
import io.distric.api.Event;
import io.distric.api.Event.Failure;
import io.distric.api.EventJson;
import io.distric.api.InstanceJson;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.ProblemJson;
import io.distric.api.Receipt;
import io.distric.api.ReceiptJson;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.command.TaggedFields;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the JSON of receipts, problems, instances and events. */
final class WireShapesTest {

  private static final UUID INSTANCE = UUID.fromString("01020304-0506-8708-8908-0a0b0c0d0000");
  private static final UUID TASK = UUID.fromString("01020304-0506-8708-8908-0a0b0c0d0001");
  private static final String INSTANCE_TEXT = "\"01020304-0506-8708-8908-0a0b0c0d0000\"";
  private static final String TASK_TEXT = "\"01020304-0506-8708-8908-0a0b0c0d0001\"";

  @Test
  void shouldWriteAReceipt() {
    // given
    Receipt receipt =
        new Receipt(
            "m1",
            true,
            false,
            7,
            List.of("rule-001"),
            List.of(INSTANCE),
            0,
            "AQ",
            List.of(),
            List.of(),
            null,
            List.of(),
            List.of());
    JsonText out = new JsonText(64);

    // when
    ReceiptJson.write(out, receipt);

    // then
    assertEquals(
        "{\"message_id\":\"m1\",\"status\":\"accepted\",\"duplicate\":false,\"catalog_version\":7,"
            + "\"matched\":[\"rule-001\"],\"instances\":["
            + INSTANCE_TEXT
            + "],\"partition\":0,\"position\":\"AQ\"}",
        out.toString());
  }

  @Test
  void shouldWriteNoPositionIfNoRuleMatched() {
    // given
    JsonText out = new JsonText(64);

    // when
    Receipt receipt =
        new Receipt(
            "m", false, false, 7, List.of(), List.of(), 0, "", List.of(), List.of(), null,
            List.of(), List.of());
    ReceiptJson.itemFields(out.object(), 4, receipt, "/api/v1/messages");
    out.endObject();

    // then
    assertEquals(
        "{\"index\":4,\"message_id\":\"m\",\"status\":\"unmatched\",\"duplicate\":false,"
            + "\"catalog_version\":7,\"matched\":[],\"instances\":[],\"partition\":0,"
            + "\"position\":null}",
        out.toString());
  }

  @Test
  void shouldWriteARefusedItem() {
    // given
    JsonText out = new JsonText(64);
    Problem problem = ProblemCode.MALFORMED_JSON.at("byte 9 is no JSON", "/3");

    // when
    ReceiptJson.itemFields(out.object(), 1, problem, "/api/v1/messages");
    out.endObject();

    // then
    assertEquals(
        "{\"index\":1,\"status\":\"refused\",\"error\":{\"type\":\"urn:distric:problem:DC-1001\","
            + "\"title\":\"Malformed JSON\",\"status\":400,\"detail\":\"byte 9 is no JSON\","
            + "\"code\":\"DC-1001\",\"instance\":\"/api/v1/messages\",\"pointer\":\"/3\"}}",
        out.toString());
  }

  @Test
  void shouldWriteAProblemWithDiagnosticsAndAnUnknownOutcome() {
    // given
    Diagnostic diagnostic =
        new Diagnostic(
            "R204", Severity.ERROR, "no", "a.yaml", new Span(7, 23, 7, 29), "/rules/0", "so");
    Problem problem = new Problem(503, "DC-1", "T", "D", "", 2, true, List.of(diagnostic));

    // when
    String text = new String(ProblemJson.bytes(problem, "/x"), StandardCharsets.UTF_8);

    // then
    assertEquals(
        "{\"type\":\"urn:distric:problem:DC-1\",\"title\":\"T\",\"status\":503,\"detail\":\"D\","
            + "\"code\":\"DC-1\",\"instance\":\"/x\",\"retry_after\":2,\"outcome\":\"unknown\","
            + "\"diagnostics\":[{\"code\":\"R204\",\"severity\":\"error\",\"message\":\"no\","
            + "\"file\":\"a.yaml\",\"line\":7,\"column\":23,\"pointer\":\"/rules/0\","
            + "\"hint\":\"so\"}]}",
        text);
  }

  @Test
  void shouldWriteAnInstanceWithItsTasks() {
    // given
    TaskRecord task =
        new TaskRecord(
            TASK,
            "score",
            "ml.score",
            Status.FAILED,
            "n1",
            1000,
            2000,
            3,
            null,
            new Failure("timeout", "too late"),
            null,
            null);
    InstanceRecord instance =
        new InstanceRecord(
            INSTANCE,
            "fraud",
            2,
            Status.COMPENSATED,
            "m1",
            "rule-001",
            json("{\"a\":1}"),
            null,
            new Failure("timeout", "too late"),
            1000,
            0,
            List.of(task),
            TaggedFields.NONE.with(TaggedFields.Field.SENDER, "10.0.0.1"));
    JsonText out = new JsonText(64);

    // when
    new InstanceJson(client -> client).write(out, instance);

    // then
    String error = "\"error\":{\"code\":\"timeout\",\"message\":\"too late\"}";
    assertEquals(
        "{\"workflow_instance_id\":"
            + INSTANCE_TEXT
            + ",\"workflow_id\":\"fraud\",\"workflow_version\":2,\"status\":\"compensated\","
            + "\"message_id\":\"m1\",\"rule_id\":\"rule-001\",\"sender\":\"10.0.0.1\",\"affinity\":null,"
            + "\"input\":{\"a\":1},\"output\":null,"
            + error
            + ",\"created_at\":\"1970-01-01T00:00:01.000Z\",\"completed_at\":null,\"tasks\":["
            + "{\"task_instance_id\":"
            + TASK_TEXT
            + ",\"workflow_instance_id\":"
            + INSTANCE_TEXT
            + ",\"task_definition_id\":\"score\",\"task_type\":\"ml.score\",\"status\":\"failed\","
            + "\"assigned_worker\":\"n1\",\"started_at\":\"1970-01-01T00:00:01.000Z\","
            + "\"completed_at\":\"1970-01-01T00:00:02.000Z\",\"retry_count\":2,\"attempt\":3,"
            + "\"result\":null,"
            + error
            + "}]}",
        out.toString());
  }

  @Test
  void shouldWriteEvents() {
    assertEquals(
        "message.accepted {\"message_id\":\"m\",\"client\":\"c\",\"catalog_version\":1,"
            + "\"matched\":[\"r\"],\"instances\":["
            + INSTANCE_TEXT
            + "]}",
        event(new Event.MessageAccepted(1, "m", "c", 1, List.of("r"), List.of(INSTANCE), null)));
    assertEquals(
        "rule.emitted {\"message_id\":\"m\",\"rule_id\":\"r\",\"topic\":\"t\",\"data\":{}}",
        event(new Event.RuleEmitted(1, "m", "r", "t", json("{}"))));
    assertEquals(
        "instance.completed {\"workflow_instance_id\":"
            + INSTANCE_TEXT
            + ",\"workflow_id\":\"w\",\"workflow_version\":1,\"message_id\":\"m\",\"rule_id\":\"r\","
            + "\"status\":\"completed\",\"output\":{},\"error\":null}",
        event(
            new Event.InstanceChanged(
                1,
                INSTANCE,
                "w",
                1,
                "m",
                "r",
                Status.COMPLETED,
                json("{}"),
                null,
                TaggedFields.NONE)));
    assertEquals(
        "task.retrying {\"task_instance_id\":"
            + TASK_TEXT
            + ",\"workflow_instance_id\":"
            + INSTANCE_TEXT
            + ",\"workflow_id\":\"w\",\"task_definition_id\":\"s\",\"message_id\":\"m\","
            + "\"status\":\"pending\",\"attempt\":2,\"retry_count\":1,\"assigned_worker\":null,"
            + "\"result\":null,\"error\":{\"code\":\"c\",\"message\":\"d\"}}",
        event(
            new Event.TaskChanged(
                1,
                INSTANCE,
                "w",
                "m",
                TASK,
                "s",
                Status.PENDING,
                2,
                null,
                null,
                new Failure("c", "d"),
                TaggedFields.NONE,
                "")));
  }

  @Test
  void shouldWriteTheCluster() {
    // given
    ClusterStatus status =
        new ClusterStatus(
            "c1",
            7,
            List.of(new ClusterStatus.Group("tasks-0", "", 1, 2, 3, List.of("n1"), "disk")),
            List.of(
                new ClusterStatus.Node(
                    "n1", "coordinator", "h:1", "active", 0, 4, 1, "", "2", 0, Map.of(), null)),
            new ClusterStatus.EngineLevel(3, 4, List.of("n2"), List.of("n3")),
            Map.of(),
            List.of(),
            false,
            List.of(),
            new ClusterStatus.Margin(
                -1,
                List.of("n3"),
                List.of("n1"),
                List.of(
                    new ClusterStatus.Link("n1", "n2", ClusterStatus.Link.Protocol.RAFT, "b:7600")),
                List.of(new ClusterStatus.Zone("east", List.of("n1"), 2, false)),
                List.of("east")));
    JsonText out = new JsonText(64);

    // when
    ClusterJson.status(out, status);
    out.newline();
    ClusterJson.nodes(out, status.nodes(), Map.of("n1", "3 of 4 tasks failed"));

    // then
    assertEquals(
        "{\"cluster_id\":\"c1\",\"catalog_version\":7,\"groups\":[{\"id\":\"tasks-0\","
            + "\"leader\":null,\"term\":1,\"commit\":2,\"applied\":3,\"members\":[\"n1\"],"
            + "\"running\":false,\"detail\":\"disk\"}],"
            + "\"nodes\":{\"active\":1,\"suspected\":0,\"failed\":1},"
            + "\"survives_failures\":-1,\"not_voting\":[\"n3\"],"
            + "\"zones\":[{\"name\":\"east\",\"coordinators\":[\"n1\"],\"leaders\":2,"
            + "\"survives_loss\":false}],\"leader_zones\":[\"east\"],\"drained\":[\"n1\"],"
            + "\"broken_links\":[{\"from\":\"n1\",\"to\":\"n2\",\"protocol\":\"raft\","
            + "\"address\":\"b:7600\",\"port\":7600}],"
            + "\"engine_level\":{\"used\":3,\"newest\":4,\"older\":[\"n2\"],"
            + "\"unreachable\":[\"n3\"]},\"held\":false,\"missing_workers\":{}}\n"
            + "{\"nodes\":[{\"node_id\":\"n1\",\"node_type\":\"coordinator\",\"address\":\"h:1\","
            + "\"host_name\":\"\",\"certificate_expires_at\":null,"
            + "\"status\":\"active\",\"last_seen\":\"1970-01-01T00:00:00.000Z\",\"capacity\":4,"
            + "\"current_load\":1,\"zone\":\"\",\"version\":\"2\",\"incarnation\":0,"
            + "\"labels\":{},\"paused\":\"3 of 4 tasks failed\",\"resources\":null}]}",
        out.toString());
  }

  private static String event(Event event) {
    JsonText out = new JsonText(64);
    EventJson.data(out, event);
    return EventJson.type(event) + " " + out;
  }

  private static byte[] json(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
