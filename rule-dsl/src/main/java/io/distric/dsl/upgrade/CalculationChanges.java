package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.input.Quotients;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.value.Value;
import java.math.BigInteger;
import java.util.List;

/** Finds the products whose last digits {@link Quotients} can change. */
final class CalculationChanges {

  private CalculationChanges() {}

  static List<BehaviourChange> in(Model model) {
    boolean anyDivides = model.declarations().stream().anyMatch(Quotients::divides);
    return model.declarations().stream()
        .filter(_ -> anyDivides)
        .flatMap(declared -> products(declared).stream().map(it -> change(declared, it)))
        .distinct()
        .toList();
  }

  private static List<Expr> products(Declared declared) {
    return DeclarationTree.expressions(declared).stream()
        .flatMap(whole -> SubExpressions.deep(whole).stream())
        .filter(Quotients::isProduct)
        .filter(it -> SubExpressions.of(it).stream().noneMatch(CalculationChanges::isPowerOfTen))
        .filter(it -> Quotients.divides(declared) || isRounded(it, declared))
        .limit(1)
        .toList();
  }

  private static boolean isRounded(Expr product, Declared declared) {
    return DeclarationTree.expressions(declared).stream()
        .flatMap(whole -> SubExpressions.deep(whole).stream())
        .anyMatch(it -> Quotients.rounds(it) && SubExpressions.deep(it).contains(product));
  }

  private static boolean isPowerOfTen(Expr factor) {
    return factor instanceof Expr.Literal(Value.Num(var number), _)
        && number.stripTrailingZeros().unscaledValue().equals(BigInteger.ONE);
  }

  private static BehaviourChange change(Declared declared, Expr product) {
    return new BehaviourChange(
        declared.kind(),
        declared.name(),
        ExpressionPrinter.shown(product)
            + " does not keep the rounding of a quotient, so a rounded result can change by one"
            + " in its last place",
        "accept it: 19.99 / 30 * 15 is then exactly 9.995");
  }
}
