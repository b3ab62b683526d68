package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Model;
import java.util.ArrayList;
import java.util.List;

/** Lists what the declarations of a catalog do differently from engine level 13 on. */
public final class BehaviourChanges {

  private BehaviourChanges() {}

  /** Returns the changes of a model that can be compiled. It can have mistakes. */
  public static List<BehaviourChange> in(Model model) {
    List<BehaviourChange> changes = new ArrayList<>();
    // Values in requests.
    changes.addAll(EscapedValues.in(model));

    // Approvals and guards.
    changes.addAll(ApprovalChanges.in(model));

    // Messages and rules.
    changes.addAll(MessageChanges.in(model));

    // Options of workflows.
    changes.addAll(WorkflowDefaults.in(model));

    // Schedules and times.

    // SQL.
    changes.addAll(SqlChanges.in(model));

    // Tables.

    // Arithmetic.
    changes.addAll(CalculationChanges.in(model));

    return changes;
  }
}
