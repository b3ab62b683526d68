package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.SLOTS;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.match.message.Decimals;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Value;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/**
 * Generates bytecode for frequent tests of a message field with a constant. It compares the stored
 * bytes or digits directly instead of creating a {@link Value}.
 *
 * @param code receives the bytecode
 * @param slot number that the compiler has assigned to the field
 */
record SlotConditions(ExpressionWriter code, Environment environment, int slot) {

  private static final ClassDesc BYTES = ConstantDescs.CD_byte.arrayType();

  /**
   * Pushes the truth of a comparison with the field on the left. Returns false if there is no
   * method for it.
   */
  boolean compare(BinaryOperator operator, Value constant) {
    return switch (constant) {
      case Value.Text text -> compareText(operator, text);
      case Value.Num(var number) -> compareNumber(operator, number);
      case Value.Bool(var wanted) when operator == BinaryOperator.EQUAL -> {
        begin();
        code.builder().loadConstant(wanted ? 1 : 0);
        yield call("equal", ConstantDescs.CD_boolean);
      }
      case Value.Items items when operator == BinaryOperator.IN -> {
        begin();
        code.constant(environment.set(items), ClassDescriptors.SLOT_SET);
        yield call("in", ClassDescriptors.SLOT_SET);
      }
      case Value.Bool _, Value.Items _, Value.Fields _, Value.Time _, Value.Length _ -> false;
      case Value.Missing _, Value.Null _ -> false;
    };
  }

  private boolean compareText(BinaryOperator operator, Value.Text text) {
    byte[] utf8 = text.value().getBytes(StandardCharsets.UTF_8);
    return switch (operator) {
      case EQUAL -> compareBytes("equal", utf8);
      case STARTS_WITH -> compareBytes("startsWith", utf8);
      case ENDS_WITH -> compareBytes("endsWith", utf8);
      case CONTAINS -> {
        begin();
        code.constant(utf8, BYTES);
        code.constant(text, ClassDescriptors.TEXT);
        yield call("contains", BYTES, ClassDescriptors.TEXT);
      }
      case MATCHES -> {
        TextPattern pattern = TextPattern.compile(text.value()).orElse(null);
        if (pattern == null) {
          yield false;
        }
        begin();
        code.constant(pattern, ClassDescriptors.PATTERN);
        yield call("matches", ClassDescriptors.PATTERN);
      }
      case NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, IN, NOT_IN -> false;
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> false;
    };
  }

  private boolean compareBytes(String method, byte[] utf8) {
    begin();
    code.constant(utf8, BYTES);
    return call(method, BYTES);
  }

  private boolean compareNumber(BinaryOperator operator, BigDecimal number) {
    BigDecimal shortened = Decimals.shorten(number);
    if (shortened == null) {
      return false;
    }
    return switch (operator) {
      case EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> {
        begin();
        push(shortened);
        yield call(Operators.method(operator), ConstantDescs.CD_long, INT);
      }
      case NOT_EQUAL, IN, NOT_IN, CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> false;
      case AND, OR, ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER, COALESCE -> false;
    };
  }

  /**
   * Pushes the truth of a range test that includes both bounds. Returns false if there is no method
   * for it.
   */
  boolean between(Value low, Value high) {
    BigDecimal lowest = low instanceof Value.Num(var number) ? Decimals.shorten(number) : null;
    BigDecimal highest = high instanceof Value.Num(var number) ? Decimals.shorten(number) : null;
    if (lowest == null || highest == null) {
      return false;
    }
    begin();
    push(lowest);
    push(highest);
    return call("between", ConstantDescs.CD_long, INT, ConstantDescs.CD_long, INT);
  }

  /** Pushes the truth of a presence test. */
  void is(Expr.Presence state) {
    begin();
    call(
        switch (state) {
          case MISSING -> "isMissing";
          case PRESENT -> "isPresent";
          case NULL -> "isNull";
        });
  }

  private void push(BigDecimal number) {
    code.builder()
        .loadConstant(number.unscaledValue().longValueExact())
        .loadConstant(number.scale());
  }

  private void begin() {
    code.builder().aload(0).loadConstant(slot);
  }

  private boolean call(String method, ClassDesc... operands) {
    MethodTypeDesc type = MethodTypeDesc.of(INT, SLOTS, INT).insertParameterTypes(2, operands);
    code.builder().invokestatic(ClassDescriptors.SLOT_TESTS, method, type);
    return true;
  }
}
