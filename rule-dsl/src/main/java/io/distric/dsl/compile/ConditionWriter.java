package io.distric.dsl.compile;

import static io.distric.dsl.ast.Expr.BinaryOperator.AND;
import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.VALUE;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.value.ElementTest;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates bytecode for conditions. The result is either a jump, which skips operands that cannot
 * change it, or a {@link Truth} on the stack.
 */
final class ConditionWriter {

  /**
   * The values of the first tests that build any count until the end of the rule, because their
   * release would slow down ordinary rules.
   */
  private static final int UNRELEASED_MAX = 2;

  private static final ClassDesc BUDGET = ClassDescriptors.of(ValueBudget.class);

  private final ExpressionWriter writer;
  private final ElementConditions elements;
  private int buildingTests;

  ConditionWriter(ExpressionWriter writer) {
    this.writer = writer;
    this.elements = new ElementConditions(writer);
  }

  /**
   * Writes a conditional jump.
   *
   * @param wanted {@link Truth#TRUE} or {@link Truth#FALSE}
   * @param whenEqual true: jumps if the condition has the wanted value; false: jumps if it has not
   */
  void jump(Expr expr, int wanted, boolean whenEqual, Label label) {
    CodeBuilder code = writer.builder();
    if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      jump(operand, Truth.not(wanted), whenEqual, label);
    } else if (expr instanceof Expr.Binary binary && Operators.isChain(binary)) {
      if (writer.isFull()) {
        writer.callNewMethod(
            ConstantDescs.CD_boolean, method -> method.conditions().returnIs(expr, wanted));
        jumpZero(!whenEqual, label);
      } else {
        jumpChain(binary, wanted, whenEqual, label);
      }
    } else {
      // Truth.FALSE is 0, and Truth.TRUE is 2.
      truth(expr);
      if (wanted == Truth.FALSE) {
        jumpZero(whenEqual, label);
      } else if (whenEqual) {
        code.iconst_2().if_icmpeq(label);
      } else {
        code.iconst_2().if_icmpne(label);
      }
    }
  }

  private void jumpZero(boolean whenZero, Label label) {
    if (whenZero) {
      writer.builder().ifeq(label);
    } else {
      writer.builder().ifne(label);
    }
  }

  /** Writes the body of a method that returns whether a condition has a truth value. */
  void returnIs(Expr expr, int wanted) {
    CodeBuilder code = writer.builder();
    Label no = code.newLabel();
    jump(expr, wanted, false, no);
    code.iconst_1().ireturn().labelBinding(no).iconst_0().ireturn();
  }

  /**
   * Writes jumps for operands joined with {@code and} or {@code or}. Skips the operands after the
   * one that decides.
   */
  private void jumpChain(Expr.Binary chain, int wanted, boolean whenEqual, Label label) {
    List<Expr> operands = Operators.operands(chain);
    // "and" is true, and "or" is false, only if all operands are. Otherwise one operand decides.
    boolean all = (chain.operator() == AND) == (wanted == Truth.TRUE);
    // Here the code continues if an operand has decided against a jump.
    Label settled = writer.builder().newLabel();
    for (Expr operand : operands.subList(0, operands.size() - 1)) {
      jump(operand, wanted, !all, all == whenEqual ? settled : label);
    }
    jump(operands.getLast(), wanted, whenEqual, label);
    writer.builder().labelBinding(settled);
  }

  /** Pushes the truth of a condition. */
  void truth(Expr expr) {
    boolean combines =
        expr instanceof Expr.Unary || (expr instanceof Expr.Binary it && Operators.isChain(it));
    if (combines || !buildsValue(expr) || ++buildingTests <= UNRELEASED_MAX) {
      computeTruth(expr);
      return;
    }
    writer.invoke(BUDGET, "mark", INT);
    computeTruth(expr);
    writer.invoke(BUDGET, "tested", INT, INT, INT);
  }

  private static boolean buildsValue(Expr expr) {
    return expr instanceof Expr.Call
        || expr instanceof Expr.Template
        || (expr instanceof Expr.Binary sum && sum.operator() == BinaryOperator.ADD)
        || SubExpressions.of(expr).stream().anyMatch(ConditionWriter::buildsValue);
  }

  private void computeTruth(Expr expr) {
    writer.count();
    switch (expr) {
      case Expr.Unary(var operator, var operand, _) when operator == Expr.UnaryOperator.NOT -> {
        truth(operand);
        not();
      }
      case Expr.Binary binary when Operators.isChain(binary) -> truthOfChain(binary);
      case Expr.Binary binary when binary.isNetworkTest() -> {
        elements.any(ElementTest.IN_NETWORK, binary.left(), binary.right());
        negateIf(binary.operator() == BinaryOperator.NOT_IN);
      }
      case Expr.Binary(var operator, var left, var right, _) when operator.isTest() ->
          test(operator, left, right);
      case Expr.Between(var operand, var low, var high, var negated, _) -> {
        between(operand, low, high);
        negateIf(negated);
      }
      case Expr.Is(var operand, var state, var negated, _) -> {
        is(operand, state);
        negateIf(negated);
      }
      case Expr.Literal _, Expr.Path _, Expr.At _, Expr.Member _, Expr.Unary _ ->
          truthOfValue(expr);
      case Expr.Binary _, Expr.Conditional _, Expr.Call _ -> truthOfValue(expr);
      case Expr.ListOf _, Expr.MapOf _, Expr.Template _, Expr.Lambda _, Expr.Element _ ->
          truthOfValue(expr);
    }
  }

  private void truthOfChain(Expr.Binary chain) {
    if (writer.isFull()) {
      writer.callNewMethod(
          INT,
          method -> {
            method.conditions().truthOfChain(chain);
            method.builder().ireturn();
          });
      return;
    }
    String combine = chain.operator() == AND ? "min" : "max";
    List<Expr> operands = Operators.operands(chain);
    truth(operands.getFirst());
    for (Expr operand : operands.subList(1, operands.size())) {
      truth(operand);
      writer.invoke(ClassDescriptors.of(Math.class), combine, INT, INT, INT);
    }
  }

  private void test(BinaryOperator operator, Expr left, Expr right) {
    if (operator == BinaryOperator.NOT_EQUAL || operator == BinaryOperator.NOT_IN) {
      test(
          operator == BinaryOperator.NOT_IN ? BinaryOperator.IN : BinaryOperator.EQUAL,
          left,
          right);
      not();
      return;
    }
    if (elements.test(operator, left, right) || onPath(operator, left, right)) {
      return;
    }
    BinaryOperator mirrored = operator.mirrored();
    if (mirrored != null && onPath(mirrored, right, left)) {
      return;
    }
    writer.value(left);
    TextPattern pattern = operator == BinaryOperator.MATCHES ? pattern(right) : null;
    if (pattern != null) {
      writer.constant(pattern, ClassDescriptors.PATTERN);
      writer.invoke(ClassDescriptors.COMPARISON, "matches", INT, VALUE, ClassDescriptors.PATTERN);
      return;
    }
    writer.value(right);
    writer.invoke(ClassDescriptors.COMPARISON, Operators.method(operator), INT, VALUE, VALUE);
  }

  /** Writes special code to compare a path with a constant. Returns false if there is none. */
  private boolean onPath(BinaryOperator operator, Expr left, Expr right) {
    Value constant = writer.names().known(right);
    SlotConditions field = field(left);
    return constant != null && field != null && field.compare(operator, constant);
  }

  private @Nullable SlotConditions field(Expr expr) {
    return expr instanceof Expr.Path path ? writer.names().field(writer, path) : null;
  }

  private void between(Expr operand, Expr low, Expr high) {
    if (elements.between(operand, low, high)) {
      return;
    }
    Value lowest = writer.names().known(low);
    Value highest = writer.names().known(high);
    SlotConditions field = field(operand);
    if (lowest != null && highest != null && field != null && field.between(lowest, highest)) {
      return;
    }
    writer.value(operand);
    writer.value(low);
    writer.value(high);
    writer.invoke(ClassDescriptors.COMPARISON, "between", INT, VALUE, VALUE, VALUE);
  }

  private void is(Expr operand, Expr.Presence state) {
    if (elements.is(operand, state)) {
      return;
    }
    SlotConditions field = field(operand);
    if (field != null) {
      field.is(state);
      return;
    }
    writer.constant(ElementConditions.test(state), ClassDescriptors.ELEMENT_TEST);
    writer.value(operand);
    writer.constant(Value.Missing.MISSING, VALUE);
    writer.builder().invokevirtual(ClassDescriptors.ELEMENT_TEST, "of", ClassDescriptors.TEST);
  }

  /** Returns the pattern on the right side if it is constant, else null. */
  @Nullable TextPattern pattern(Expr right) {
    return writer.names().known(right) instanceof Value.Text(var source)
        ? TextPattern.compile(source).orElse(null)
        : null;
  }

  private void truthOfValue(Expr expr) {
    writer.value(expr);
    writer.invoke(ClassDescriptors.TRUTH, "of", INT, VALUE);
  }

  private void negateIf(boolean negated) {
    if (negated) {
      not();
    }
  }

  private void not() {
    writer.invoke(ClassDescriptors.TRUTH, "not", INT, INT);
  }
}
