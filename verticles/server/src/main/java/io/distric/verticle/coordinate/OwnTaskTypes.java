package io.distric.verticle.coordinate;

import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.command.TaskOwners;
import io.distric.dsl.ast.Step;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.workflow.state.EngineGauges;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps built-in tasks from running in place of users' task types with the same name, see {@link
 * TaskOwners}. Confined to the partition's context.
 */
final class OwnTaskTypes {

  private static final Logger LOG = LoggerFactory.getLogger(OwnTaskTypes.class);

  private final Workers workers;
  private final Supplier<Map<String, byte[]>> values;
  private final CatalogReference catalogs;
  private final List<String> released;
  private final Set<String> reported = new HashSet<>();
  private Set<String> withheld = Set.of();

  /**
   * Creates the guard of a partition.
   *
   * @param values the values in the replicated state of the partition
   * @param released types whose built-in task runs unless a connected worker replaces it
   */
  OwnTaskTypes(
      Workers workers,
      Supplier<Map<String, byte[]>> values,
      CatalogReference catalogs,
      List<String> released) {
    this.workers = workers;
    this.values = values;
    this.catalogs = catalogs;
    this.released = List.copyOf(released);
  }

  /**
   * Takes the slots from the built-in types that must not run in a state.
   *
   * @return whether a type has got its slots back
   */
  boolean withhold(EngineGauges state) {
    Map<String, byte[]> stored = values.get();
    Set<String> types = new HashSet<>();
    for (String type : TaskOwners.ALL) {
      // Unused slots of the coordinator would take a share of each entry from the workers.
      boolean needed = state.tasksByType().containsKey(type);
      if (needed ? !allows(type, state, stored) : !isReadyWithoutTasks(type, state, stored)) {
        types.add(type);
      }
    }
    if (types.equals(withheld)) {
      return false;
    }
    boolean gained = !types.containsAll(withheld);
    withheld = types;
    workers.withhold(types);
    return gained;
  }

  private static boolean isReadyWithoutTasks(
      String type, EngineGauges state, Map<String, byte[]> stored) {
    return !TaskDescriptions.runsOnCoordinators(type)
        && TaskOwners.allowsBuiltIn(type, state.level(), stored);
  }

  private boolean allows(String type, EngineGauges state, Map<String, byte[]> stored) {
    if (TaskOwners.isMarked(type, stored) && !released.contains(type) && reported.add(type)) {
      LOG.info(
          "Tasks of type '{}' run only on workers with their own code for it, because such a worker"
              + " or a workflow of an older release has used this name. To use the built-in task,"
              + " add the type to coordinate.builtInTasks",
          type);
    }
    return TaskOwners.allowsBuiltIn(type, state.level(), stored);
  }

  /** Returns the commands that bring the stored marks up to date. */
  List<Command> changes() {
    released.forEach(workers::forgetReplacement);
    Map<String, byte[]> stored = values.get();
    Set<String> own = new HashSet<>(workers.replacedTypes());
    boolean decides = TaskOwners.isUndecided(stored) && catalogs.isLoaded();
    if (decides) {
      typesOfCatalog().stream()
          .filter(TaskOwners.ALL::contains)
          .filter(type -> !released.contains(type) && TaskOwners.isUndecided(type, stored))
          .forEach(own::add);
    }
    List<Command> changes = new ArrayList<>();
    for (String type : TaskOwners.ALL) {
      boolean marked = TaskOwners.isMarked(type, stored);
      boolean wanted = own.contains(type) || (marked && !released.contains(type));
      if (marked != wanted) {
        changes.add(TaskOwners.mark(type, wanted));
      }
    }
    // An entry with marks can fail while the next one succeeds. So the marks are stored first.
    return decides && changes.isEmpty() ? TaskOwners.decided(stored) : changes;
  }

  private Set<String> typesOfCatalog() {
    Set<String> types = new HashSet<>();
    for (var workflow : catalogs.get().model().workflows()) {
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Task task) {
          types.add(task.type());
          task.undo().ifPresent(undo -> types.add(undo.type()));
        }
      }
    }
    return types;
  }
}
