package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.tree.DeclarationTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds what a node at engine level 12 cannot read or does not honour. A catalog stores such a form
 * only when its upgrade is finished.
 */
public final class NewForms {

  private static final Set<String> FUNCTIONS =
      Set.of("raw", "format_number", "format_time", "pad_left", "pad_right");

  private NewForms() {}

  /** Returns a phrase for each new form in a declaration of a model, such as "raw(…)". */
  public static List<String> in(Object declaration, Model model) {
    List<String> forms = new ArrayList<>();
    DeclarationTree.expressions(declaration).stream()
        .flatMap(whole -> Calls.in(whole).stream())
        .map(Expr.Call::function)
        .filter(FUNCTIONS::contains)
        .filter(name -> model.macros().stream().noneMatch(it -> it.name().equals(name)))
        .distinct()
        .forEach(name -> forms.add(name + "(…)"));

    if (declaration instanceof Workflow workflow) {
      workflow.allSteps().forEach(step -> addOf(step, forms));
    }

    if (declaration instanceof Rule rule
        && Effect.parts(rule.effects()).stream().anyMatch(NewForms::drops)) {
      forms.add("the option drop");
    }

    if (declaration instanceof Schedule it && it.options().find(Schedule.DAYS).isPresent()) {
      forms.add("the option days");
    }

    if (declaration instanceof Configured it && EndpointSettings.hasNoId(it)) {
      forms.add("id false");
    }

    if (declaration instanceof Table table && !table.columns().isEmpty()) {
      forms.add("the types of columns");
    }
    if (declaration instanceof Decision decision
        && decision.columns().stream().anyMatch(it -> !it.notation().isEmpty())) {
      forms.add("the notation of a column");
    }

    return forms;
  }

  private static boolean drops(Effect action) {
    return (action instanceof Effect.Signal signal && signal.drop())
        || (action instanceof Effect.Cancel cancel && cancel.drop());
  }

  private static void addOf(Step step, List<String> forms) {
    if (step instanceof Step.Wait wait && wait.answer().admitsStarter()) {
      forms.add("separate: false");
    }
    if (step instanceof Step.Fail failure && failure.escalates()) {
      forms.add("escalate");
    }
    if (step instanceof Step.Task task && task.hasEmptyUndo()) {
      forms.add("undo {}");
    }
    if (step instanceof Step.Task task && task.options().find(Options.REFUSALS).isPresent()) {
      forms.add("the option refusals");
    }
  }
}
