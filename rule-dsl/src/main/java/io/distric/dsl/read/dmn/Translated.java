package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.DecisionReads;
import java.util.List;

/**
 * A decision in one {@link Reading}.
 *
 * @param doubt a reason and a hint, if the engine of the file could not be followed; or empty
 */
record Translated(Translator translator, Translator.Result result, List<String> doubt) {

  Reading reading() {
    return translator.reading();
  }

  Translated withDoubt(String reason, String hint) {
    return new Translated(translator, result, List.of(reason, hint));
  }

  /** The result for rules. It is missing if it is null, or if the decision fails. */
  Expr value() {
    Expr value = Exprs.orElse(result.value().expr(), Exprs.MISSING);
    return result.faults().isEmpty()
        ? value
        : Exprs.choice(Exprs.anyOf(List.copyOf(result.faults().keySet())), Exprs.MISSING, value);
  }

  /** Whether the checker accepts its size. */
  boolean fits() {
    return translator.budget().parts(value()) <= DecisionReads.PARTS_MAX;
  }
}
