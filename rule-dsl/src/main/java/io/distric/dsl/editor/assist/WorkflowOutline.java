package io.distric.dsl.editor.assist;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.editor.Symbol;
import java.util.List;
import java.util.stream.Stream;

/** A workflow as it is written, possibly with errors. */
record WorkflowOutline(String id, Shape input, List<Phrase> clauses) {

  /** Stands for a workflow that is not declared. */
  static final WorkflowOutline UNKNOWN = new WorkflowOutline("", Shape.UNKNOWN, List.of());

  private static final List<String> KEYWORDS =
      Stream.concat(Clause.keywords(Clause.Parent.WORKFLOW).stream(), StepOutline.KINDS.stream())
          .toList();

  static WorkflowOutline of(Symbol symbol, Phrase declaration) {
    return new WorkflowOutline(
        symbol.name(),
        Shape.ofParts(symbol, Symbol.Kind.INPUT),
        declaration.braces().clauses(KEYWORDS));
  }

  boolean isOrdered() {
    return clauses.stream().anyMatch(it -> it.at(0).is("steps") && it.at(1).is("{"));
  }

  List<StepOutline> topLevel() {
    boolean isOrdered = isOrdered();
    return clauses.stream().map(it -> new StepOutline(it, null, isOrdered)).toList();
  }

  /** All steps at any depth, with the undo tasks. */
  Stream<StepOutline> steps() {
    return topLevel().stream().flatMap(StepOutline::all);
  }

  /** The keys of a clause with a map, such as {@code labels}. */
  Shape map(String keyword) {
    return Shape.ofEntries(Phrase.withKeyword(clauses, keyword).braces());
  }

  Shape output() {
    Stream<Shape> early =
        steps().filter(it -> it.is("finish")).map(it -> Shape.ofEntries(it.head().braces()));
    return Shape.union(Stream.concat(Stream.of(map("output")), early));
  }
}
