package io.distric.dsl.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class FlowTextTest {

  private final Flow flow =
      new Flow(
          FlowWarningsTest.read(
                  "a.distric",
                  """
                  workflow w {
                    wait a: signal("yes", "no") with { timeout: 1d, optional: true, payload: { ok: "boolean" } }
                    switch way: a.signal { case "no" { fail refused: "no" } }
                    task book: x.y after way if a.result.ok with { optional: true }
                    foreach each: n in [1] after book { task mail: x.y if book.status == "failed" }
                    task early: x.y
                    task dead: x.y after way if a.signal == "no"
                  }
                  """)
              .workflows()
              .getFirst());

  @Test
  void shouldFollowOutcomesThroughOtherSteps() {
    // when
    FlowText text = new FlowText(flow, 10);

    // then
    assertEquals(List.of(), text.conditions("a"));
    assertEquals(
        List.of(
            "if book.status == \"failed\"",
            "for each element of each",
            "only if book fails",
            "only if refused does not end the workflow",
            "only if way chooses else",
            "only if a gets \"yes\"",
            "only if a.result.ok is true"),
        text.conditions("mail"));
    assertEquals(List.of("also before refused has decided"), text.conditions("early"));
    assertEquals(List.of("never"), text.conditions("dead"));
  }

  @Test
  void shouldSayThatConditionsAreOmitted() {
    // when
    List<String> conditions = new FlowText(flow, 1).conditions("book");

    // then
    assertEquals(List.of("if a.result.ok", "further conditions are omitted"), conditions);
  }
}
