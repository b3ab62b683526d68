package io.distric.dsl.editor.assist;

import io.distric.dsl.editor.NameQuotes;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Vocabulary;
import io.distric.dsl.editor.assist.Proposal.Kind;

/** Proposes the values that can follow the name of a window, a model or a decision, and a dot. */
final class ResultProposals {

  private ResultProposals() {}

  /** Returns false for other declarations. */
  static boolean add(Symbol declaration, ProposalList proposals) {
    Symbol.Kind kind = declaration.kind();
    if (kind == Symbol.Kind.WINDOW) {
      field("count", "The number of messages in the window.", 0, proposals);
      field("count_before", "The count without this message.", 1, proposals);
      field("now", "The time at which the window saw this message.", 1, proposals);
      declaration.parts().stream()
          .filter(it -> !it.detail().equals("previous"))
          .forEach(
              it ->
                  field(
                      it.name() + Vocabulary.BEFORE,
                      "The value without this message.",
                      2,
                      proposals));
    } else if (kind == Symbol.Kind.MODEL && declaration.parts().isEmpty()) {
      // Only the file of the model says which of the two it has.
      field("probability", "For two classes: the probability of the second.", 0, proposals);
      field("value", "For regression: the predicted value.", 0, proposals);
    } else if (kind != Symbol.Kind.MODEL && kind != Symbol.Kind.DECISION) {
      return false;
    }
    proposals.parts(declaration, Symbol.Kind.FIELD, Kind.FIELD, 0);
    return true;
  }

  private static void field(String name, String doc, int rank, ProposalList proposals) {
    proposals.add(name, Kind.FIELD, "", doc, NameQuotes.name(name), rank);
  }
}
