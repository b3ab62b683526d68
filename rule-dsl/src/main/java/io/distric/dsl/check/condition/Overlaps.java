package io.distric.dsl.check.condition;

import io.distric.dsl.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides items into small groups, so that any two whose conditions can be true together share a
 * group. This saves comparing all pairs. Each step divides a group by the values or the ranges of
 * the subject that leaves the fewest pairs.
 *
 * @param when the condition of an item
 * @param matters whether a group needs a closer look
 */
public record Overlaps<T>(Function<T, Conjunction> when, Predicate<List<T>> matters) {

  private static final int UNDIVIDED_MAX = 8;

  /** An item with more values for a subject counts as one without a test of it. */
  private static final int VALUES_MAX = 200;

  /**
   * A way to divide a group.
   *
   * @param isPlaced whether an item is in some parts; the other items belong to each part
   * @param pairs twice the number of pairs that remain
   */
  private record Division<T>(List<List<T>> parts, Predicate<T> isPlaced, double pairs) {}

  public void forEachGroup(List<T> items, Consumer<List<T>> action) {
    // A group is built when its turn comes, because all of them together can be large.
    Deque<Stream<T>> open = new ArrayDeque<>();
    open.push(items.stream());
    while (!open.isEmpty()) {
      List<T> group = open.pop().toList();
      if (!matters.test(group)) {
        continue;
      }
      Division<T> best = group.size() > UNDIVIDED_MAX ? best(group) : null;
      if (best == null) {
        action.accept(group);
      } else {
        List<T> rest = group.stream().filter(best.isPlaced().negate()).toList();
        best.parts().forEach(part -> open.push(Stream.concat(part.stream(), rest.stream())));
      }
    }
  }

  private @Nullable Division<T> best(List<T> group) {
    Map<String, List<T>> bySubject = new TreeMap<>();
    for (T item : group) {
      for (String subject : when.apply(item).domains().keySet()) {
        bySubject.computeIfAbsent(subject, _ -> new ArrayList<>()).add(item);
      }
    }
    int size = group.size();
    return bySubject.entrySet().stream()
        .flatMap(
            it ->
                Stream.of(
                    byValue(it.getKey(), it.getValue(), size),
                    byRange(it.getKey(), it.getValue(), size)))
        .filter(it -> it.parts().size() > 1 && it.pairs() < (double) size * size)
        .min(Comparator.comparingDouble(Division::pairs))
        .orElse(null);
  }

  private Division<T> byValue(String subject, List<T> items, int size) {
    Map<Value, List<T>> parts = new LinkedHashMap<>();
    for (T item : items) {
      values(item, subject)
          .forEach(it -> parts.computeIfAbsent(it, _ -> new ArrayList<>()).add(item));
    }
    // The order of a set differs between runs.
    List<List<T>> sorted =
        parts.entrySet().stream()
            .sorted(Comparator.comparingInt(it -> it.getKey().hashCode()))
            .map(Map.Entry::getValue)
            .toList();
    return division(sorted, it -> !values(it, subject).isEmpty(), items, size);
  }

  private Set<Value> values(T item, String subject) {
    Domain domain = when.apply(item).domains().get(subject);
    Set<Value> values = domain == null ? null : domain.allowed();
    return values == null || values.size() > VALUES_MAX ? Set.of() : values;
  }

  /** Divides the items at each number that lies between their ranges. */
  private Division<T> byRange(String subject, List<T> items, int size) {
    List<Map.Entry<Domain.Range, T>> ranges = new ArrayList<>();
    for (T item : items) {
      Domain.Range range = range(item, subject);
      if (range != null) {
        ranges.add(Map.entry(range, item));
      }
    }
    ranges.sort(Map.Entry.comparingByKey(Domain.Range.BY_LOW));
    List<List<T>> parts = new ArrayList<>();
    Domain.Range furthest = null;
    for (Map.Entry<Domain.Range, T> next : ranges) {
      if (furthest == null || furthest.endsBefore(next.getKey())) {
        parts.add(new ArrayList<>());
      }
      parts.getLast().add(next.getValue());
      if (furthest == null || next.getKey().endsAfter(furthest)) {
        furthest = next.getKey();
      }
    }
    return division(parts, it -> range(it, subject) != null, items, size);
  }

  private Domain.@Nullable Range range(T item, String subject) {
    Domain domain = when.apply(item).domains().get(subject);
    return domain == null ? null : domain.range();
  }

  private Division<T> division(
      List<List<T>> parts, Predicate<T> isPlaced, List<T> items, int size) {
    long rest = size - items.stream().filter(isPlaced).count();
    return new Division<>(
        parts,
        isPlaced,
        parts.stream().mapToDouble(it -> Math.pow((double) it.size() + rest, 2)).sum());
  }
}
