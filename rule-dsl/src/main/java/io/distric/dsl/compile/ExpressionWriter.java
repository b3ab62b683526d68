package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.VALUE;
import static io.distric.dsl.compile.ClassDescriptors.VALUES;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.expand.ListExpression;
import io.distric.dsl.feel.FeelCall;
import io.distric.dsl.mvel.MvelExpression;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.function.Consumer;

/** Generates bytecode for expressions in one method. It leaves their values on the stack. */
final class ExpressionWriter {

  /** Maximum number of expression nodes in a method. Further ones go into separate methods. */
  private static final int NODES_MAX = 120;

  /** Maximum number of array elements that one method computes. */
  private static final int ELEMENTS_MAX = 60;

  private final CodeBuilder code;
  private final HiddenClassWriter classWriter;
  private final NameWriter names;
  private final ConditionWriter conditions;
  private int nodes;

  ExpressionWriter(CodeBuilder code, HiddenClassWriter classWriter, NameWriter names) {
    this.code = code;
    this.classWriter = classWriter;
    this.names = names;
    this.conditions = new ConditionWriter(this);
  }

  CodeBuilder builder() {
    return code;
  }

  NameWriter names() {
    return names;
  }

  ConditionWriter conditions() {
    return conditions;
  }

  /** Counts a node, and returns whether the method is full. */
  boolean isFull() {
    return ++nodes > NODES_MAX;
  }

  /** Counts a node that must be in this method. */
  void count() {
    nodes++;
  }

  /** Pushes an object. */
  void constant(Object object, ClassDesc type) {
    classWriter.constant(code, object, type);
  }

  /** Pushes the value of an expression. */
  void value(Expr expr) {
    Value known = names.known(expr);
    if (known != null) {
      constant(known, VALUE);
    } else if (isFull() && !(expr instanceof Expr.Path)) {
      callNewMethod(VALUE, method -> method.returning(expr));
    } else {
      compute(expr);
    }
  }

  /** Writes the body of a method that returns an expression. */
  void returning(Expr expr) {
    value(expr);
    code.areturn();
  }

  /** Calls a static method of another class. Its arguments are on the stack. */
  void invoke(ClassDesc owner, String method, ClassDesc result, ClassDesc... parameters) {
    code.invokestatic(owner, method, MethodTypeDesc.of(result, parameters));
  }

  /** Writes code to a method of its own, because the current one is full, and calls it. */
  void callNewMethod(ClassDesc result, Consumer<ExpressionWriter> body) {
    MethodTypeDesc type = classWriter.type(result);
    call(classWriter.method(type, names, body), type);
  }

  /** Calls a method of this class whose only parameter is the context. */
  void call(String method, MethodTypeDesc type) {
    code.aload(0).invokestatic(classWriter.self(), method, type);
  }

  /** Pushes a {@code Value[]} of the values of expressions. */
  void values(List<Expr> exprs) {
    code.loadConstant(exprs.size()).anewarray(VALUE);
    if (exprs.size() <= ELEMENTS_MAX) {
      fill(exprs, 0);
      return;
    }
    MethodTypeDesc type = classWriter.type(ConstantDescs.CD_void, VALUES);
    for (int from = 0; from < exprs.size(); from += ELEMENTS_MAX) {
      int first = from;
      List<Expr> part = exprs.subList(from, Math.min(exprs.size(), from + ELEMENTS_MAX));
      String method =
          classWriter.method(
              type,
              names,
              writer -> {
                writer.code.aload(1);
                writer.fill(part, first);
                writer.code.pop().return_();
              });
      code.dup().aload(0).swap().invokestatic(classWriter.self(), method, type);
    }
  }

  private void fill(List<Expr> exprs, int first) {
    for (int i = 0; i < exprs.size(); i++) {
      code.dup().loadConstant(first + i);
      value(exprs.get(i));
      code.aastore();
    }
  }

  private void compute(Expr expr) {
    switch (expr) {
      case Expr.Literal(var value, _) -> constant(value, VALUE);
      case Expr.Path path -> path(path);
      case Expr.At at -> at(at);
      case Expr.Member(var target, var name, _) -> {
        value(target);
        PathSteps.walk(code, List.of(new Expr.Segment.Name(name)));
      }
      case Expr.Unary(var operator, var operand, _) -> unary(expr, operator, operand);
      case Expr.Binary binary -> binary(binary);
      case Expr.Between _, Expr.Is _ -> truth(expr);
      case Expr.Conditional conditional -> conditional(conditional);
      case Expr.Call call -> function(call);
      // Only a list function evaluates these.
      case Expr.Lambda _, Expr.Element _ -> constant(Value.Missing.MISSING, VALUE);
      case Expr.ListOf(var elements, _) -> {
        values(elements);
        functions("list", VALUES);
      }
      case Expr.MapOf(var entries, _) -> {
        constant(
            entries.stream().map(Expr.Entry::key).toArray(String[]::new), ClassDescriptors.STRINGS);
        values(entries.stream().map(Expr.Entry::value).toList());
        functions("map", ClassDescriptors.STRINGS, VALUES);
      }
      case Expr.Template(var parts, _) -> {
        values(parts);
        functions("template", VALUES);
      }
    }
  }

  private void path(Expr.Path path) {
    if (PathSteps.hasAny(path)) {
      PathSteps.all(this, path);
      invoke(ClassDescriptors.PATHS, "present", VALUE, VALUES);
    } else {
      PathSteps.walk(code, names.push(this, path));
      names.convert(this, path);
    }
  }

