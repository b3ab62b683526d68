package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.print.YamlText;
import io.distric.dsl.read.expression.PathTexts;
import io.distric.dsl.read.yaml.YamlLosses;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Reads values of parameters in YAML and JSON. A plain value is a constant, <code>{ref: path}
 * </code> a field, <code>{expr: "…"}</code> an expression, and <code>"…${expr}…"</code> a text with
 * expressions.
 */
public record ParameterReader(ReadContext context) {

  /** Reads the map of parameters in an optional key. */
  List<Expr.Entry> entries(CheckedMap section, String key) {
    return section.get(key).map(n -> entries(n, key)).orElse(List.of());
  }

  /** Reads the value in an optional key. */
  public Optional<Expr> find(CheckedMap section, String key) {
    return section.get(key).map(this::value);
  }

  /** Reads the option {@code labels}, which selects instances. It cannot be an empty map. */
  public List<Expr.Entry> labels(CheckedMap section) {
    Node node = section.get("labels").orElse(null);
    if (node == null) {
      return List.of();
    }
    List<Expr.Entry> labels =
        node instanceof Node.Written(Expr.MapOf map, var _)
            ? map.entries()
            : entries(node, "labels");
    boolean isMap =
        node instanceof Node.Fields || node instanceof Node.Written(Expr.MapOf _, var _);
    if (isMap && labels.isEmpty()) {
      context.error(
          DiagnosticCode.BAD_LABEL,
          node,
          "'labels' names no label",
          "name at least one, as in labels: { customer: customer }");
    }
    return labels;
  }

  /** Adds the option {@code start} to a signal, if a section has it. */
  public Effect withStart(CheckedMap section, Effect.Signal signal) {
    return section
        .get("start")
        .map(
            node ->
                node instanceof Node.Written(Expr.MapOf map, var _)
                    ? map.entries()
                    : entries(node, "start"))
        .<Effect>map(input -> new Effect.StartingSignal(signal, input))
        .orElse(signal);
  }

  /** Reads a map of parameters. */
  List<Expr.Entry> entries(Node node, String key) {
    if (node instanceof Node.Fields fields) {
      return fields.members().stream().map(m -> new Expr.Entry(m.key(), value(m.value()))).toList();
    }
    context.wrongShape(node, key, "a map of names and values");
    return List.of();
  }

  /** Reads a map that can also be written as an expression. Reports an error for other values. */
  Optional<Expr.MapOf> map(Node node, String what) {
    if (value(node) instanceof Expr.MapOf map) {
      return Optional.of(map);
    }
    context.wrongShape(node, what, "a map of names and values");
    return Optional.empty();
  }

  /** Reads a constant, a field or an expression. */
  public Expr value(Node node) {
    return switch (node) {
      case Node.Scalar scalar -> scalar(scalar);
      case Node.Items items ->
          new Expr.ListOf(items.elements().stream().map(this::value).toList(), node.span());
      case Node.Fields fields -> fields(fields);
      case Node.Written written -> written.expr();
    };
  }

  private Expr scalar(Node.Scalar scalar) {
    if (scalar.value() instanceof Value.Text(var block)
        && !scalar.placement().written().isEmpty()) {
      String path = scalar.pointer().path();
      String key = path.substring(path.lastIndexOf('/') + 1);
      context.report(YamlLosses.ofConstant(key, block, scalar.placement()), scalar);
    }
    boolean parts = scalar.value() instanceof Value.Text(String text) && text.contains("${");
    return parts ? context.template(scalar) : new Expr.Literal(scalar.value(), scalar.span());
  }

