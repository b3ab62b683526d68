package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.VALUE;
import static io.distric.dsl.compile.ClassDescriptors.VALUES;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.value.ElementTest;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Value;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/**
 * Generates bytecode for conditions on paths with {@code [*]}. They are true if they are true for
 * at least one list element.
 */
record ElementConditions(ExpressionWriter writer) {

  static ElementTest test(Expr.Presence state) {
    return ElementTest.valueOf("IS_" + state.name());
  }

  /** Pushes the truth of a comparison if one of its sides has {@code [*]}; else returns false. */
  boolean test(BinaryOperator operator, Expr left, Expr right) {
    if (!hasAnyElement(left) && !hasAnyElement(right)) {
      return false;
    }
    TextPattern pattern =
        operator == BinaryOperator.MATCHES ? writer.conditions().pattern(right) : null;
    if (pattern != null) {
      pushAll(left);
      writer.constant(pattern, ClassDescriptors.PATTERN);
      writer.invoke(
          ClassDescriptors.ELEMENT_TEST, "anyMatches", INT, VALUES, ClassDescriptors.PATTERN);
      return true;
    }
    any(ElementTest.valueOf(operator.name()), left, right);
    return true;
  }

  /** Pushes the truth of a test whose sides can have {@code [*]}. */
  void any(ElementTest test, Expr left, Expr right) {
    writer.constant(test, ClassDescriptors.ELEMENT_TEST);
    pushAll(left);
    pushAll(right);
    compareAny();
  }

  /** Pushes the truth of a range test if the operand has {@code [*]}; else returns false. */
  boolean between(Expr operand, Expr low, Expr high) {
    if (!hasAnyElement(operand)) {
      return false;
    }
    pushAll(operand);
    writer.value(low);
    writer.value(high);
    writer.invoke(ClassDescriptors.ELEMENT_TEST, "anyBetween", INT, VALUES, VALUE, VALUE);
    return true;
  }

  /** Pushes the truth of a presence test if the operand has {@code [*]}; else returns false. */
  boolean is(Expr operand, Expr.Presence state) {
    if (!hasAnyElement(operand)) {
      return false;
    }
    writer.constant(test(state), ClassDescriptors.ELEMENT_TEST);
    pushAll(operand);
    pushAll(new Expr.Literal(Value.Missing.MISSING, operand.span()));
    compareAny();
    return true;
  }

  private void compareAny() {
    writer
        .builder()
        .invokevirtual(
            ClassDescriptors.ELEMENT_TEST, "any", MethodTypeDesc.of(INT, VALUES, VALUES));
  }

  private static boolean hasAnyElement(Expr expr) {
    return expr instanceof Expr.Path path && PathSteps.hasAny(path);
  }

  private void pushAll(Expr expr) {
    if (expr instanceof Expr.Path path && PathSteps.hasAny(path)) {
      PathSteps.all(writer, path);
    } else {
      writer.values(List.of(expr));
    }
  }
}
