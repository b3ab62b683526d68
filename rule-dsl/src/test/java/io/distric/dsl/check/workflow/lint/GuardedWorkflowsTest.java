package io.distric.dsl.check.workflow.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.upgrade.BehaviourChange;
import io.distric.dsl.upgrade.BehaviourChanges;
import io.distric.dsl.upgrade.NewForms;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GuardedWorkflowsTest {

  private static final String CATALOG =
      """
      endpoint e { verify stripe(secret("hook")) }
      macro signed = from_endpoint("e")
      message Plain match type == "plain" { n: int }
      message Signed match type == "signed" and from_endpoint("e") { n: int }
      workflow check { steps { ASK } }
      workflow pay { steps { workflow b: book } }
      workflow book { steps { task t: core.noop } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule r { when from_endpoint("e") and n > 1 run pay }                       | book pay
          rule r { when signed() run book }                                          | book
          macro a = b() macro b = not signed() rule r { when not a() run book }      | book
          message M match signed() { n: int } rule r { on M run book }               | book
          rule r { on Signed run book }                                              | book
          rule r { let good = from_role("bank") when good run book }                 | book
          rule g { on Plain priority 9 when not signed() stop } rule r { on Plain run book } | book
          rule r { when not signed() run book }                                      | ''
          rule r { when from_role("client") run book }                               | ''
          rule r { when n > 1 run book }                                             | ''
          workflow w { steps { ASK workflow p: pay } }                               | book pay
          workflow w { steps { if input.n > 1 { ASK } workflow p: book } }           | book
          workflow w { steps { foreach f: x in [1] { ASK } workflow p: book } }      | book
          workflow w { steps { ASK foreach f: x in [1] { workflow p: book } } }      | book
          workflow w { steps { workflow c: check workflow p: book } }                | book
          workflow w { steps { ASK workflow p: book with { detached: true } } }      | book
          workflow w { ASK workflow p: book after ok }                               | book
          workflow w { steps { workflow p: pay ASK } }                               | ''
          workflow w { steps { ASK workflow again: w with { detached: true } } }     | ''
          rule r { on Signed run w } workflow w { allow { start: [] } workflow p: book } | book
          rule r { on Signed run w } workflow w { allow { start: ["client"] } workflow p: book } | ''
          """)
  void shouldCloseTheWorkflowsBehindAGuard(String more, String closed) {
    Model model = read(CATALOG + more);

    for (Model form : List.of(model, model.withRules(RulesById.of(model.rules())))) {
      assertEquals(closed, String.join(" ", new TreeSet<>(GuardedWorkflows.of(form).keySet())));
    }
  }

  @Test
  void shouldListEachChangeUntilTheAuthorHasChosen() {
    // given
    String text =
        """
        workflow w { steps { wait ok: approval("ok") with { roles: ["a"] %s } workflow p: pay } }
        workflow pay { %s steps { task t: core.noop } }
        """;
    Model old = read(text.formatted("", ""));
    Model chosen = read(text.formatted(", separate: false", "allow { start: [\"client\"] }"));

    // when
    List<String> remedies = BehaviourChanges.in(old).stream().map(BehaviourChange::remedy).toList();

    // then
    assertEquals(3, remedies.size(), remedies::toString);
    assertTrue(remedies.contains("with { separate: false } at this wait"), remedies::toString);
    assertTrue(remedies.contains("allow { start: [\"client\"] }"), remedies::toString);
    assertEquals(
        List.of("the approval 'ok' refuses each payload"),
        BehaviourChanges.in(chosen).stream().map(BehaviourChange::change).toList());
    assertEquals(
        List.of("separate: false"),
        chosen.workflows().stream().flatMap(it -> NewForms.in(it, chosen).stream()).toList());
  }

  private static Model read(String text) {
    String whole = text.replace("ASK", "wait ok: approval(\"ok\") with { roles: [\"a\"] }");
    ReadResult read = new SourceReader().read(new SourceText("a.distric", whole));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
