package io.distric.dsl.check.workflow.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          finish no: {} if a.result is present and not a.result.ok  task t: x.y after no | only if no does not end the workflow; also if a is skipped; only if a.result.ok is true, or if a is skipped
          task t: x.y after a                        | also if a is skipped; also if a.result.ok is false
          task t: x.y after a if input.n > 200       | if input.n > 200; also if a.result.ok is false
          task t: x.y after a if input.n < 50        | if input.n < 50; also if a is skipped
          task t: x.y if a.result.ok or a.result is missing | if a.result.ok or a.result is missing; also if a is skipped; only if a.result.ok is true, or if a is skipped
          task t: x.y if a.result.ok or a.error is missing | if a.result.ok or a.error is missing; only if a gets "yes"; also if a.result.ok is false
          task t: x.y { by: a.sender }               | also if a.result.ok is false
          task t: x.y  fail no: "no" if input.n > 5  | only if no does not end the workflow
          task t: x.y if input.n < 5  fail no: "no" after a if input.n > 5 | if input.n < 5
          task e: core.echo { go: a.result.ok ?? true }  task t: x.y if e.result.go | if e.result.go; also if a is skipped
          foreach e: x in [1] { fail no: "no" if not (a.result.ok ?? true) }  task t: x.y after e | also if a is skipped
          """)
  void shouldStateOnlyWhatCanHappen(String steps, String expected) {
    // given
    String source =
        """
        input { n: int }
        defaults { strict_values: "all" }
        wait a: signal("yes") if input.n > 100 with { payload: { ok: "boolean" } }
        """;

    // when
    List<String> conditions = textOf(source + steps).conditions("t");

    // then
    assertEquals(expected, String.join("; ", conditions));
  }

  @Test
  void shouldNameTheNearestStepThatMustSucceed() {
    // when
    FlowText text =
        textOf(
            """
            wait a: approval("yes") if input.n > 100 with { roles: ["finance"], timeout: 1d }
            task charge: x.y after a
            task reserve: x.y after charge
            task ship: x.y after reserve
            """);

    // then
    String approved = "only if a gets \"yes\" or is skipped";
    assertEquals(
        List.of("if input.n > 100, or if this cannot be decided"), text.conditionsWithOrder("a"));
    assertEquals(List.of(approved), text.conditionsWithOrder("charge"));
    assertEquals(
        List.of("only if charge completes", approved), text.conditionsWithOrder("reserve"));
    assertEquals(List.of("only if reserve completes", approved), text.conditionsWithOrder("ship"));
  }

  @Test
  void shouldSayThatTheSearchHasReachedItsLimit() {
    // given
    FlowText text =
        textOf(
            """
            task a: x.y with { optional: true }
            task t: x.y after a if (input.a + input.b + input.c + input.d + input.e) * 0 > 7
            """);

    // when
    List<String> conditions = text.conditions("t");

    // then
    assertEquals(
        List.of("further conditions are omitted"), conditions.subList(1, conditions.size()));
  }

  private static FlowText textOf(String body) {
    String source = "workflow w { " + body + " }";
    return new FlowText(
        new Flow(FlowWarningsTest.read("a.distric", source).workflows().getFirst()), 10);
  }

  @Test
  void shouldSayThatConditionsAreOmitted() {
    // when
    List<String> conditions = new FlowText(flow, 1).conditions("book");

    // then
    assertEquals(List.of("if a.result.ok", "further conditions are omitted"), conditions);
  }
}
