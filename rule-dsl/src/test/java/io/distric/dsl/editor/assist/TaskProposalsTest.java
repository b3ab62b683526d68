package io.distric.dsl.editor.assist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.Workspace;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class TaskProposalsTest {

  @Test
  void shouldProposeTheMissingParametersWithTheRequiredOnesFirst() {
    // then
    assertEquals(List.of("value", "headers", "key"), labels("task a: kafka.send { topic: 1, | }"));
    assertEquals(List.of(), labels("task a: kafka.send { value: { | } }"));
    assertEquals(List.of(), labels("task a: acme.send { | }"));
  }

  @Test
  void shouldProposeTheFieldsOfAResultAndOfAnError() {
    // given
    String steps = "wait w: 1s\n task a: kafka.send {}\n task b: http.get {}\n";

    // then
    assertEquals(List.of("offset", "partition"), labels(steps + "output { x: a.result.| }"));
    assertEquals(List.of(), labels(steps + "output { x: w.result.| }"));
    assertEquals(
        List.of("body", "code", "message", "status"), labels(steps + "output { x: b.error.| }"));
  }

  @Test
  void shouldProposeSignOnlyForAWebhook() {
    // then
    assertTrue(labels("task a: notify.webhook {} with { | }").contains("sign"));
    assertTrue(labels("task a: notify.webhook {} with { sign: | }").contains("stripe"));
    assertFalse(labels("task a: http.post {} with { | }").contains("sign"));
  }

  private static List<String> labels(String steps) {
    String text = "workflow f {\n" + steps + "\n}";
    Document document = new Document(text.replace("|", ""));
    Workspace workspace = new Workspace(Map.of("file:///a", document), Map.of(), List.of());
    return Completer.complete(workspace, "file:///a", text.indexOf('|'), Set.of())
        .proposals()
        .stream()
        .map(Proposal::label)
        .toList();
  }
}
