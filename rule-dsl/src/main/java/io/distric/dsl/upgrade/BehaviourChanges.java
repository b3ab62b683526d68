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
    changes.addAll(EscapedValues.in(model));
    changes.addAll(HostChanges.in(model));
    changes.addAll(ApprovalChanges.in(model));
    changes.addAll(MessageChanges.in(model));
    changes.addAll(SignalChanges.in(model));
    changes.addAll(WindowChanges.in(model));
    changes.addAll(WorkflowDefaults.in(model));
    changes.addAll(EndingChanges.in(model));
    changes.addAll(SqlChanges.in(model));
    changes.addAll(CalculationChanges.in(model));
    return changes;
  }
}
