package io.distric.dsl.chart;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link FlowChart}. Other nodes name it by its position in the chart.
 *
 * @param label the id of a step; for the other kinds, a text for people
 * @param after the positions of the nodes from which an edge leads here
 * @param parent the id of the loop or {@code while} block that contains the node, or null
 * @param within the position of the label of the innermost branch that contains the node, or null
 * @param detail what a step does, for people; null for the other kinds
 * @param optional whether the workflow goes on if the step fails
 */
public record ChartNode(
    Kind kind,
    String label,
    List<Integer> after,
    @Nullable String parent,
    @Nullable Integer within,
    @Nullable String detail,
    boolean optional) {

  public ChartNode {
    after = List.copyOf(after);
  }

  /** The constructs that a chart shows. */
  public enum Kind {
    STEP,
    IF,
    /** One of the ways out of an {@code if}, a switch, a wait or a task. */
    BRANCH,
    /** A time-out after which the workflow goes on. */
    TIMEOUT,
    /** A time-out that fails its wait, or an attempt of its task. */
    DEADLINE,
    /** The label between a task and its undo. */
    UNDO,
    /** The beginning or the end of a block {@code parallel}. */
    PARALLEL,
    COMMIT,
    ON_FAILURE,
    END;

    /** Returns the kind as the API names it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
