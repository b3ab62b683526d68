package io.distric.verticle.cli.lsp;

import io.distric.dsl.ast.DeclarationKind;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells YAML and JSON files with rules from those of other tools, also with syntax errors. */
final class RuleShapes {

  private static final String SECTIONS =
      DeclarationKind.ALL.stream()
          .map(DeclarationKind::section)
          .collect(Collectors.joining("|", "(?:", ")"));

  private static final Pattern SECTION = Pattern.compile("(?m)^\"?" + SECTIONS + "\"?\\s*:");

  /** A section in a file whose outermost keys are indented, as in JSON. */
  private static final Pattern INDENTED_SECTION =
      Pattern.compile("(?m)^\\s{1,2}\"?" + SECTIONS + "\"?\\s*:");

  private static final Pattern UNINDENTED_KEY = Pattern.compile("(?m)^\"?\\w+\"?\\s*:");

  /** Keys of a file that contains a single rule or workflow, without a section. */
  private static final Pattern ITEM =
      Pattern.compile("(?m)^\\s{0,2}\"?(?:conditions|actions|when|tasks|on_failure)\"?\\s*:");

  /** Many other tools have {@code steps}, so one of these keys must be there too. */
  private static final String STEP_KINDS = "task|wait|workflow|finish";

  private static final Pattern STEPS = Pattern.compile("(?m)^\\s{0,2}\"?steps\"?\\s*:");
  private static final Pattern STEP = Pattern.compile(anywhere(STEP_KINDS));

  private static final Pattern ID = Pattern.compile("(?m)^\\s{0,2}\"?id\"?\\s*:");

  /** JSON in any layout that begins with a section. */
  private static final Pattern FIRST_SECTION =
      Pattern.compile(
          "\\s*\\{\\s*(?:\"(?:\\$schema|package|version)\"[^,]*,\\s*){0,3}\""
              + SECTIONS
              + "\"\\s*:");

  private static final List<List<Pattern>> SHAPES =
      DeclarationKind.ALL.stream().map(RuleShapes::shape).toList();

  private RuleShapes() {}

  /** Returns true if a text in YAML or JSON seems to contain rules or workflows. */
  static boolean mayContainRules(String text) {
    // Files of other tools have keys such as 'endpoints' below their own keys.
    Pattern section = UNINDENTED_KEY.matcher(text).find() ? SECTION : INDENTED_SECTION;
    return section.matcher(text).find()
        || FIRST_SECTION.matcher(text).lookingAt()
        || isSingleItem(text);
  }

  /** Whether a section also has its usual keys. Other tools have sections with the same names. */
  static boolean hasUsualKeys(String text) {
    return isSingleItem(text)
        || SHAPES.stream().anyMatch(keys -> keys.stream().allMatch(it -> it.matcher(text).find()));
  }

  private static boolean isSingleItem(String text) {
    return ID.matcher(text).find()
        && (ITEM.matcher(text).find() || (STEPS.matcher(text).find() && STEP.matcher(text).find()));
  }

  private static List<Pattern> shape(DeclarationKind kind) {
    String section = "(?m)(?:^ {0,2}%1$s|\"%1$s\") *:".formatted(kind.section());
    Stream<String> keys = usualKeys(kind).map(RuleShapes::anywhere);
    return Stream.concat(Stream.of(section), keys).map(Pattern::compile).toList();
  }

  private static String anywhere(String keys) {
    return "[\\s{,\"](?:" + keys + ")\"? *:";
  }

  private static Stream<String> usualKeys(DeclarationKind kind) {
    return switch (kind) {
      case CONSTANT, LIST -> Stream.of();
      case SCHEMA -> Stream.of("name", "fields|match");
      case TABLE -> Stream.of("name", "key");
      case MACRO -> Stream.of("name", "expr");
      case ENDPOINT -> Stream.of("name", "verify");
      case CONNECTION -> Stream.of("name", "url");
      case WINDOW -> Stream.of("name", "over");
      case DECISION -> Stream.of("name", "from|then|content");
      case MODEL -> Stream.of("name", "from", "inputs");
      case RULE -> Stream.of("id|rule_id", "conditions|actions|when|set|remove");
      case CHAIN -> Stream.of("id", "edges");
      case WORKFLOW -> Stream.of("id|workflow_id", "tasks|steps", "tasks|" + STEP_KINDS);
      case SCHEDULE -> Stream.of("cron", "workflow");
      case TEST -> Stream.of("given", "expect");
    };
  }
}
