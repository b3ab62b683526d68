package io.distric.dsl.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The ways in which workflows can end. Confined to the thread of its search.
 *
 * @param rows sorted
 * @param gaps the workflows that were not explored completely
 * @param stories number of disturbed stories that were played
 * @param replay finds the stories that have the words of the example of an older row
 */
public record OutcomeTable(
    List<Row> rows,
    SortedMap<String, Gap> gaps,
    int stories,
    Function<String, List<Replay>> replay) {

  /** Explains the rows to a reader who has not read the manual. */
  public static final List<String> LEGEND =
      List.of(
          "Each row is one way in which a workflow can end. Could your business live with each"
              + " one?",
          "  completed        the case is closed, and no operator looks at it",
          "  compensated      the same, after a failure and its undos",
          "  cancelled        the same, after a cancellation",
          "  failed           the case is a dead letter: an operator sees its effects, and decides",
          "  at, by           the step, the rule or the client that has ended it on purpose",
          "  because          the accident that has ended it",
          "  received         the signals that the case has taken",
          "  in effect        the tasks that were done and not undone",
          "  perhaps          tasks whose effects may stay, in only some stories of the row",
          "  (some)           in only some elements or rounds of a loop",
          "  went on without  optional steps that have failed, in a loop at least once",
          "  not used         signals that the case has not taken: an operator gets each one",
          "  trouble          the kinds of things that a dead letter leaves wrong",
          "  undone           the dead letter has undone these tasks, and others are in effect",
          "  the same key     the same id of a case, such as an order number",
          "Below each row is the shortest of the stories that lead to it.");

  static final String EXAMPLE = "Example: ";
  static final String STEPS = "Steps: ";

  /** The reason why the rows of a workflow may not be the right ones. */
  public enum Gap {
    FAILING_TEST("one of its tests fails"),
    LIMIT("the search has reached --stories; raise it");

    private final String words;

    Gap(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }

  /**
   * An outcome, and the shortest story that leads to it.
   *
   * @param story its disturbances, or the name of its test
   * @param steps what the instance has done in it; can be empty
   * @param test prints a test that plays the story, and expects the outcome
   */
  public record Row(Outcome outcome, String story, String steps, Supplier<String> test) {

    /** Returns the lines that explain the row. */
    public List<String> comments() {
      return steps.isEmpty() ? List.of(EXAMPLE + story) : List.of(EXAMPLE + story, STEPS + steps);
    }
  }

  /**
   * A story, which the examples of several tests can describe in the same words.
   *
   * @param lead number of its steps before its disturbance shows
   */
  public record Replay(Row row, int lead) {

    /** Tells whether older steps take the same way to the disturbance. */
    boolean follows(String older) {
      int common = commonSteps(older, row.steps);
      List<String> old = split(older);
      // A step that has failed then may succeed today.
      return old.isEmpty()
          || common >= lead
          || (common < old.size()
              && old.get(common).startsWith(split(row.steps).get(common) + " "));
    }
  }

  public OutcomeTable {
    rows = List.copyOf(rows);
    gaps = Collections.unmodifiableSortedMap(new TreeMap<>(gaps));
  }

  /** Returns false if each workflow has a gap, so that an update has nothing to write. */
  public boolean canUpdate() {
    return gaps.isEmpty() || rows.stream().anyMatch(it -> !gaps.containsKey(it.outcome.workflow()));
  }

  /** Returns the legend and the numbered rows. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(LEGEND);
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      if (i == 0 || !rows.get(i - 1).outcome.workflow().equals(row.outcome.workflow())) {
        lines.add("");
      }
      lines.add("%3d  %s".formatted(i + 1, row.outcome.text()));
      row.comments().forEach(it -> lines.add("         " + it));
    }
    gaps.forEach(
        (workflow, gap) ->
            lines.add("The rows of '%s' may be wrong: %s.".formatted(workflow, gap.words)));
    return lines;
  }

  /** Counts the steps with which two stories both begin. */
  static int commonSteps(String one, String other) {
    List<String> steps = split(one);
    int first = Arrays.mismatch(steps.toArray(), split(other).toArray());
    return first < 0 ? steps.size() : first;
  }

  private static List<String> split(String steps) {
    return steps.isEmpty() ? List.of() : List.of(steps.split(", ", -1));
  }

  /** Names of tests and fields can contain line breaks. */
  static String oneLine(String text) {
    return text.replaceAll("(?U)[\\s\\p{Cntrl}]+", " ").strip();
  }
}
