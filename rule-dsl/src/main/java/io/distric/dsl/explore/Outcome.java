package io.distric.dsl.explore;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.testing.WorkflowTrials.Reason;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One way in which a workflow can end: a row of the table. It has no times, parameters or error
 * codes, so many stories have the same outcome.
 *
 * @param why the reason that the engine gives
 * @param facts for each label the names, in the written order of the steps
 */
public record Outcome(String workflow, Ending ending, Why why, Map<Label, List<String>> facts) {

  /** Good endings come first, and among equal endings the intended ones with few flaws. */
  static final Comparator<Outcome> ORDER =
      Comparator.comparing(Outcome::workflow)
          .thenComparing(Outcome::ending)
          .thenComparingInt(it -> it.names(Label.TROUBLE).size())
          .thenComparingInt(it -> it.why.rank())
          .thenComparingInt(it -> it.names(Label.SKIPPED).size())
          .thenComparingInt(it -> it.names(Label.RECEIVED).size())
          .thenComparingInt(it -> it.names(Label.UNUSED).size())
          .thenComparingInt(it -> it.names(Label.UNUSED_AFTER_END).size())
          .thenComparing(Outcome::text);

  static final String SOME = " (some)";
  static final String TWICE = " (twice)";

  /** Characters that separate the parts of the table. */
  private static final Pattern SPECIAL = Pattern.compile("[^\\p{L}\\p{N}_./-]");

  /** A step without a name is called by its condition, which stays readable. */
  private static final Pattern SPECIAL_IN_REASON = Pattern.compile("[|#\\\\\\p{C}\\p{Zl}\\p{Zp}]");

  /** The second cell of a row. */
  public enum Ending {
    COMPLETED("completed"),
    COMPENSATED("compensated"),
    CANCELLED("cancelled"),
    /** The instance is a dead letter. */
    FAILED("failed"),
    /** The start is a dead letter, which {@code other_input: "fail"} makes a failed instance. */
    KEPT_REQUEST("keeps a different request with the same key as a dead letter"),
    WAITS_FOR_EVER("waits for ever"),
    REPEATED_REQUEST("acts on a repeated request"),
    /** The workflow has {@code other_input: "skip"}. */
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
    /** Effects that may stay. In one story, these are also {@link #IN_EFFECT}. */
    PERHAPS("perhaps"),
    SKIPPED("went on without"),
    UNUSED("not used"),
    UNUSED_AFTER_END("not used after the end"),
    WAITING_FOR("waiting for"),
    TROUBLE("trouble"),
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

  /**
   * The reason of an ending.
   *
   * @param kind empty if there is none
   * @param names the step or the rule. Only failed steps can be several
   */
  public record Why(String kind, List<String> names) {

    static final Why NONE = new Why("", List.of());

    public Why {
      names = List.copyOf(names);
    }

    static Why of(Reason reason) {
      // The name of a client tells nothing about the workflow.
      boolean hasName = !reason.name().isEmpty() && !reason.kind().equals("client");
      return new Why(reason.kind(), hasName ? List.of(reason.name()) : List.of());
    }

    boolean isFailedStep() {
      return kind.equals("step");
    }

    private int rank() {
      return Expectation.Ended.REASONS.indexOf(kind);
    }

    /** Returns the reasons in the form of the API. */
    public List<String> texts() {
      return names.isEmpty()
          ? Stream.of(kind).filter(it -> !it.isEmpty()).toList()
          : names.stream().map(it -> new Reason(kind, it).text()).toList();
    }

    /** Returns the cell with its separator. */
    private String cell() {
      List<String> all = names.stream().map(it -> escaped(it, SPECIAL_IN_REASON)).toList();
      String name =
          all.size() < 2
              ? String.join("", all)
              : String.join(", ", all.subList(0, all.size() - 1)) + " or " + all.getLast();
      String of = name.isEmpty() ? "" : " of " + name;
      return switch (kind) {
        case "" -> "";
        case "finish", "fail" -> " | at " + name;
        case "escalate" -> " | escalated at " + name;
        case "rule" -> " | by rule " + name;
        case "client" -> " | by a client";
        case "replaced" -> " | by a newer start";
        case "step" -> " | because: " + name + " fails";
        case "timeout" -> " | because: " + name + " times out";
        case "deadline" -> " | because: the deadline" + of + " passes";
        default -> " | because: an error" + of;
      };
    }
  }

  Outcome(String workflow, Ending ending, Map<Label, List<String>> facts) {
    this(workflow, ending, Why.NONE, facts);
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
    StringBuilder text =
        new StringBuilder(escaped(workflow)).append(" | ").append(ending.words).append(why.cell());
    facts.forEach((label, names) -> text.append(" | " + label.words + ": " + list(names)));
    return text.toString();
  }

  static String list(List<String> names) {
    return names.isEmpty() ? "nothing" : String.join(", ", names);
  }

  /** Returns a name from the rules as a row spells it. */
  static String escaped(String name) {
    return escaped(name, SPECIAL);
  }

  private static String escaped(String name, Pattern special) {
    return special
        .matcher(name)
        .replaceAll(
            it ->
                Matcher.quoteReplacement(
                    String.format(Locale.ROOT, "\\u%04x", it.group().codePointAt(0))));
  }
}
