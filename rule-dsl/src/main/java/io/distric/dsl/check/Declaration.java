package io.distric.dsl.check;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.Sources.Part;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A named item of a model.
 *
 * @param part the kind of item
 */
record Declaration(Part part, String name, Span span) {

  static List<Declaration> of(Model model) {
    List<Declaration> all = new ArrayList<>();
    Function<Expr.Entry, Span> value = entry -> entry.value().span();
    add(all, Part.CONSTANT, model.constants(), Expr.Entry::key, value);
    add(all, Part.LIST, model.lists(), Expr.Entry::key, value);
    add(all, Part.TABLE, model.tables(), Table::name, Table::span);
    add(all, Part.DECISION, model.decisions(), Decision::name, Decision::span);
    add(all, Part.SCHEMA, model.schemas(), Schema::name, Schema::span);
    add(all, Part.MACRO, model.macros(), Macro::name, Macro::span);
    add(all, Part.RULE, model.rules(), Rule::id, Rule::span);
    add(all, Part.CHAIN, model.chains(), Chain::id, Chain::span);
    add(all, Part.WORKFLOW, model.workflows(), Workflow::id, Workflow::span);
    add(all, Part.SCHEDULE, model.schedules(), Schedule::id, Schedule::span);
    add(all, Part.TEST, model.tests(), Test::name, Test::span);
    model
        .configured()
        .forEach(it -> all.add(new Declaration(Part.of(it.kind()), it.name(), it.span())));
    return all;
  }

  private static <T> void add(
      List<Declaration> all,
      Part part,
      List<T> items,
      Function<T, String> name,
      Function<T, Span> span) {
    items.forEach(item -> all.add(new Declaration(part, name.apply(item), span.apply(item))));
  }
}
