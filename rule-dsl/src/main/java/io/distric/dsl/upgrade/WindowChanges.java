package io.distric.dsl.upgrade;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.window.WindowPeriod;
import java.util.List;

/** Lists the sliding windows, which keep their messages for one more time bucket. */
final class WindowChanges {

  private WindowChanges() {}

  static List<BehaviourChange> in(Model model) {
    return model.windows().stream()
        .map(WindowDefinition::of)
        .filter(it -> it.period().orElse(null) instanceof WindowPeriod.Sliding)
        .map(
            it ->
                new BehaviourChange(
                    DeclarationKind.WINDOW,
                    it.name(),
                    "a message counts for the whole length, and up to a sixtieth longer",
                    "accept it: the window keeps its counts"))
        .toList();
  }
}
