package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
  interface Part {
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
    finish(text, names);
    return term;
  }

  /** Checks that a text has been read whole. */
  static void finish(FeelText text, Names names) throws DmnRefusal {
    if (!text.atEnd()) {
      throw text.unexpected();
    }
    if (text.hasComments()) {
      names.translator().markExtended();
    }
  }

  Names names() {
    return names;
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
        Exprs.choice(condition, then.expr(), otherwise.expr()),
        names.operators().either(then.type(), otherwise.type()));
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
      term = checked(names.operators().logic(BinaryOperator.OR, term, right));
    }
    return term;
  }

  private Term conjunction() throws DmnRefusal {
    Term term = comparison();
    while (text.take("and")) {
      Term right = branch(Exprs.isNotTrue(Exprs.not(term.expr())), this::comparison);
      term = checked(names.operators().logic(BinaryOperator.AND, term, right));
    }
    return term;
  }

  private Term comparison() throws DmnRefusal {
    Term left = sum();
    if (text.take("between")) {
      Term low = sum();
      text.expect("and");
      return names.operators().between(left, low, sum(), names);
    }
    if (text.take("in")) {
      names.translator().markExtended();
      return new FeelTests(text, new FeelParser(text, names.with("?", left)), left).membership();
    }
    BinaryOperator operator = comparator();
    return operator == null ? left : names.operators().compared(operator, left, sum());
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
          checked(
              names
                  .operators()
                  .arithmetic(
                      either(BinaryOperator.ADD, BinaryOperator.SUBTRACT), term, product()));
    }
    return term;
  }

  private Term product() throws DmnRefusal {
    Term term = power();
    while (text.sees("*") || text.sees("/")) {
      term =
          checked(
              names
                  .operators()
                  .arithmetic(
                      either(BinaryOperator.MULTIPLY, BinaryOperator.DIVIDE), term, power()));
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
      term = checked(names.operators().arithmetic(BinaryOperator.POWER, term, signed()));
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
      term = checked(names.member(term, name(term.type().fields().keySet())));
    }
    for (int i = 0; i < signs; i++) {
      term = checked(names.operators().negated(term));
    }
    return term;
  }

  private Term primary() throws DmnRefusal {
    if (text.take("(")) {
      Term inner = expression();
      text.expect(")");
      return inner;
    }
    // At level 7, these symbols can begin a name.
    boolean hasSymbols = !names.reading().onlyLevel7();
    if (hasSymbols && text.take("[")) {
      return Term.list(elements("]"), names);
    }
    if (hasSymbols && text.take("{")) {
      return context();
    }
    boolean temporal = hasSymbols && text.take("@");
    Optional<Value> literal = text.literal();
    if (literal.isPresent()) {
      Term value = Term.of(literal.get());
      return temporal ? FeelFunctions.temporal(value, "", names) : value;
    }
    if (temporal) {
      throw text.unexpected();
    }
    return named();
  }

  private Term named() throws DmnRefusal {
    int start = text.position();
    boolean onlyLevel7 = names.reading().onlyLevel7();
    List<String> functions = onlyLevel7 ? FeelFunctions.NAMES_OF_LEVEL_7 : FeelFunctions.NAMES;
    String name = name(Stream.concat(names.all().stream(), functions.stream()).toList());
    if (text.take("(")) {
      return call(name);
    }
    if (!onlyLevel7) {
      // In "date and time > 5", both words are variables.
      text.reset(start);
      name = name(names.all());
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
          "the function '" + name + "'", "docs/reference/dmn.md lists the functions");
    }
    List<Term> arguments = elements(")");
    return names.isFunction(name)
        ? names.call(name, arguments)
        : new FeelFunctions(name, arguments, names).call();
  }

  private String name(Collection<String> known) throws DmnRefusal {
    if (names.engine().isCamunda() && text.take("`")) {
      return text.until('`');
    }
    Optional<String> found = text.name(known);
    return found.isPresent() ? found.get() : text.word();
  }

  private List<Term> elements(String end) throws DmnRefusal {
    List<Term> elements = new ArrayList<>();
    if (!text.sees(end)) {
      do {
        elements.add(expression());
      } while (text.take(","));
    }
    text.expect(end);
    return elements;
  }

  /** An entry reads the entries before it. */
  private Term context() throws DmnRefusal {
    names.translator().markExtended();
    Names outer = names;
    Map<String, Term> fields = new LinkedHashMap<>();
    if (!text.sees("}")) {
      do {
        String key = key();
        Term value = expression();
        if (fields.put(key, value) != null) {
          throw DmnRefusal.invalid("two entries have the name '" + key + "'", "rename one");
        }
        names = names.with(key, value);
      } while (text.take(","));
    }
    text.expect("}");
    names = outer;
    return Term.structure(fields);
  }

  private String key() throws DmnRefusal {
    if (text.sees("\"") && text.literal().orElseThrow() instanceof Value.Text(var quoted)) {
      text.expect(":");
      return quoted;
    }
    StringBuilder key = new StringBuilder(name(List.of()));
    while (!text.take(":")) {
      key.append(' ').append(text.word());
    }
    return key.toString();
  }
}
