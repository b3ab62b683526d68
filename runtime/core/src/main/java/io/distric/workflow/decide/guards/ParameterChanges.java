package io.distric.workflow.decide.guards;

import io.distric.workflow.decide.guards.ValueFlow.Part;
import io.distric.workflow.decide.guards.ValueFlow.Source;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the parameters of tasks that can get other values in a repair, a retry or a move. It
 * compares expressions, because most results that a later task reads do not exist yet. Used once.
 */
final class ParameterChanges {

  private final ValueFlow before;
  private final ValueFlow after;

  /** The values that can differ. */
  private final Set<String> changed;

  /** The same without the values that differ only by new steps, such as the result of a loop. */
  private final Set<String> altered;

  /**
   * The changed parameters of a task.
   *
   * @param onlyAddress whether nothing but its URL or its connection changes
   */
  record Change(SortedSet<String> names, boolean onlyAddress) {}

  /**
   * Follows changes within one version.
   *
   * @param replaced the values that get another content
   */
  ParameterChanges(ValueFlow flow, Collection<String> replaced) {
    this.before = flow;
    this.after = flow;
    this.changed = flow.dependents(replaced);
    this.altered = changed;
  }

  /**
   * Compares two versions.
   *
   * @param replaced the values that get another content in any case
   * @param unfinished the steps that have no result yet
   */
  ParameterChanges(
      ValueFlow before, ValueFlow after, Collection<String> replaced, Set<String> unfinished) {
    this.before = before;
    this.after = after;
    Set<String> first = new TreeSet<>(replaced);
    for (Source old : before.all()) {
      if ((old.node == null || unfinished.contains(old.key)) && differs(old)) {
        first.add(old.key);
      }
    }
    this.altered = after.dependents(first);
    after.all().stream().filter(it -> before.get(it.key) == null).forEach(it -> first.add(it.key));
    this.changed = after.dependents(first);
  }

  private boolean differs(Source old) {
    Source now = after.get(old.key);
    return now == null
        || Source.hash(old.data) != Source.hash(now.data)
        || old.condition.hash() != now.condition.hash();
  }

  /** Returns whether a value can differ for another reason than a new step. */
  boolean affects(String value) {
    return altered.contains(value);
  }

  /** Returns the change of a task. It has no names if one of the versions lacks the task. */
  Change of(String task) {
    Source old = before.get(task);
    Source now = after.get(task);
    if (old == null || now == null) {
      return new Change(new TreeSet<>(), true);
    }
    SortedSet<String> names = names(old.data, now.data);
    boolean onlyAddress = names.isEmpty();
    names.addAll(names(old.address, now.address));
    return new Change(names, onlyAddress);
  }

  private SortedSet<String> names(SortedMap<String, Part> old, SortedMap<String, Part> now) {
    SortedSet<String> names = new TreeSet<>(old.keySet());
    names.addAll(now.keySet());
    names.removeIf(
        name -> {
          Part first = old.get(name);
          Part second = now.get(name);
          return first != null
              && second != null
              && first.hash() == second.hash()
              && Collections.disjoint(second.reads(), changed);
        });
    return names;
  }
}
