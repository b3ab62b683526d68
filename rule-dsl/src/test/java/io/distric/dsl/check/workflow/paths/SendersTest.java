package io.distric.dsl.check.workflow.paths;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.RepeatedChecker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SendersTest {

  private static final String WORKFLOW = " workflow f { input { n: int } steps { WAIT } } ";
  private static final String SCHEMA = " schema S match type == \"s\" { type: string n: int } ";
  private static final String GUARD = " rule g { on S priority 1 when not is_valid() stop } ";
  private static final String RULE = " rule r { on S run f { n: n } } ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule r { %s when is_valid() run f { n: n } } | '' | on S
          rule r { on S when is_valid() %s n > 1 run f { n: n } } | or | and
          rule r { on S %s signal f.paid with { key: n } } | '' | except "invalid" not is_valid()
          rule r { on S %s cancel f with { key: n } } | '' | let fine = is_valid() when fine
          rule g { on S priority %s when not is_valid() stop } rule r { on S priority 2 run f { n: n } } | 1 | 3
          rule g { on S priority 1 when not is_valid() %s n > 9 stop } rule r { on S run f { n: n } } | and | or
          %s M match type == "m" { type: string n: int } rule r { on M run f { n: n } } | schema | message
          """)
  void shouldDemandCheckedMessages(String rules, String wrong, String right) {
    Checked.only("R484", Severity.ERROR, SCHEMA + WORKFLOW + rules.formatted(wrong));
    assertEquals(
        List.of(),
        Checker.check(Checked.model(SCHEMA + WORKFLOW + rules.formatted(right)), Checked.FILE));
  }

  @Test
  void shouldPrintADeclarationThatMendsTheRule() {
    // given
    String rule =
        WORKFLOW
            + "rule r { %s when type == \"order_placed\" and total > 0 and (user.vip ?? false) run"
            + " f { n: pieces } }~";
    String message =
        "message OrderPlaced match type == \"order_placed\" { type: string total: decimal user?: {"
            + " vip?: boolean } pieces: int }";

    // when
    Diagnostic found = Checked.only("R484", Severity.ERROR, rule.formatted(""));

    // then
    assertEquals("write 'on OrderPlaced' in the rule, and declare: " + message, found.hint());
    assertEquals(List.of(), Checked.diagnostics(rule.formatted("on OrderPlaced") + message));
  }

  @Test
  void shouldRefuseAWorkflowThatArrivesAfterItsRule() {
    assertEquals(
        List.of("R484"),
        codesOfChange(Checked.model(SCHEMA + RULE), Checked.model(SCHEMA + RULE + WORKFLOW)));
  }

  @Test
  void shouldRefuseTheRemovalOfTheRuleThatStopsInvalidMessages() {
    Model guarded = Checked.model(SCHEMA + WORKFLOW + GUARD + RULE);

    assertEquals(
        List.of("R484"), codesOfChange(guarded, guarded.withRules(guarded.rules().subList(1, 2))));
  }

  private static List<String> codesOfChange(Model before, Model after) {
    RepeatedChecker checker = new RepeatedChecker(Dialects.NONE);
    Sources stored = (_, _) -> Optional.empty();
    assertEquals(
        List.of(), checker.check(before.withRules(RulesById.of(before.rules())), stored, Set.of()));
    return checker.check(after.withRules(RulesById.of(after.rules())), stored, Set.of()).stream()
        .map(Diagnostic::code)
        .toList();
  }
}
