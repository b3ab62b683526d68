package io.distric.workflow.state;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A plan that is built when it is first needed. Snapshots do not say whether it exists. Any thread,
 * because the one that writes a snapshot reads instances from the disk.
 */
final class PlanOnDemand {

  private final Supplier<DefinitionTable.Use> build;
  private DefinitionTable.@Nullable Use built;

  PlanOnDemand(Supplier<DefinitionTable.Use> build) {
    this.build = build;
  }

  synchronized DefinitionTable.Use get() {
    if (built == null) {
      built = build.get();
    }
    return built;
  }
}
