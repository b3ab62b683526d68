package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.feel.FeelCall;
import io.distric.dsl.feel.FeelOperation;
import io.distric.dsl.feel.Temporals;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.stream.Stream;

/** Translates the call of a function of FEEL. */
record FeelFunctions(String name, List<Term> arguments, Names names) {
  static final List<String> NAMES_OF_LEVEL_7 =
      List.of(
          "not",
          "abs",
          "floor",
          "ceiling",
          "string length",
          "upper case",
          "lower case",
          "contains",
          "starts with",
          "ends with");

  static final List<String> NAMES =
      Stream.concat(
              NAMES_OF_LEVEL_7.stream(),
              Stream.of(
                  "decimal",
                  "modulo",
                  "string",
                  "list contains",
                  "count",
                  "sum",
                  "min",
                  "max",
                  "now",
                  "today",
                  Temporals.DATE,
                  Temporals.TIME,
                  Temporals.DATE_AND_TIME,
                  Temporals.DURATION,
                  Temporals.YEARS_AND_MONTHS))
          .toList();

  Term call() throws DmnRefusal {
    if (!arguments.isEmpty() && List.of("sum", "min", "max").contains(name)) {
      return aggregate();
    }
    if (name.equals(Temporals.DATE) && arguments.size() == 3) {
      return call(FeelOperation.DATE_OF_NUMBERS, FeelType.TEMPORAL, FeelType.NUMBER);
    }
    return switch (arguments.size()) {
      case 0 -> clock();
      case 1 -> ofOne(arguments.getFirst());
      case 2 -> ofTwo(arguments.getFirst(), arguments.getLast());
      default -> throw refusal();
    };
  }

  private Term clock() throws DmnRefusal {
    Term now = new Term(Exprs.call("now"), FeelType.TEMPORAL);
    return switch (name) {
      case "now" -> names.operators().call(FeelOperation.TEMPORAL_STRING, FeelType.TEMPORAL, now);
      case "today" -> temporal(now, Temporals.DATE, names);
      default -> throw refusal();
    };
  }

  private Term ofOne(Term only) throws DmnRefusal {
    return switch (name) {
      case "not" -> Term.condition(Exprs.not(only.operand(FeelType.BOOLEAN)));
      case "abs", "floor" -> builtin(name, only.operand(FeelType.NUMBER), FeelType.NUMBER);
      case "ceiling" -> builtin("ceil", only.operand(FeelType.NUMBER), FeelType.NUMBER);
      case "string" -> string(only);
      case "string length" -> length(only);
      case "upper case" -> builtin("upper", only.operand(FeelType.STRING), FeelType.STRING);
      case "lower case" -> builtin("lower", only.operand(FeelType.STRING), FeelType.STRING);
      case "count" -> names.operators().call(FeelOperation.COUNT, FeelType.NUMBER, list(only));
      case Temporals.DATE, Temporals.TIME, Temporals.DATE_AND_TIME, Temporals.DURATION ->
          temporal(only, name, names);
      default -> throw refusal();
    };
  }

  private Term length(Term text) throws DmnRefusal {
    if (!names.engine().isCamunda()) {
      return builtin("length", text.as(FeelType.STRING), FeelType.NUMBER);
    }
    return call(FeelOperation.STRING_LENGTH, FeelType.NUMBER, FeelType.STRING);
  }

  private Term ofTwo(Term first, Term second) throws DmnRefusal {
    Operators operators = names.operators();
    return switch (name) {
      case "contains" -> textTest(BinaryOperator.CONTAINS, first, second);
      case "starts with" -> textTest(BinaryOperator.STARTS_WITH, first, second);
      case "ends with" -> textTest(BinaryOperator.ENDS_WITH, first, second);
      case "decimal" -> call(FeelOperation.DECIMAL, FeelType.NUMBER, FeelType.NUMBER);
      case "modulo" -> call(FeelOperation.MODULO, FeelType.NUMBER, FeelType.NUMBER);
      case "list contains" ->
          operators.call(FeelOperation.LIST_CONTAINS, FeelType.BOOLEAN, list(first), second);
      case Temporals.DATE_AND_TIME -> ofTemporals(FeelOperation.DATE_WITH_TIME, first, second);
      case Temporals.YEARS_AND_MONTHS -> ofTemporals(FeelOperation.MONTHS_BETWEEN, first, second);
      default -> throw refusal();
    };
  }

