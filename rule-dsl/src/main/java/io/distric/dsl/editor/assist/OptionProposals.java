package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.task.TaskDescriptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Proposes the options that {@link OptionWord} has for a place, and their values. */
record OptionProposals(ValueProposals values, ProposalList proposals) {

  /** Pairs of options that cannot be combined. */
  private static final List<List<OptionWord>> CONFLICTS =
      List.of(
          List.of(OptionWord.SIGNAL_KEY, OptionWord.LABELS),
          List.of(OptionWord.CANCEL_KEY, OptionWord.LABELS),
          List.of(OptionWord.KEEP, OptionWord.LABELS),
          List.of(OptionWord.SIGNAL_START, OptionWord.LABELS),
          List.of(OptionWord.SIGNAL_START, OptionWord.KEEP),
          List.of(OptionWord.DELAY, OptionWord.START_AT),
          List.of(OptionWord.BATCH, OptionWord.DELAY),
          List.of(OptionWord.BATCH, OptionWord.START_AT),
          List.of(OptionWord.BATCH, OptionWord.COOLDOWN),
          List.of(OptionWord.ONCE, OptionWord.KEY_ON_RUNNING),
          List.of(OptionWord.KEEP_GOING, OptionWord.OPTIONAL),
          List.of(OptionWord.RETRY, OptionWord.AT_MOST_ONCE));

  private static final List<Field> CONCURRENCY =
      List.of(
          new Field(SchedulingOptions.KEY, "Tasks with the same key share the limit."),
          new Field(SchedulingOptions.MAX, "Maximum number of these tasks that run at once."));

  OptionProposals(ValueProposals values) {
    this(values, values.proposals());
  }

  /** The options of places that are no single task. */
  static List<OptionWord> at(Place... places) {
    return ofTask("", places);
  }

  /** Leaves out the options that have no effect on a task type. */
  static List<OptionWord> ofTask(String type, Place... places) {
    return OptionWord.of(places).stream()
        .filter(
            option ->
                switch (option) {
                  case CAPACITY -> false;
                  case DEADLINE -> type.isEmpty();
                  case IDEMPOTENCY_KEY -> !List.of(places).contains(Place.DEFAULTS);
                  case SIGN, OK -> TaskSettings.reads(type, option.word());
                  case AT_MOST_ONCE -> !type.isEmpty();
                  case ISOLATION, LIMITS -> !TaskDescriptions.isBuiltIn(type);
                  default -> true;
                })
        .toList();
  }

  void in(Phrase map, Place place) {
    in(map, at(place), Map.of());
  }

  /**
   * Takes the content of the braces.
   *
   * @param known the values that depend on other declarations
   */
  void in(Phrase map, List<OptionWord> options, Map<OptionWord, Shape> known) {
    Phrase entry = Phrase.withCursor(map.items());
    Map<String, Phrase> written = map.entries();
    for (OptionWord option : options) {
      String word = option.word();
      if (entry.cursor() > 1 && word.equals(entry.keyword())) {
        value(option, entry.from(2), known.getOrDefault(option, Shape.UNKNOWN));
      } else if (entry.cursor() == 0 && !written.containsKey(word) && fits(option, written)) {
        String insert = entry.at(1).is(":") ? word : word + ": " + template(option);
        proposals.add(word, Kind.KEY, "", option.help(), insert, 0);
      }
    }
  }

  private static boolean fits(OptionWord option, Map<String, Phrase> written) {
    if (option == OptionWord.OTHER_INPUT && !written.containsKey(OptionWord.ONCE.word())) {
      return false;
    }
    return CONFLICTS.stream()
        .filter(pair -> pair.contains(option))
        .flatMap(List::stream)
        .map(other -> written.getOrDefault(other.word(), Phrase.EMPTY))
        .allMatch(value -> value.size() == 0 || value.at(0).is("false"));
  }

