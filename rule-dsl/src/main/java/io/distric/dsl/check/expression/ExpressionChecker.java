package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ListExpression;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.mvel.MvelExpression;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Builtin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the types in an expression: determines the type of its value, and reports operations that
 * are not possible with the types of their operands.
 */
public final class ExpressionChecker {

  private static final String OTHER_TYPES =
      "use values of other types, because this result would always be missing";

  /** Operators that authors sometimes write as functions, as in other languages. */
  private static final Set<String> OPERATORS =
      Set.of("contains", "startsWith", "starts_with", "endsWith", "ends_with", "matches");

  private final Scope scope;
  private final ItemDiagnostics diagnostics;
  private final ComparisonChecker comparisons;
  private final Misreadings misreadings;
  private final ElementTypes elements;

  public ExpressionChecker(Scope scope, ItemDiagnostics diagnostics) {
    this.scope = scope;
    this.diagnostics = diagnostics;
    this.comparisons = new ComparisonChecker(scope, diagnostics);
    this.misreadings = new Misreadings(scope, diagnostics);
    this.elements = new ElementTypes(scope, diagnostics);
  }

  /** Checks an expression that must be a condition. */
  public void checkCondition(Expr expr) {
    requireCondition(expr, kind(expr));
  }

  private void requireCondition(Expr expr, Kind kind) {
    if (!kind.isOneOf(Kind.ANY, Kind.BOOLEAN)) {
      notACondition(expr, kind.words());
    } else if (kind == Kind.ANY && ArithmeticKinds.isArithmetic(expr)) {
      notACondition(expr, "a calculation");
    }
  }

  private void notACondition(Expr expr, String found) {
    diagnostics.error(
        DiagnosticCode.NO_SUCH_OPERATION,
        expr.span(),
        "expected a condition, but " + ExpressionPrinter.shown(expr) + " is " + found,
        "compare it with a value");
  }

  public void entries(List<Expr.Entry> entries) {
    entries.forEach(e -> kind(e.value()));
  }

  /** Returns the type of an expression, and reports all errors in it. */
  public Kind kind(Expr expr) {
    return switch (expr) {
      case Expr.Literal literal -> {
        misreadings.checkLiteral(literal);
        yield Kind.of(literal.value());
      }
      case Expr.Path path -> path(path);
      case Expr.At at -> at(at);
      case Expr.Member member -> member(member);
      case Expr.Unary unary -> unary(unary);
      case Expr.Binary binary -> binary(binary);
      case Expr.Between between -> {
        Kind operand = kind(between.operand());
        comparisons.checkRange(between, operand, kind(between.low()), kind(between.high()));
        yield Kind.BOOLEAN;
      }
      case Expr.Is is -> {
        kind(is.operand());
        yield Kind.BOOLEAN;
      }
      case Expr.Conditional c -> {
        checkCondition(c.condition());
        yield common(kind(c.then()), kind(c.otherwise()));
      }
      case Expr.Call call -> call(call);
      case Expr.Lambda lambda -> misplaced(lambda);
      case Expr.Element element -> elements.kind(element);
      case Expr.ListOf list -> {
        checkAll(list.elements());
        yield Kind.LIST;
      }
      case Expr.MapOf map -> {
        entries(map.entries());
        yield Kind.MAP;
      }
      case Expr.Template template -> {
        checkAll(template.parts());
        yield Kind.TEXT;
      }
    };
  }

  private Kind path(Expr.Path path) {
    if (path.segments().size() > 1 && scope.key(path.head()).values() > 1) {
      wrongKey(path, path.head());
    }
    checkColumn(path);
    return scope.kind(path);
  }

  /** Warns of {@code table[*].name} with a name that is no column, because the list is empty. */
  private void checkColumn(Expr.Path path) {
    List<Expr.Segment> segments = path.segments();
    if (segments.size() > 2
        && segments.get(1) instanceof Expr.Segment.Any
        && segments.get(2) instanceof Expr.Segment.Name(var name)) {
      scope
          .columns(new Expr.Path(segments.subList(0, 1), path.span()))
          .filter(columns -> columns.size() > 1 && !columns.contains(name))
          .ifPresent(
              columns ->
                  diagnostics.doubt(
                      DiagnosticCode.EMPTY_COLUMN,
                      path.span(),
                      "table '%s' has no column '%s', so this list is empty"
                          .formatted(path.head(), name),
                      Suggestion.hint(name, columns)));
    }
  }