  private Expr fields(Node.Fields fields) {
    if (fields.members().size() == 1) {
      Node.Member only = fields.members().getFirst();
      if (only.key().equals("ref")) {
        return context.path(only.value(), "ref");
      }
      if (only.key().equals("expr")) {
        return expression(only.value());
      }
    }
    for (Node.Member member : fields.members()) {
      if (member.key().equals("ref") || member.key().equals("expr")) {
        context.error(
            DiagnosticCode.CONFLICTING_KEYS,
            member.keySpan(),
            member.value().pointer(),
            "'" + member.key() + "' cannot be used together with other keys",
            "{%1$s: …} must be alone. If the map really needs this key, write {expr: \"{%1$s: …}\"}"
                .formatted(member.key()));
      }
    }
    return new Expr.MapOf(entries(fields, "a parameter"), fields.span());
  }

  /**
   * Reports the values in a declaration that lack their {@code ref}.
   *
   * @param isPath says for a key and its text whether the declaration has such a path
   */
  void checkTexts(Node node, boolean isValue, BiPredicate<String, String> isPath) {
    if (node instanceof Node.Items items) {
      items.elements().forEach(it -> checkTexts(it, isValue, isPath));
    } else if (node instanceof Node.Fields fields) {
      for (Node.Member member : fields.members()) {
        if (isReadAsValue(member)) {
          checkTexts(
              member.value(), isValue || YamlText.KEYS_OF_VALUES.contains(member.key()), isPath);
        }
      }
    } else if (isValue && node instanceof Node.Scalar scalar) {
      checkText(scalar, isPath);
    }
  }

  /** Canonical JSON, which has no space behind a colon, does not say how a text was written. */
  private boolean isReadAsValue(Node.Member member) {
    int behindColon = member.keySpan().column() + member.key().length() + "\"\":".length();
    boolean isCanonical = context.isJson() && member.value().span().column() == behindColon;
    return !isCanonical && !member.key().equals("ref") && !member.key().equals("expr");
  }

  /** JSON has only quoted texts, so there a text must also repeat its key. */
  private void checkText(Node.Scalar node, BiPredicate<String, String> isPath) {
    if (!(node.value() instanceof Value.Text(String text)) || !PathTexts.hasFormOfPath(text)) {
      return;
    }
    String key = node.pointer().step();
    boolean isPlain = node.placement().column() == node.span().column();
    if ((isPlain || (PathTexts.repeatsKey(key, text) && context.isJson()))
        && isPath.test(key, text)) {
      context.warning(
          DiagnosticCode.PATH_AS_TEXT,
          node,
          "this passes the text \"%1$s\", not the value of %1$s".formatted(text),
          isPlain
              ? "write {ref: %s}; if you mean the text, put it in quotes"
                  .formatted(text.contains("[") ? "'" + text + "'" : text)
              : "write {\"ref\": \"%1$s\"}; if you mean the text, write {\"expr\": \"'%1$s'\"}"
                  .formatted(text));
    }
  }

  /** Reads an expression. Besides texts, numbers and booleans are allowed. */
  Expr expression(Node node) {
    return switch (node) {
      case Node.Scalar s when s.value() instanceof Value.Text -> context.expression(s);
      case Node.Scalar s -> new Expr.Literal(s.value(), s.span());
      case Node.Written written -> written.expr();
      case Node.Items _, Node.Fields _ -> {
        context.wrongShape(node, "expr", "an expression in a text");
        yield new Expr.Literal(Value.Null.NULL, node.span());
      }
    };
  }

  /** Reads {@code fail_if}, in which a text is a condition. */
  Expr failIf(Node node) {
    return switch (node) {
      case Node.Items items ->
          new Expr.ListOf(items.elements().stream().map(this::failIf).toList(), node.span());
      case Node.Fields fields
          when fields.members().stream().anyMatch(it -> it.key().equals(FailIf.WHEN)) ->
          new Expr.MapOf(
              fields.members().stream()
                  .map(it -> new Expr.Entry(it.key(), failIf(it.value())))
                  .toList(),
              node.span());
      case Node.Fields _ -> value(node);
      case Node.Scalar _, Node.Written _ -> expression(node);
    };
  }
}
