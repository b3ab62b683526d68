package io.distric.dsl.ast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.diff.Change;
import io.distric.dsl.diff.ModelDiff;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads, prints and compares workflows with {@code steps}. */
final class ControlTest {

  private static final String ORDER =
      """
      message Placed match type == "placed" {
        id: string
      }

      workflow order {
        // One order for each id.
        key input.id with { once: 30d }
        // From top to bottom.
        steps {
          task quote: shop.quote
          task refusal: shop.ask undo { task back: shop.back } on refusal {
            // The second shop.
            task other: shop.ask { why: refusal.error.code }
            continue
          }
          if input.amount > 5000 {
            // A person decides.
            wait review: approval("reviewed") with { timeout: 1d } on timeout {
              continue
            }
          } else if input.amount > 100 {
            task score: shop.score
          }
          // Small orders.
          else {
            finish small: {}
          }
          parallel {
            task pack: shop.pack
            steps {
              task charge: bank.charge undo { task refund: bank.refund }
              workflow bill: billing
            }
          }
          commit
          repeat rounds: until rounds.round == 2 with { max: 2 } {
            wait shipping: signal("shipped") with { timeout: 3d } while {
              task track: shop.track
            } on timeout {
              fail lost: "lost"
            }
          }
          switch way: input.way {
            case "mail" {
              foreach each: item in input.items {
                task mail: shop.mail
              }
            }
            else {
              task call: shop.call
            }
          }
        }
        on failure {
          task note: shop.note
          if error.code == "lost" {
            task claim: shop.claim
          }
        }
      }
      """;

  @Test
  void shouldReadAnIfAsAStepOfItsOwn() {
    // when
    Model model = AllFormats.check(ORDER);

    // then
    Workflow order = model.workflows().getFirst();
    assertEquals(
        List.of("Task", "OnRefusal", "If", "Parallel", "Commit", "Repeat", "Switch"),
        order.body().stream().map(it -> it.getClass().getSimpleName()).toList());
    assertTrue(order.allSteps().stream().allMatch(it -> it.condition().isEmpty()));
    assertEquals(Optional.of(Duration.ofDays(30)), order.keyOptions().once());
    assertTrue(model.schemas().getFirst().isMessage());
  }