  /**
   * Converts a value to a temporal type.
   *
   * @param type one of {@link Temporals}; empty for the type that a text has
   */
  static Term temporal(Term value, String type, Names names) throws DmnRefusal {
    Operators operators = names.operators();
    Term wanted = Term.text(type);
    boolean takesPart = type.equals(Temporals.DATE) || type.equals(Temporals.TIME);
    Term given =
        takesPart && value.is(FeelType.Kind.TEMPORAL)
            ? value
            : new Term(value.operand(FeelType.STRING), FeelType.STRING);

    if (type.equals(Temporals.TIME)
        && !(value.constant() instanceof Value.Text(var text) && !text.contains("@"))) {
      names.translator().markZonedTimes();
    }
    Term result = operators.call(FeelOperation.TO_TEMPORAL, FeelType.TEMPORAL, given, wanted);
    if (result.is(FeelType.Kind.NULL) && value.constant() instanceof Value.Text(var text)) {
      throw DmnRefusal.invalid(
          "'%s' is no %s".formatted(text, type.isEmpty() ? "date, time or duration" : type),
          "write it as 2026-01-31, 08:30:00, 2026-01-31T08:30:00, P1DT12H or P1Y6M");
    }
    boolean isString =
        value.is(FeelType.Kind.STRING)
            || (value.is(FeelType.Kind.ANY) && names.engine() == DmnEngine.CAMUNDA_8);
    if (!names.engine().isCamunda() || !isString || !takesPart) {
      return result;
    }
    // Camunda takes the date or the time of a date and time, but not of its string.
    Term fits = operators.call(FeelOperation.IS_TEMPORAL, FeelType.BOOLEAN, given, wanted);
    return Value.Bool.TRUE.equals(fits.constant())
        ? result
        : new Term(Exprs.choice(fits.expr(), result.expr(), Exprs.NULL), FeelType.TEMPORAL);
  }

  private Term ofTemporals(FeelOperation operation, Term first, Term second) throws DmnRefusal {
    Operators operators = names.operators();
    return operators.call(
        operation, FeelType.TEMPORAL, operators.temporal(first), operators.temporal(second));
  }

  private Term string(Term value) throws DmnRefusal {
    if (value.is(FeelType.Kind.TEMPORAL)) {
      return names.operators().call(FeelOperation.TEMPORAL_STRING, FeelType.STRING, value);
    }
    if (value.expr() instanceof Expr.Call call
        && FeelCall.named(call.function())
            .filter(it -> it.operation() == FeelOperation.DECIMAL)
            .isPresent()) {
      // Engines write its trailing zeros, which numbers here do not have.
      throw DmnRefusal.unsupported("the string of 'decimal'", "give the number as the result");
    }
    Term text = names.operators().call(FeelOperation.STRING, FeelType.STRING, value);
    if (!value.type().isScalar()) {
      names.failIf(
          Exprs.and(Exprs.hasValue(value.operand(FeelType.ANY)), Exprs.isNull(text.expr())),
          "the string of a list or a structure is not supported");
    }
    return text;
  }

  private Term aggregate() throws DmnRefusal {
    Term first = arguments.getFirst();
    Term list = arguments.size() == 1 ? list(first) : Term.list(arguments, names);
    if (name.equals("sum")) {
      return names.operators().call(FeelOperation.SUM, FeelType.NUMBER, list);
    }
    names.translator().markExtended();
    boolean ofNumbers = arguments.stream().anyMatch(it -> it.is(FeelType.Kind.NUMBER));
    return builtin(name, list.expr(), ofNumbers ? FeelType.NUMBER : FeelType.ANY);
  }

  private Term list(Term value) throws DmnRefusal {
    if (value.is(FeelType.Kind.ANY) && !names.engine().isCamunda()) {
      throw DmnRefusal.unsupported(
          "'" + name + "' of " + value.type().words(), "give it a type that is a collection");
    }
    return new Term(value.operand(FeelType.LIST), FeelType.LIST);
  }

  /** Calls an operation whose arguments have the same type. */
  private Term call(FeelOperation operation, FeelType result, FeelType each) throws DmnRefusal {
    Term[] typed = new Term[arguments.size()];
    for (int i = 0; i < typed.length; i++) {
      typed[i] = new Term(arguments.get(i).operand(each), each);
    }
    return names.operators().call(operation, result, typed);
  }

  private static Term textTest(BinaryOperator test, Term whole, Term part) throws DmnRefusal {
    return Term.condition(Exprs.binary(test, whole.as(FeelType.STRING), part.as(FeelType.STRING)));
  }

  private static Term builtin(String function, Expr argument, FeelType result) {
    return new Term(Exprs.call(function, argument), result);
  }

  private DmnRefusal refusal() {
    return DmnRefusal.unsupported(
        "'" + name + "' with " + arguments.size() + " arguments",
        "docs/reference/dmn.md lists the functions");
  }
}
