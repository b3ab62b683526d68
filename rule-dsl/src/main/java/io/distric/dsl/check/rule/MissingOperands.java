package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.ArithmeticKinds;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.InputChecker;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds {@code set} clauses that compute with a row of a table or with an optional field. If that
 * value is missing, the result is missing too, and {@code set} removes the field. Also finds such
 * values in the required inputs of workflows, in options of starts, and in sums. Used for one rule.
 */
public final class MissingOperands {

  /** Maximum number of rules through which a value is followed back. */
  private static final int SETTERS_MAX = 3;

  private final Rule rule;
  private final DeclaredNames declared;
  private final Safeguards safeguards;

  /** For each let, the value that can make it missing, if there is one. */
  private final Map<String, Optional<Expr>> lets = new HashMap<>();

  /** The lets that compute with such a value, and do not only name it. */
  private final Set<String> computed = new HashSet<>();

  /** The rows and fields that the conditions of the rule test. */
  private final Set<Expr> tested = new HashSet<>();

  /** For the element that a function such as {@code any} names, its declared fields. */
  private final Map<String, List<Schema.Field>> elements = new HashMap<>();

  /** The number of rules between this one and the rule that is checked. */
  private int depth;

  MissingOperands(Rule rule, DeclaredNames declared, Safeguards safeguards) {
    this.rule = rule;
    this.declared = declared;
    this.safeguards = safeguards;
  }

  /** Checks a rule whose macros are expanded. */
  public static void check(
      Rule rule, DeclaredNames declared, Safeguards safeguards, ItemDiagnostics diagnostics) {
    new MissingOperands(rule, declared, safeguards).check(diagnostics);
  }

  /** Whether a rule has an action or a sum that this class checks. */
  public static boolean concerns(Rule rule, DeclaredNames declared) {
    if (!sums(rule).isEmpty()) {
      return true;
    }
    return Effect.parts(rule.effects()).stream()
        .anyMatch(
            effect ->
                effect instanceof Effect.SetField
                    || (effect instanceof Effect.Run run
                        && (!run.options().more().isEmpty()
                            || declared
                                .workflow(run.workflow())
                                .filter(it -> !it.inputs().isEmpty() || hasLimitingKey(it))
                                .isPresent())));
  }

  private MissingOperands withConditions() {
    rule.when().ifPresent(this::addTested);
    rule.excepts().forEach(except -> addTested(except.when()));
    for (Expr.Entry let : rule.lets().reversed()) {
      if (isTested(let.key())) {
        addTested(let.value());
      }
    }
    for (Expr.Entry let : rule.lets()) {
      if (computes(let.value())) {
        computed.add(let.key());
      }
      lets.put(let.key(), uncertain(let.value()));
    }
    return this;
  }

