package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import java.util.List;

/** The functions of FEEL that have an exact counterpart. */
final class FeelFunctions {
  static final List<String> NAMES =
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

  private FeelFunctions() {}

  static Term call(String name, List<Term> arguments) throws DmnRefusal {
    if (arguments.size() == 1) {
      Term only = arguments.getFirst();
      return switch (name) {
        case "not" -> Term.condition(Exprs.not(only.operand(FeelType.BOOLEAN)));
        case "abs", "floor" -> call(name, only.operand(FeelType.NUMBER), FeelType.NUMBER);
        case "ceiling" -> call("ceil", only.operand(FeelType.NUMBER), FeelType.NUMBER);
        case "string length" -> call("length", only.as(FeelType.STRING), FeelType.NUMBER);
        case "upper case" -> call("upper", only.operand(FeelType.STRING), FeelType.STRING);
        case "lower case" -> call("lower", only.operand(FeelType.STRING), FeelType.STRING);
        default -> throw refusal(name, arguments);
      };
    }
    BinaryOperator test =
        switch (arguments.size() == 2 ? name : "") {
          case "contains" -> BinaryOperator.CONTAINS;
          case "starts with" -> BinaryOperator.STARTS_WITH;
          case "ends with" -> BinaryOperator.ENDS_WITH;
          default -> throw refusal(name, arguments);
        };
    return Term.condition(
        Exprs.binary(
            test,
            arguments.getFirst().as(FeelType.STRING),
            arguments.getLast().as(FeelType.STRING)));
  }

  private static Term call(String function, Expr argument, FeelType result) {
    return new Term(Exprs.call(function, argument), result);
  }

  private static DmnRefusal refusal(String name, List<Term> arguments) {
    return DmnRefusal.unsupported(
        "'" + name + "' with " + arguments.size() + " arguments",
        "docs/dmn.md lists the functions");
  }
}
