package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.match.message.Violations;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Compares the parameters that a rule or step passes to a workflow with the inputs of the workflow.
 *
 * @param owner names what has the inputs, such as {@code workflow 'ship'}
 */
public record InputChecker(
    String owner,
    List<Schema.Field> inputs,
    ExpressionChecker expressions,
    ItemDiagnostics diagnostics) {

  public InputChecker(
      Workflow workflow, ExpressionChecker expressions, ItemDiagnostics diagnostics) {
    this("workflow '" + workflow.id() + "'", workflow.inputs(), expressions, diagnostics);
  }

  /** Checks the parameters of a run with {@code batch}, which become one of the items. */
  public void checkItem(List<Expr.Entry> params, Span at) {
    Expr.Entry items = new Expr.Entry(StartOptions.ITEMS, new Expr.ListOf(List.of(), at));
    if (inputs.isEmpty() || inputs.stream().anyMatch(it -> it.name().equals(items.key()))) {
      check(List.of(items), at, "a batch");
    } else {
      diagnostics.error(
          DiagnosticCode.BAD_VALUE,
          at,
          "a batch passes only the input 'items', which " + owner + " does not declare",
          "declare the parameters as in input { items: list<{ id: string }> }");
    }
    new InputChecker("an item of " + owner, itemFields(inputs), expressions, diagnostics)
        .check(params, at, "this action");
  }

  /** Returns the declared fields of the items of a batch; none if they are not declared. */
  private static List<Schema.Field> itemFields(List<Schema.Field> inputs) {
    for (Schema.Field input : inputs) {
      if (input.name().equals(StartOptions.ITEMS)
          && input.type() instanceof Schema.Type.ListType(Schema.Type.ObjectType(var fields))) {
        return fields;
      }
    }
    return List.of();
  }

  /**
   * Checks parameters.
   *
   * @param at position for a missing parameter
   * @param caller the rule or step that passes the parameters
   */
  public void check(List<Expr.Entry> params, Span at, String caller) {
    Set<String> given = new HashSet<>();
    for (Expr.Entry param : params) {
      given.add(param.key());
      Kind kind = expressions.kind(param.value());
      if (!inputs.isEmpty()) {
        checkInput(param, kind);
      }
    }
    for (Schema.Field input : inputs) {
      if (!isOptional(input) && !given.contains(input.name())) {
        diagnostics.warning(
            DiagnosticCode.WRONG_INPUT,
            at,
            "%s needs the input '%s', which %s does not pass"
                .formatted(owner, input.name(), caller),
            "add it to the parameters, or give it a default in the workflow");
      }
    }
  }

  private void checkInput(Expr.Entry param, Kind kind) {
    List<String> names = inputs.stream().map(Schema.Field::name).toList();
    Optional<Schema.Field> input =
        inputs.stream().filter(field -> field.name().equals(param.key())).findFirst();
    if (input.isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.UNKNOWN_INPUT,
          param.value().span(),
          "%s has no input '%s'".formatted(owner, param.key()),
          Suggestion.hint(param.key(), names));
      return;
    }
    Kind expected = Kind.of(input.get().type());
    if (kind != Kind.NULL && !expected.canEqual(kind)) {
      diagnostics.warning(
          DiagnosticCode.WRONG_INPUT,
          param.value().span(),
          "input '%s' of %s must be %s, but %s is %s"
              .formatted(
                  param.key(),
                  owner,
                  expected.words(),
                  ExpressionPrinter.shown(param.value()),
                  kind.words()),
          "");
    } else {
      checkWritten(param.value(), input.get(), param.key());
    }
  }

  private void checkWritten(Expr value, Schema.Field field, String name) {
    if (!(isOptional(field) && value instanceof Expr.Literal(Value.Null _, _))) {
      checkWritten(value, field.type(), name);
    }
  }

  /** Checks the parts of a value that are written out, as the engine does at the start. */
  private void checkWritten(Expr value, Schema.Type type, String name) {
    if (value instanceof Expr.Literal(var constant, _) && !Kind.of(constant).isTemporal()) {
      Violations.of(constant, type).forEach(it -> warn(value, name, it.reason()));
    } else if (value instanceof Expr.ListOf(var all, _)
        && type instanceof Schema.Type.ListType(var element)) {
      for (int i = 0; i < all.size(); i++) {
        checkWritten(all.get(i), element, name + "[" + i + "]");
      }
    } else if (value instanceof Expr.MapOf(var entries, _)
        && type instanceof Schema.Type.MapType(var inner)) {
      entries.forEach(entry -> checkWritten(entry.value(), inner, name + "." + entry.key()));
    } else if (value instanceof Expr.MapOf(var entries, _)
        && type instanceof Schema.Type.ObjectType(var fields)) {
      for (Schema.Field field : fields) {
        String inner = name + "." + field.name();
        Optional<Expr.Entry> given =
            entries.stream().filter(entry -> entry.key().equals(field.name())).findFirst();
        if (given.isPresent()) {
          checkWritten(given.get().value(), field, inner);
        } else if (!isOptional(field)) {
          warn(value, inner, "is missing");
        }
      }
    }
  }

  private void warn(Expr value, String name, String reason) {
    diagnostics.warning(
        DiagnosticCode.WRONG_INPUT,
        value.span(),
        "input '%s' of %s %s".formatted(name, owner, reason),
        "");
  }

  private static boolean isOptional(Schema.Field field) {
    return field.optional() || field.fallback().isPresent();
  }

  /**
   * Warns of required inputs whose values can be missing.
   *
   * @param isItem whether the parameters are an item of a batch
   * @param uncertain returns the part of a value that can make it missing
   */
  public static void checkPresent(
      Workflow workflow,
      List<Expr.Entry> params,
      boolean isItem,
      Function<Expr, Optional<Expr>> uncertain,
      ItemDiagnostics diagnostics) {
    List<Schema.Field> inputs = isItem ? itemFields(workflow.inputs()) : workflow.inputs();
    for (Expr.Entry param : params) {
      if (inputs.stream().anyMatch(it -> it.name().equals(param.key()) && !isOptional(it))) {
        uncertain
            .apply(param.value())
            .map(ExpressionPrinter::shown)
            .ifPresent(
                value ->
                    diagnostics.doubt(
                        DiagnosticCode.INPUT_CAN_BE_MISSING,
                        param.value().span(),
                        "if %s is missing, workflow '%s' lacks its required input '%s'"
                            .formatted(value, workflow.id(), param.key()),
                        "test in a condition that it is present, give it a default with ??, or"
                            + " make the input optional"));
      }
    }
  }
}
