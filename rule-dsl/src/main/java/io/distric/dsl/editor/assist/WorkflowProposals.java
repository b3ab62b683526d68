package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.OptionWord;
import io.distric.dsl.ast.OptionWord.Place;
import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.assist.Proposal.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Proposes the clauses and steps of a workflow, and their parts. Confined to one completion. */
final class WorkflowProposals {

  private final Declarations declarations;
  private final WorkflowOutline workflow;
  private final ValueProposals values;
  private final ProposalList proposals;
  private final WorkflowNames names;

  WorkflowProposals(Declarations declarations, WorkflowOutline workflow, ValueProposals values) {
    this.declarations = declarations;
    this.workflow = workflow;
    this.values = values;
    this.proposals = values.proposals();
    this.names = new WorkflowNames(declarations, workflow, values.scope());
  }

  void add() {
    inList(workflow.topLevel());
  }

  private void inList(List<StepOutline> list) {
    StepOutline step = list.stream().filter(it -> it.phrase().hasCursor()).findFirst().orElse(null);
    if (step == null) {
      return;
    }
    Phrase block = Phrase.withCursor(step.blocks());
    if (block.hasCursor()) {
      inList(step.stepsOf(block));
      return;
    }
    boolean isStep = StepOutline.KINDS.contains(step.kind()) || step.is("carry");
    boolean isComplete = isStep ? inStep(step, list) : inClause(step);
    if (isComplete && step.phrase().current().isCursor()) {
      nextClauses(step);
    }
  }

  /** Returns whether the clause is complete before the cursor. */
  private boolean inClause(StepOutline step) {
    Phrase clause = step.phrase();
    if (!clause.at(0).is("configuration", "input")) {
      names.addEarly(clause.at(0).is("output", "reply", "if", "else"));
    }
    switch (clause.keyword()) {
      case "defaults" -> new OptionProposals(values).in(clause.braces(), Place.DEFAULTS);
      case "allow" -> new OptionProposals(values).in(clause.braces(), Place.ALLOW);
      case "output", "state", "reply" -> {
        names.addLate(Set.of());
        values.inMap(clause.braces(), Shape.UNKNOWN);
      }
      case "labels", "configuration", "input" -> values.inMap(clause.braces(), Shape.UNKNOWN);
      case "on" -> proposals.missing(clause, step.handlerWord());
      case "if", "else" -> inBranch(step);
      case "steps", "parallel" -> {}
      case "key" -> {
        return inKey(clause);
      }
      default -> {
        return true;
      }
    }
    return clause.follows("{");
  }

  private boolean inKey(Phrase clause) {
    Phrase options = clause.after("with");
    if (options.hasCursor()) {
      new OptionProposals(values).in(options.braces(), Place.KEY);
      return clause.follows("{");
    }
    values.in(clause.from(1));
    boolean isComplete = clause.from(1).followsValue();
    if (isComplete && canHaveSteps()) {
      proposals.missing(clause, "with");
    }
    return isComplete;
  }

  private void inBranch(StepOutline branch) {
    Phrase phrase = branch.phrase();
    if (phrase.follows("else")) {
      proposals.clause(Clause.BRANCH, 0);
    } else if (!phrase.follows("{")) {
      names.addLate(names.unread(branch));
      values.in(phrase.after("if"));
    } else if (phrase.has("if")) {
      proposals.keywords(0, "else");
    }
  }

  /** Whether the workflow has no step of the graph form. */
  private boolean canHaveSteps() {
    return workflow.topLevel().stream().noneMatch(StepOutline::isStep);
  }

  private void nextSteps(StepOutline last) {
    boolean onFailure = last.around().anyMatch(StepOutline::isOnFailure);
    Clause.of(Clause.Parent.STEPS).stream()
        .filter(it -> !(onFailure && (it == Clause.FINISH || it == Clause.ESCALATE)))
        .forEach(it -> proposals.clause(it, 1));
    if (!last.isOrdered()) {
      return;
    }
    proposals.clause(Clause.BRANCH, 1);
    proposals.clause(Clause.PARALLEL, 1);
    if (last.around().limit(1).anyMatch(it -> it.is("parallel"))) {
      proposals.clause(Clause.SEQUENCE, 1);
    } else if (!onFailure) {
      proposals.clause(Clause.COMMIT, 1);
    }
    if (last.around().anyMatch(it -> it.is("on") && !it.isOnFailure())) {
      proposals.clause(Clause.CONTINUE, 1);
    }
    if (!last.signals().isEmpty()) {
      proposals.clause(Clause.ON_TIMEOUT, 1);
    } else if (last.is("task")) {
      proposals.clause(Clause.ON_REFUSAL, 1);
    }
  }

  private void nextClauses(StepOutline last) {
    if (last.isUndo()) {
      proposals.missing(last.phrase(), "task");
      return;
    }
    StepOutline outer = last.outer();
    if (outer != null || !last.isOrdered()) {
      nextSteps(last);
    }
    if (outer == null) {
      Clause.of(Clause.Parent.WORKFLOW).stream()
          .filter(it -> it != Clause.STEPS || canHaveSteps())
          .filter(it -> Phrase.withKeyword(workflow.clauses(), it.keyword()).size() == 0)
          .forEach(it -> proposals.clause(it, 1));
    } else if (outer.isOnFailure()) {
      proposals.missing(outer.body(), "compensate");
    } else if (outer.is("repeat")) {
      proposals.clause(Clause.CARRY, 1);
      if (outer.inner().noneMatch(it -> it.is("reply"))
          && outer.all().anyMatch(it -> it.is("workflow") || !it.signals().isEmpty())) {
        proposals.clause(Clause.ROUND_REPLY, 1);
      }
    }
  }

