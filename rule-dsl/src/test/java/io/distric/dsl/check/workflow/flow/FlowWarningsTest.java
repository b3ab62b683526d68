package io.distric.dsl.check.workflow.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FlowWarningsTest {

  private static final String DECISIONS =
      """
      const SHORT = 7d
      const ON = false
      decision gaps { when { n: int } then { ok: boolean } hit first  row < 5 => true }
      decision total { when { n: int } then { ok: boolean } hit first  row < 5 => true  row any => false }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EITHER PAY after a                                                                  | R528 pay
          EITHER PAY after a output { answer: a.signal }                                      | R528 pay
          EITHER PAY after a if a.status == "completed"                                       | R528 pay
          EITHER PAY after a task mail: x.y after a if a.signal == "rejected"                 | R528 pay
          EITHER task hold: x.y after a if a.signal == "approved" PAY after hold              | R528 pay
          EITHER task log: x.y { s: a.signal } after a PAY after log                          | R528 pay
          EITHER workflow pay: other after a                                                  | R528 pay
          foreach each: n in [1] { EITHER } PAY after each                                    | R528 pay
          wait a: signal("yes", "later") with { roles: ["r"] } PAY after a                    | R527 a
          wait a: signal("yes", "later") with { roles: ["r"] } PAY after a output { s: a.signal } | R527 a
          wait a: signal("yes", "later") with { roles: ["r"] } PAY after a if a.signal == "yes" | ''
          wait a: signal("yes", "ok") with { roles: ["r"] } PAY after a output { s: a.signal } | R527 a
          wait a: signal("abort") with { ends_with_steps: true } while { GET } PAY after a    | R528 pay
          wait a: signal("s") with { payload: { approved: "boolean" } } PAY after a           | R528 pay
          wait a: signal("s") with { timeout: 1d, optional: true } PAY after a                | R528 pay
          LAX LATE switch s: a.signal after a { case "rejected" { GET } else { PAY } }            | R528 pay
          EITHER TELL if a.signal == "rejected" PAY after tell                                | R528 pay
          EITHER TELL if a.signal == "rejected" PAY after tell wait b: signal("s") after pay  | R528 pay
          wait a: signal("approved") with { timeout: 1d, optional: true } TELL if a.status == "failed" PAY after tell | R528 pay
          wait a: signal("approved") with { timeout: 1d, optional: true } TELL if a.status == "failed" wait b: signal("approved") after tell PAY after b | ''
          wait a: signal("quote") with { timeout: 1d, optional: true } TELL if a.status == "failed" PAY after tell | ''
          EITHER TELL if a.signal == "rejected" PAY after a if a.signal == "approved" task close: x.y after pay, tell | ''
          EITHER TELL if a.signal == "rejected" PAY after tell if tell.status == "skipped"    | ''
          EITHER task no: core.fail after a if a.signal == "rejected" PAY after no            | ''
          EITHER PAY after a if a.signal == "approved" task close: x.y after a                | ''
          EITHER PAY after a if a.signal == "approved" or input.force                         | ''
          EITHER fail no: "no" after a if a.signal != "approved" PAY after no                 | ''
          EITHER switch s: a.signal after a { case "rejected" { fail no: "no" } } PAY after s | ''
          EITHER task pay: x.y { answer: a.signal } after a                                   | ''
          EITHER task e: core.echo { s: a.signal } after a PAY after e if e.result.s == "x"   | ''
          EITHER GET after a                                                                  | ''
          foreach each: n in [1] { EITHER PAY after a if a.signal == "approved" } task z: x.y after each | ''
          wait a: signal("card", "transfer") PAY after a                                      | ''
          LAX wait a: signal("cancel") with { timeout: 1h, optional: true } fail no: "no" after a if a.signal == "cancel" PAY after no | ''
          wait a: signal("s") with { timeout: 1d, optional: true } PAY after a output { r: a.result } | ''
          EITHER PAY after a undo { task u: x.z } fail no: "no" after pay if a.signal == "rejected" on failure { compensate } | ''
          """)
  void shouldWarnOfTasksAfterAnUnreadRejectionOrTimeOut(String steps, String expected) {
    assertEquals(expected, warnings(steps));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fail no: "no" if input.n > 3 PAY                                             | R529 no
          GET NO PAY after get                                                         | R529 no
          GET NO task mail: x.y after no PAY after get                                 | R529 no
          switch s: input.n { case 1 { fail no: "no" } } PAY                           | R529 no
          wait grace: 10d PAY                                                          | R529 grace
          wait go: signal("go") PAY                                                    | R529 go
          foreach each: n in [1] { wait gap: 1s PAY }                                  | R529 gap
          GET NO PAY after no task beside: x.y                                         | ''
          GET NO PAY after get if get.result.n <= 80                                   | ''
          GET NO PAY undo { task u: x.z } on failure { compensate }                    | ''
          PAY fail no: "no" after pay if pay.result.n > 1                              | ''
          switch s: input.n { case 1 { fail no: "no" } else { PAY } }                  | ''
          PAY wait answer: signal("done")                                              | ''
          wait answer: signal("done") PAY output { r: answer.result }                  | ''
          foreach each: n in [1] { task a: x.y wait gap: 1s after a } PAY              | ''
          """)
  void shouldWarnOfGuardsThatHoldNothingBack(String steps, String expected) {
    assertEquals(expected, warnings(steps));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          finish no: {} if input.n > 3 PAY                                                   | R529 no
          finish no: {} if input.n > 3 PAY undo { task u: x.z } on failure { compensate }    | R529 no
          finish no: {} if input.n > 3 workflow pay: other with { detached: true }           | R529 no
          EITHER workflow pay: other after a with { detached: true }                         | R528 pay
          EITHER PAY after a undo { task u: x.z } finish no: {} after pay if a.signal == "rejected" on failure { compensate } | R528 pay
          LATE finish no: {} after a if a.signal == "rejected" PAY after no                  | R530 no
          finish no: {} PAY after no                                                         | R531 pay
          EITHER finish no: {} after a if a.signal != "approved" PAY after no                | ''
          """)
  void shouldFollowEarlyEndsAndDetachedStarts(String steps, String expected) {
    assertEquals(expected, warnings(steps));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LAX LATE fail no: "no" after a if a.signal == "rejected" PAY after no                       | R530 no
          LAX GET with { optional: true } NO PAY after no                                             | R530 no
          LAX DECIDE fail no: "no" after d if not d.result.value.ok PAY after no                      | R530 no
          LAX DECIDE switch s: d.result.value.ok after d { case false { fail no: "no" } else { PAY } } | R530 s
          LAX input { n?: int } fail no: "no" if input.n > 3 PAY after no                             | R530 no
          LAX LATE PAY after a if a.signal != "approved"                                              | R530 pay
          LAX LATE PAY after a if not (a.signal in ["approved"])                                      | R530 pay
          LAX LATE PAY after a if (a.signal ?? "") != "approved"                                      | ''
          LAX LATE fail no: "no" after a if a.signal == "rejected" or a.status == "failed" PAY after no | ''
          LAX LATE fail no: "no" after a if a.signal == "rejected" PAY after no if a.signal is present | ''
          GET with { optional: true } NO PAY after no            | ''
          COOL finish no: {} after a if a.signal == "cancel" PAY after no                  | R530 no
          COOL switch s: a.signal after a { case "cancel" { finish no: {} } } PAY after s  | R530 s
          COOL finish no: {} after a if (a.signal ?? "") == "cancel" PAY after no          | ''
          COOL finish no: {} after a if (a.signal == "cancel") ?? false PAY after no       | ''
          COOL finish no: {} after a if a.status == "completed" and a.signal == "cancel" PAY after no | ''
          LATE fail no: "no" after a if a.signal == "rejected" or a.status == "failed" PAY after no | R530 no
          LATE fail no: "no" after a if a.status == "failed" or a.signal == "rejected" PAY after no | ''
          LATE fail no: "no" after a if a.signal == "rejected" or a.signal is missing PAY after no | ''
          LATE fail late: "no" after a if a.status == "failed" PAY after late if a.signal == "approved" | ''
          LAX GET if input.big NO PAY after no                                                        | ''
          LAX DECIDE fail no: "no" after d if not (d.result.value.ok ?? true) PAY after no            | ''
          LAX DECIDE fail none: "no" after d if d.result.value is missing fail no: "no" after none if not d.result.value.ok PAY after no | ''
          LAX DECIDE PAY after d if d.result.value.ok                                                 | ''
          LAX task d: decision.evaluate { decision: "total", inputs: { n: 1 } } fail no: "no" after d if not d.result.value.ok PAY after no | ''
          LAX input { n: int = 1 } fail no: "no" if input.n > 3 PAY after no                          | ''
          """)
  void shouldWarnOfConditionsThatLackTheirValue(String steps, String expected) {
    assertEquals(expected, warnings(steps));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET PAY after get if get.status == "failed"                                         | R531 pay
          fail no: "no" PAY after no task next: x.y after pay                                 | R531 pay
          EITHER fail no: "no" if a.signal == "rejected" PAY after no if a.signal == "rejected" | R531 pay
          EITHER switch s: a.signal { case "aproved" { PAY task next: x.y } }                 | R531 pay
          wait a: signal("s") with { timeout: SHORT } while { wait p: 4d wait q: 4d after p PAY after q } | R531 q
          defaults { deadline: 1d } wait p: 3d wait q: 1d after p                             | R531 p
          wait a: signal("paid") while { PAY undo { task u: x.z } }                           | R532 a
          wait a: signal("paid") with { undo_on: ["paid"] } while { PAY undo { task u: x.z } } | ''
          wait a: signal("s") with { timeout: 7d } while { wait p: 4d if input.x wait q: 4d after p } | ''
          GET PAY after get if false task other: x.y if ON                                    | ''
          GET on failure { PAY if get.status == "failed" }                                    | ''
          GET foreach each: get in input.items { PAY if get.status == "failed" }              | ''
          task a: x.y { b: b.result } task b: x.y { a: a.result } if a.status == "failed"     | ''
          """)
  void shouldWarnOfStepsThatNeverRun(String steps, String expected) {
    assertEquals(expected, warnings(steps));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EITHER ~// intended: R528 both answers are booked~ PAY after a         | ''
          ~// intended: R529, R528~ EITHER PAY after a                           | ''
          EITHER ~// intended: R529~ PAY after a                                 | R528 pay
          EITHER ~// intended: R528~ PAY after a task next: x.y after a          | R528 next
          wait grace: 10d ~// intended: R529~ PAY                                | ''
          GET switch s: 1 { case 2 { task b: x.y } else { ~// intended: R531~ PAY if get.status == "failed" } } | ''
          wait a: signal("s") while { wait gap: 1s ~// intended: R529~ PAY }     | ''
          GET on failure { foreach f: n in [1] { task b: x.y ~// intended: R531~ PAY if b.status == "failed" } } | ''
          """)
  void shouldAcceptAMarkAsIntended(String steps, String expected) {
    assertEquals(expected, warnings(steps));
  }

  @Test
  void shouldSuggestOnlyStepsOfTheSameList() {
    // given
    String text = "workflow w { switch s: input.n { case 1 { fail no: \"no\" } } task t: x.y }";

    // when
    List<Diagnostic> found = Checker.check(read("a.distric", text), Sources.of("a.distric"));

    // then
    assertEquals("add 'after s' to 't'", found.getFirst().hint().replaceAll("\\..*", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          GET NO PAY after get                                     | write 'after get, no' in 'pay'.
          GET NO task hold: x.y after get PAY after hold           | ends the workflow; so does 'pay':
          wait w: 1d PAY task b: x.y task c: x.y task d: x.y       | without it; so do 'b' and 'c':
          LAX GET with { optional: true } NO PAY after no              | begin its condition with 'get.status == "failed" or'
          LAX GET with { optional: true } NO PAY after no              | a default with '??' for which 'no' ends the workflow
          """)
  void shouldSayWhatToWrite(String steps, String expected) {
    FlowWarnings.Warning warning = found(steps).getFirst();

    String text = warning.message() + ": " + warning.hint();

    assertTrue(text.contains(expected), text);
  }

  @Test
  void shouldAcceptAMarkInYaml() {
    // given
    String text =
        """
        workflows:
          - id: w
            tasks:
              # intended: R529
              - {id: grace, wait: {for: 10d}}
              - {id: pay, task: x.y}
        """;

    // when
    Model marked = read("a.yaml", text);
    Model plain = read("a.yaml", text.replace("intended", "see"));

    // then
    assertEquals(List.of(), Checker.check(marked, Sources.of("a.yaml")));
    assertEquals(
        List.of(
            "add 'after grace' to 'pay'. If this is intended, write the comment 'intended: R529'"
                + " above 'grace'"),
        Checker.check(plain, Sources.of("a.yaml")).stream().map(Diagnostic::hint).toList());
  }

  /** Returns the code of each warning, with the step at which it is. */
  private static String warnings(String steps) {
    return found(steps).stream()
        .map(it -> it.code().code() + " " + it.hint().replaceAll(".* above '(.*)'", "$1"))
        .collect(Collectors.joining(", "));
  }

  private static List<FlowWarnings.Warning> found(String steps) {
    String text =
        ("workflow w { " + steps + " }\n")
            .replace('~', '\n')
            .replace("LAX", "defaults { strict_values: false }")
            .replace("COOL", "wait a: signal(\"cancel\") with { timeout: 1h, optional: true }")
            .replace("LATE", "EITHER with { timeout: 1d, optional: true }")
            .replace("EITHER", "wait a: signal(\"approved\", \"rejected\")")
            .replace("DECIDE", "task d: decision.evaluate { decision: \"gaps\", inputs: { n: 1 } }")
            .replace("GET", "task get: http.get { url: \"https://a.example\" }")
            .replace("NO", "fail no: \"no\" after get if get.result.n > 80")
            .replace("TELL", "task tell: x.y after a")
            .replace("PAY", "task pay: x.y");
    Model model = read("a.distric", text + DECISIONS);
    return new FlowWarnings(model).of(model.workflows().getFirst());
  }

  static Model read(String name, String text) {
    ReadResult read = new SourceReader().read(new SourceText(name, text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
