package io.distric.workflow.endings;

import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A step in one element or round of each loop around it; or such an element or round itself. */
final class Place {

  final Step step;

  /** The id and the indexes, as in {@code pay[1]}. Loops of one element add no index. */
  final String name;

  final @Nullable Place outer;
  final List<Place> inner = new ArrayList<>();

  private final int position;
  private final int depth;

  Place(Step main) {
    this(main, "", null, 0);
  }

  private Place(Step step, String indexes, @Nullable Place outer, int position) {
    this.step = step;
    this.name = step.id() + indexes;
    this.outer = outer;
    this.position = position;
    this.depth = outer == null ? 0 : outer.depth + 1;
    if (step.isLoop()) {
      for (int i = 0; i < step.number(); i++) {
        String index = step.number() == 1 ? "" : "[" + i + "]";
        inner.add(new Place(Step.of(Kind.STEPS, step.steps()), indexes + index, this, i));
      }
    } else {
      step.steps().forEach(it -> inner.add(new Place(it, indexes, this, inner.size())));
    }
  }

  boolean is(Kind kind) {
    return step.kind() == kind;
  }

  boolean has(Trait trait) {
    return step.has(trait);
  }

  /** Returns this place and all inside it, in the written order. */
  List<Place> all() {
    List<Place> all = new ArrayList<>(List.of(this));
    inner.forEach(it -> all.addAll(it.all()));
    return all;
  }

  /** Returns this place and all around it, the innermost first. */
  Stream<Place> outwards() {
    return Stream.iterate(this, Place::parent).limit(depth + 1);
  }

  /** Returns whether this place or one around it passes a test. */
  boolean isIn(Predicate<Place> test) {
    return test.test(this) || (outer != null && outer.isIn(test));
  }

  boolean contains(Place other) {
    return other.isIn(this::equals);
  }

  Place parent() {
    return Objects.requireNonNull(outer);
  }

  /** Returns this place if it is a workflow, and else the nearest one around it. */
  Place workflow() {
    return is(Kind.WORKFLOW) ? this : parent().workflow();
  }

  /** Returns whether this is an element or a round. */
  boolean isElement() {
    return outer != null && outer.step.isLoop();
  }

  boolean isHandler() {
    return isIn(it -> it.is(Kind.ON_FAILURE));
  }

  @Nullable Place next() {
    return outer == null || position + 1 == outer.inner.size()
        ? null
        : outer.inner.get(position + 1);
  }

  /** Returns whether another place can begin only after this one has ended. */
  boolean isBefore(Place other) {
    Place fork = fork(other);
    if (fork.equals(this) || fork.equals(other)) {
      return fork.equals(this) && !equals(other) && is(Kind.TASK);
    }
    return !fork.is(Kind.PARALLEL)
        && !fork.has(Trait.PARALLEL)
        && at(fork.depth + 1).position < other.at(fork.depth + 1).position;
  }

  /** Returns the innermost place that contains this one and another. */
  Place fork(Place other) {
    Place mine = at(Math.min(depth, other.depth));
    Place theirs = other.at(mine.depth);
    while (!mine.equals(theirs)) {
      mine = mine.parent();
      theirs = theirs.parent();
    }
    return mine;
  }

  private Place at(int level) {
    return depth == level ? this : parent().at(level);
  }

  @Override
  public String toString() {
    return isElement() ? parent().name + " element " + position : name;
  }
}