  /** Returns whether the step is complete before the cursor. */
  private boolean inStep(StepOutline step, List<StepOutline> list) {
    names.addEarly(true);
    names.addLate(names.unread(step));
    int cursor = step.phrase().cursor();
    if (step.is("carry")) {
      return inCarry(step.phrase().from(3));
    }
    if (cursor == step.bodyIndex()) {
      inSwitch(step);
      return false;
    }
    if (!step.is("task") && step.bodyIndex() >= 0 && cursor > step.bodyIndex()) {
      return true;
    }
    Phrase part = Phrase.withCursor(step.parts());
    Phrase last = step.head().hasCursor() ? inHead(step, part) : inPart(step, part, list);
    if (!last.followsValue()) {
      return false;
    }
    for (Clause next : Clause.of(Clause.Parent.STEP)) {
      if (canHave(step, next) && step.part(next.keyword()).size() == 0) {
        proposals.clause(next, last.current().startsLine() ? 2 : 0);
      }
    }
    return !step.is("switch", "foreach", "repeat");
  }

  private static boolean canHave(StepOutline step, Clause part) {
    return switch (part) {
      case WITH -> !options(step).isEmpty();
      case UNDO -> step.is("task") && !step.isUndo();
      case WHILE -> step.is("wait");
      default -> !step.isUndo() && !step.isOrdered();
    };
  }

  private boolean inCarry(Phrase both) {
    Phrase next = both.after("then");
    values.in(next.hasCursor() ? next : both);
    if (both.followsValue()) {
      proposals.missing(both, "then");
    }
    return next.followsValue();
  }

  private void inSwitch(StepOutline step) {
    Phrase branch = Phrase.withCursor(step.body().clauses(Set.of("case", "else")));
    if (branch.at(0).is("else")) {
      return;
    }
    if (branch.cursor() == 0 || branch.follows("{")) {
      proposals.keywords(0, "case");
      proposals.missing(step.body(), "else");
    } else {
      Phrase compared = step.withoutBody().head();
      values.in(branch.from(1), values.scope().ofEnd(compared));
    }
  }

  /** Returns the terms that must be a whole value before the step can continue. */
  private Phrase inHead(StepOutline step, Phrase head) {
    TargetProposals targets = new TargetProposals(declarations, values);
    switch (step.kind()) {
      case "task" -> {
        values.scope().add(ConnectionProposals.secret());
        proposals.taskTypes(head);
        targets.map(head, new StepValues(declarations).parameters(step.target()));
      }
      case "workflow" -> targets.start(head, id -> !id.equals(workflow.id()));
      case "finish" -> targets.map(head, workflow.output());
      case "foreach" -> {
        return afterKeyword(head.from(1), "in");
      }
      case "repeat" -> {
        return afterKeyword(head, "until");
      }
      case "wait" -> {
        if (head.cursor() == 0) {
          proposals.function(
              "signal", "signal(\"${1:approved}\")", "Waits for a signal of this name.");
          proposals.function(
              "approval",
              "approval(\"${1:approved}\")",
              "Waits for an answer that is given for this wait.");
        }
        values.in(head.at(0).is("signal", "approval") && head.at(1).is("(") ? Phrase.EMPTY : head);
      }
      default -> values.in(head);
    }
    return head;
  }

  private Phrase afterKeyword(Phrase phrase, String keyword) {
    if (phrase.cursor() == 0) {
      proposals.keywords(0, keyword);
    }
    values.in(phrase.from(1));
    return phrase.from(1);
  }

  /** Returns the terms after the keyword of the part. */
  private Phrase inPart(StepOutline step, Phrase part, List<StepOutline> list) {
    Phrase rest = part.from(1);
    if (part.at(0).is("if")) {
      values.in(rest);
    } else if (part.at(0).is("with")) {
      if (step.option(OptionWord.SIGN.word()).hasCursor()) {
        values.scope().add(ConnectionProposals.secret());
      }
      if (step.option(OptionWord.FAIL_IF.word()).hasCursor()) {
        ConnectionProposals.addResult(
            values.scope(), new StepValues(names.declarations()).result(step));
      }
      Map<OptionWord, Shape> known = Map.of(OptionWord.UNDO_ON, Shape.ofTexts(step.signals()));
      new OptionProposals(values).in(rest.braces(), options(step), known);
    } else if (part.follows("after", ",")) {
      Set<String> taken = names.later(step);
      rest.items().forEach(it -> taken.add(it.keyword()));
      for (StepOutline other : list) {
        String name = other.name();
        if (other.isStep() && !taken.contains(name)) {
          proposals.add(name, Kind.VALUE, other.kind(), "", NameQuotes.declared(name), 0);
        }
      }
    }
    return rest;
  }

  private static List<OptionWord> options(StepOutline step) {
    return switch (step.kind()) {
      case "task" ->
          OptionProposals.ofTask(step.target(), step.isUndo() ? Place.UNDO : Place.TASK).stream()
              .filter(it -> it != OptionWord.READ_ONLY || step.bodyIndex() < 0)
              .filter(it -> it != OptionWord.REFUSALS || step.isOrdered())
              .toList();
      case "workflow" -> OptionProposals.at(Place.CHILD);
      case "foreach" -> OptionProposals.at(Place.FOREACH, Place.LOOP);
      case "repeat" -> OptionProposals.at(Place.REPEAT, Place.LOOP);
      case "fail", "escalate" -> OptionProposals.at(Place.FAIL);
      // All other options of a wait are about its signal.
      case "wait" ->
          step.signals().isEmpty()
              ? List.of(OptionWord.ENDS_WITH_STEPS)
              : OptionProposals.at(Place.WAIT).stream()
                  .filter(it -> it != OptionWord.SHOW || step.head().at(0).is("approval"))
                  .toList();
      default -> List.of();
    };
  }
}
