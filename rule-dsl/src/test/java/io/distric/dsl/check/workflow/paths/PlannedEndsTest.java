package io.distric.dsl.check.workflow.paths;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.source.Diagnostic;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has a workflow with the mistake R881, and its correction. */
final class PlannedEndsTest {

  private static final String CANCEL =
      " message Off match type == \"off\" { n: int } rule off { on Off cancel f with { key: n } }";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNDOABLE task m: x.y %s STOP | '' | with { read_only: true }
          UNDOABLE task m: x.y %s STOP | '' | undo {}
          UNDOABLE task m: %s STOP | x.y | smtp.send { to: "a@b.example", subject: "s", text: "t" }
          UNDOABLE task m: x.y %s WAIT on timeout { STOP } | '' | with { optional: true }
          UNDOABLE task m: x.y %s if input.n > 1 { STOP } | '' | commit
          UNDOABLE task m: x.y %s no: "no" | fail | escalate
          UNDOABLE task m: x.y STOP %s | '' | } on failure { compensate
          UNDOABLE task m: x.y STOP %s | '' | } defaults { auto_undo: false
          task m: x.y %s STOP | UNDOABLE | ''
          task m: x.y if input.n > 1 { %s STOP } | UNDOABLE | wait p: 1h
          UNDOABLE %s task m: x.y STOP | '' | commit
          UNDOABLE if input.n > 1 { task m: x.y } %s { STOP } | steps | else
          UNDOABLE task m: x.y %s { STOP } | steps | on refusal
          UNDOABLE %s { task m: x.y STOP } | steps | on refusal
          UNDOABLE foreach l: i in [1, 2] { if i > 1 { STOP } task m: x.y %s } | '' | commit
          UNDOABLE foreach l: i in [1, 2] %s { task m: x.y on refusal { STOP } } | '' | with { keep_going: 2 }
          task m: x.y foreach l: i in [1] %s { UNDOABLE if i > 1 { STOP } } | '' | with { optional: true }
          UNDOABLE workflow c: part {} %s STOP } } workflow part { steps { task m: x.y | '' | commit
          UNDOABLE workflow c: part {} STOP } } workflow part { steps { task m: x.y %s | '' | commit
          UNDOABLE workflow c: part {} STOP } } workflow part { steps { task m: x.y %s | '' | undo {}
          UNDOABLE task m: x.y workflow c: part {} %s } } workflow part { steps { STOP | '' | with { optional: true }
          %s workflow c: part {} } } workflow part { steps { task m: x.y STOP | UNDOABLE | ''
          UNDOABLE workflow c: part {} %s } workflow part { steps { task m: x.y STOP | } | } on failure { compensate }
          UNDOABLE workflow c: part {} with { detached: true } %s STOP } } workflow part { steps { wait p: 1h | '' | commit
          """)
  void shouldDemandAChoiceBeforeAFail(String steps, String wrong, String right) {
    assertEquals(List.of("R881"), codes(Checked.workflow(steps.formatted(wrong))));
    assertEquals(List.of(), codes(Checked.workflow(steps.formatted(right))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          task m: x.y %s WAIT | '' | undo {}
          task m: x.y %s WAIT | '' | commit
          task m: x.y %s | UNDOABLE | task e: core.noop
          %s { WAIT task m: x.y } | parallel | steps
          wait e: 1h while { task m: x.y %s } | '' | undo {}
          repeat l: until false with { max: 9 } { wait p: 1h task m: x.y %s } | '' | finish e: {}
          repeat l: until false with { max: 9, every: 1h } { task m: x.y %s } | '' | undo {}
          """)
  void shouldDemandAChoiceBeforeAStepThatARuleCancels(String steps, String wrong, String right) {
    // given
    String keyed = steps + " } key input.n with { once: 1d";

    // then
    assertEquals(List.of("R881"), codes(Checked.workflow(keyed.formatted(wrong)) + CANCEL));
    assertEquals(List.of(), codes(Checked.workflow(keyed.formatted(right)) + CANCEL));
    assertEquals(List.of(), codes(Checked.workflow(keyed.formatted(wrong))));
  }

  private static List<String> codes(String text) {
    return Checked.diagnostics(text).stream().map(Diagnostic::code).toList();
  }
}
