package io.distric.workflow.state.instance;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.steps.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An instance with the instances that contain it. Guards treat them as one instance. Immutable.
 *
 * @param instances the instance first, the outermost one last
 */
public record Lineage(List<InstanceState> instances) {

  public Lineage {
    instances = List.copyOf(instances);
  }

  /**
   * Finds the instances that contain an instance.
   *
   * @param open returns the open instance with an id, or null
   */
  public static Lineage of(InstanceState instance, Function<UUID, @Nullable InstanceState> open) {
    List<InstanceState> all = new ArrayList<>(1);
    InstanceState next = instance;
    while (next != null) {
      all.add(next);
      Nesting nesting = next.header.nesting;
      next = nesting == null ? null : open.apply(nesting.outer());
    }
    return new Lineage(all);
  }

  public InstanceState instance() {
    return instances.getFirst();
  }

  public InstanceState outermost() {
    return instances.getLast();
  }

  /** Names a step of the instance. Each element and round of a loop has its own steps. */
  public String place(int ordinal) {
    StringBuilder place = new StringBuilder();
    InstanceHeader header = instance().header;
    place.append(Protection.key(header.plan.workflow, header.plan.node(ordinal).id()));
    for (InstanceState each : instances) {
      Nesting nesting = each.header.nesting;
      if (nesting != null) {
        place.append('\n').append(nesting.step());
      }
    }
    return place.toString();
  }

  /** Returns a step of the instance, and for each instance around it the step that contains it. */
  public List<PlanNode> steps(int ordinal) {
    List<PlanNode> steps = new ArrayList<>(instances.size());
    int next = ordinal;
    for (InstanceState each : instances) {
      steps.add(each.header.plan.node(next));
      next = each.header.nesting == null ? -1 : each.header.nesting.ordinal();
    }
    return steps;
  }

  /** Returns the lists {@code allow.signal} of all these instances. */
  public List<List<String>> signalRoles() {
    return instances.stream()
        .flatMap(each -> each.header.plan.source.allow().signal().stream())
        .distinct()
        .toList();
  }
}