  private void check(ItemDiagnostics diagnostics) {
    withConditions();
    sums(rule).forEach(sum -> checkSum(sum, diagnostics));
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.Run run) {
        boolean isItem = run.options().find(StartOptions.BATCH).isPresent();
        declared
            .workflow(run.workflow())
            .ifPresent(
                it ->
                    InputChecker.checkPresent(
                        it, run.params(), isItem, this::uncertain, diagnostics));
        checkStart(run, diagnostics);
      } else if (effect instanceof Effect.SetField set && computes(set.value())) {
        // In set email = lower(email), a missing field only stays missing.
        uncertain(set.value())
            .filter(value -> !value.equals(set.path()))
            .map(ExpressionPrinter::shown)
            .ifPresent(
                value ->
                    diagnostics.doubt(
                        DiagnosticCode.SET_CAN_REMOVE,
                        set.value().span(),
                        "if %s is missing, the result is missing too, and rule '%s' removes the field %s"
                            .formatted(value, rule.id(), ExpressionPrinter.path(set.path())),
                        "give it a default, as in (%s ?? 0), or test in 'when' that it is present"
                            .formatted(value)));
      }
    }
  }

  private void checkStart(Effect.Run run, ItemDiagnostics diagnostics) {
    Optional<Workflow> workflow = declared.workflow(run.workflow());
    StartOptions.required(run.options()).stream()
        .filter(it -> !it.key().equals(StartOptions.KEY))
        .forEach(it -> require(it.value(), it.key(), diagnostics));
    Optional<Expr> key = run.options().find(StartOptions.KEY);
    if (run.options().find(StartOptions.ON_RUNNING).isEmpty()
        && workflow.filter(MissingOperands::hasLimitingKey).isEmpty()) {
      return;
    }
    key.ifPresent(it -> require(it, "its key", diagnostics));
    // A declared input has its own checks.
    for (Expr.Entry param : key.isPresent() ? List.<Expr.Entry>of() : run.params()) {
      workflow
          .filter(it -> named(it.inputs(), param.key()).isEmpty())
          .flatMap(Workflow::key)
          .filter(it -> needed(it).contains(path("input", param.key())))
          .ifPresent(_ -> require(param.value(), "its key", diagnostics));
    }
  }

  /** Checks that the key of a workflow does not depend on an optional input. */
  public static void checkKey(Workflow workflow, ItemDiagnostics diagnostics) {
    List<Expr> values =
        workflow
            .key()
            .filter(key -> hasLimitingKey(workflow) && !(key instanceof Expr.Conditional))
            .map(MissingOperands::needed)
            .orElse(List.of());
    for (Schema.Field input : workflow.inputs()) {
      int at = values.indexOf(path("input", input.name()));
      if (at >= 0 && input.optional() && input.fallback().isEmpty()) {
        diagnostics.doubt(
            DiagnosticCode.START_WITHOUT_VALUE,
            values.get(at).span(),
            "if input.%s is missing, the start has no value for its key".formatted(input.name()),
            "make the input required, or give it a default");
      }
    }
  }

  private static boolean hasLimitingKey(Workflow workflow) {
    return !workflow.keyOptions().equals(Workflow.KeyOptions.NONE);
  }

  private void require(Expr option, String name, ItemDiagnostics diagnostics) {
    first(option instanceof Expr.Template text ? text.parts() : List.of(option))
        .map(ExpressionPrinter::shown)
        .ifPresent(
            value ->
                diagnostics.doubt(
                    DiagnosticCode.START_WITHOUT_VALUE,
                    option.span(),
                    "if %s is missing, the start has no value for %s".formatted(value, name),
                    "test in 'when' that %s is present, or use ?? for a default".formatted(value)));
  }

  /** Only a schema tells which fields are optional. */
  private static List<Expr.Call> sums(Rule rule) {
    return rule.on().isEmpty()
        ? List.of()
        : Calls.in(rule).stream()
            .filter(it -> it.function().equals("sum"))
            .map(MissingOperands::withSummands)
            .filter(it -> it.arguments().size() == 2)
            .toList();
  }

  /** In {@code sum(map(list, f))}, the inner call has the arguments of {@code sum(list, f)}. */
  private static Expr.Call withSummands(Expr.Call sum) {
    return sum.arguments().size() == 1
            && sum.arguments().getFirst() instanceof Expr.Call inner
            && inner.function().equals("map")
        ? inner
        : sum;
  }

  private void checkSum(Expr.Call sum, ItemDiagnostics diagnostics) {
    for (Expr operand : bindElement(sum).map(MissingOperands::operands).orElse(List.of())) {
      if (operand instanceof Expr.Member(Expr.Element _, _, _) && uncertain(operand).isPresent()) {
        String shown = ExpressionPrinter.shown(operand);
        diagnostics.doubt(
            DiagnosticCode.SUM_CAN_BE_MISSING,
            operand.span(),
            "if %s is missing in one element, the whole sum is missing".formatted(shown),
            "give it a default, as in (%s ?? 0)".formatted(shown));
      }
    }
  }

  /** Notes the fields of {@code item} in {@code any(items, item => body)}, and returns the body. */
  Optional<Expr> bindElement(Expr.Call call) {
    if (call.arguments().size() != 2 || !(call.arguments().getLast() instanceof Expr.Lambda each)) {
      return Optional.empty();
    }
    elements.put(
        each.name(),
        call.arguments().getFirst() instanceof Expr.Path list && !lets.containsKey(list.head())
            ? elementFields(list)
            : List.of());
    return Optional.of(each.body());
  }

  /** Returns the values without which a calculation has no result. */
  private static List<Expr> operands(Expr expr) {
    return expr instanceof Expr.Binary binary && ArithmeticKinds.isArithmetic(binary)
        ? binary.operands().stream().flatMap(it -> operands(it).stream()).toList()
        : List.of(expr);
  }

  private List<Schema.Field> elementFields(Expr.Path list) {
    Schema.Type type = new Schema.Type.ObjectType(messageFields());
    for (Expr.Segment segment : list.field()) {
      if (!(type instanceof Schema.Type.ObjectType(var fields))
          || !(segment instanceof Expr.Segment.Name(String name))) {
        return List.of();
      }
      type = named(fields, name).map(Schema.Field::type).orElse(Schema.Type.Scalar.ANY);
    }
    return type instanceof Schema.Type.ListType(Schema.Type.ObjectType(var fields))
        ? fields
        : List.of();
  }

  private List<Schema.Field> messageFields() {
    return rule.on().flatMap(declared::schema).map(Schema::fields).orElse(List.of());
  }

  private static Optional<Schema.Field> named(List<Schema.Field> fields, String name) {
    return fields.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  private boolean isTested(String let) {
    return tested.contains(path(let));
  }

  private static Expr.Path path(String... names) {
    return new Expr.Path(
        Stream.of(names).<Expr.Segment>map(Expr.Segment.Name::new).toList(), Span.NONE);
  }

  void addTested(Expr condition) {
    tested.add(condition);
    tested.addAll(needed(condition));
  }

  /** The rows and fields that an expression reads without a default. */
  static List<Expr> needed(Expr expr) {
    List<Expr> values = new ArrayList<>();
    if (expr instanceof Expr.Path path) {
      // A field can only be present if the objects around it are.
      for (int length = 1; length <= path.segments().size(); length++) {
        values.add(new Expr.Path(path.segments().subList(0, length), path.span()));
      }
    } else if (expr instanceof Expr.At) {
      values.add(expr);
    } else if (expr instanceof Expr.Is is) {
      values.add(is.operand());
    }
    if (!isDefaulted(expr)) {
      SubExpressions.of(expr).forEach(part -> values.addAll(needed(part)));
    }
    return values;
  }

  static boolean isDefaulted(Expr expr) {
    return expr instanceof Expr.Binary binary && binary.operator() == Expr.BinaryOperator.COALESCE;
  }

  /** A plain copy of a missing value is usually meant to be missing. */
  private boolean computes(Expr expr) {
    return switch (expr) {
      case Expr.Path path -> computed.contains(path.head());
      case Expr.Binary binary when isDefaulted(binary) -> computes(binary.right());
      case Expr.Conditional choice -> computes(choice.then()) || computes(choice.otherwise());
      case Expr.Binary _, Expr.Unary _, Expr.Call _ -> true;
      case Expr.Literal _, Expr.At _, Expr.Member _, Expr.Between _, Expr.Is _ -> false;
      case Expr.ListOf _, Expr.MapOf _, Expr.Template _, Expr.Lambda _, Expr.Element _ -> false;
    };
  }

  /** Returns the first row or optional field that makes an expression missing if it is missing. */
  private Optional<Expr> uncertain(Expr expr) {
    return switch (expr) {
      case Expr.Path path when lets.containsKey(path.head()) ->
          lets.getOrDefault(path.head(), Optional.empty())
              .map(value -> path.segments().size() > 1 ? path : value);
      // As a list, such a path leaves out the missing values.
      case Expr.Path path when path.segments().contains(Expr.Segment.Any.ANY) -> Optional.empty();
      case Expr.Path path -> canLack(path) ? Optional.of(path) : Optional.empty();
      case Expr.At row -> isRow(row) && !isKnown(row) ? Optional.of(row) : Optional.empty();
      // A decision can have a row for a missing input.
      case Expr.Call call when FactNames.isDecision(call.function()) -> Optional.empty();
      case Expr.Member(Expr.Element(String element, _), String name, _) ->
          named(elements.getOrDefault(element, List.of()), name)
              .filter(it -> it.optional() && it.fallback().isEmpty() && !isKnown(expr))
              .map(_ -> expr);
      case Expr.Member cell -> uncertain(cell.target()).map(_ -> cell);
      case Expr.Binary binary when isDefaulted(binary) -> uncertain(binary.right());
      case Expr.Binary binary when !ArithmeticKinds.isArithmetic(binary) -> Optional.empty();
      case Expr.Conditional choice -> {
        addTested(choice.condition());
        yield first(List.of(choice.then(), choice.otherwise()));
      }
      case Expr.Binary _, Expr.Unary _, Expr.Call _ -> first(SubExpressions.of(expr));
      case Expr.Lambda lambda -> {
        // A sum has its own finding, and other functions have a value without these fields.
        elements.remove(lambda.name());
        yield uncertain(lambda.body());
      }
      case Expr.Literal _,
          Expr.Between _,
          Expr.Element _,
          Expr.Is _,
          Expr.ListOf _,
          Expr.MapOf _,
          Expr.Template _ ->
          Optional.empty();
    };
  }

  Optional<Expr> first(List<Expr> operands) {
    for (Expr operand : operands) {
      Optional<Expr> found = uncertain(operand);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Does the same as {@link #first} for a comparison, which tests each value of a {@code [*]}. */
  Optional<Expr> firstCompared(List<Expr> operands) {
    return first(operands)
        .or(
            () ->
                operands.stream()
                    .filter(it -> it instanceof Expr.Path path && canLack(path))
                    .findFirst());
  }

  private boolean isRow(Expr.At element) {
    return !(element.key() instanceof Expr.Literal)
        && element.target() instanceof Expr.Path table
        && !lets.containsKey(table.head())
        && table.segments().size() == 1
        && (declared.table(table.head()).isPresent()
            ? !hasAllRows(table.head(), element.key())
            : lacksKeys(table.head(), element.key()));
  }

  private boolean hasAllRows(String table, Expr key) {
    return words(key).filter(words -> safeguards.hasRows(table, words)).isPresent();
  }

  private boolean lacksKeys(String constant, Expr key) {
    return declared.definition(constant).orElse(null) instanceof Expr.MapOf map
        && words(key)
            .filter(map.entries().stream().map(Expr.Entry::key).toList()::containsAll)
            .isEmpty();
  }

  /** The possible values of a field that is declared as an enumeration, and is never missing. */
  private Optional<List<String>> words(Expr key) {
    return key instanceof Expr.Path path
            && FieldPaths.type(messageFields(), path.field()).orElse(null)
                instanceof Schema.Type.Enumeration(var values)
            && !isOptional(path)
        ? Optional.of(values)
        : Optional.empty();
  }

  private boolean isKnown(Expr value) {
    return tested.contains(value) || safeguards.isAnswered(value, rule.on());
  }

  /** An earlier rule can give a field a default, or copy a value into it that can be missing. */
  private boolean canLack(Expr.Path path) {
    Rule setter = safeguards.setter(path.field()).orElse(rule);
    if (depth == SETTERS_MAX
        || Rule.ORDER.compare(setter, rule) >= 0
        || !setter.canSeeSameMessageAs(rule)) {
      return isOptional(path);
    }
    MissingOperands earlier = new MissingOperands(setter, declared, safeguards);
    earlier.depth = depth + 1;
    earlier.withConditions();
    for (Effect effect : setter.effects()) {
      if (effect instanceof Effect.SetField set
          && set.path().field().equals(path.field())
          && earlier.uncertain(set.value()).isPresent()) {
        return !isKnown(path);
      }
    }
    boolean fills = setter.when().map(when -> needed(when).contains(path)).orElse(true);
    return !fills && isOptional(path);
  }

  private boolean isOptional(Expr.Path path) {
    if (declared.constant(path.head()).isPresent()) {
      return false;
    }
    Schema.Type type = new Schema.Type.ObjectType(messageFields());
    int length = path.segments().size() - path.field().size();
    for (Expr.Segment segment : path.field()) {
      length++;
      if (type instanceof Schema.Type.ListType(var element)) {
        type = element;
        continue;
      }
      List<Schema.Field> fields =
          type instanceof Schema.Type.ObjectType(var inner) ? inner : List.of();
      Schema.Field field =
          fields.stream()
              .filter(each -> segment.equals(new Expr.Segment.Name(each.name())))
              .findFirst()
              .orElse(null);
      if (field == null) {
        return false;
      }
      Expr.Path part = new Expr.Path(path.segments().subList(0, length), path.span());
      if (field.optional() && field.fallback().isEmpty() && !isKnown(part)) {
        return true;
      }
      type = field.type();
    }
    return false;
  }
}