  @ParameterizedTest
  @EnumSource
  void shouldPrintWhatWasWritten(FileFormat format) {
    // when
    String converted = format.print(read(ORDER));

    // then
    assertEquals(ORDER, FileFormat.DSL.print(AllFormats.read(format, converted)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"message", "steps", "parallel", "continue", "commit", "timeout", "once"})
  void shouldKeepAKeywordValidAsAName(String word) {
    // given
    String text =
        """
        const c = @
        schema @ match @ == 1 { @ : string }
        rule @ { on @ when @ emit "a" except "b" @ reply { @ : @ } run @ { a: @ .a } }
        workflow @ { key @ task @ : @ {} foreach f: @ in @ { task t: @ after @ if @ } }
        workflow w { key @ steps { task @ : @ if @ { wait a: @ commit } } }
        """;

    // when
    Model model = AllFormats.check(text.replace("@", word));

    // then
    assertFalse(model.workflows().getFirst().isOrdered());
    assertEquals(2, model.workflows().getLast().body().size());
    String atLineStarts = text.replaceAll("(?<!schema|rule|workflow) @", "\n@");
    assertEquals(model, read(atLineStarts.replace("@", word)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          steps { task a: t  task b: t after a }              | has no 'after'
          steps { foreach f: i in x after a { task b: t } }   | has no 'after'
          steps { wait w: 1s while { task b: t {} after a } } | has no 'after'
          steps { task a: t } on failure { task b: t after a }| has no 'after'
          steps { task a: t if x  task b: t }                 | an 'if' needs a block
          steps { task a: t if x with { timeout: 1s } }       | an 'if' needs a block
          steps { switch s: x { case 1 { fail a: c if x } } } | an 'if' needs a block
          steps { foreach f: i in x if y { task b: t } }      | an 'if' needs a block
          steps { task a: t } on failure { task b: t if x }   | an 'if' needs a block
          task a: t  steps { task b: t }                      | 'task' is outside of the block
          steps { task b: t } task a: t                       | 'task' is outside of the block
          steps { task b: t } if x { task a: t }              | 'if' is outside of the block
          steps { task a: t } steps { task b: t }             | already has 'steps'
          on failure { task a: t } steps { task b: t }        | must follow the block
          on failure { if x { task a: t } } steps { commit }  | must follow the block
          steps { task a: t on failure { compensate } }       | must follow the block
          steps { wait a: 1s on failure { compensate } }      | must follow the block
          steps { if x {} else {} else if y {} }              | would never run
          steps { wait a: 1s on timout { continue } }         | expected 'timeout'
          steps { task a: t on timeout { continue } }         | at the end of a wait
          steps { wait a: 1s on refusal { continue } }        | at the end of a task
          steps { workflow a: w on refusal { continue } }     | cannot have 'on refusal'
          steps { task a: t undo { task b: t on refusal { continue } } } | an undo cannot have
          steps { task a: t on refusal { continue } undo { task b: t } } | a task has this order
          steps { task a: t on failure { compensate } }       | must follow the block
          task a: t on refusal { continue }                   | only a task inside the block
          steps { paralel { task a: t } }                     | did you mean
          steps { if x = 1 { task a: t } }                    | not a comparison operator
          steps { if x AND y { task a: t } }                  | not an operator
          steps { task a: t output { a: 1 } }                 | move it out of this block
          steps { if x { carry a: 1 then 2 } }                | only a repeat can carry
          wait a: 1s on timeout { continue }                  | only a wait inside the block
          task a: t if x { task b: t }                        | only a workflow with 'steps'
          task a: t on failure { if x { task b: t } }         | only a workflow with 'steps'
          steps { commit done }                               | 'commit' has no name
          key k with { once: 0s } steps {}                    | must be longer than 0
          key k with { on_running: skip } steps {}            | on_running of a key must be
          """)
  void shouldExplainAMistake(String body, String expected) {
    assertOneError("a.distric", "workflow w { " + body + " }", expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          steps: [{id: a, task: t, after: b}]       | has no key 'after'
          steps: [{id: a, task: t, if: x}]          | then: [STEP]
          steps: [], tasks: []                      | has both steps and tasks
          steps: [], on_failure: {tasks: []}        | has no key 'tasks'
          steps: [{if: x}]                          | needs the key 'then'
          steps: [{commit: false}]                  | can only be true
          steps: [commit]                           | {commit: true}
          steps: [], once: 1d                       | needs the key 'key'
          tasks: [{id: a, task: t, on_refusal: []}] | has no key 'on_refusal'
          steps: [{id: a, task: t, undo: {id: b, task: t, on_refusal: []}}] | has no key 'on_refusal'
          tasks: [{id: a, wait: {for: 1s}, on_timeout: []}] | has no key 'on_timeout'
          """)
  void shouldExplainAMistakeInYaml(String keys, String expected) {
    assertOneError("a.yaml", "workflows: [{id: w, " + keys + "}]", expected);
  }

  @Test
  void shouldLimitTheLevelsThatNeedNoFurtherBraces() {
    // given
    String chain = "workflow w { steps { if a {} %s } }";
    String timed =
        "workflow w { steps { wait a: 1s on timeout { %s } } }"
            .formatted("if a { continue } ".repeat(64));
    String yaml =
        "{id: w, steps: [{if: a, then: [], else_if: [%s]}]}"
            .formatted("{if: a, then: []}, ".repeat(64));
    String waits = "wait a: 1s on timeout { continue } ".repeat(100);

    // then
    assertEquals(
        List.of(), diagnostics("a.distric", chain.formatted("else if a {} ".repeat(63) + waits)));
    assertOneError("a.distric", chain.formatted("else if a {} ".repeat(64)), "deeper than 64");
    assertOneError("a.distric", timed, "deeper than 64");
    assertOneError("a.yaml", yaml, "deeper than 64");
  }

  @Test
  void shouldReportTheErrorOfEachStep() {
    // given
    String text =
        """
        workflow w {
          steps {
            task a: t after b
            task b: t if x
            task c: t
            task d: t after c
          }
          on failure { if x { task e: t } }
        }
        """;

    // when
    List<Diagnostic> found = diagnostics("a.distric", text);

    // then
    assertEquals(List.of(3, 4, 6), found.stream().map(it -> it.span().line()).toList());
  }

  @Test
  void shouldTellAnotherOrderFromAChangedStep() {
    // given
    Model before = read("workflow w { steps { task a: t  task b: t } }");
    Model swapped = read("workflow w { steps { task b: t  task a: t } }");

    // then
    assertEquals(List.of("steps"), changed(before, swapped));
    assertEquals(List.of("steps"), changed(read(ORDER), read(ORDER.replace("5000", "6000"))));
    assertEquals(List.of("steps.pack"), changed(read(ORDER), read(ORDER.replace(".pack", ".box"))));
    assertEquals(
        List.of("message"), changed(read(ORDER), read(ORDER.replace("message", "schema"))));
  }

  private static List<String> changed(Model before, Model after) {
    return ModelDiff.of(before, after).getFirst().clauses().stream()
        .map(Change.Clause::name)
        .toList();
  }

  private static void assertOneError(String file, String text, String expected) {
    List<Diagnostic> found = diagnostics(file, text);
    assertEquals(1, found.size(), found::toString);
    assertTrue(
        (found.getFirst().message() + found.getFirst().hint()).contains(expected), found::toString);
  }

  private static List<Diagnostic> diagnostics(String file, String text) {
    return new SourceReader().read(new SourceText(file, text)).diagnostics();
  }

  private static Model read(String text) {
    return AllFormats.read(FileFormat.DSL, text);
  }
}