  private void unary(Expr expr, Expr.UnaryOperator operator, Expr operand) {
    switch (operator) {
      case NOT -> truth(expr);
      case NEGATE -> {
        value(operand);
        invoke(ClassDescriptors.ARITHMETIC, "negate", VALUE, VALUE);
      }
    }
  }

  private void at(Expr.At at) {
    value(at.target());
    value(at.key());
    code.getstatic(ClassDescriptors.COUNTING, at.counting().name(), ClassDescriptors.COUNTING);
    invoke(ClassDescriptors.PATHS, "at", VALUE, VALUE, VALUE, ClassDescriptors.COUNTING);
  }

  private void binary(Expr.Binary binary) {
    switch (binary.operator()) {
      case ADD -> binary(ClassDescriptors.ARITHMETIC, "add", binary.left(), binary.right());
      case SUBTRACT ->
          binary(ClassDescriptors.ARITHMETIC, "subtract", binary.left(), binary.right());
      case MULTIPLY ->
          binary(ClassDescriptors.ARITHMETIC, "multiply", binary.left(), binary.right());
      case DIVIDE -> binary(ClassDescriptors.ARITHMETIC, "divide", binary.left(), binary.right());
      case REMAINDER ->
          binary(ClassDescriptors.ARITHMETIC, "remainder", binary.left(), binary.right());
      case POWER -> binary(ClassDescriptors.ARITHMETIC, "power", binary.left(), binary.right());
      case COALESCE -> coalesce(binary.left(), binary.right());
      case AND, OR, EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          truth(binary);
      case IN, NOT_IN, CONTAINS, STARTS_WITH, ENDS_WITH, MATCHES -> truth(binary);
    }
  }

  private void binary(ClassDesc owner, String method, Expr left, Expr right) {
    value(left);
    value(right);
    invoke(owner, method, VALUE, VALUE, VALUE);
  }

  private void coalesce(Expr first, Expr second) {
    var done = code.newLabel();
    value(first);
    code.dup();
    invoke(ClassDescriptors.COMPARISON, "isAbsent", ConstantDescs.CD_boolean, VALUE);
    code.ifeq(done).pop();
    value(second);
    code.labelBinding(done);
  }

  private void conditional(Expr.Conditional conditional) {
    var otherwise = code.newLabel();
    var done = code.newLabel();
    conditions.jump(conditional.condition(), Truth.TRUE, false, otherwise);
    value(conditional.then());
    code.goto_(done).labelBinding(otherwise);
    value(conditional.otherwise());
    code.labelBinding(done);
  }

  private void function(Expr.Call call) {
    if (call.function().equals(MvelExpression.FUNCTION)) {
      mvel(call);
      return;
    }
    if (FactNames.isDecision(call.function())) {
      names.decide(this, call);
      return;
    }
    if (ListExpression.isOne(call)) {
      list(new ListExpression(call, names::set));
      return;
    }
    if (call.function().equals(TimeOperands.FUNCTION)) {
      values(call.arguments());
      invoke(ClassDesc.of(TimeOperands.class.getName()), "apply", VALUE, VALUES);
      return;
    }
    FeelCall feel = FeelCall.named(call.function()).orElse(null);
    if (feel != null) {
      constant(feel, ClassDescriptors.FEEL_CALL);
      values(call.arguments());
      code.invokevirtual(ClassDescriptors.FEEL_CALL, "apply", MethodTypeDesc.of(VALUE, VALUES));
      return;
    }
    Builtin builtin = Builtin.named(call.function()).orElse(null);
    if (builtin == null) {
      constant(Value.Missing.MISSING, VALUE);
    } else if (builtin == Builtin.NOW) {
      names.now(this);
    } else if (builtin == Builtin.IS_VALID) {
      names.valid(this);
    } else if (builtin.readsSender()) {
      names.fromSender(this, builtin, call.arguments());
    } else {
      constant(builtin, ClassDescriptors.BUILTIN);
      names.now(this);
      values(call.arguments());
      code.invokevirtual(
          ClassDescriptors.BUILTIN, "apply", MethodTypeDesc.of(VALUE, VALUE, VALUES));
    }
  }

  /**
   * Only rules can use MVEL. Workflows cannot, because all replicas evaluate them and must get the
   * same result.
   */
  private void mvel(Expr.Call call) {
    MvelExpression expression = names.allowsMvel() ? MvelExpression.compile(call) : null;
    if (expression == null) {
      constant(Value.Missing.MISSING, VALUE);
      return;
    }
    constant(expression, ClassDescriptors.MVEL);
    values(List.copyOf(expression.inputs()));
    code.invokevirtual(ClassDescriptors.MVEL, "evaluate", MethodTypeDesc.of(VALUE, VALUES));
  }

  private void list(ListExpression expression) {
    constant(expression, ClassDescriptors.LIST_EXPRESSION);
    values(expression.inputs());
    code.invokevirtual(
        ClassDescriptors.LIST_EXPRESSION, "evaluate", MethodTypeDesc.of(VALUE, VALUES));
  }

  private void truth(Expr expr) {
    conditions.truth(expr);
    invoke(ClassDescriptors.TRUTH, "value", VALUE, INT);
  }

  private void functions(String method, ClassDesc... parameters) {
    invoke(ClassDescriptors.FUNCTIONS, method, VALUE, parameters);
  }
}
