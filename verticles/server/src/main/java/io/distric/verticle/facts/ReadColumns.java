package io.distric.verticle.facts;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ExpressionRewriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The columns of live tables that the rules of a catalog version read by name. Immutable. */
final class ReadColumns {

  final long version;
  private final Map<String, Set<String>> byTable = new HashMap<>();

  ReadColumns(long version, Model model) {
    this.version = version;
    model.tables().stream()
        .filter(Table::live)
        .forEach(it -> byTable.put(it.name(), new TreeSet<>()));
    if (!byTable.isEmpty()) {
      Expansion.of(model).rules().forEach(this::addReads);
    }
  }

  List<String> of(String table) {
    return List.copyOf(byTable.getOrDefault(table, Set.of()));
  }

  private void addReads(Rule rule) {
    Map<String, Expr> variables = new HashMap<>();
    rule.lets().forEach(it -> variables.put(it.key(), it.value()));
    new ExpressionRewriter(expr -> visit(expr, variables)).rule(rule);
  }

  private Expr visit(Expr expr, Map<String, Expr> variables) {
    if (expr instanceof Expr.Member member) {
      add(member.target(), member.name());
    } else if (expr instanceof Expr.Path path
        && path.segments().size() > 1
        && path.segments().get(1) instanceof Expr.Segment.Name(var column)) {
      add(variables.getOrDefault(path.head(), path), column);
    }
    return ExpressionRewriter.parts(expr, part -> visit(part, variables));
  }

  private void add(Expr row, String column) {
    if (row instanceof Expr.At(Expr.Path table, _, _, _) && table.segments().size() == 1) {
      Set<String> columns = byTable.get(table.head());
      if (columns != null) {
        columns.add(column);
      }
    }
  }
}
