package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.ElementLabels;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepBudget;
import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.steps.NestedRuns;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the list of a {@code foreach} when the step starts. */
public final class LoopLists {

  /** Maximum number of elements in the list of a {@code foreach}. */
  public static final int ITEMS_MAX = 100_000;

  private static final String NO_LIST = "foreach_no_list";
  private static final String TOO_MANY = "foreach_too_long";
  private static final String OTHER_LIST = "foreach_other_list";

  /**
   * The progress with which a step begins.
   *
   * @param failure why the step has no list, or null
   */
  record Start(NestedRuns runs, Event.@Nullable Failure failure) {}

  private LoopLists() {}

  static Start of(InstanceDraft instance, PlanNode node, PlanNode.Foreach loop) {
    Value list = loop.in().evaluate(instance.scope());
    if (!(list instanceof Value.Items(var elements))) {
      return failed(
          node, NO_LIST, "needs a list, but the value after 'in' is " + described(instance, list));
    }
    if (elements.size() > ITEMS_MAX) {
      String size = "has a list with " + elements.size() + " elements";
      return failed(node, TOO_MANY, size + "; at most " + ITEMS_MAX + " are possible");
    }
    List<byte @Nullable []> json = json(instance, elements);
    ChunkedList<String> labels = ElementLabels.of(instance, node, elements);
    if (labels == null) {
      return failed(
          node,
          OTHER_LIST,
          "has another list than before, and the record has too few details of the earlier one to"
              + " keep the idempotency keys; check its effects, then skip the step or restart the"
              + " instance");
    }
    return new Start(NestedRuns.of(ChunkedList.of(json), labels), null);
  }

  private static Start failed(PlanNode node, String code, String why) {
    return new Start(NestedRuns.none(), new Event.Failure(code, "'" + node.id() + "' " + why));
  }

  private static List<byte @Nullable []> json(InstanceDraft instance, List<Value> elements) {
    List<byte @Nullable []> json = new ArrayList<>(elements.size());
    long bytes = 0;
    for (Value element : elements) {
      byte[] item = StepBudget.json(() -> instance.language().print(element));
      bytes += item.length;
      StepBudget.require(bytes);
      json.add(item);
    }
    instance.decision().growth.keep(instance, bytes + NestedRuns.ELEMENT_BYTES * json.size());
    return json;
  }

  private static String described(InstanceDraft instance, Value value) {
    return switch (value) {
      case Value.Missing _ -> "missing";
      case Value.Fields _ -> "an object";
      case Value.Text _ -> "a text";
      case Value _ -> new String(instance.language().print(value), StandardCharsets.UTF_8);
    };
  }
}
