package io.distric.dsl.order;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link FlowChart}. Other nodes name it by its position in the chart.
 *
 * @param label the id of a step; for the other kinds, a text for people
 * @param after the positions of the nodes from which an edge leads here
 * @param parent the id of the loop or {@code while} block that contains the node, or null
 */
public record ChartNode(Kind kind, String label, List<Integer> after, @Nullable String parent) {

  public ChartNode {
    after = List.copyOf(after);
  }

  /** The constructs that a chart shows. */
  public enum Kind {
    STEP,
    IF,
    /** One of the ways out of an {@code if}, a switch or a wait. */
    BRANCH,
    TIMEOUT,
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
