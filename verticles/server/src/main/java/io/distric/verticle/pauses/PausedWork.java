package io.distric.verticle.pauses;

import io.distric.api.ProblemCode;
import io.distric.catalog.tasks.KnownType;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.Pauses;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pauses, resumes and lists task types, connections, schedules and workflows. Thread-safe.
 *
 * @param catalog returns the items of the active catalog
 */
record PausedWork(
    PartitionGateway gateway,
    InstanceQueries queries,
    Supplier<Model> catalog,
    TaskTypes taskTypes) {

  /**
   * Pauses some work in all partitions. Refuses an unknown name, except that of a task type, which
   * a worker may offer later.
   *
   * @param warnings gets a warning about an unknown task type
   */
  Changed<Pause> pause(Pause.Target target, String reason, String who, Consumer<String> warnings) {
    Set<String> known = names(target.kind());
    if (!known.contains(target.name())) {
      String hint =
          Suggestion.nearest(target.name(), known)
              .map(it -> "; did you mean '" + it + "'?")
              .orElse("");
      if (target.kind() != Pause.Kind.TASK_TYPE) {
        throw new RefusedException(
            ProblemCode.ITEM_NOT_FOUND.problem(
                "cannot pause " + target.text() + ": the catalog does not have it" + hint));
      }
      warnings.accept(target.text() + " is paused, but no workflow or worker has this type" + hint);
    }
    String position = gateway.submitToAll(new Command.PauseWork(target, reason, who));
    // Another operator can have ended the pause already.
    return new Changed<>(find(target).orElseThrow(() -> notPaused(target)), position);
  }

  private Set<String> names(Pause.Kind kind) {
    Model model = catalog.get();
    Stream<String> names =
        switch (kind) {
          case TASK_TYPE ->
              Stream.concat(taskTypes.known().stream().map(KnownType::type), usedTypes(model));
          case CONNECTION -> model.connections().stream().map(Configured::name);
          case SCHEDULE -> model.schedules().stream().map(Schedule::id);
          // The instances of a deleted workflow go on.
          case WORKFLOW ->
              Stream.concat(
                  model.workflows().stream().map(Workflow::id), queries.counts().keySet().stream());
          case INSTANCE -> throw new IllegalArgumentException("Instances pauses single instances");
        };
    return new TreeSet<>(names.toList());
  }

  private static Stream<String> usedTypes(Model model) {
    return model.workflows().stream()
        .flatMap(workflow -> workflow.allSteps().stream())
        .flatMap(
            step ->
                step instanceof Step.Task task
                    ? Stream.concat(
                        Stream.of(task.type()), task.undo().stream().map(it -> it.type()))
                    : Stream.empty());
  }

  /** Ends a pause in all partitions, and returns it. */
  Changed<Pause> resume(Pause.Target target) throws IOException {
    Pause pause = gateway.confirmed(() -> find(target).orElseThrow(() -> notPaused(target)));
    return new Changed<>(pause, gateway.submitToAll(new Command.ResumeWork(target)));
  }

  private static RefusedException notPaused(Pause.Target target) {
    return new RefusedException(
        ProblemCode.NOT_PAUSED.problem(
            target.text() + " is not paused; 'distric pause list' shows the pauses"));
  }

  /** Returns a pause that at least one partition has. */
  Optional<Pause> find(Pause.Target target) {
    return queries.pauses().stream()
        .flatMap(it -> Stream.ofNullable(it.named().get(target)))
        .findFirst();
  }

  /** Returns false if a pause or resume has reached only some partitions. */
  boolean isComplete(Pause.Target target) {
    return target.kind() == Pause.Kind.INSTANCE
        || queries.pauses().stream().allMatch(it -> it.named().containsKey(target));
  }

  /**
   * Lists the pauses in the order of their targets.
   *
   * @param kind null: all kinds
   * @param after the last target of the previous page, or null
   */
  List<Pause> list(Pause.@Nullable Kind kind, Pause.@Nullable Target after, int limit) {
    TreeMap<Pause.Target, Pause> found = new TreeMap<>();
    String lastId = after != null && after.kind() == Pause.Kind.INSTANCE ? after.name() : "";
    for (Pauses partition : queries.pauses()) {
      partition.named().forEach(found::putIfAbsent);
      partition.ofInstances().tailMap(lastId, false).values().stream()
          .limit(limit)
          .forEach(pause -> found.put(pause.target(), pause));
    }
    return (after == null ? found : found.tailMap(after, false))
        .values().stream()
            .filter(pause -> kind == null || pause.target().kind() == kind)
            .limit(limit)
            .toList();
  }

  /** Returns the number of open instances that wait for the end of a pause. */
  long waitingInstances() {
    return queries.pauses().stream().mapToLong(Pauses::waitingInstances).sum();
  }
}
