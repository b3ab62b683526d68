package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Converts a syntax tree without errors to an expression. */
public final class ExpressionBuilder {

  private final SyntaxErrors errors;
  private final PathBuilder paths;
  private final LiteralBuilder literals;

  /** The names of the lambdas around the current part. */
  private final List<String> elements = new ArrayList<>();

  public ExpressionBuilder(SyntaxErrors errors, ParserLimits limits) {
    this.errors = errors;
    this.paths = new PathBuilder(this, errors, limits);
    this.literals = new LiteralBuilder(this, errors);
  }

  public Expr expr(DistricParser.ExprContext tree) {
    Expr condition = disjunction(tree.disjunction());
    return tree.QUESTION() == null
        ? condition
        : new Expr.Conditional(condition, expr(tree.expr(0)), expr(tree.expr(1)), span(tree));
  }

  Expr template(List<DistricParser.TextPartContext> parts, ParserRuleContext tree) {
    return literals.template(parts, span(tree));
  }

  Expr.Path path(DistricParser.FieldPathContext tree) {
    return paths.path(tree.path());
  }

  public Expr.Path path(DistricParser.PathContext tree) {
    return paths.path(tree);
  }

  public List<Schema.Field> fields(List<DistricParser.FieldDeclarationContext> trees) {
    return new TypeBuilder(this, literals, errors).fields(trees);
  }

  /** Builds the columns of a lookup table or a decision table. */
  public List<Decision.Column> columns(List<DistricParser.FieldDeclarationContext> trees) {
    return new TypeBuilder(this, literals, errors).columns(trees);
  }

  Decision.Column column(DistricParser.TypeContext tree) {
    return new TypeBuilder(this, literals, errors).column(tree);
  }

  Schema.Type type(DistricParser.TypeContext tree) {
    return new TypeBuilder(this, literals, errors).type(tree);
  }

  public String constantText(DistricParser.@Nullable TextContext text, @Nullable TerminalNode raw) {
    return literals.constantText(text, raw);
  }

  public Span span(ParserRuleContext tree) {
    Token start = tree.getStart();
    Token stop = tree.getStop();
    return errors.span(start, stop == null ? start : stop);
  }

  /**
   * Joins operands from left to right.
   *
   * @param operator the operator before an operand, by the position of the operand
   */
  private static <T> Expr joined(
      List<T> operands, Function<T, Expr> build, IntFunction<BinaryOperator> operator) {
    Expr left = build.apply(operands.getFirst());
    for (int i = 1; i < operands.size(); i++) {
      left = binary(operator.apply(i), left, build.apply(operands.get(i)));
    }
    return left;
  }

  private Expr disjunction(DistricParser.DisjunctionContext tree) {
    return joined(tree.conjunction(), this::conjunction, _ -> BinaryOperator.OR);
  }

  private Expr conjunction(DistricParser.ConjunctionContext tree) {
    return joined(tree.negation(), this::negation, _ -> BinaryOperator.AND);
  }

  private Expr negation(DistricParser.NegationContext tree) {
    return tree.NOT() == null
        ? comparison(tree.comparison())
        : new Expr.Unary(Expr.UnaryOperator.NOT, negation(tree.negation()), span(tree));
  }

  private Expr comparison(DistricParser.ComparisonContext tree) {
    Expr operand = coalescing(tree.coalescing());
    return switch (tree.test()) {
      case null -> operand;
      case DistricParser.CompareContext c ->
          binary(operator(c.comparator()), operand, coalescing(c.coalescing()));
      case DistricParser.MembershipContext m -> membership(operand, m, span(tree));
      case DistricParser.BetweenContext b ->
          new Expr.Between(
              operand,
              coalescing(b.coalescing(0)),
              coalescing(b.coalescing(1)),
              b.NOT() != null,
              span(tree));
      case DistricParser.PresenceContext p ->
          new Expr.Is(operand, presence(p), p.NOT() != null, span(tree));
      default -> throw unknown("test in an expression", tree.test());
    };
  }

  private Expr membership(Expr operand, DistricParser.MembershipContext tree, Span span) {
    boolean negated = tree.NOT() != null;
    Expr first = coalescing(tree.coalescing(0));
    return tree.RANGE() == null
        ? new Expr.Binary(negated ? BinaryOperator.NOT_IN : BinaryOperator.IN, operand, first, span)
        : new Expr.Between(operand, first, coalescing(tree.coalescing(1)), negated, span);
  }

  private Expr coalescing(DistricParser.CoalescingContext tree) {
    return joined(tree.sum(), this::sum, _ -> BinaryOperator.COALESCE);
  }

  private Expr sum(DistricParser.SumContext tree) {
    List<DistricParser.ProductContext> operands = tree.product();
    if (operands.size() > 1 && !isConstant(operands.getFirst())) {
      operands.stream()
          .skip(1)
          .filter(it -> isConstant(it) && it.getStart().getType() == DistricLexer.PERCENT)
          .forEach(it -> errors.warnOfShare(it.getStart()));
    }
    return joined(operands, this::product, i -> arithmetic(tree, i));
  }

  private static boolean isConstant(ParserRuleContext tree) {
    int type = tree.getStart().getType();
    return tree.getStart().equals(tree.getStop())
        && (type == DistricLexer.NUMBER || type == DistricLexer.PERCENT);
  }

  private Expr product(DistricParser.ProductContext tree) {
    return joined(tree.signed(), this::signed, i -> arithmetic(tree, i));
  }

  private Expr signed(DistricParser.SignedContext tree) {
    if (tree.MINUS() == null) {
      Expr base = paths.postfix(tree.postfix());
      return tree.POWER() == null
          ? base
          : binary(BinaryOperator.POWER, base, signed(tree.signed()));
    }
    Optional<Expr> constant = literals.negative(tree.signed(), span(tree));
    return constant.orElseGet(
        () -> new Expr.Unary(Expr.UnaryOperator.NEGATE, signed(tree.signed()), span(tree)));
  }

