package io.distric.dsl.check;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.rule.ChangedRules;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.task.TaskDescription;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks successive versions of a catalog and returns the same diagnostics as {@link Checker}, but
 * faster if the rules are {@link io.distric.dsl.ast.RulesById}. Then a rule is not checked again if
 * the same object was in the last version without errors, and the schemas, constants, lists,
 * tables, macros, chains and workflows are unchanged. The exception are rules in the given files:
 * their warnings are reported each time. Can be called on any thread.
 */
public final class RepeatedChecker {

  private final Dialects dialects;

  /** The last model without errors. */
  private volatile @Nullable Known known;

  /**
   * A model without errors.
   *
   * @param setters its rules that set a field
   * @param withoutWarnings whether no rule has a warning
   */
  private record Known(Model model, List<Rule> setters, boolean withoutWarnings) {}

  /** Creates a checker for rules that may use the given dialects. */
  public RepeatedChecker(Dialects dialects) {
    this.dialects = dialects;
  }

  /**
   * Checks a model. Each diagnostic names the file that {@code sources} returns for its part.
   *
   * @param rulesInFiles ids of all rules for which {@code sources} returns a file
   */
  public List<Diagnostic> check(Model model, Sources sources, Set<String> rulesInFiles) {
    return check(model, sources, rulesInFiles, List.of());
  }

  /**
   * Checks a model, and also how its workflows read the results of users' tasks.
   *
   * @param tasks the task types that workers have described
   */
  public List<Diagnostic> check(
      Model model, Sources sources, Set<String> rulesInFiles, List<TaskDescription> tasks) {
    Known last = known;
    // In other lists, a new rule can have the id of an unchanged one. Then both need a check,
    // because the result contains the warnings of both.
    Known before =
        last != null && model.rules() instanceof RulesById && sharesAll(last.model, model)
            ? last
            : null;
    ChangedRules fresh =
        before == null ? ChangedRules.all(model) : since(before, model.rules(), rulesInFiles);
    List<Diagnostic> found = Checker.check(model, fresh, sources, dialects, tasks);
    if (found.stream().noneMatch(RepeatedChecker::stopsTheCheck)) {
      boolean all = fresh.rules().size() == model.rules().size();
      boolean othersQuiet = all || before != null && before.withoutWarnings;
      // Warnings are only reported for rules in files, so rules without a file may have some.
      boolean quiet =
          found.isEmpty()
              && fresh.rules().stream().allMatch(rule -> rulesInFiles.contains(rule.id()));
      known = new Known(model, fresh.setters(), othersQuiet && quiet);
    }
    return found;
  }

  private static boolean stopsTheCheck(Diagnostic fault) {
    return fault.severity() == Severity.ERROR
        && !fault.code().equals(DiagnosticCode.WRONG_RESULTS.code());
  }

  private static ChangedRules since(Known before, List<Rule> rules, Set<String> rulesInFiles) {
    ChangedRules fresh = ChangedRules.since(before.model.rules(), before.setters, rules);
    return before.withoutWarnings ? fresh : fresh.with(rulesInFiles, rules);
  }

  private static boolean sharesAll(Model one, Model other) {
    return one.schemas().equals(other.schemas())
        && one.constants().equals(other.constants())
        && one.lists().equals(other.lists())
        && one.tables().equals(other.tables())
        && one.macros().equals(other.macros())
        && one.configured().equals(other.configured())
        && one.decisions().equals(other.decisions())
        && one.models().equals(other.models())
        && one.workflows().equals(other.workflows())
        && one.chains().equals(other.chains());
  }
}
