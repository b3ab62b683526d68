package io.distric.dsl.editor;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Form;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.ast.SettingWord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The keywords, operators and options of the rule language with their documentation, grouped by the
 * positions where they can occur.
 */
public final class Vocabulary {

  /**
   * A word that editors can propose.
   *
   * @param doc its documentation, in Markdown
   */
  public record Word(String text, String doc) {}

  /** Ends the name of a window's value without the current message. */
  public static final String BEFORE = "_before";

  public static final List<Word> DECLARATIONS = clauses(Clause.Parent.FILE);
  public static final List<Word> RULE = clauses(Clause.Parent.RULE, Clause.Parent.RUN);
  public static final List<Word> STEPS = clauses(Clause.Parent.STEPS);
  public static final List<Word> IN_REPEAT = clauses(Clause.Parent.REPEAT);
  public static final List<Word> ORDERED = clauses(Clause.Parent.ORDERED);
  public static final List<Word> WORKFLOW = clauses(Clause.Parent.WORKFLOW);
  public static final List<Word> AFTER_STEP = clauses(Clause.Parent.STEP);
  public static final List<Word> TEST = clauses(Clause.Parent.TEST);
  public static final List<Word> CHAIN = clauses(Clause.Parent.CHAIN, Clause.Parent.EDGE);
  public static final List<Word> BETWEEN_OPERANDS =
      List.of(
          new Word("and", "True if both conditions are true."),
          new Word("or", "True if one of the conditions is true."),
          new Word(
              "in", "True if the value is in a list, or in a range `low..high`, bounds included."),
          new Word("not", "Negates a condition. `not in`: the value is not in the list."),
          new Word("is", "`is missing`, `is present`, `is null`."),
          new Word("between", "`between low and high`, bounds included."),
          new Word(
              "contains", "True if a text contains the other one, or a list contains the element."),
          new Word("starts_with", "True if a text begins with the other one."),
          new Word("ends_with", "True if a text ends with the other one."),
          new Word("matches", "True if an RE2 pattern matches a part of the text."));
  public static final List<Word> CONSTANTS =
      List.of(new Word("true", "True."), new Word("false", "False."), new Word("null", "Null."));
  public static final List<Word> AFTER_IS =
      List.of(
          new Word("missing", "The field does not exist."),
          new Word("present", "The field exists. Its value may be null."),
          new Word("null", "The field exists, and its value is null."),
          new Word("not", "Negates the test, as in `is not null`."));
  public static final List<Word> TYPES =
      List.of(
          new Word("string", "Text."),
          new Word("int", "A whole number."),
          new Word("decimal", "An exact decimal number."),
          new Word("boolean", "True or false."),
          new Word("timestamp", "A point in time; in JSON a text: `2026-01-15T12:00:00Z`."),
          new Word("duration", "A duration, such as `5m`."),
          new Word("any", "Anything."),
          new Word("enum", "One of several texts: `enum(\"EUR\", \"USD\")`."),
          new Word("list", "A list with elements of one type: `list<string>`."),
          new Word("map", "A map with texts as keys: `map<decimal>`."));

  /** The options of steps, schedules and {@code run}. */
  public static final List<Word> OPTIONS =
      options(Stream.of(Place.values()).filter(it -> !hasOwnOptions(it)).toArray(Place[]::new));

  public static final List<Word> DECISION =
      List.of(
          new Word("when", "The columns with conditions: `when { country: string }`."),
          new Word("then", "The columns with results: `then { points: int }`."),
          new Word("hit", "What the matching rows give: `first`, `unique`, `all` or `sum`."),
          new Word("row", "Conditions and results: `row \"DE\", 10..<100 => 5`."),
          new Word("use", "The name of the decision in a DMN file: `use \"Approval\"`."),
          new Word(
              "engine",
              "The engine whose results a DMN file gives, if not the one that the file names:"
                  + " `engine \"standard\"`."),
          new Word("inputs", "The inputs of a DMN file: `inputs { Age: customer.age }`."),
          new Word("sheet", "The sheet of an xlsx file."));

  private static final Set<String> OPERATORS =
      Set.of(
          "and or not in is between contains matches startsWith starts_with endsWith ends_with"
              .split(" "));

