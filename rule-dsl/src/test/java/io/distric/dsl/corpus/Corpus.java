package io.distric.dsl.corpus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Generated rules with messages for them.
 *
 * @param rules rules in any order
 * @param messages for each message, its fields by path
 */
record Corpus(List<CorpusRule> rules, List<Map<String, Object>> messages) {

  /** The kinds of catalogs. */
  enum Shape {
    PAYMENTS,
    ADVERSARIAL,
    WIDE,
    TEXTS,
    PATTERNS,
    CHOICES,
    FORMULAS
  }

  /** Generates rules and messages. */
  interface Source {
    Condition condition();

    Map<String, Object> message(int number);
  }

  static Corpus of(Shape shape, int rules, int messages, long seed) {
    Source ruleSource = source(shape, new Draw(new Random(seed)));
    Draw draw = new Draw(new Random(seed + 1));
    List<CorpusRule> all = new ArrayList<>();
    for (int i = 0; i < rules; i++) {
      all.add(new CorpusRule("rule-" + i, draw.below(1_000), ruleSource.condition()));
    }
    Source messageSource = source(shape, new Draw(new Random(seed + 2)));
    List<Map<String, Object>> generated = new ArrayList<>();
    for (int i = 0; i < messages; i++) {
      generated.add(messageSource.message(i));
    }
    return new Corpus(all, generated);
  }

  private static Source source(Shape shape, Draw draw) {
    return switch (shape) {
      case PAYMENTS -> new Payments(draw);
      case ADVERSARIAL -> new Adversarial(draw);
      case WIDE -> new Wide(draw);
      case TEXTS -> new Texts(draw);
      case PATTERNS -> new Patterns(draw);
      case CHOICES -> new Choices(draw);
      case FORMULAS -> new Formulas(draw);
    };
  }

  /** The ids of the rules that match a message, in the order of evaluation. */
  List<String> expected(Map<String, Object> message) {
    return rules.stream()
        .filter(rule -> Boolean.TRUE.equals(rule.condition().of(message)))
        .sorted(
            Comparator.comparingInt(CorpusRule::priority).reversed().thenComparing(CorpusRule::id))
        .map(CorpusRule::id)
        .toList();
  }

  String yaml() {
    StringBuilder yaml = new StringBuilder("rules:\n");
    for (CorpusRule rule : rules) {
      // Tests that are drawn at random can contradict each other.
      yaml.append("  # intended: R701\n");
      yaml.append("  - id: ").append(rule.id()).append("\n    priority: ").append(rule.priority());
      yaml.append("\n    when: ").append(rule.condition().yaml());
      yaml.append(
          "\n    actions: [{workflow: review, params: {payment: {ref: id}, level: high}}]\n");
    }
    return yaml.toString();
  }

  /** Writes a message as JSON. A field {@code user.id} becomes an object {@code user}. */
  static String json(Map<String, Object> message) {
    StringBuilder json = new StringBuilder("{");
    Map<String, StringBuilder> objects = new TreeMap<>();
    message.forEach(
        (path, value) -> {
          int dot = path.indexOf('.');
          if (dot < 0) {
            field(json, path, value);
          } else {
            StringBuilder inner =
                objects.computeIfAbsent(path.substring(0, dot), _ -> new StringBuilder("{"));
            field(inner, path.substring(dot + 1), value);
          }
        });
    objects.forEach((name, inner) -> field(json, name, inner.append('}')));
    return json.append('}').toString();
  }

  private static void field(StringBuilder json, String name, Object value) {
    json.append(json.length() == 1 ? "" : ",");
    json.append(String.format(Locale.ROOT, "\"%s\":", name));
    json.append(json(value));
  }

  private static String json(Object value) {
    return switch (value) {
      case String text -> "\"" + text + "\"";
      case List<?> list -> "[" + String.join(",", list.stream().map(Corpus::json).toList()) + "]";
      default -> value.toString();
    };
  }

  /**
   * A rule.
   *
   * @param priority rules with a higher priority are evaluated first
   */
  record CorpusRule(String id, int priority, Condition condition) {}
}
