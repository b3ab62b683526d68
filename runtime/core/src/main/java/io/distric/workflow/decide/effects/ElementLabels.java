package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.ReadParts;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.steps.NestedRuns;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the idempotency keys in a {@code foreach} stable when a retry or a move computes another
 * list. The keys of an element contain its label, see {@link NestedRuns#labels}. An element of the
 * first list keeps its old position as label, and a new one gets a hash, which it keeps in later
 * lists. Only the parts that expressions read are compared.
 *
 * <p>An element that has changed is recognized by a field that identifies the elements. Its label
 * also has the first element as JSON, after a space, so that each task can compare its own input.
 */
public final class ElementLabels {

  /** Maximum number of fields that are tried as the one that identifies the elements. */
  private static final int FIELDS_MAX = 32;

  private ElementLabels() {}

  /** Returns null if it cannot tell which elements have run before. */
  public static @Nullable ChunkedList<String> of(
      InstanceDraft instance, PlanNode node, List<Value> list) {
    PlanNode.Foreach loop = (PlanNode.Foreach) node.work();
    WorkflowPlan.Body body = loop.body().body;
    Map<String, byte[]> recorded = recorded(instance, node);
    if (body == null || (recorded.isEmpty() && !instance.header().history.hasChanges())) {
      return ChunkedList.empty();
    }
    ReadParts parts = loop.reads().variable(body.item());
    List<Value> elements = compared(parts, list);
    List<Value> computed = compared(parts, firstList(instance, loop));
    List<Value> known = compared(parts, list(instance, recorded));
    boolean complete = !recorded.isEmpty() && !EarlierRuns.lackKeys(instance, node);
    if (!complete
        && !IntStream.range(0, known.size()).allMatch(i -> fits(known.get(i), computed, i))) {
      return null;
    }
    List<Value> first = new ArrayList<>(complete ? known : computed);
    int numbered = first.size();
    List<String> names =
        new ArrayList<>(IntStream.range(0, numbered).mapToObj(Integer::toString).toList());
    if (complete && instance.has(EngineFeature.COUNTED_KEYS)) {
      Map<String, byte[]> later = new TreeMap<>(recorded);
      later.keySet().removeIf(label -> !isHash(label));
      names.addAll(later.keySet());
      first.addAll(
          compared(parts, later.values().stream().map(instance.language()::parse).toList()));
    }
    int[] numbers = equalElements(first, elements, complete);
    if (!addChangedElements(first, elements, numbers) && numbered < first.size()) {
      var _ = addChangedElements(first.subList(0, numbered), elements, numbers);
    }
    Set<String> taken = new TreeSet<>();
    Arrays.stream(numbers).filter(it -> it >= numbered).forEach(it -> taken.add(names.get(it)));
    Map<String, Integer> copies = new LinkedHashMap<>();
    List<@Nullable String> labels = new ArrayList<>();
    for (int i = 0; i < numbers.length; i++) {
      String own = Integer.toString(i);
      String label;
      if (numbers[i] < 0) {
        label = newLabel(IdempotencyKeys.hash(instance, elements.get(i)), copies, taken);
        // An element of the first list that has sent nothing keeps its number.
        boolean unused =
            complete
                && fits(elements.get(i), computed, i)
                && !recorded.containsKey(label)
                && !recorded.containsKey(own);
        label = unused ? own : label;
      } else {
        label = names.get(numbers[i]) + change(instance, first.get(numbers[i]), elements.get(i));
      }
      labels.add(label.equals(own) ? null : label);
    }
    return ChunkedList.of(labels);
  }

  private static String newLabel(String hash, Map<String, Integer> copies, Set<String> taken) {
    String label;
    do {
      label = hash + "-" + copies.merge(hash, 1, Integer::sum);
    } while (taken.contains(label));
    return label;
  }

  private static boolean isHash(String label) {
    return label.indexOf('-') >= 0;
  }

  /** Returns the end of the label of an element that was another one before. */
  private static String change(InstanceDraft instance, Value before, Value element) {
    return before.equals(element)
        ? ""
        : NestedRuns.LABEL_SEPARATOR
            + new String(instance.language().print(before), StandardCharsets.UTF_8);
  }

  private static boolean fits(Value element, List<Value> list, int position) {
    return element == Value.Missing.MISSING
        || (position < list.size() && list.get(position).equals(element));
  }

  /** Returns the elements of earlier runs that the record has, by their labels. */
  private static Map<String, byte[]> recorded(InstanceDraft instance, PlanNode node) {
    Map<String, byte[]> elements = EarlierRuns.elements(instance, node);
    EffectRecord record = instance.effects();
    for (EndedRun run : record == null ? List.<EndedRun>of() : record.ended().list()) {
      if (run.place().step().equals(node.id()) && run.input() != null) {
        elements.put(run.place().label(), run.input());
      }
    }
    return elements;
  }

  /** Returns the recorded elements with a number as label, and missing values between them. */
  private static List<Value> list(InstanceDraft instance, Map<String, byte[]> recorded) {
    List<Value> list = new ArrayList<>();
    recorded.forEach(
        (label, element) -> {
          if (!isHash(label)) {
            int number = Integer.parseInt(label);
            list.addAll(
                Collections.nCopies(Math.max(0, number + 1 - list.size()), Value.Missing.MISSING));
            list.set(number, instance.language().parse(element));
          }
        });
    return list;
  }

  private static List<Value> firstList(InstanceDraft instance, PlanNode.Foreach loop) {
    return loop.in().evaluate(IdempotencyKeys.firstRun(instance)) instanceof Value.Items(var items)
        ? items
        : List.of();
  }

  /** If no expression reads the elements, only their number matters. */
  private static List<Value> compared(ReadParts parts, List<Value> elements) {
    return elements.stream()
        .map(
            element ->
                parts.paths().isEmpty() && element != Value.Missing.MISSING
                    ? Value.Null.NULL
                    : parts.keep(element))
        .toList();
  }

  /**
   * Returns for each element the number of an equal one in the first list, or -1.
   *
   * @param hasGaps whether the first list lacks elements. Among equal ones, the position decides
   */
  private static int[] equalElements(List<Value> first, List<Value> elements, boolean hasGaps) {
    IntPredicate stays =
        i ->
            hasGaps
                && i < first.size()
                && i < elements.size()
                && first.get(i).equals(elements.get(i));
    Map<Value, ArrayDeque<Integer>> unused = new LinkedHashMap<>();
    IntStream.range(0, first.size())
        .filter(stays.negate())
        .forEach(i -> unused.computeIfAbsent(first.get(i), _ -> new ArrayDeque<>(1)).add(i));
    int[] numbers = new int[elements.size()];
    for (int i = 0; i < numbers.length; i++) {
      ArrayDeque<Integer> known = stays.test(i) ? null : unused.get(elements.get(i));
      int other = known == null || known.isEmpty() ? -1 : known.remove();
      numbers[i] = stays.test(i) ? i : other;
    }
    return numbers;
  }

  /**
   * Uses the first field that is unique in each list, and has a value that both lists contain.
   * Returns whether there is one.
   */
  private static boolean addChangedElements(
      List<Value> first, List<Value> elements, int[] numbers) {
    Value sample =
        first.stream()
            .filter(it -> it != Value.Missing.MISSING)
            .findFirst()
            .orElse(Value.Null.NULL);
    if (!(sample instanceof Value.Fields(var fields))) {
      return false;
    }
    BitSet used = new BitSet();
    Arrays.stream(numbers).filter(number -> number >= 0).forEach(used::set);
    for (String field : fields.keySet().stream().limit(FIELDS_MAX).toList()) {
      Map<Value, Integer> before = positions(first, field);
      Map<Value, Integer> now = positions(elements, field);
      if (now.keySet().stream().anyMatch(before::containsKey)) {
        now.forEach(
            (value, position) -> {
              Integer number = before.get(value);
              if (number != null && !used.get(number)) {
                numbers[position] = number;
              }
            });
        return true;
      }
    }
    return false;
  }

  /** Returns the positions of elements by a field; none if the field does not identify them all. */
  private static Map<Value, Integer> positions(List<Value> elements, String field) {
    Map<Value, Integer> positions = new LinkedHashMap<>();
    for (int i = 0; i < elements.size(); i++) {
      Value element = elements.get(i);
      Value value = element instanceof Value.Fields(var fields) ? fields.get(field) : null;
      if (element != Value.Missing.MISSING && (value == null || positions.put(value, i) != null)) {
        return new LinkedHashMap<>();
      }
    }
    return positions;
  }
}