  private static final List<Word> TEST_OPTIONS =
      List.of(
          new Word("sender", "In `given`: the client name of the sender."),
          new Word("roles", "In `given`: the roles of the sender."),
          new Word("key", "The business key of the instance."),
          new Word("step", "In `given signal`: the open wait that the signal answers."),
          new Word("refused", "In `given`. `true`: the start or the signal must be refused."),
          new Word(
              "unused", "In `expect`. `true`: no instance uses it, so it becomes a dead letter."),
          new Word("takes", "In `mock`: the simulated time until the answer, such as `5m`."),
          new Word("id", "In `given`: the id of the message. A repetition with it has no effect."),
          new Word(
              "together",
              "In `given`. `true`: it arrives before the tasks of the previous one have ended."),
          new Word(
              "call", "In `mock`: the only attempt of the task that gets this answer, from 1."),
          new Word("effect", "In `mock`: whether the task has its effect, whatever it answers."),
          new Word("lost", "In `mock`. `true`: the worker is lost before it reports the answer."),
          new Word("effects", "Exact number of effects of the task that stand at the end."),
          new Word("times", "Exact number of instances, runs of a step, or requests."),
          new Word("at", "Time since the beginning of the test, such as `3d`, or a timestamp."),
          new Word("after", "Only runs of the step at this time or later count."),
          new Word("before", "Only runs of the step before this time count."),
          new Word(
              "labels", "Labels in the `locality` of the task, or those that select instances."),
          new Word("during", "Only runs that overlap a run of this `\"WORKFLOW.TASK\"` count."),
          new Word("output", "Some fields of the output of the instance."),
          new Word("state", "Some fields of the state of the instance."),
          new Word("error", "Error code of the instance."),
          new Word("reason", "Why the instance has ended, such as `\"finish:declined\"`."),
          new Word("ran", "Steps that the instance has run."),
          new Word("not_run", "Steps that the instance has not run."));

  /** Words that mean a value or its presence. A field with such a name needs backticks. */
  private static final Set<String> VALUE_WORDS =
      Set.of("true", "false", "null", "missing", "present");

  private Vocabulary() {}

  private static List<Word> clauses(Clause.Parent... parents) {
    return Stream.of(parents)
        .flatMap(parent -> Clause.of(parent).stream())
        .map(clause -> new Word(clause.keyword(), clause.help()))
        .toList();
  }

  /** The options at some places. Options with the same word have their help texts joined. */
  public static List<Word> options(Place... places) {
    Map<String, String> docs = new LinkedHashMap<>();
    OptionWord.of(places).forEach(it -> docs.merge(it.word(), it.help(), (a, b) -> a + " " + b));
    return docs.entrySet().stream().map(it -> new Word(it.getKey(), it.getValue())).toList();
  }

  /** The documentation of an option in a test. */
  public static String testOption(String key) {
    return TEST_OPTIONS.stream()
        .filter(it -> it.text().equals(key))
        .map(Word::doc)
        .findFirst()
        .orElse("");
  }

  private static boolean hasOwnOptions(Place place) {
    return place.isNested()
        || selectsInstances(place.word())
        || place == Place.ALLOW
        || place == Place.KEY;
  }

  /** Whether a keyword begins an action on the open instances of a workflow. */
  public static boolean selectsInstances(String word) {
    return word.equals("signal") || word.equals("cancel");
  }

  /**
   * The values that the first option with this word takes; any value if there is no such option.
   */
  private static Form form(String option) {
    return Stream.of(OptionWord.values())
        .filter(it -> it.word().equals(option))
        .findFirst()
        .map(OptionWord::form)
        .orElse(Form.VALUE);
  }

  /** Whether the value of an option is or contains a duration, so that editors propose units. */
  public static boolean takesDuration(String option) {
    return Set.of(Form.DURATION, Form.DURATION_VALUE, Form.BACKOFF).contains(form(option))
        || Set.of("takes", "at", "after", "before", "until", "start_at").contains(option);
  }

  /** The settings of the declaration with a keyword; none if it has no settings. */
  public static List<Word> settings(String declaration) {
    if (declaration.equals("decision")) {
      return DECISION;
    }
    return Stream.of(Configured.Kind.values())
        .filter(kind -> kind.word().equals(declaration))
        .flatMap(kind -> SettingWord.of(kind).stream())
        .map(setting -> new Word(setting.word(), setting.help()))
        .toList();
  }

  /** All keywords of the language. */
  public static Set<String> keywords() {
    Set<String> words = new TreeSet<>(Clause.INNER_KEYWORDS);
    words.addAll(contextualKeywords());
    for (List<Word> group : keywordGroups()) {
      group.forEach(word -> words.add(word.text()));
    }
    return words;
  }

  /** Keywords that can also be names, depending on their position. */
  public static Set<String> contextualKeywords() {
    return Set.of("first", "all", "matched", "unmatched");
  }

  /** Finds the documentation of a keyword; empty if the word is not a keyword. */
  public static Optional<Word> word(String text) {
    return keywordGroups().stream()
        .flatMap(List::stream)
        .filter(word -> word.text().equals(text))
        .findFirst();
  }

  public static boolean isOperator(String word) {
    return OPERATORS.contains(word);
  }

  public static boolean isValueWord(String word) {
    return VALUE_WORDS.contains(word);
  }

  public static boolean has(List<Word> group, String text) {
    return group.stream().anyMatch(word -> word.text().equals(text));
  }

  private static List<List<Word>> keywordGroups() {
    return List.of(
        DECLARATIONS,
        RULE,
        STEPS,
        IN_REPEAT,
        WORKFLOW,
        AFTER_STEP,
        ORDERED,
        TEST,
        CHAIN,
        BETWEEN_OPERANDS,
        CONSTANTS,
        AFTER_IS);
  }
}
