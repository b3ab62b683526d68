package io.distric.catalog.tasks;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.task.TaskDescription;
import io.distric.job.Jobs;
import io.distric.task.api.TaskPlugin;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the active workflows when workers report other parameters, and logs warnings. Workers
 * often connect after the catalog was applied, for example to a node with a watched folder.
 * Confined to its job.
 */
public final class TaskTypeWatch {

  private static final Logger LOG = LoggerFactory.getLogger(TaskTypeWatch.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int LOGGED_MAX = 20;

  private final TaskTypes types;
  private final Supplier<Model> active;

  private Set<TaskDescription> checked = Set.of();

  /** The types whose descriptions are new. It has no plugins, which {@code apply} has asked. */
  private record Changed(List<TaskDescription> described) implements TaskTypes {
    @Override
    public @Nullable TaskPlugin find(String type) {
      return null;
    }
  }

  /**
   * Creates a watch that has not started.
   *
   * @param active returns the active catalog
   */
  public TaskTypeWatch(TaskTypes types, Supplier<Model> active) {
    this.types = types;
    this.active = active;
  }

  public void start(Jobs jobs) {
    jobs.every(
        "catalog-task-types", PAUSE, () -> newWarnings().forEach(line -> LOG.warn("{}", line)));
  }

  /** Returns the first warnings about the types that have changed since the last call. */
  List<String> newWarnings() {
    List<TaskDescription> all = types.described();
    Changed changed = new Changed(all.stream().filter(task -> !checked.contains(task)).toList());
    List<Workflow> workflows = changed.described.isEmpty() ? List.of() : active.get().workflows();
    // After a start, workers can connect before the catalog is loaded.
    if (!workflows.isEmpty()) {
      checked = Set.copyOf(all);
    }
    return workflows.stream()
        .flatMap(workflow -> warnings(workflow, changed))
        .limit(LOGGED_MAX)
        .toList();
  }

  private static Stream<String> warnings(Workflow workflow, Changed changed) {
    return TaskChecker.checkDescribed(workflow, changed).stream()
        .filter(found -> found.code().equals(DiagnosticCode.BAD_PARAMETERS.code()))
        .map(
            found ->
                "Workflow '%s' does not fit the parameters that workers have reported: %s%s"
                    .formatted(
                        workflow.id(),
                        found.message(),
                        found.hint().isEmpty() ? "" : "; " + found.hint()));
  }
}
