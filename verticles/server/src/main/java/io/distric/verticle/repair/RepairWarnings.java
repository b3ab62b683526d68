package io.distric.verticle.repair;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Retry.Repair;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.outcome.MoveEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells an operator what an instance lacks after a repair or a restart. Thread-safe.
 *
 * @param catalog returns the current workflows
 */
public record RepairWarnings(Supplier<List<Workflow>> catalog) {

  /** Finds the parts of a result that expressions read, and that a repaired step lacks. */
  public Optional<MoveEffect> ofRepair(InstanceRecord instance, Repair repair) {
    // A place such as each[3].hotel.charge leads through loops and child workflows.
    List<String> ids = List.of(repair.step().replaceAll("\\[\\w+]", "").split("\\.", -1));
    Optional<Workflow> named = workflow(instance.workflow());
    for (String id : ids.subList(0, ids.size() - 1)) {
      if (named.flatMap(it -> step(it, id)).orElse(null) instanceof Step.Child child) {
        named = workflow(child.workflow());
      }
    }
    return named.stream()
        .flatMap(it -> withChildren(it).stream())
        .filter(it -> step(it, ids.getLast()).isPresent())
        .findFirst()
        .flatMap(owner -> missing(owner, ids.getLast(), repair))
        .map(text -> new MoveEffect(MoveEffect.Kind.UNFIT, repair.step(), text));
  }

  private static Optional<String> missing(Workflow workflow, String step, Repair repair) {
    List<String> paths = new MissingParts(step, repair.result()).in(workflow);
    String lack =
        repair.result() == null
            ? "a skipped step has no result"
            : "the supplied result is incomplete";
    return paths.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s: the current version of workflow '%s' reads %s"
                .formatted(lack, workflow.id(), String.join(", ", paths)));
  }

  /** Warns if signals have completed waits of an instance that starts again. */
  public Optional<String> ofRestart(InstanceRecord ended) {
    List<String> signals =
        ended.tasks().stream()
            .filter(task -> task.type().equals("wait") && task.status() == Status.COMPLETED)
            .filter(task -> task.worker() != null)
            .map(task -> signalOf(ended.workflow(), task.step()))
            .distinct()
            .toList();
    return signals.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the new instance does not get the signals that the old one has received; send those"
                + " again that still apply: "
                + String.join(", ", signals));
  }

  private String signalOf(String workflow, String id) {
    Step step = workflow(workflow).flatMap(it -> step(it, id)).orElse(null);
    return step instanceof Step.Wait wait && !wait.signals().isEmpty()
        ? "'" + String.join("' or '", wait.signals()) + "'"
        : "the signal for step '" + id + "'";
  }

  private List<Workflow> withChildren(Workflow first) {
    List<Workflow> all = new ArrayList<>(List.of(first));
    for (int i = 0; i < all.size(); i++) {
      all.get(i).allSteps().stream()
          .flatMap(
              step ->
                  step instanceof Step.Child child
                      ? workflow(child.workflow()).stream()
                      : Stream.empty())
          .filter(child -> all.stream().noneMatch(known -> known.id().equals(child.id())))
          .forEach(all::add);
    }
    return all;
  }

  private Optional<Workflow> workflow(String id) {
    return catalog.get().stream().filter(it -> it.id().equals(id)).findFirst();
  }

  private static Optional<Step> step(Workflow workflow, String id) {
    return workflow.allSteps().stream().filter(it -> it.id().equals(id)).findFirst();
  }
}
