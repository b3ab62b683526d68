package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.assist.Proposal.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Proposes the workflow, signal or step that a clause names, and the keys of the map after it. Each
 * method takes the terms from the name on.
 */
record TargetProposals(Declarations declarations, ValueProposals values, ProposalList proposals) {

  TargetProposals(Declarations declarations, ValueProposals values) {
    this(declarations, values, values.proposals());
  }

  /** The workflow in {@code WORKFLOW.NAME}. Its id can contain dots. */
  static String owner(Phrase target) {
    List<String> names = target.names();
    return String.join(".", names.subList(0, Math.max(0, names.size() - 1)));
  }

  /** The name in {@code WORKFLOW.NAME}. */
  static String member(Phrase target) {
    return target.at(2 * target.names().size() - 2).name();
  }

  /** The content of the braces after {@code with}; empty unless the cursor is in them. */
  static Phrase options(Phrase target) {
    return target.follows("with") ? target.current().inner() : Phrase.EMPTY;
  }

  /** Proposes in the map that follows the name. */
  void map(Phrase target, Shape expected) {
    if (target.current().is("{") && !target.follows("with")) {
      values.inMap(target.current().inner(), expected);
    }
  }

  /** Proposes workflows with a template of their inputs, and these inputs. */
  void start(Phrase target, Predicate<String> valid) {
    for (Symbol workflow : symbols()) {
      if (valid.test(workflow.name())) {
        String inputs = target.at(target.cursor() + 1).is("{") ? "" : inputs(workflow);
        proposals.dotted(target, workflow.name(), Kind.WORKFLOW, workflow.detail(), inputs);
      }
    }
    map(target, declarations.workflow(target.dotted()).input());
  }

  private static String inputs(Symbol workflow) {
    List<String> entries = new ArrayList<>();
    for (Symbol input : workflow.parts()) {
      if (input.kind() == Symbol.Kind.INPUT) {
        String name = NameQuotes.operand(input.name());
        entries.add(name + ": ${" + (entries.size() + 1) + ":" + name + "}");
      }
    }
    return entries.isEmpty() ? "" : " { " + String.join(", ", entries) + " }";
  }

  void workflow(Phrase target) {
    symbols().forEach(it -> proposals.dotted(target, it.name(), Kind.WORKFLOW, it.detail(), ""));
  }

  void signal(Phrase target) {
    members(target, "signal", id -> declarations.waits(id).flatMap(it -> it.signals().stream()));
    String name = member(target);
    Stream<StepOutline> waits =
        declarations.waits(owner(target)).filter(it -> it.signals().contains(name));
    map(target, Shape.union(waits.map(new StepValues(declarations)::result)));
  }

  void step(Phrase target, Predicate<StepOutline> valid) {
    members(
        target,
        "step",
        id -> declarations.workflow(id).steps().filter(valid).map(StepOutline::name));
  }

  /** Proposes the workflows that have members, and these members after the dot. */
  private void members(Phrase target, String detail, Function<String, Stream<String>> ofWorkflow) {
    if (!target.isInName()) {
      return;
    }
    String typed = target.to(target.cursor()).dotted();
    ofWorkflow
        .apply(typed)
        .forEach(it -> proposals.add(it, Kind.VALUE, detail, "", NameQuotes.operand(it), 0));
    for (Symbol workflow : symbols()) {
      String id = workflow.name();
      if (id.startsWith(typed) && ofWorkflow.apply(id).findAny().isPresent()) {
        proposals.dotted(target, id, Kind.WORKFLOW, workflow.detail(), "");
      }
    }
  }

  private List<Symbol> symbols() {
    return declarations.workspace().declared(Set.of(Symbol.Kind.WORKFLOW)).stream()
        .map(Definition::symbol)
        .toList();
  }
}
