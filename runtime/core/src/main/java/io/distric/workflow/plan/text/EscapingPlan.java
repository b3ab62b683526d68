package io.distric.workflow.plan.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.source.Span;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextFormat;
import io.distric.dsl.text.TextPart;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.text.EscapedText.Kind;
import io.distric.workflow.plan.text.EscapedText.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes a text once as it is written, and once as a tree of pieces, each with its origin. A list
 * in the tree is a sequence, and a map is a piece or a call of {@code join}.
 *
 * @param name the name of the parameter or header
 * @param hasCommas whether the author separates something by commas
 * @param hasDots the same for dots
 */
public record EscapingPlan(
    String name,
    TextFormat format,
    CompiledExpression plain,
    CompiledExpression tree,
    boolean hasCommas,
    boolean hasDots)
    implements TextPlan {

  private static final String KIND = "kind";
  private static final String TEXT = "text";
  private static final String UNESCAPED = "unescaped";
  private static final String ELEMENTS = "elements";
  private static final String SEPARATOR = "separator";

  /** Adds the expressions of a text. Empty if nothing is inserted into it. */
  public static Optional<Supplier<TextPlan>> add(
      TaskText text, TextReader reader, Function<Expr, Supplier<CompiledExpression>> expressions) {
    TextPart whole = reader.text(text.expr());
    if (whole.choices().stream()
        .allMatch(it -> it instanceof TextPart.Written || it instanceof TextPart.Inserted)) {
      return Optional.empty();
    }
    Supplier<CompiledExpression> plain = expressions.apply(text.expr());
    Supplier<CompiledExpression> tree = expressions.apply(tree(whole, true));
    boolean commas = separates(whole, ",");
    boolean dots = separates(whole, ".");
    return Optional.of(
        () -> new EscapingPlan(text.name(), text.format(), plain.get(), tree.get(), commas, dots));
  }

  private static boolean separates(TextPart text, String separator) {
    return text.leaves()
        .anyMatch(
            it -> it instanceof TextPart.Written(_, var sample) && sample.contains(separator));
  }

  private static Expr tree(TextPart part, boolean isWhole) {
    return switch (part) {
      case TextPart.Written(var expr, _) -> piece(Kind.WRITTEN, expr, expr);
      case TextPart.Inserted(var expr, _, var mark) ->
          switch (isWhole ? TextPart.Mark.RAW : mark) {
            case RAW -> piece(Kind.RAW, expr, expr);
            case NONE -> piece(Kind.VALUE, expr, expr);
            case ESCAPED -> piece(Kind.ESCAPED, expr, unescaped(expr));
          };
      case TextPart.Sequence(var parts) ->
          new Expr.ListOf(
              parts.stream().map(it -> tree(it, isWhole && parts.size() == 1)).toList(), Span.NONE);
      case TextPart.Choice(var condition, var then, var otherwise) -> {
        Expr chosen =
            new Expr.Conditional(
                condition, tree(then, isWhole), tree(otherwise, isWhole), Span.NONE);
        // The fallback for a value must not leave an empty segment either.
        Expr nothing = new Expr.Literal(new Value.Text(""), Span.NONE);
        yield part.whole().findAny().isPresent()
            ? new Expr.ListOf(List.of(piece(Kind.RAW, nothing, nothing), chosen), Span.NONE)
            : chosen;
      }
      case TextPart.Joined(var list, var element, var each, var separator) -> {
        Expr lambda = new Expr.Lambda(element, tree(each, false), Span.NONE);
        yield map(
            new Expr.Entry(ELEMENTS, new Expr.Call("map", List.of(list, lambda), Span.NONE)),
            new Expr.Entry(SEPARATOR, tree(separator, false)));
      }
    };
  }

  private static Expr unescaped(Expr expr) {
    return expr instanceof Expr.Call call && call.function().equals(TextReader.ESCAPE)
        ? call.arguments().getFirst()
        : expr;
  }

  private static Expr piece(Kind kind, Expr text, Expr unescaped) {
    Expr.Entry origin =
        new Expr.Entry(KIND, new Expr.Literal(new Value.Text(kind.name()), Span.NONE));
    return kind == Kind.ESCAPED
        ? map(origin, new Expr.Entry(TEXT, text), new Expr.Entry(UNESCAPED, unescaped))
        : map(origin, new Expr.Entry(TEXT, text));
  }

  private static Expr map(Expr.Entry... entries) {
    return new Expr.MapOf(List.of(entries), Span.NONE);
  }

  @Override
  public @Nullable String parameter() {
    return format == TextFormat.URL || format == TextFormat.HTML ? name : null;
  }

  @Override
  public Value evaluate(Scope scope, JoinedUrl.Protection protection) {
    Value written = plain.evaluate(scope);
    if (!(written instanceof Value.Text(String text))) {
      return written;
    }
    EscapedText escaped = escape(text, scope);
    return escaped.fault() == null ? new Value.Text(escaped.text()) : Value.Missing.MISSING;
  }

  @Override
  public @Nullable String fault(Scope scope, JoinedUrl.Protection protection) {
    return plain.evaluate(scope) instanceof Value.Text(String text)
        ? escape(text, scope).fault()
        : null;
  }

  private EscapedText escape(String text, Scope scope) {
    List<Piece> pieces = new ArrayList<>();
    collect(tree.evaluate(scope), pieces);
    EscapedText escaped = new EscapedText(this, pieces);
    if (!pieces.stream().map(Piece::text).collect(Collectors.joining()).equals(text)) {
      escaped.refuse("is added to a time. Write the time as timestamp(…)");
    }
    return escaped;
  }

  private static void collect(@Nullable Value node, List<Piece> pieces) {
    if (node instanceof Value.Items(var parts)) {
      parts.forEach(part -> collect(part, pieces));
    } else if (node instanceof Value.Fields(var fields)
        && fields.get(ELEMENTS) instanceof Value.Items(var elements)) {
      if (elements.isEmpty()) {
        pieces.add(new Piece(Kind.RAW, "", ""));
      }
      for (int i = 0; i < elements.size(); i++) {
        collect(i == 0 ? null : fields.get(SEPARATOR), pieces);
        collect(elements.get(i), pieces);
      }
    } else if (node instanceof Value.Fields(var fields) && fields.containsKey(KIND)) {
      String text = text(fields.get(TEXT));
      String unescaped = fields.containsKey(UNESCAPED) ? text(fields.get(UNESCAPED)) : text;
      pieces.add(new Piece(Kind.valueOf(text(fields.get(KIND))), text, unescaped));
    }
  }

  private static String text(@Nullable Value value) {
    return value != null && Functions.text(value) instanceof Value.Text(String text) ? text : "";
  }
}
