package io.distric.dsl.editor.assist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Workspace;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Completion, hovers and the outline for {@code steps} and {@code message}. */
final class OrderedStepsTest {

  private static final String TEXT =
      """
      message Placed match message.kind == 1 { id: string }
      table texts key message live
      workflow w {
        key message.id with { once: 1d }
        steps {
          switch a: 1 { case 1 { task b: x.y } }
          if not b.result.ok {
            wait c: signal("go") with { timeout: 1h } on timeout {
              task d: x.y on refusal { continue }
              continue
            }
          } else if b.result.late {
            fail e: "late" with { message: "too late" }
          } else {
            foreach f: item in [1] with { parallel: 2 } { task g: x.y }
          }
          commit
          parallel {
            task h: x.y
            steps {
              task i: x.y { v: b.result }
            }
          }
        }
        on failure {
          if error.code == "late" { task j: x.y }
        }
      }
      """;

  @Test
  void shouldListTheNamedStepsInTheOutline() {
    // when
    List<Symbol> symbols = new Document(TEXT).symbols();

    // then
    assertEquals(List.of("Placed", "texts", "w"), symbols.stream().map(Symbol::name).toList());
    assertEquals(
        List.of("a b c d e f item g h i j".split(" ")),
        symbols.getLast().parts().stream().map(Symbol::name).toList());
  }

  @Test
  void shouldProposeEachWordAtItsPlace() {
    // given
    Pattern words =
        Pattern.compile(
            "\\b(steps|if|else|not|on|timeout|continue|commit|parallel|with|once|task|wait|result|error)\\b");

    // when
    List<String> missing =
        words
            .matcher(TEXT)
            .results()
            .filter(it -> !labelsAt(it.end()).contains(it.group()))
            .map(it -> TEXT.substring(it.start() - 20, it.end()))
            .toList();

    // then
    assertEquals(List.of(), missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          |                                                   ; steps task  ; if commit
          steps { task a: t } |                               ; on output   ; task steps
          steps { task a: t | }                               ; if undo on  ; after continue else
          steps { task a: t on | }                            ; refusal     ; timeout
          steps { wait a: signal("s") on | }                  ; timeout     ; refusal
          steps { task a: t on refusal { | } }                ; continue    ; compensate
          steps { task a: t on refusal { task b: t { v: | } } task c: t } ; a ; b c
          steps { if true {} else {} | }                      ; if task     ; else
          steps { wait a: signal("s") on timeout { | } }      ; finish      ; compensate
          steps { task a: t } on failure { task b: t | }      ; parallel    ; after finish commit
          steps { task a: t  if | { task b: t } task c: t }   ; a input     ; b c
          steps { task a: t  if a.result { task b: t { v: | } } task c: t } ; a ; b c
          steps { parallel { task a: t steps { task b: t task c: t { v: | } } } } ; b ; a c
          key 1 with { | } steps {}                           ; once on_running ; timeout
          key 1 with { on_running: | } steps {}               ; skip        ; postpone
          """)
  void shouldProposeOnlyWhatFits(String body, String wanted, String unwanted) {
    // when
    Set<String> labels = new Draft("workflow w { " + body + " }").labels();

    // then
    assertTrue(labels.containsAll(List.of(wanted.split(" "))), labels::toString);
    assertEquals(List.of(), Stream.of(unwanted.split(" ")).filter(labels::contains).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "message Placed, refuses each message",
    "Placed, message Placed {",
    "message:, error of a `fail`",
    "once, Skips each further start",
    "steps, written order",
    "if not, first block",
    "b.result.ok, task `b`",
    "on timeout, does not arrive",
    "on refusal, says no",
    "refusal {, says no",
    "continue, behind the wait",
    "commit, no return",
    "parallel {, at once",
    "parallel:, Maximum number",
  })
  void shouldExplainAWordByItsPlace(String place, String expected) {
    // given
    Workspace workspace = new Workspace(Map.of("a", new Document(TEXT)), Map.of(), List.of());

    // when
    String shown = Hovers.at(workspace, "a", TEXT.indexOf(place)).orElseThrow().markdown();

    // then
    assertTrue(shown.contains(expected), shown);
  }

  private static Set<String> labelsAt(int offset) {
    return new Draft(new StringBuilder(TEXT).insert(offset, '|').toString()).labels();
  }
}
