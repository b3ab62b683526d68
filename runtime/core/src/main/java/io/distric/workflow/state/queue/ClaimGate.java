package io.distric.workflow.state.queue;

import io.distric.workflow.state.collections.SortedTree;
import io.distric.workflow.state.instance.KeyClaims;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps ready tasks out of their lanes while the keys that they need are taken, see {@link
 * KeyClaims}. Of the tasks with the same needs, it lets in the oldest ones, as many as could start.
 * So tasks that wait for a key cost the others nothing. Confined to the apply thread.
 */
final class ClaimGate {

  /** The lanes behind the gate. */
  interface Lanes {
    void enter(ReadyQueue.Place place, WaitingTask task);

    void leave(ReadyQueue.Place place);
  }

  private final Lanes lanes;

  /** The order of both maps must not matter, because it can differ between replicas. */
  private final Map<ReadyQueue.Place, Line> lines = new LinkedHashMap<>();

  private final Map<Long, Set<Line>> byKey = new LinkedHashMap<>();
  private SortedTree<Long, Integer> claims = new SortedTree<>();

  /** The tasks with the same place. All that are inside are older than those outside. */
  private static final class Line {
    final ReadyQueue.Place place;
    final TreeSet<WaitingTask> inside = new TreeSet<>(WaitingTask.OLDEST_FIRST);
    final TreeSet<WaitingTask> outside = new TreeSet<>(WaitingTask.OLDEST_FIRST);

    Line(ReadyQueue.Place place) {
      this.place = place;
    }
  }

  ClaimGate(Lanes lanes) {
    this.lanes = lanes;
  }

  /** Returns the number of claims of each key that has any. */
  SortedTree<Long, Integer> claims() {
    return claims;
  }

  void add(ReadyQueue.Place place, WaitingTask task) {
    Line line = lines.computeIfAbsent(place, this::open);
    if (!line.inside.isEmpty() && WaitingTask.OLDEST_FIRST.compare(task, line.inside.last()) < 0) {
      letIn(line, task);
    } else {
      line.outside.add(task);
    }
    balance(line);
  }

  void remove(ReadyQueue.Place place, WaitingTask task) {
    Line line = Objects.requireNonNull(lines.get(place));
    if (line.inside.remove(task)) {
      lanes.leave(place);
    } else {
      line.outside.remove(task);
    }
    balance(line);
    if (line.inside.isEmpty() && line.outside.isEmpty()) {
      close(line);
    }
  }

  /** Adds a claim to each key, or with -1 removes one. */
  void claim(List<Long> keys, int change) {
    for (Long key : keys) {
      int count = Objects.requireNonNullElse(claims.get(key), 0) + change;
      claims = claims.with(key, count == 0 ? null : count);
    }
    for (Long key : keys) {
      byKey.getOrDefault(key, Collections.emptySortedSet()).forEach(this::balance);
    }
  }

  private void balance(Line line) {
    int room = Integer.MAX_VALUE;
    for (KeyClaims.Need need : line.place.needs()) {
      room = Math.min(room, need.room(claims));
    }
    while (line.inside.size() > room) {
      WaitingTask youngest = line.inside.removeLast();
      line.outside.add(youngest.copy());
      youngest.isRetracted = true;
      lanes.leave(line.place);
    }
    while (line.inside.size() < room && !line.outside.isEmpty()) {
      letIn(line, line.outside.removeFirst());
    }
  }

  private void letIn(Line line, WaitingTask task) {
    line.inside.add(task);
    lanes.enter(line.place, task);
  }

  private Line open(ReadyQueue.Place place) {
    Line line = new Line(place);
    for (KeyClaims.Need need : place.needs()) {
      byKey.computeIfAbsent(need.key(), _ -> new LinkedHashSet<>(2)).add(line);
    }
    return line;
  }

  private void close(Line line) {
    lines.remove(line.place);
    for (KeyClaims.Need need : line.place.needs()) {
      byKey.computeIfPresent(
          need.key(), (_, others) -> others.remove(line) && others.isEmpty() ? null : others);
    }
  }
}