  private Kind at(Expr.At at) {
    if (at.target() instanceof Expr.Path table && table.segments().size() == 1) {
      TableKey key = scope.key(table.head());
      int columns = key.values();
      boolean computed = at.key() instanceof Expr.Call call && call.function().equals("row_key");
      boolean listed = computed || at.key() instanceof Expr.ListOf;
      if (columns > 1 && !(listed && SubExpressions.of(at.key()).size() == columns)) {
        wrongKey(at, table.head());
      }
      if (listed) {
        key.refuseIfSearched(table, "by a list", diagnostics);
      }
      key.checkDate(at, diagnostics);
    }
    return checkAll(List.of(at.target(), at.key()));
  }

  private void wrongKey(Expr row, String table) {
    List<String> keys = scope.key(table).columns();
    diagnostics.error(
        DiagnosticCode.TABLE_KEYS,
        row.span(),
        "the key of table '%s' has %d columns".formatted(table, keys.size()),
        "write a list with a value for each: %s[[%s]]".formatted(table, String.join(", ", keys)));
  }

  private Kind member(Expr.Member member) {
    kind(member.target());
    if (member.target() instanceof Expr.At(Expr.Path window, _, _, _)
        && window.segments().size() == 1
        && scope.windowValue(window.head(), member.name()) == Kind.NUMBER) {
      return Kind.NUMBER;
    }
    if (member.target() instanceof Expr.At(Expr table, _, _, _)) {
      Optional<List<String>> columns = scope.columns(table);
      // If the file of a table is missing, only the name of the key column is known.
      if (columns.isPresent()
          && columns.get().size() > 1
          && !columns.get().contains(member.name())) {
        diagnostics.error(
            DiagnosticCode.UNKNOWN_COLUMN,
            member.span(),
            "table '%s' has no column '%s'"
                .formatted(ExpressionPrinter.shown(table), member.name()),
            Suggestion.hint(member.name(), columns.get()));
      }
    }
    elements.checkField(member);
    return elements.kind(member);
  }

  private Kind checkAll(List<Expr> parts) {
    parts.forEach(this::kind);
    return Kind.ANY;
  }

  private Kind unary(Expr.Unary unary) {
    return switch (unary.operator()) {
      case NOT -> {
        checkCondition(unary.operand());
        misreadings.checkNegation(unary.operand());
        yield Kind.BOOLEAN;
      }
      case NEGATE -> {
        Kind kind = kind(unary.operand());
        if (!kind.isOneOf(Kind.ANY, Kind.NUMBER, Kind.DURATION)) {
          noSuchOperation(unary, "'-' cannot be applied to " + kind.words());
        }
        yield kind;
      }
    };
  }

  /** Follows the left operands in a loop, because a thousand of them would overflow the stack. */
  private Kind binary(Expr.Binary binary) {
    if (binary.operator().isTest()) {
      return comparison(binary);
    }
    List<Expr.Binary> row = new ArrayList<>();
    Expr first = binary;
    while (first instanceof Expr.Binary next && !next.operator().isTest()) {
      if (ArithmeticKinds.isArithmetic(next)) {
        misreadings.checkArithmetic(next);
      }
      row.add(next);
      first = next.left();
    }
    Kind kind = kind(first);
    for (Expr.Binary next : row.reversed()) {
      kind = combined(next, kind);
    }
    return kind;
  }

  /** Checks an operation that is no comparison, and whose left operand is already checked. */
  private Kind combined(Expr.Binary binary, Kind left) {
    if (binary.operator() == Expr.BinaryOperator.COALESCE) {
      misreadings.checkFallback(binary);
      return common(left, kind(binary.right()));
    }
    if (ArithmeticKinds.isArithmetic(binary)) {
      return arithmetic(binary, isAnyElement(binary.left()) ? Kind.LIST : left);
    }
    requireCondition(binary.left(), left);
    checkCondition(binary.right());
    return Kind.BOOLEAN;
  }

  private Kind comparison(Expr.Binary binary) {
    Kind left = kind(binary.left());
    misreadings.checkListLiteral(binary, left);
    misreadings.checkListName(binary);
    Kind right = kind(binary.right());
    misreadings.checkDeclaredList(binary, left, right);
    comparisons.check(binary, left, right);
    return Kind.BOOLEAN;
  }

