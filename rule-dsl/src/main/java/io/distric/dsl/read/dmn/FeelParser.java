package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Translates one FEEL expression. Confined to one thread. */
final class FeelParser {
  private static final int NESTING_MAX = 64;

  private static final List<BinaryOperator> COMPARATORS =
      List.of(
          BinaryOperator.LESS_OR_EQUAL,
          BinaryOperator.GREATER_OR_EQUAL,
          BinaryOperator.NOT_EQUAL,
          BinaryOperator.LESS,
          BinaryOperator.GREATER);

  private final FeelText text;

  /** Changes while a branch is read. */
  private Names names;

  private int inputReads;

  /** Reads a part of an expression. */
  private interface Part {
    Term read() throws DmnRefusal;
  }

  FeelParser(FeelText text, Names names) {
    this.text = text;
    this.names = names;
  }

  /** Translates a whole text. An empty one is null. */
  static Term read(String source, Names names) throws DmnRefusal {
    FeelText text = new FeelText(source);
    Term term = text.atEnd() ? Term.NULL : new FeelParser(text, names).expression();
    if (!text.atEnd()) {
      throw text.unexpected();
    }
    return term;
  }

  /** How often {@code ?} has been read. */
  int inputReads() {
    return inputReads;
  }

  Term expression() throws DmnRefusal {
    names.budget().enter(NESTING_MAX);
    Term term = text.take("if") ? conditional() : disjunction();
    names.budget().leave();
    return checked(term);
  }

  private Term checked(Term term) throws DmnRefusal {
    names.budget().check(term.expr());
    return term;
  }

  private Term conditional() throws DmnRefusal {
    Expr condition = expression().operand(FeelType.BOOLEAN);
    text.expect("then");
    Term then = branch(condition, this::expression);
    text.expect("else");
    Term otherwise = branch(Exprs.isNotTrue(condition), this::expression);
    return new Term(
        Exprs.choice(condition, then.expr(), otherwise.expr()), then.type().or(otherwise.type()));
  }

  /** Reads a part whose faults count only under a condition. */
  private Term branch(Expr isTaken, Part part) throws DmnRefusal {
    Names outer = names;
    names = outer.branch();
    Term term = part.read();
    outer.join(names, isTaken);
    names = outer;
    return term;
  }

  private Term disjunction() throws DmnRefusal {
    Term term = conjunction();
    while (text.take("or")) {
      Term right = branch(Exprs.isNotTrue(term.expr()), this::conjunction);
      term = checked(term.logic(BinaryOperator.OR, right));
    }
    return term;
  }

  private Term conjunction() throws DmnRefusal {
    Term term = comparison();
    while (text.take("and")) {
      Term right = branch(Exprs.isNotTrue(Exprs.not(term.expr())), this::comparison);
      term = checked(term.logic(BinaryOperator.AND, right));
    }
    return term;
  }

  private Term comparison() throws DmnRefusal {
    Term left = sum();
    BinaryOperator operator = comparator();
    return operator == null ? left : left.compared(operator, sum());
  }

  /** Takes an operator such as {@code <}, if one is next. */
  @Nullable BinaryOperator comparator() {
    for (BinaryOperator operator : COMPARATORS) {
      if (text.take(operator.word())) {
        return operator;
      }
    }
    return text.take("=") ? BinaryOperator.EQUAL : null;
  }

  Term sum() throws DmnRefusal {
    Term term = product();
    while (text.sees("+") || text.sees("-")) {
      term =
          checked(term.arithmetic(either(BinaryOperator.ADD, BinaryOperator.SUBTRACT), product()));
    }
    return term;
  }

  private Term product() throws DmnRefusal {
    Term term = power();
    while (text.sees("*") || text.sees("/")) {
      term =
          checked(term.arithmetic(either(BinaryOperator.MULTIPLY, BinaryOperator.DIVIDE), power()));
    }
    return term;
  }

  private BinaryOperator either(BinaryOperator one, BinaryOperator other) throws DmnRefusal {
    BinaryOperator next = text.sees(one.word()) ? one : other;
    text.expect(next.word());
    return next;
  }

  /** In FEEL, {@code 2 ** 3 ** 2} is 64, and {@code -2 ** 2} is 4. */
  private Term power() throws DmnRefusal {
    Term term = signed();
    while (text.take("**")) {
      term = checked(term.arithmetic(BinaryOperator.POWER, signed()));
    }
    return term;
  }

  private Term signed() throws DmnRefusal {
    int signs = 0;
    while (text.take("-")) {
      signs++;
    }
    Term term = primary();
    while (!text.sees("..") && text.take(".")) {
      Optional<String> known = text.name(term.type().fields().keySet());
      term = checked(names.member(term, known.isPresent() ? known.get() : text.word()));
    }
    for (int i = 0; i < signs; i++) {
      term = checked(term.negated());
    }
    return term;
  }

  private Term primary() throws DmnRefusal {
    if (text.take("(")) {
      Term inner = expression();
      text.expect(")");
      return inner;
    }
    Optional<Value> literal = text.literal();
    if (literal.isPresent()) {
      return Term.of(literal.get());
    }
    List<String> known = new ArrayList<>(names.all());
    known.addAll(FeelFunctions.NAMES);
    Optional<String> found = text.name(known);
    String name = found.isPresent() ? found.get() : text.word();
    if (text.take("(")) {
      return call(name);
    }
    inputReads += name.equals("?") ? 1 : 0;
    return switch (name) {
      case "true", "false" -> Term.of(Value.Bool.of(name.equals("true")));
      case "null" -> Term.NULL;
      default -> names.read(name);
    };
  }

  private Term call(String name) throws DmnRefusal {
    if (!names.isFunction(name) && !FeelFunctions.NAMES.contains(name)) {
      throw DmnRefusal.unsupported(
          "the function '" + name + "'", "docs/dmn.md lists the functions");
    }
    List<Term> arguments = new ArrayList<>();
    if (!text.sees(")")) {
      do {
        arguments.add(expression());
      } while (text.take(","));
    }
    text.expect(")");
    return names.isFunction(name)
        ? names.call(name, arguments)
        : FeelFunctions.call(name, arguments);
  }
}