  /**
   * Builds an operand that is not a path: a literal, list, map, call or expression in parentheses.
   */
  Expr primary(DistricParser.PrimaryContext tree) {
    return switch (tree) {
      case DistricParser.ConstantContext c -> literals.literal(c.literal());
      case DistricParser.QuotedContext q -> literals.text(q.text());
      case DistricParser.CallContext c ->
          new Expr.Call(PathBuilder.name(c.reference()), arguments(c), span(tree));
      case DistricParser.ParenthesesContext p -> expr(p.expr());
      case DistricParser.ListContext l -> new Expr.ListOf(arguments(l.arguments()), span(tree));
      case DistricParser.MapValueContext m -> map(m.map());
      case DistricParser.FieldContext f -> named(PathBuilder.name(f.reference()), span(tree));
      default -> throw unknown("operand", tree);
    };
  }

  /** Joins named arguments to one map, at the position of the first of them. */
  private List<Expr> arguments(DistricParser.CallContext tree) {
    List<Expr> all = new ArrayList<>();
    List<Expr.Entry> named = new ArrayList<>();
    int place = 0;
    for (DistricParser.ArgumentContext argument : tree.argument()) {
      if (argument.ANSWER() != null) {
        all.add(lambda(argument));
        continue;
      }
      Expr value = expr(argument.expr());
      if (argument.name() == null) {
        all.add(value);
        continue;
      }
      place = named.isEmpty() ? all.size() : place;
      addEntry(new Expr.Entry(PathBuilder.name(argument.name()), value), named, argument);
    }
    if (!named.isEmpty()) {
      all.add(place, new Expr.MapOf(named, span(tree)));
    }
    return all;
  }

  private Expr lambda(DistricParser.ArgumentContext tree) {
    String name = PathBuilder.name(tree.name());
    elements.add(name);
    try {
      return new Expr.Lambda(name, expr(tree.expr()), span(tree));
    } finally {
      elements.removeLast();
    }
  }

  private Expr named(String name, Span span) {
    return elements.contains(name)
        ? new Expr.Element(name, span)
        : new Expr.Path(List.of(new Expr.Segment.Name(name)), span);
  }

  private List<Expr> arguments(DistricParser.ArgumentsContext tree) {
    return tree == null ? List.of() : tree.expr().stream().map(this::expr).toList();
  }

  public Expr.MapOf map(DistricParser.MapContext tree) {
    List<Expr.Entry> entries = new ArrayList<>();
    for (DistricParser.PairContext pair : tree.pair()) {
      addEntry(new Expr.Entry(literals.key(pair), expr(pair.expr())), entries, pair);
    }
    return new Expr.MapOf(entries, span(tree));
  }

  public String key(DistricParser.PairContext tree) {
    return literals.key(tree);
  }

  private void addEntry(Expr.Entry entry, List<Expr.Entry> entries, ParserRuleContext at) {
    if (entries.stream().anyMatch(e -> e.key().equals(entry.key()))) {
      errors.report(
          DiagnosticCode.DUPLICATE_KEY,
          at.getStart(),
          "the key '" + entry.key() + "' is already in this map",
          "keep one of them");
    }
    entries.add(entry);
  }

  private static BinaryOperator operator(DistricParser.ComparatorContext tree) {
    return switch (tree.getStart().getType()) {
      case DistricLexer.EQUAL -> BinaryOperator.EQUAL;
      case DistricLexer.NOT_EQUAL -> BinaryOperator.NOT_EQUAL;
      case DistricLexer.LESS -> BinaryOperator.LESS;
      case DistricLexer.LESS_OR_EQUAL -> BinaryOperator.LESS_OR_EQUAL;
      case DistricLexer.GREATER -> BinaryOperator.GREATER;
      case DistricLexer.GREATER_OR_EQUAL -> BinaryOperator.GREATER_OR_EQUAL;
      case DistricLexer.CONTAINS -> BinaryOperator.CONTAINS;
      case DistricLexer.STARTS_WITH -> BinaryOperator.STARTS_WITH;
      case DistricLexer.ENDS_WITH -> BinaryOperator.ENDS_WITH;
      default -> BinaryOperator.MATCHES;
    };
  }

  private static Expr.Presence presence(DistricParser.PresenceContext tree) {
    if (tree.MISSING() != null) {
      return Expr.Presence.MISSING;
    }
    return tree.NULL() != null ? Expr.Presence.NULL : Expr.Presence.PRESENT;
  }

  /** Returns the operator before an operand. In the tree, operands and operators alternate. */
  private static BinaryOperator arithmetic(ParserRuleContext tree, int operand) {
    TerminalNode sign = (TerminalNode) tree.getChild(2 * operand - 1);
    return switch (sign.getSymbol().getType()) {
      case DistricLexer.PLUS -> BinaryOperator.ADD;
      case DistricLexer.MINUS -> BinaryOperator.SUBTRACT;
      case DistricLexer.STAR -> BinaryOperator.MULTIPLY;
      case DistricLexer.REMAINDER -> BinaryOperator.REMAINDER;
      default -> BinaryOperator.DIVIDE;
    };
  }

  /** The exception for a syntax tree of a class that the caller does not know. */
  public static IllegalStateException unknown(String what, ParserRuleContext tree) {
    return new IllegalStateException(
        "internal error: unknown %s: %s".formatted(what, tree.getText()));
  }

  private static Expr binary(BinaryOperator operator, Expr left, Expr right) {
    return new Expr.Binary(operator, left, right, PathBuilder.from(left.span(), right.span()));
  }
}
