package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/**
 * Converts syntax trees of paths to expressions. The parts of a path are {@code .name}, {@code
 * [0]}, {@code [*]} and {@code [key]}.
 */
public record PathBuilder(ExpressionBuilder expressions, SyntaxErrors errors, ParserLimits limits) {

  /** Maximum number of names and positions in a path. No message is nested so deep. */
  static final int SEGMENTS_MAX = 1_000;

  private static final BigDecimal INDEX_MAX = BigDecimal.valueOf(Integer.MAX_VALUE);

  /** Returns a name without its backticks. */
  public static String name(ParserRuleContext tree) {
    Token token = tree.getStart();
    String text = token.getText();
    if (token.getType() != DistricLexer.QUOTED_NAME) {
      // Many rules use the same names.
      return text.intern();
    }
    return text.substring(1, text.length() - 1).replace("``", "`");
  }

  Expr.Path path(DistricParser.PathContext tree) {
    List<Expr.Segment> segments = new ArrayList<>();
    segments.add(new Expr.Segment.Name(name(tree.reference())));
    for (DistricParser.PathStepContext step : tree.pathStep()) {
      segments.add(
          switch (step) {
            case DistricParser.PathMemberContext m -> new Expr.Segment.Name(name(m.name()));
            case DistricParser.PathAnyContext _ -> Expr.Segment.Any.ANY;
            case DistricParser.PathIndexContext i -> index(i.NUMBER().getSymbol());
            case DistricParser.PathKeyContext k ->
                new Expr.Segment.Name(expressions.constantText(k.text(), k.RAW_TEXT()));
            default -> throw ExpressionBuilder.unknown("part of a path", step);
          });
    }
    var _ = isTooLong(segments.size(), tree);
    return new Expr.Path(segments, expressions.span(tree));
  }

  Expr postfix(DistricParser.PostfixContext tree) {
    Expr target = expressions.primary(tree.primary());
    if (isTooLong(tree.getChildCount(), tree)) {
      return target;
    }
    // In (a)["b"], the parentheses end the path, so that the key belongs to the value of a.
    boolean grouped = !(tree.primary() instanceof DistricParser.FieldContext);
    // Counts the parts that are not stored in a path, because each of them nests the expression.
    int computed = 0;
    for (DistricParser.SuffixContext suffix : tree.suffix()) {
      Span span = from(target.span(), expressions.span(suffix));
      target =
          !grouped && target instanceof Expr.Path path
              ? onPath(path, suffix, span)
              : onValue(target, suffix, span);
      computed += target instanceof Expr.Path ? 0 : 1;
    }
    if (computed > limits.depthMax()) {
      errors.report(
          DiagnosticCode.TOO_DEEP,
          tree.getStart(),
          "this path has more than " + limits.depthMax() + " parts",
          "move a part of it to a let");
    }
    return target;
  }

  /** Reports a path with too many parts. */
  private boolean isTooLong(int parts, ParserRuleContext tree) {
    if (parts > SEGMENTS_MAX) {
      errors.report(
          DiagnosticCode.TOO_DEEP,
          tree.getStart(),
          "this path has more than " + SEGMENTS_MAX + " parts",
          "shorten it; no message is nested so deep");
    }
    return parts > SEGMENTS_MAX;
  }

  private Expr onPath(Expr.Path path, DistricParser.SuffixContext suffix, Span span) {
    return switch (suffix) {
      case DistricParser.MemberContext m ->
          longer(path, new Expr.Segment.Name(name(m.name())), span);
      case DistricParser.AnyElementContext _ -> longer(path, Expr.Segment.Any.ANY, span);
      case DistricParser.ElementContext e -> element(path, expressions.expr(e.expr()), span);
      default -> throw ExpressionBuilder.unknown("part of a path", suffix);
    };
  }

  private Expr onValue(Expr target, DistricParser.SuffixContext suffix, Span span) {
    return switch (suffix) {
      case DistricParser.MemberContext m -> new Expr.Member(target, name(m.name()), span);
      case DistricParser.ElementContext e -> new Expr.At(target, expressions.expr(e.expr()), span);
      case DistricParser.AnyElementContext a -> {
        errors.report(
            DiagnosticCode.ANY_ELEMENT,
            a.getStart(),
            a.getStop(),
            "[*] can only be used after a field of the message",
            "for example, write items[*].sku == \"a\"; for other lists, use any(list, x => x.sku =="
                + " \"a\")");
        yield target;
      }
      default -> throw ExpressionBuilder.unknown("part of a path", suffix);
    };
  }

  /** Adds the access to an element. With a constant key the result is still a path. */
  private static Expr element(Expr.Path path, Expr key, Span span) {
    if (key instanceof Expr.Literal(Value.Num(BigDecimal number), _) && isIndex(number)) {
      return longer(path, new Expr.Segment.Index(number.intValueExact()), span);
    }
    if (key instanceof Expr.Literal(Value.Text(String name), _)) {
      return longer(path, new Expr.Segment.Name(name), span);
    }
    return new Expr.At(path, key, span);
  }

  private Expr.Segment index(Token token) {
    BigDecimal number = new BigDecimal(token.getText().replace("_", ""));
    if (isIndex(number)) {
      return new Expr.Segment.Index(number.intValueExact());
    }
    errors.report(
        DiagnosticCode.BAD_LITERAL,
        token,
        "'" + token.getText() + "' is not a position in a list",
        "positions are integers, starting from 0");
    return new Expr.Segment.Index(0);
  }

  private static boolean isIndex(BigDecimal number) {
    return number.signum() >= 0
        && number.compareTo(INDEX_MAX) <= 0
        && number.stripTrailingZeros().scale() <= 0;
  }

  private static Expr.Path longer(Expr.Path path, Expr.Segment segment, Span span) {
    List<Expr.Segment> segments = new ArrayList<>(path.segments());
    segments.add(segment);
    return new Expr.Path(segments, span);
  }

  /** The span from the beginning of one part to the end of another. */
  static Span from(Span start, Span end) {
    return new Span(start.line(), start.column(), end.endLine(), end.endColumn());
  }
}
