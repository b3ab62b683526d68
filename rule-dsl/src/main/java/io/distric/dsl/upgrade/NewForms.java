package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schedule;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what a node at engine level 12 cannot read or does not honour. A catalog stores such a form
 * only when its upgrade is finished.
 */
public final class NewForms {

  private NewForms() {}

  /** Returns a phrase for each new form in a declaration of a model, such as "raw(…)". */
  public static List<String> in(Object declaration, Model model) {
    List<String> forms = new ArrayList<>();
    // Functions.

    // Options of waits.

    // Clauses of messages and rules.

    // Options of workflows and schedules.
    if (declaration instanceof Schedule it && it.options().find(Schedule.DAYS).isPresent()) {
      forms.add("the option days");
    }

    // Columns of tables.

    return forms;
  }
}
