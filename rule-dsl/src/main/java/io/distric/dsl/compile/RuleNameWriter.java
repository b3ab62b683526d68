package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.SLOTS;
import static io.distric.dsl.compile.ClassDescriptors.VALUE;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.expand.Constants;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.match.message.SenderFunctions;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.Admission;
import io.distric.dsl.match.rule.CompiledModel;
import io.distric.dsl.plan.FieldResolver;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.ElementSet;
import io.distric.dsl.value.Value;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Resolves names in a rule: first its {@code let} variables, then constants and lists, then fields
 * of the message.
 *
 * @param slots numbers (slots) of the message fields that rules read
 * @param schema the schema of the rule's messages
 * @param lets names of the visible variables; later ones hide earlier ones
 * @param letMethods methods that compute the variables
 * @param used receives the slots that the rule reads
 * @param scores the slots of the scores, which hide fields with the same names
 */
record RuleNameWriter(
    Environment environment,
    SlotTable slots,
    Optional<String> schema,
    List<String> lets,
    List<String> letMethods,
    BitSet used,
    Map<String, Integer> scores)
    implements NameWriter, FieldResolver {

  private static final ClassDesc SENDER = ClassDescriptors.of(Sender.class);
  private static final MethodTypeDesc SLOT_VALUE = MethodTypeDesc.of(VALUE, INT);
  private static final MethodTypeDesc LET_VALUE = MethodTypeDesc.of(VALUE, SLOTS);

  /** Resolves names outside of rules, where there are no scores. */
  RuleNameWriter(
      Environment environment,
      SlotTable slots,
      Optional<String> schema,
      List<String> lets,
      List<String> letMethods,
      BitSet used) {
    this(environment, slots, schema, lets, letMethods, used, Map.of());
  }

  /** A slot, and the segments from its value to the field. */
  private record SlotPath(int slot, List<Expr.Segment> rest) {}

  /** Returns the names that are visible to a variable: only those before it. */
  RuleNameWriter before(int let) {
    return new RuleNameWriter(
        environment, slots, schema, lets.subList(0, let), letMethods, used, scores);
  }

  /** Returns the names without variables, and registers the slots that they read in another set. */
  RuleNameWriter withoutLets(BitSet read) {
    return new RuleNameWriter(environment, slots, schema, List.of(), List.of(), read, scores);
  }

  private @Nullable Value constant(Expr.Path path) {
    boolean isPart = path.segments().size() > 1;
    return isPart || lets.contains(path.head()) ? null : environment.constant(path.head());
  }

  @Override
  public List<Expr.Segment> push(ExpressionWriter code, Expr.Path path) {
    int let = lets.lastIndexOf(path.head());
    Value constant = environment.constant(path.head());
    if (let >= 0) {
      code.call(letMethods.get(let), LET_VALUE);
    } else if (constant != null) {
      code.constant(constant, VALUE);
    } else {
      SlotPath field = slotPath(path);
      pushSlot(code, field.slot);
      return field.rest;
    }
    return path.segments().subList(1, path.segments().size());
  }

  @Override
  public @Nullable SlotConditions field(ExpressionWriter code, Expr.Path path) {
    int slot = slot(path);
    return slot < 0 ? null : new SlotConditions(code, environment, slot);
  }

  @Override
  public int slot(Expr.Path path) {
    // A field that is converted to a time cannot be compared in its stored form.
    return PathSteps.hasAny(path) || converter(path) != null ? -1 : directSlot(path);
  }

  @Override
  public @Nullable Value known(Expr expr) {
    return Constants.of(expr, this::constant);
  }

  @Override
  public @Nullable ElementSet set(Expr expr) {
    return known(expr) instanceof Value.Items items ? environment.elementSet(items) : null;
  }

  @Override
  public void decide(ExpressionWriter code, Expr.Call call) {
    if (call.function().equals(DmnSource.FAILURE)) {
      code.value(call.arguments().getFirst());
      code.builder().aload(0);
      code.invoke(ClassDescriptors.of(Admission.class), "withoutResult", VALUE, VALUE, SLOTS);
      return;
    }
    CompiledModel model = environment.model(call.function());
    Object target = model == null ? environment.decision(call.function()) : model;
    ClassDesc type = ClassDescriptors.of(target.getClass());
    code.constant(target, type);
    code.values(call.arguments());
    MethodTypeDesc method = MethodTypeDesc.of(VALUE, ClassDescriptors.VALUES);
    if (environment.checksInputsOf(call.function())) {
      code.builder().aload(0);
      method = method.insertParameterTypes(1, SLOTS);
    }
    code.builder().invokevirtual(type, model == null ? "decide" : "predict", method);
  }

  @Override
  public boolean allowsMvel() {
    if (!environment.dialects().mvel()) {
      throw new IllegalStateException(
          "a rule uses mvel(…), which the configuration does not allow: set catalog.mvel to true");
    }
    return true;
  }

  @Override
  public void now(ExpressionWriter code) {
    code.builder().aload(0).invokevirtual(SLOTS, "now", MethodTypeDesc.of(VALUE));
  }

  @Override
  public void valid(ExpressionWriter code) {
    boolean enforced = schema.filter(environment.messages()::contains).isPresent();
    if (environment.validates() && !environment.schemas().isEmpty() && !enforced) {
      pushSlot(code, SlotTable.VALID);
    } else {
      code.constant(Value.Bool.TRUE, VALUE);
    }
  }

  @Override
  public void fromSender(ExpressionWriter code, Builtin function, List<Expr> arguments) {
    code.builder().aload(0).invokevirtual(SLOTS, "sender", MethodTypeDesc.of(SENDER));
    code.constant(function, ClassDescriptors.BUILTIN);
    if (arguments.isEmpty()) {
      code.constant(Value.Missing.MISSING, VALUE);
    } else {
      code.value(arguments.getFirst());
    }
    code.invoke(
        ClassDescriptors.of(SenderFunctions.class),
        "apply",
        VALUE,
        SENDER,
        ClassDescriptors.BUILTIN,
        VALUE);
  }

  /** Returns the slot that holds exactly this field, or -1 if there is none. */
  int directSlot(Expr.Path path) {
    if (isNamed(path)) {
      return -1;
    }
    SlotPath field = slotPath(path);
    return field.rest.isEmpty() ? field.slot : -1;
  }

  /** Whether a path starts with a variable or constant. */
  private boolean isNamed(Expr.Path path) {
    return lets.contains(path.head()) || environment.constant(path.head()) != null;
  }

  /** Finds the slot of a field, and registers that the rule reads it. */
  private SlotPath slotPath(Expr.Path path) {
    Integer score = scores.get(path.head());
    if (score != null) {
      used.set(score);
      return new SlotPath(score, path.segments().subList(1, path.segments().size()));
    }
    List<Expr.Segment> field = path.field();
    List<Object> steps = List.of(FieldPaths.steps(field));
    // For a path with [*], only the list has a slot. The rest is read from its value.
    int reach = SlotTable.reach(steps);
    int slot = slots.slot(steps.subList(0, reach));
    used.set(slot);
    return new SlotPath(slot, field.subList(reach, field.size()));
  }

  private static void pushSlot(ExpressionWriter code, int slot) {
    code.builder().aload(0).loadConstant(slot).invokevirtual(SLOTS, "value", SLOT_VALUE);
  }

  @Override
  public void convert(ExpressionWriter code, Expr.Path path) {
    String converter = converter(path);
    if (converter != null) {
      code.invoke(ClassDescriptors.FUNCTIONS, converter, VALUE, VALUE);
    }
  }

  /** The method of {@code Functions} that converts a field to the type in its schema, or null. */
  private @Nullable String converter(Expr.Path path) {
    if (isNamed(path)) {
      return null;
    }
    Schema.Type type = schema.map(name -> environment.type(name, path.field())).orElse(null);
    if (type == Schema.Type.Scalar.TIMESTAMP) {
      return "timestampOrSame";
    }
    return type == Schema.Type.Scalar.DURATION ? "durationOrSame" : null;
  }
}
