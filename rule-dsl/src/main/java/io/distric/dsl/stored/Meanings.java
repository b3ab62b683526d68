package io.distric.dsl.stored;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.read.dmn.DmnFile;
import io.distric.dsl.tree.DeclarationTree;

/**
 * Rewrites a declaration, so that it gives the results of one {@link Meaning} wherever it is
 * compiled. It is printed as before. {@link MeaningDifferences} lists the same cases.
 */
public final class Meanings {

  private Meanings() {}

  /** Returns a declaration, or the entry of a constant or list, with a meaning. */
  @SuppressWarnings("unchecked") // the result has the class of the argument
  public static <T> T give(T declaration, Meaning meaning) {
    T fixed =
        DeclarationTree.rewritten(
            declaration,
            whole ->
                ExpressionRewriter.positions(whole, at -> at.with(at.counting().fixedTo(meaning))));
    return fixed instanceof Decision decision && meaning.ignoresDmnEngines()
        ? (T) DmnFile.ignoringEngine(decision)
        : fixed;
  }
}
