package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.assist.Proposal.Kind;
import io.distric.dsl.editor.assist.Shape.Field;
import java.util.List;
import java.util.Map;

/** Proposes the clauses of rules and schedules, and their parts. */
record RuleProposals(Declarations declarations, ValueProposals values, ProposalList proposals) {

  void inRule(Phrase body) {
    List<Phrase> clauses = body.clauses(Clause.keywords(Clause.Parent.RULE));
    for (Phrase let : clauses.stream().takeWhile(it -> !it.hasCursor()).toList()) {
      if (let.at(0).is("let")) {
        Shape shape = values.scope().ofEnd(let.after("="));
        values.scope().add(new Field(let.at(1).name(), shape, "").ranked(1), Kind.VARIABLE);
      }
    }
    Phrase clause = Phrase.withCursor(clauses);
    if (!inClause(clause.keyword(), clause.from(1)) || !clause.current().isCursor()) {
      return;
    }
    if (clause.at(0).is("run", "signal", "cancel") && !clause.has("with")) {
      proposals.clause(Clause.RUN_WITH, 0);
    }
    for (Clause next : Clause.of(Clause.Parent.RULE)) {
      boolean repeats =
          Clause.ACTIONS.contains(next) || next == Clause.LET || next == Clause.EXCEPT;
      if (repeats || Phrase.withKeyword(clauses, next.keyword()).size() == 0) {
        proposals.clause(next, clause.current().startsLine() ? 0 : 5);
      }
    }
  }

  /** Returns whether the clause is complete before the cursor. */
  private boolean inClause(String keyword, Phrase rest) {
    TargetProposals targets = new TargetProposals(declarations, values);
    Phrase last = rest;
    switch (keyword) {
      case "on" -> proposals.declared(rest, Symbol.Kind.SCHEMA, Kind.SCHEMA);
      case "uncount" -> proposals.declared(rest, Symbol.Kind.WINDOW, Kind.CONSTANT);
      case "run" -> run(rest, Place.RUN);
      case "signal" -> {
        targets.signal(rest);
        selection(rest, Place.SIGNAL, TargetProposals.owner(rest));
      }
      case "cancel" -> {
        targets.workflow(rest);
        selection(rest, Place.CANCEL, rest.dotted());
      }
      case "emit", "reply" -> targets.map(rest, Shape.UNKNOWN);
      case "enabled", "shadow" -> {
        if (rest.cursor() == 0) {
          proposals.keywords(0, "true", "false");
        }
      }
      case "let", "set", "add", "except" -> {
        last = named(keyword, rest);
        values.in(last);
      }
      case "remove" -> path(rest);
      case "when", "priority" -> values.in(rest);
      case "tags" -> {}
      default -> {
        return true;
      }
    }
    return last.followsValue() && !last.follows("with");
  }

  /** Proposes the name with which a clause begins, and returns the expression after it. */
  private Phrase named(String keyword, Phrase rest) {
    if (keyword.equals("except")) {
      return rest.at(0).isText() ? rest.from(1) : rest;
    }
    if (keyword.equals("add")) {
      declarations.scores().forEach(it -> proposals.dotted(rest, it, Kind.VARIABLE, "score", ""));
      return rest.from(1);
    }
    if (keyword.equals("set")) {
      path(rest);
    }
    return rest.after("=");
  }

  private void path(Phrase path) {
    if (path.cursor() == 0) {
      values.scope().proposals().stream()
          .filter(it -> it.kind() == Kind.FIELD)
          .forEach(proposals::add);
    } else if (path.follows(".")) {
      values.in(path);
    }
  }

  private void run(Phrase target, Place place) {
    new TargetProposals(declarations, values).start(target, _ -> true);
    new OptionProposals(values).in(TargetProposals.options(target), place);
  }

  private void selection(Phrase target, Place place, String workflow) {
    new OptionProposals(values)
        .in(
            TargetProposals.options(target),
            OptionProposals.at(place),
            Map.of(
                OptionWord.LABELS,
                declarations.workflow(workflow).map("labels"),
                OptionWord.SIGNAL_START,
                declarations.workflow(workflow).input()));
  }

  /** Takes the terms after the id. */
  void inSchedule(Phrase schedule) {
    Phrase target = schedule.after("run");
    if (target.hasCursor()) {
      run(target, Place.SCHEDULE);
      if (target.followsValue() && !target.has("with")) {
        proposals.clause(Clause.RUN_WITH, 0);
      }
    } else if (schedule.at(schedule.cursor() - 1).isText()) {
      proposals.missing(schedule, "zone", "run");
    }
  }
}
