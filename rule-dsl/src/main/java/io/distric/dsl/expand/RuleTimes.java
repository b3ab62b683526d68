package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Applies {@link TimeRewriter} to rules and windows with the types of their schemas. So the times
 * in the elements of lists, and dates, are compared as in workflows. Immutable.
 */
public final class RuleTimes {

  private final Map<String, TimeType> schemas = new HashMap<>();

  /** The tables with declared times or durations. */
  private final Map<String, TimeType> tables = new HashMap<>();

  /** The names that hide fields of the message. */
  private final Set<String> declared = new HashSet<>();

  public RuleTimes(Model model) {
    model.schemas().forEach(it -> schemas.put(it.name(), TimeType.declared(it.fields())));
    model.constants().forEach(constant -> declared.add(constant.key()));
    model.lists().forEach(list -> declared.add(list.key()));
    for (Table table : model.tables()) {
      declared.add(table.name());
      Map<String, TimeType> row = new HashMap<>();
      table.columns().forEach(it -> row.put(it.name(), TimeType.declared(it.type())));
      tables.put(table.name(), TimeType.mapOf(Map.of(), TimeType.mapOf(row)));
    }
    tables.values().removeIf(type -> type == TimeType.Scalar.NONE);
  }

  /** Returns a rule with its conversions. Its macros must be expanded. */
  public Rule rule(Rule rule) {
    TimeType message = message(rule.on());
    if (message == TimeType.Scalar.NONE && !readsTimes(rule)) {
      return rule;
    }
    Map<String, TimeType> visible = new HashMap<>();
    TimeRewriter rewriter = rewriter(message, visible);
    List<Expr.Entry> lets = new ArrayList<>();
    for (Expr.Entry let : rule.lets()) {
      lets.add(new Expr.Entry(let.key(), rewriter.rewritten(let.value())));
      visible.put(let.key(), rewriter.type(let.value()));
    }
    return new ExpressionRewriter(rewriter::rewritten)
        .rule(rule.withLets(List.of()))
        .withLets(lets);
  }

  private boolean readsTimes(Rule rule) {
    Set<String> heads = new HashSet<>();
    if (!tables.isEmpty()) {
      var _ = new ExpressionRewriter(expr -> withHeadsIn(heads, expr)).rule(rule);
    }
    return heads.stream().anyMatch(tables::containsKey);
  }

  private static Expr withHeadsIn(Set<String> heads, Expr expr) {
    if (expr instanceof Expr.Path path) {
      heads.add(path.head());
    }
    return ExpressionRewriter.parts(expr, part -> withHeadsIn(heads, part));
  }

  /** Returns an expression about the messages of a schema, with its conversions. */
  public Expr expression(Optional<String> schema, Expr expr) {
    return rewriter(message(schema), Map.of()).rewritten(expr);
  }

  private TimeType message(Optional<String> schema) {
    return schema.map(schemas::get).orElse(TimeType.Scalar.NONE);
  }

  private TimeRewriter rewriter(TimeType message, Map<String, TimeType> lets) {
    return new TimeRewriter(
        path -> {
          TimeType known = lets.getOrDefault(path.head(), tables.get(path.head()));
          if (known != null) {
            return known.at(path.segments().subList(1, path.segments().size()));
          }
          return declared.contains(path.head()) ? TimeType.Scalar.NONE : message.at(path.field());
        });
  }
}