  private void value(OptionWord option, Phrase value, Shape known) {
    boolean begins = value.at(0).isCursor();
    if (begins && templates(option)) {
      return;
    }
    if (begins) {
      proposals.texts(option.texts());
    }
    switch (option.form()) {
      case BOOLEAN, BOOLEAN_VALUE, STRICTNESS, SEPARATION -> {
        if (begins) {
          proposals.keywords(1, "true", "false");
        }
      }
      case RETRY, BATCH, LIMITS -> in(value.braces(), Place.valueOf(option.name()));
      case FIELDS -> types(value.braces());
      case NAMES -> {
        Shape names = option == OptionWord.ON ? Shape.ofTexts(TaskError.codes()) : known;
        values.in(value, names.as(Shape.Form.LITERAL));
      }
      case VALUE, DURATION, DURATION_VALUE, CONDITION, LABELS, INPUT, BACKOFF -> {
        if (option.texts().isEmpty()) {
          values.in(value, option == OptionWord.CONCURRENCY ? Shape.of(() -> CONCURRENCY) : known);
        }
      }
      case ISOLATION,
          ON_RUNNING,
          SECOND_START,
          SKIP_OR_FAIL,
          COUNT,
          INSTANCES,
          PRIORITY,
          SHARE,
          ROLES -> {}
    }
  }

  private void types(Phrase fields) {
    type(Phrase.withCursor(fields.items()).at(2));
  }

  private void type(Term type) {
    Phrase form = type.inner();
    if (type.isCursor()) {
      proposals.texts(
          Stream.of(Schema.Type.Scalar.values())
              .map(it -> it.name().toLowerCase(Locale.ROOT))
              .toList());
    } else if (form.cursor() == 0) {
      values.inMap(form, Shape.ofNames(Keys.TYPE_FORMS));
    } else if (form.at(0).is("fields")) {
      types(form.braces());
    } else if (form.hasCursor()) {
      type(form.at(2));
    }
  }

  /** Returns false if the value of the option has no fixed forms. */
  private boolean templates(OptionWord option) {
    switch (option) {
      case BACKOFF -> {
        proposals.function("exponential", template(option), "First and longest wait.");
        proposals.function("fixed", "fixed(${1:5s})", "The same wait each time.");
      }
      case SIGN -> {
        for (Endpoint.Scheme scheme : Endpoint.Scheme.values()) {
          if (!scheme.onlyVerifies()) {
            String header = scheme == Endpoint.Scheme.HMAC_SHA256 ? ", header: \"$2\"" : "";
            String call = scheme.word() + "(secret(\"$1\")" + header + ")";
            proposals.function(scheme.word(), call, "Signs the request with this scheme.");
          }
        }
      }
      case CONCURRENCY ->
          proposals.add("{ key, max }", Kind.KEY, "", option.help(), "{ key: $1, max: ${2:1} }", 0);
      case LOCALITY -> {
        proposals.function("prefer", "prefer(zone: \"$1\")", "Workers with these labels first.");
        proposals.function(
            "require", "require(${1:gpu}: \"$2\")", "Only workers with these labels.");
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private static String template(OptionWord option) {
    return switch (option.form()) {
      case DURATION -> option == OptionWord.ONCE ? "${1:30d}" : "${1:30s}";
      case RETRY -> "{ attempts: ${1:3}, backoff: exponential(${2:1s}, ${3:1m}) }";
      case ROLES -> "[\"${1:finance}\"]";
      case FIELDS -> "{ ${1:ok}: \"${2:boolean}\" }";
      case LABELS -> "{ ${1:customer}: ${2:customer} }";
      case INPUT -> "{ $1 }";
      case ISOLATION -> "\"${1:process}\"";
      case LIMITS -> "{ memory: ${1:64Mi}, cpu: ${2:500ms} }";
      case BATCH -> "{ max: ${1:100}, quiet: ${2:5m}, within: ${3:1h} }";
      case SHARE -> "${1:20%}";
      case BACKOFF -> "exponential(${1:1s}, ${2:1m})";
      case STRICTNESS -> "\"${1:all}\"";
      case VALUE, BOOLEAN_VALUE, DURATION_VALUE, SKIP_OR_FAIL, CONDITION, ON_RUNNING -> "";
      case BOOLEAN, SEPARATION, SECOND_START, COUNT, INSTANCES, PRIORITY, NAMES -> "";
    };
  }
}
