package io.distric.dsl.ast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.expand.Expansion;
import io.distric.dsl.print.FileFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Readers, printers and copies keep the clauses that few declarations have. */
final class OptionalClausesTest {

  private static final String EXAMPLE =
      """
      macro large(n) = n > 100

      schema order match large(amount) subject customer { customer: string, amount: int }

      message paid { id: string }

      decision fee from "fee.dmn" {
        engine "standard"
        content "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'><decision name='fee'>\
      <literalExpression><text>1</text></literalExpression></decision></definitions>"
      }

      workflow ship {
        defaults { strict_values: true }
        allow { read: ["support"] }
        task pack: core.echo { box: 1 }
        output { done: true }
        state { box: pack.result.box }
      }

      workflow ask {
        key input.id with { once: 1d, other_input: "fail", on_running: "skip" }
        repeat asks: until asks.round == 2 with { max: 2 } {
          wait ok: approval("ok") with { roles: ["finance"], show: { box: 1 } }
          reply { box: 1 }
        }
        foreach each: box in [1] with { keep_going: 2 } { task pack: core.noop undo {} }
        escalate escalate: "stuck" after each with { message: "look" }
      }

      test "ships" {
        given { customer: "c", amount: 200 }
        given { customer: "d", amount: 200 } with { id: "m-1", together: true }
        given signal ask.ok with { step: "ok" }
        expect workflow ship completed with { output: { done: true }, state: { box: 1 } }
      }
      """;

  private final Model model = AllFormats.read(FileFormat.DSL, EXAMPLE);

  @Test
  void shouldReadTheClausesOfWorkflows() {
    // when
    Workflow ship = model.workflows().getFirst();
    Workflow ask = model.workflows().getLast();
    Step.Repeat asks = (Step.Repeat) ask.steps().getFirst();

    // then
    assertEquals(List.of("strict_values"), keys(ship.taskDefaults().more()));
    assertEquals(List.of("box"), keys(ship.state()));
    assertEquals(Optional.of(List.of("support")), ship.readers());
    assertEquals(
        new Workflow.KeyOptions(Optional.of(Duration.ofDays(1)), Optional.of("skip")),
        ask.keyOptions());
    assertEquals(Optional.of("fail"), ask.otherInput());
    assertEquals(List.of("box"), keys(asks.reply().orElseThrow().entries()));
    assertEquals(List.of("box"), keys(((Step.Wait) asks.steps().getFirst()).answer().show()));
    Step.Foreach each = (Step.Foreach) ask.steps().get(1);
    assertEquals(Optional.of(2), each.keepGoing());
    assertTrue(((Step.Task) each.steps().getFirst()).hasEmptyUndo());
    assertTrue(((Step.Fail) ask.steps().getLast()).escalates());
  }

  @Test
  void shouldReadTheClausesOfOtherDeclarations() {
    // when
    var test = model.tests().getFirst();
    Expectation.Ended ended = (Expectation.Ended) test.expectations().getFirst();

    // then
    assertEquals("customer", model.schemas().getFirst().subject().orElseThrow().head());
    assertTrue(model.schemas().getLast().isMessage());
    assertEquals(
        Optional.of("standard"), model.decisions().getFirst().dmn().orElseThrow().engine());
    assertEquals(Optional.of("m-1"), test.givens().get(1).id());
    assertTrue(test.givens().get(1).together());
    assertEquals(Optional.of("ok"), test.givens().getLast().step());
    assertEquals(List.of("done"), keys(ended.expectedOutput()));
    assertEquals(List.of("box"), keys(ended.expectedState()));
  }

  @Test
  void shouldKeepTheSubjectWhenMacrosAreExpanded() {
    // when
    Schema expanded = Expansion.of(model).schemas().getFirst();

    // then
    assertNotEquals(model.schemas().getFirst().match(), expanded.match());
    assertEquals(model.schemas().getFirst().subject(), expanded.subject());
  }

  @ParameterizedTest
  @EnumSource(FileFormat.class)
  void shouldKeepTheClausesInEachFormat(FileFormat format) {
    // when
    Model read = AllFormats.read(format, format.print(model));

    // then
    assertEquals(model, read);
  }

  private static List<String> keys(List<Expr.Entry> entries) {
    return entries.stream().map(Expr.Entry::key).toList();
  }
}
