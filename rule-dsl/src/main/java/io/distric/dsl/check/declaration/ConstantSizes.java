package io.distric.dsl.check.declaration;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.compile.ExpressionCompiler;
import io.distric.dsl.expand.Constants;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import io.distric.dsl.value.ValueTooLargeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that computed constants fit the {@link ValueBudget}. Nodes compute them without one when
 * they load a catalog or a workflow, because stored ones must always load. Values that are written
 * out in full always fit.
 */
public final class ConstantSizes {

  /** Each partition computes these values for each version of a workflow. */
  private static final long WORKFLOW_BYTES_MIN = 256 << 10;

  private static final int SOURCE_FACTOR = 16;

  private final Map<String, Supplier<Value>> tables = new HashMap<>();
  private final List<Expr.Entry> entries;

  private ConstantSizes(List<Expr.Entry> entries) {
    this.entries = entries;
  }

  /** Checks the constants and lists. They, the tables and the macros must have no other errors. */
  public static void checkCatalog(
      Model model, BiFunction<DeclarationKind, String, ItemDiagnostics> to) {
    Model values =
        Expansion.of(
            Model.EMPTY
                .withConstants(model.constants())
                .withLists(model.lists())
                .withMacros(model.macros()));
    ConstantSizes all =
        new ConstantSizes(
            Stream.concat(values.constants().stream(), values.lists().stream()).toList());
    model.tables().forEach(table -> all.tables.put(table.name(), () -> TableRows.of(table)));
    Excess excess = all.excess(ValueBudget.BYTES_MIN);
    if (excess != null) {
      boolean isList = values.lists().contains(excess.entry);
      excess.report(
          "the catalog",
          to.apply(isList ? DeclarationKind.LIST : DeclarationKind.CONSTANT, excess.entry.key()));
    }
  }

  /** Checks the constants of a workflow. Neither it nor the constants may have other errors. */
  public static void checkWorkflow(
      Workflow workflow, WorkflowConstants constants, ItemDiagnostics to) {
    List<Expr.Entry> read = new ArrayList<>(constants.of(workflow));
    read.addAll(workflow.configuration());
    Excess excess = new ConstantSizes(read).excess(WORKFLOW_BYTES_MIN);
    if (excess != null) {
      new Excess(excess.entry, excess.bytesMax, workflow.span())
          .report("workflow '" + workflow.id() + "'", to);
    }
  }

  /** The value with which the constants exceed their budget. */
  private record Excess(Expr.Entry entry, long bytesMax, Span span) {

    void report(String owner, ItemDiagnostics diagnostics) {
      diagnostics.error(
          DiagnosticCode.EXPRESSION_TOO_LARGE,
          span,
          "with '%s', the computed constants of %s have more than %d bytes"
              .formatted(entry.key(), owner, bytesMax),
          "compute smaller texts, lists and maps");
    }
  }

  /** The budget grows with the sources. They can be large, so they are measured only if needed. */
  private @Nullable Excess excess(long bytesMin) {
    if (entries.stream().allMatch(entry -> isWritten(entry.value()))
        || evaluate(bytesMin) == null) {
      return null;
    }
    long source =
        entries.stream().mapToLong(entry -> ExpressionPrinter.print(entry.value()).length()).sum();
    long rows =
        tables.values().stream()
            .mapToLong(table -> ValueBudget.sizeOf(table.get(), Long.MAX_VALUE))
            .sum();
    return evaluate(Math.max(bytesMin, SOURCE_FACTOR * source + rows));
  }

  private @Nullable Excess evaluate(long bytesMax) {
    Map<String, Value> values = new HashMap<>();
    List<Expr.Entry> computed = new ArrayList<>();
    for (Expr.Entry entry : entries) {
      if (isWritten(entry.value())) {
        values.put(entry.key(), Objects.requireNonNull(Constants.of(entry.value(), _ -> null)));
      } else {
        computed.add(entry);
      }
    }
    Scope scope =
        name ->
            values.computeIfAbsent(
                name, _ -> tables.getOrDefault(name, () -> Value.Missing.MISSING).get());
    List<CompiledExpression> code =
        ExpressionCompiler.compile(computed.stream().map(Expr.Entry::value).toList());
    return ValueBudget.<@Nullable Excess>call(
        bytesMax,
        () -> {
          for (int i = 0; i < code.size(); i++) {
            try {
              values.put(computed.get(i).key(), code.get(i).evaluate(scope));
              ValueBudget.ofThread().hold();
            } catch (ValueTooLargeException _) {
              return new Excess(computed.get(i), bytesMax, computed.get(i).value().span());
            }
          }
          return null;
        });
  }

  private static boolean isWritten(Expr expr) {
    return expr instanceof Expr.Literal
        || ((expr instanceof Expr.ListOf || expr instanceof Expr.MapOf)
            && SubExpressions.of(expr).stream().allMatch(ConstantSizes::isWritten));
  }
}
