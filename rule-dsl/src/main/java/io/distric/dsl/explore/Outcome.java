package io.distric.dsl.explore;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One way in which a workflow can end: a row of the table. It has no times, parameters or error
 * codes, so many stories have the same outcome.
 *
 * @param facts for each label the names, in the written order of the steps
 */
public record Outcome(String workflow, Ending ending, Map<Label, List<String>> facts) {

  /** Good endings come first, and among equal endings those with fewer flaws and signals. */
  static final Comparator<Outcome> ORDER =
      Comparator.comparing(Outcome::workflow)
          .thenComparing(Outcome::ending)
          .thenComparingInt(it -> it.names(Label.SKIPPED).size())
          .thenComparingInt(it -> it.names(Label.RECEIVED).size())
          .thenComparing(Outcome::text);

  static final String SOME = " (some)";
  static final String TWICE = " (twice)";

  /** Characters that separate the parts of the table. */
  private static final Pattern SPECIAL = Pattern.compile("[^\\p{L}\\p{N}_./-]");

  /** The second cell of a row. */
  public enum Ending {
    COMPLETED("completed"),
    /** The status is compensated or cancelled. */
    CALLED_OFF("called off"),
    WAITS_FOR_EVER("waits for ever"),
    /** The instance is a dead letter without a standing effect. */
    NEEDS_AN_OPERATOR("needs an operator"),
    /** The instance is a dead letter with standing effects. */
    HALF_DONE("needs an operator, half done"),
    /** The instance is a dead letter, because an undo has failed. */
    UNDO_FAILED("needs an operator, because an undo has failed"),
    /** The instance is the dead letter of {@code other_input: "fail"}. */
    KEPT_REQUEST("needs an operator, for a different request with the same key"),
    REPEATED_REQUEST("acts on a repeated request"),
    DROPPED_REQUEST("ignores a different request with the same key"),
    /** A mock is missing, or the story is too long. */
    UNKNOWN("not followed to its end");

    private final String words;

    Ending(String words) {
      this.words = words;
    }

    /** Returns the text of the cell. */
    public String words() {
      return words;
    }
  }

  /** The beginning of a further cell. */
  public enum Label {
    RECEIVED("received"),
    IN_EFFECT("in effect"),
    SKIPPED("went on without"),
    WAITING_FOR("waiting for"),
    UNDONE("undone"),
    DONE_TWICE("done twice"),
    UNKNOWN_TO_ENGINE("engine is unaware of"),
    ASSUMED_BY_ENGINE("engine wrongly counts"),
    WITHOUT_MOCK("needs a mock");

    private final String words;

    Label(String words) {
      this.words = words;
    }
  }

  public Outcome {
    Map<Label, List<String>> sorted = new EnumMap<>(Label.class);
    facts.forEach((label, names) -> sorted.put(label, List.copyOf(names)));
    facts = Collections.unmodifiableMap(sorted);
  }

  List<String> names(Label label) {
    return facts.getOrDefault(label, List.of());
  }

  /** Returns the row as one line. */
  public String text() {
    StringBuilder text = new StringBuilder(escaped(workflow)).append(" | ").append(ending.words);
    facts.forEach((label, names) -> text.append(" | " + label.words + ": " + list(names)));
    return text.toString();
  }

  static String list(List<String> names) {
    return names.isEmpty() ? "nothing" : String.join(", ", names);
  }

  /** Returns a name from the rules as a row spells it. */
  static String escaped(String name) {
    return SPECIAL
        .matcher(name)
        .replaceAll(
            it ->
                Matcher.quoteReplacement(
                    String.format(Locale.ROOT, "\\u%04x", it.group().codePointAt(0))));
  }
}
