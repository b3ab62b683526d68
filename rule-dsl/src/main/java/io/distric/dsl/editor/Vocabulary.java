package io.distric.dsl.editor;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.SettingWord;
import java.util.List;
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

  /** Options that nodes do not support yet. Editors do not propose them. */
  private static final Set<String> UNSUPPORTED = Set.of("capacity");

  static final List<Word> DECLARATIONS = clauses(Clause.Parent.FILE);
  static final List<Word> RULE = clauses(Clause.Parent.RULE, Clause.Parent.RUN);
  static final List<Word> STEPS = clauses(Clause.Parent.STEPS);
  static final List<Word> WORKFLOW = clauses(Clause.Parent.WORKFLOW);
  static final List<Word> AFTER_STEP = clauses(Clause.Parent.STEP);
  static final List<Word> TEST = clauses(Clause.Parent.TEST);
  static final List<Word> CHAIN = clauses(Clause.Parent.CHAIN, Clause.Parent.EDGE);
  static final List<Word> BETWEEN_OPERANDS =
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
  static final List<Word> CONSTANTS =
      List.of(new Word("true", "True."), new Word("false", "False."), new Word("null", "Null."));
  static final List<Word> AFTER_IS =
      List.of(
          new Word("missing", "The field does not exist."),
          new Word("present", "The field exists. Its value may be null."),
          new Word("null", "The field exists, and its value is null."),
          new Word("not", "Negates the test, as in `is not null`."));
  static final List<Word> TYPES =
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
  static final List<Word> OPTIONS =
      List.of(
          new Word("timeout", "Time limit of an attempt: `30s`."),
          new Word(
              "retry",
              "Repeats failed tasks: `{ attempts: 3, backoff: exponential(1s, 1m), jitter: 20%"
                  + " }`."),
          new Word(
              "priority",
              "Priority of the task, 0 to 9. Tasks with a higher priority start first."),
          new Word("deadline", "Time limit of the whole workflow instance: `5m`."),
          new Word(
              "affinity", "Tasks with the same value, such as `user.id`, prefer the same worker."),
          new Word(
              "idempotency_key",
              "Value by which other systems recognize repeated requests, such as `input.order`."),
          new Word(
              "isolation",
              "`\"process\"` or `\"wasm\"`: a plugin runs in a process of its own. `\"jvm\"`: it"
                  + " can run in that of the worker."),
          new Word(
              "limits",
              "Runs a plugin in a process with limits: `{ memory: 64Mi, cpu: 500ms, network: false"
                  + " }`."),
          new Word(
              "locality", "Labels of workers: `require(gpu: \"yes\")`, `prefer(zone: \"eu-1a\")`."),
          new Word("capacity", "Has no effect in this release."),
          new Word(
              "exclusive",
              "`true`: never runs two attempts at the same time, even if a worker is lost."),
          new Word(
              "at_most_once", "`true`: never starts again by itself, even if its worker is lost."),
          new Word("optional", "`true`: the workflow goes on if the step fails."),
          new Word(
              "parallel",
              "Maximum number of `foreach` elements, or instances with the same `key`, that run at"
                  + " the same time."),
          new Word("key", "Business key of the instance, such as `order.id`."),
          new Word(
              "on_running",
              "If an instance with the same `key` runs: `\"wait\"`, `\"skip\"` or `\"replace\"`."),
          new Word("delay", "Time before the start: `10m`."),
          new Word("start_at", "Time of the start, such as `order.pickup_at`."),
          new Word(
              "where",
              "A `wait` takes only signals for which this is true: `answer.result.id == item.id`."),
          new Word(
              "roles",
              "The sender of the signal of a `wait` needs one of these roles: `[\"finance\"]`."),
          new Word(
              "payload", "Fields that the signal of a `wait` must have: `{ ok: \"boolean\" }`."),
          new Word("message", "Message of the error of a `fail`."),
          new Word("every", "Pause between the repetitions of a `repeat`: `10s`."),
          new Word("max", "Maximum number of repetitions of a `repeat`."),
          new Word(
              "overlap",
              "If the last instance of a schedule still runs: `\"wait\"`, `\"skip\"` or"
                  + " `\"replace\"`. Default: both run."),
          new Word(
              "missed",
              "After a time without a running node: `\"each\"` runs the workflow for every missed"
                  + " time, `\"once\"` only once."));
  static final List<Word> RETRY =
      List.of(
          new Word("attempts", "Maximum number of attempts, including the first one."),
          new Word("backoff", "`exponential(first, longest)` or `fixed(pause)`."),
          new Word("jitter", "Random share of the delay: `20%`."),
          new Word(
              "on",
              "Error codes after which the task is repeated: `[\"timeout\", \"http_5xx\"]`."
                  + " Default: all, except errors that a repetition cannot solve."));
  static final List<Word> SIGNAL =
      List.of(
          new Word("key", "Business key of the instance that gets the signal."),
          new Word(
              "keep", "How long the signal waits for an instance that has not started: `1h`."));

  static final List<Word> DECISION =
      List.of(
          new Word("when", "The columns with conditions: `when { country: string }`."),
          new Word("then", "The columns with results: `then { points: int }`."),
          new Word("hit", "What the matching rows give: `first`, `unique`, `all` or `sum`."),
          new Word("row", "Conditions and results: `row \"DE\", 10..<100 => 5`."),
          new Word("sheet", "The sheet of an xlsx file."));

  static final List<Word> LIMITS =
      List.of(
          new Word("memory", "Memory that the task can use: `64Mi`."),
          new Word("cpu", "Processor time of an attempt: `500ms`."),
          new Word("network", "`false`: the task cannot open network connections."),
          new Word("processes", "`false`: the task cannot start other programs."));

  private static final Set<String> OPERATORS =
      Set.of(
          "and or not in is between contains matches startsWith starts_with endsWith ends_with"
              .split(" "));

  /** Words that mean a value or its presence. A field with such a name needs backticks. */
  private static final Set<String> VALUE_WORDS =
      Set.of("true", "false", "null", "missing", "present");

  /** Options whose value is or contains a duration, so that editors propose units of time. */
  static final Set<String> DURATIONS =
      Set.of("timeout", "deadline", "every", "cpu", "backoff", "delay", "keep", "over");

  private Vocabulary() {}

  private static List<Word> clauses(Clause.Parent... parents) {
    return Stream.of(parents)
        .flatMap(parent -> Clause.of(parent).stream())
        .map(clause -> new Word(clause.keyword(), clause.help()))
        .toList();
  }

  /** The settings of the declaration with a keyword; none if it has no settings. */
  static List<Word> settings(String declaration) {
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

  /** Whether this release supports the word, so that editors propose it. */
  static boolean isSupported(Word word) {
    return !UNSUPPORTED.contains(word.text());
  }

  static boolean isOperator(String word) {
    return OPERATORS.contains(word);
  }

  static boolean isValueWord(String word) {
    return VALUE_WORDS.contains(word);
  }

  static boolean has(List<Word> group, String text) {
    return group.stream().anyMatch(word -> word.text().equals(text));
  }

  private static List<List<Word>> keywordGroups() {
    return List.of(
        DECLARATIONS,
        RULE,
        STEPS,
        WORKFLOW,
        AFTER_STEP,
        TEST,
        CHAIN,
        BETWEEN_OPERANDS,
        CONSTANTS,
        AFTER_IS);
  }
}
