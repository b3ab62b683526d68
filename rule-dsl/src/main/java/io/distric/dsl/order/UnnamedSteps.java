package io.distric.dsl.order;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link Unnamed} steps of a workflow. Immutable.
 *
 * <p>Their ids change with their text, so named steps identify them in another version. These
 * <i>anchors</i> are the steps inside an {@code if}, the wait or task of a handler, and the steps
 * before a {@code commit}.
 */
public final class UnnamedSteps {

  /** The ids of the named steps, in written order. */
  private final List<String> names = new ArrayList<>();

  private final Map<String, Integer> positions = new HashMap<>();
  private final Map<String, Part> parts = new LinkedHashMap<>();
  private final Map<String, Step> handlers = new HashMap<>();

  /** Finds them in a result of {@link GraphForm#of}. */
  public UnnamedSteps(Workflow graph) {
    add(graph.steps());
    graph.onFailure().ifPresent(failure -> add(failure.steps()));
  }

  private void add(List<Step> steps) {
    for (Step step : steps) {
      int first = names.size();
      Optional<Unnamed> kind = Unnamed.of(step);
      if (kind.isEmpty()) {
        positions.put(step.id(), first);
        names.add(step.id());
      }
      step.inside().forEach(this::add);
      kind.ifPresent(it -> parts.put(step.id(), part(it, (Step.Switch) step, first)));
    }
  }

  private Part part(Unnamed kind, Step.Switch step, int first) {
    return switch (kind) {
      case IF -> new Part(kind, step, first, names.size());
      case COMMIT -> new Part(kind, step, 0, first);
      case TIMEOUT, REFUSAL -> {
        handlers.put(step.after().getFirst(), step);
        int owner = names.lastIndexOf(step.after().getFirst());
        yield new Part(kind, step, owner, owner + 1);
      }
    };
  }

  /** Returns the unnamed step with an id. */
  public Optional<Part> find(String id) {
    return Optional.ofNullable(parts.get(id));
  }

  /**
   * Returns the switch with the {@code on timeout} of a wait, or the {@code on refusal} of a task.
   */
  public Optional<Step> handler(String owner) {
    return Optional.ofNullable(handlers.get(owner));
  }

  /** An unnamed step. */
  public final class Part {
    private final Unnamed kind;
    private final String id;
    private final Expr condition;
    private final int from;
    private final int to;

    private Part(Unnamed kind, Step.Switch step, int from, int to) {
      this.kind = kind;
      this.id = step.id();
      this.condition = step.on();
      this.from = from;
      this.to = to;
    }

    public Unnamed kind() {
      return kind;
    }

    /**
     * Returns the id of the wait of an {@code on timeout}, or the task of an {@code on refusal}.
     */
    public String ownerId() {
      return names.get(from);
    }

    /**
     * Returns the id of this step in another version. Each must be the best match of the other, so
     * two steps never get the same counterpart.
     */
    public Optional<String> idIn(UnnamedSteps version) {
      return bestIn(version)
          .filter(other -> other.bestIn(all()).filter(this::equals).isPresent())
          .map(other -> other.id);
    }

    private Optional<Part> bestIn(UnnamedSteps version) {
      return version.parts.values().stream()
          .filter(this::canBecome)
          .min(
              Comparator.comparing((Part other) -> !condition.equals(other.condition))
                  .thenComparingLong(this::distance)
                  .thenComparing(other -> !id.equals(other.id)));
    }

    /** An {@code if} can change its condition or its extent, but not both. */
    private boolean canBecome(Part other) {
      if (kind != other.kind) {
        return false;
      }
      if (kind == Unnamed.COMMIT) {
        return distance(other) == 0;
      }
      return other.anchors().anyMatch(this::hasAnchor)
          && (condition.equals(other.condition) || distance(other) == 0);
    }

    /** Counts the steps that both versions have, but that are anchors in only one of them. */
    private long distance(Part other) {
      return lostIn(other) + other.lostIn(this);
    }

    private long lostIn(Part other) {
      return anchors()
          .filter(it -> other.all().positions.containsKey(it) && !other.hasAnchor(it))
          .count();
    }

    private Stream<String> anchors() {
      return names.subList(from, to).stream();
    }

    private boolean hasAnchor(String name) {
      int position = positions.getOrDefault(name, -1);
      return from <= position && position < to;
    }

    /** Returns all unnamed steps of its workflow. */
    public UnnamedSteps all() {
      return UnnamedSteps.this;
    }
  }
}