  private Kind arithmetic(Expr.Binary binary, Kind left) {
    Kind right = operand(binary.right());
    Optional<Kind> result = ArithmeticKinds.result(binary.operator(), left, right);
    if (result.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.NO_SUCH_OPERATION,
          binary.span(),
          "'%s' cannot combine %s and %s"
              .formatted(binary.operator().word(), left.words(), right.words()),
          ArithmeticKinds.functionHint(binary.operator(), left, right)
              .filter(_ -> !isAnyElement(binary.left()) || right == Kind.LIST)
              .orElse(OTHER_TYPES));
    }
    return result.orElse(Kind.ANY);
  }

  /** The kind of an operand or argument. Outside comparisons, {@code items[*]} is a list. */
  private Kind operand(Expr expr) {
    Kind kind = kind(expr);
    return isAnyElement(expr) ? Kind.LIST : kind;
  }

  public static boolean isAnyElement(Expr expr) {
    return expr instanceof Expr.Path path && path.segments().contains(Expr.Segment.Any.ANY);
  }

  private Kind call(Expr.Call call) {
    if (call.function().equals(MvelExpression.FUNCTION)) {
      ReadPaths.of(call)
          .forEach(it -> scope.key(it.head()).refuseIfSearched(it, "in mvel(…)", diagnostics));
      return new MvelChecker(scope, diagnostics).check(call);
    }
    if (ListExpression.isOne(call)
        && scope.reasonAgainst(call.function()).isEmpty()
        && scope.macros().named(call.function()).isEmpty()) {
      return listExpression(call, Builtin.named(call.function()).orElseThrow());
    }
    List<Kind> arguments = call.arguments().stream().map(this::operand).toList();
    Optional<Builtin> found = Builtin.named(call.function());
    Optional<Macro> macro = scope.macros().named(call.function());
    if (macro.isPresent() && Macros.isFree(call.function())) {
      return new MacroCall(scope, diagnostics).check(call, macro.get(), arguments);
    }
    if (call.function().equals(SecretCalls.FUNCTION)) {
      SecretChecker.refuse(call, diagnostics);
      return Kind.ANY;
    }
    String reasonAgainst = scope.reasonAgainst(call.function());
    if (!reasonAgainst.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.NOT_IN_WORKFLOW,
          call.span(),
          reasonAgainst,
          "compute the value in the rule, and pass it as a parameter");
      return Kind.ANY;
    }
    if (found.isEmpty()) {
      List<String> names = new ArrayList<>(scope.macros().names());
      Builtin.WRITTEN.stream().map(b -> b.name().toLowerCase(Locale.ROOT)).forEach(names::add);
      diagnostics.error(
          DiagnosticCode.UNKNOWN_FUNCTION,
          call.span(),
          "there is no function '" + call.function() + "'",
          OPERATORS.contains(call.function()) && call.arguments().size() == 2
              ? "write %s %s %s"
                  .formatted(
                      ExpressionPrinter.shown(call.arguments().getFirst()),
                      call.function(),
                      ExpressionPrinter.shown(call.arguments().getLast()))
              : Suggestion.hint(call.function(), names));
      return Kind.ANY;
    }
    if (found.get() == Builtin.CLOCK) {
      FunctionChecker.checkClock(call, scope, diagnostics);
    }
    Kind result = new FunctionChecker(diagnostics).check(call, found.get(), arguments, scope);
    if (found.get() == Builtin.FROM_ENDPOINT) {
      SenderChecker.checkEndpointCall(call, scope, diagnostics);
    } else if (found.get().readsSender()) {
      SenderChecker.checkCall(call, scope, diagnostics);
    }
    return result;
  }

  private Kind listExpression(Expr.Call call, Builtin function) {
    Expr list = call.arguments().getFirst();
    Expr.Lambda lambda = (Expr.Lambda) call.arguments().getLast();
    FunctionChecker functions = new FunctionChecker(diagnostics);
    functions.require(call, list, operand(list), Kind.LIST);
    elements.enter(lambda.name(), list);
    Kind body = operand(lambda.body());
    elements.leave();
    if (function == Builtin.SORT) {
      functions.requireOrder(lambda.body(), body);
      return Kind.LIST;
    }
    if (function.needsLambda() && function != Builtin.MAP) {
      requireCondition(lambda.body(), body);
    } else if ((function == Builtin.SUM || function == Builtin.AVG)
        && !body.isOneOf(Kind.DURATION, Kind.TEMPORAL)) {
      functions.require(call, lambda.body(), body, Kind.NUMBER);
      return body == Kind.NUMBER ? body : Kind.ANY;
    }
    return function.needsLambda() ? Kind.of(function) : body;
  }

  private Kind misplaced(Expr.Lambda lambda) {
    diagnostics.error(
        DiagnosticCode.LIST_EXPRESSION,
        lambda.span(),
        "'%s => …' can only follow the list in a call of a list function".formatted(lambda.name()),
        "to compare values, write >=; the list functions are any, all, count, filter, map, sum,"
            + " avg, min, max and sort, unless a macro has their name");
    return Kind.ANY;
  }

  private void noSuchOperation(Expr expr, String message) {
    diagnostics.error(DiagnosticCode.NO_SUCH_OPERATION, expr.span(), message, OTHER_TYPES);
  }

  private static Kind common(Kind left, Kind right) {
    return left == right ? left : Kind.ANY;
  }
}
