package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds rules that read a live table by a field that an earlier rule removes. Windows still see
 * such a field, so it is easy to miss that a block list finds nothing.
 */
final class RemovedKeys {

  private RemovedKeys() {}

  static void check(
      Model model,
      List<Rule> readers,
      ReceivedFields fields,
      Function<Rule, ItemDiagnostics> diagnostics) {
    Set<String> live =
        model.tables().stream().filter(Table::live).map(Table::name).collect(Collectors.toSet());
    List<Rule> removers = model.rules().stream().filter(RemovedKeys::removes).toList();
    if (live.isEmpty() || removers.isEmpty()) {
      return;
    }
    for (Rule reader : readers) {
      for (Expr.At read : reads(reader, live)) {
        List<Rule> earlier =
            removers.stream().filter(it -> Rule.ORDER.compare(it, reader) < 0).toList();
        fields
            .remover(read.key(), reader, earlier)
            .ifPresent(remover -> warn(read, reader, remover, diagnostics.apply(reader)));
      }
    }
  }

  private static boolean removes(Rule rule) {
    return !rule.shadow() && rule.effects().stream().anyMatch(Effect.RemoveField.class::isInstance);
  }

  private static List<Expr.At> reads(Rule rule, Set<String> live) {
    return SubExpressions.of(rule, _ -> true).stream().flatMap(it -> reads(it, live)).toList();
  }

  private static Stream<Expr.At> reads(Expr expr, Set<String> live) {
    return expr instanceof Expr.At at
            && at.target() instanceof Expr.Path table
            && live.contains(table.head())
        ? Stream.of(at)
        : SubExpressions.of(expr).stream().flatMap(it -> reads(it, live));
  }

  private static void warn(Expr.At read, Rule reader, Rule remover, ItemDiagnostics to) {
    to.warning(
        DiagnosticCode.KEY_REMOVED,
        read.span(),
        "rule '%s' finds no row in %s after rule '%s' has removed the key"
            .formatted(reader.id(), ExpressionPrinter.shown(read), remover.id()),
        SetOrder.priorityHint(reader, remover));
  }
}
