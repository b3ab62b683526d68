package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.read.expression.PathTexts;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts a YAML or JSON node to a rule. */
record RuleReader(
    ReadContext context,
    ParameterReader parameters,
    ConditionReader conditions,
    EffectReader effects) {

  private static final List<String> CONDITIONS = List.of("when", "conditions", "all", "any", "not");
  static final Set<String> KEYS =
      Keys.declaration("rule_id", Clause.keys(Clause.Parent.RULE), CONDITIONS);
  private static final Set<String> EXCEPT = Keys.of("reason", "when");

  Rule rule(CheckedMap section) {
    Rule rule = read(section);
    parameters.checkTexts(
        section.node(), false, (key, text) -> PathTexts.isPathOf(rule, key, text));
    return rule;
  }

  private Rule read(CheckedMap section) {
    String id = Ids.id(section, "rule_id", "the rule", context);
    String title = section.text("title");
    Optional<String> on = section.get("on").map(n -> context.name(n, "on"));
    RuleConstants constants = new RuleConstants(context);
    for (String key : RuleConstants.KEYS) {
      section.get(key).ifPresent(value -> constants.read(key, value));
    }
    return new Rule(
        id,
        title,
        on,
        constants.priority(),
        constants.enabled(),
        constants.shadow(),
        constants.tags(),
        section.get("let").map(this::lets).orElse(List.of()),
        when(section),
        section.get("except").map(this::excepts).orElse(List.of()),
        effects(section),
        section.node().span());
  }

  private Optional<Expr> when(CheckedMap section) {
    Optional<String> key = section.oneOf(CONDITIONS, "the rule");
    if (key.isEmpty()) {
      return Optional.empty();
    }
    Node node = section.get(key.get()).orElseThrow();
    return switch (key.get()) {
      case "when" -> Optional.of(conditions.condition(node));
      case "conditions" -> conjunction(node);
      // The keys all, any and not are read like the condition {any: [...]}.
      default ->
          Optional.of(
              conditions.condition(
                  new Node.Fields(
                      List.of(new Node.Member(key.get(), node.span(), node)),
                      node.span(),
                      section.node().pointer())));
    };
  }

  /** Joins conditions with {@code and}. An empty list is the same as no condition. */
  private Optional<Expr> conjunction(Node node) {
    if (node instanceof Node.Items items) {
      return items.elements().isEmpty()
          ? Optional.empty()
          : Optional.of(conditions.condition(items));
    }
    context.wrongShape(node, "conditions", "a list");
    return Optional.empty();
  }

  /**
   * Reads variables. Their texts are expressions, so that a constant text needs additional quotes.
   */
  private List<Expr.Entry> lets(Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, "let", "a map of names and expressions");
      return List.of();
    }
    List<Expr.Entry> lets = new ArrayList<>();
    for (Node.Member member : fields.members()) {
      if (context.takeComment(member)) {
        continue;
      }
      context.warnIfEmpty(member, "a let");
      Node value = member.value();
      boolean text = value instanceof Node.Scalar s && s.value() instanceof Value.Text;
      Expr expr = text ? parameters.expression(value) : parameters.value(value);
      lets.add(new Expr.Entry(member.key(), expr));
    }
    return lets;
  }

  private List<Rule.Except> excepts(Node node) {
    return node.elements().stream()
        .flatMap(element -> CheckedMap.of(element, "an exception", EXCEPT, context).stream())
        .flatMap(section -> except(section).stream())
        .toList();
  }

  private Optional<Rule.Except> except(CheckedMap section) {
    Optional<Node> when = section.require("when", "the exception");
    Span span = section.node().span();
    return when.map(w -> new Rule.Except(section.text("reason"), conditions.condition(w), span));
  }

  /**
   * Reads all actions of a rule. The keys {@code set} and {@code remove} run before {@code
   * actions}, in their order in the file.
   */
  private List<Effect> effects(CheckedMap section) {
    List<Effect> all = new ArrayList<>();
    for (Node.Member member : section.node().members()) {
      switch (member.key()) {
        case "set" -> all.addAll(effects.set(member.value()));
        case "remove" -> all.addAll(effects.remove(member.value()));
        default -> {}
      }
    }
    section.get("actions").ifPresent(n -> all.addAll(effects.actions(n)));
    if (all.isEmpty() && section.get("actions").isEmpty()) {
      context.warning(
          DiagnosticCode.NO_EFFECT,
          section.node(),
          "the rule does nothing when it matches",
          "add actions:, set: or remove:");
    }
    return all;
  }
}
