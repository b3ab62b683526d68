package io.distric.workflow.state.views;

import io.distric.api.InstanceFilter;
import io.distric.codec.JsonText;
import io.distric.command.Starter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.value.Json;
import io.distric.workflow.plan.AnswerRule;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.RoundSenders;
import io.distric.workflow.state.instance.WaitIds;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the signals for which the steps of an instance wait, without its nested instances. */
public final class AwaitedSignals {

  private AwaitedSignals() {}

  private record Awaited(String name, PlanNode step, AnswerRule rule, TaskState task) {
    Stream<String> names() {
      return rule.isApproval() ? Stream.of(name, InstanceFilter.APPROVAL) : Stream.of(name);
    }
  }

  /**
   * Returns the names in the order of the steps, with {@link InstanceFilter#APPROVAL} after each
   * approval.
   */
  public static List<String> names(InstanceState instance) {
    List<Awaited> all = of(instance);
    return all.isEmpty() ? List.of() : all.stream().flatMap(Awaited::names).toList();
  }

  /** Returns a JSON list with an object for each step and name; null if no step waits. */
  static @Nullable String toText(Lineage lineage, boolean withIds) {
    List<Awaited> all = of(lineage.instance());
    if (all.isEmpty()) {
      return null;
    }
    JsonText out = new JsonText(256).list();
    for (Awaited awaited : all) {
      out.object().name("name").text(awaited.name);
      out.name("task_definition_id").text(awaited.step.id());
      if (withIds) {
        out.name("wait_id").text(WaitIds.of(lineage.instance(), awaited.step.ordinal()));
      }
      if (awaited.task.shown() != null) {
        out.name("show").raw(awaited.task.shown());
      }
      out.name("roles").texts(awaited.rule.roles());
      writeGuards(out, lineage, awaited);
      out.name("payload").raw(Json.write(ModelPrinter.fields(awaited.rule.payload())));
      awaited.rule.fields().neededToReject().ifPresent(it -> out.name("rejection_needs").texts(it));
      out.name("since").time(awaited.task.startedAt());
      out.name("until")
          .timeOrNothing(awaited.task.mark() == Long.MAX_VALUE ? 0 : awaited.task.mark());
      out.endObject();
    }
    return out.endList().toString();
  }

  private static void writeGuards(JsonText out, Lineage lineage, Awaited awaited) {
    List<List<String>> allowed = lineage.signalRoles();
    if (!allowed.isEmpty()) {
      out.name("allow_signal").list();
      allowed.forEach(out::texts);
      out.endList();
    }
    if (awaited.rule.separate() || awaited.rule.separateInRound()) {
      InstanceState outermost = lineage.outermost();
      ApprovalHistory history = outermost.attempts.approvals();
      int ordinal = awaited.step.ordinal();
      Stream<String> answered =
          awaited.rule.separate()
              ? history.answeredOutside(lineage.place(ordinal))
              : Stream.concat(
                  history.suppliers(), RoundSenders.of(lineage, ordinal).names().stream());
      Stream<String> starter = Starter.all(outermost.header.fields).stream();
      out.name("separate_from").texts(Stream.concat(starter, answered).distinct().toList());
    } else if (awaited.rule.barsStarter()) {
      List<String> starters = Starter.all(lineage.outermost().header.fields);
      out.name("separate_from").texts(starters.stream().filter(Starter::isNamed).toList());
    }
  }

  private static List<Awaited> of(InstanceState instance) {
    List<Awaited> all = new ArrayList<>(0);
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task != null
          && task.stage() == TaskState.Stage.PAUSED
          && node.work() instanceof PlanNode.Wait wait) {
        wait.signals().forEach(name -> all.add(new Awaited(name, node, wait.rule(), task)));
      }
    }
    return all;
  }

  /** Returns whether an open instance, or one that it contains, waits for an approval. */
  public static boolean includesApproval(
      UUID id, Function<UUID, @Nullable InstanceState> instances) {
    InstanceState instance = instances.apply(id);
    if (instance == null) {
      return false;
    }
    for (TaskState task : instance.tasks) {
      NestedRuns runs = NestedRuns.of(task);
      if (runs != null && runs.open().stream().anyMatch(it -> includesApproval(it, instances))) {
        return true;
      }
    }
    return names(instance).contains(InstanceFilter.APPROVAL);
  }
}
