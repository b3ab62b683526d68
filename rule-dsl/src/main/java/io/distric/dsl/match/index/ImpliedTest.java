package io.distric.dsl.match.index;

import io.distric.dsl.ast.Expr.Presence;
import io.distric.dsl.match.text.SubstringFinder;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.TextFactors;

/**
 * Finds a simpler condition that must hold if a test holds, for example the prefix of a pattern.
 */
final class ImpliedTest {

  /** Holds for every field that is present. */
  static final Test ANYTHING = new Test.Is(Presence.PRESENT);

  private ImpliedTest() {}

  /**
   * Returns the test itself, or a prefix, suffix or substring that it requires. For some patterns
   * this is only that the field is present.
   */
  static Test by(Test test) {
    return switch (test) {
      case Test.Begins(var head) -> head.isEmpty() ? ANYTHING : test;
      case Test.Ends(var tail) -> tail.isEmpty() ? ANYTHING : test;
      case Test.Contains(var part) ->
          part.isEmpty() || part.length() > SubstringFinder.PART_MAX ? ANYTHING : test;
      case Test.Found(_, var factors, _) -> factors.map(ImpliedTest::by).orElse(ANYTHING);
      case Test.Equal _, Test.In _, Test.Range _, Test.OneOf _, Test.Is _ -> test;
    };
  }

  private static Test by(TextFactors factors) {
    String first = factors.texts().getFirst();
    if (factors.texts().size() > 1) {
      return new Test.OneOf(factors);
    }
    return switch (factors.where()) {
      case START -> new Test.Begins(first);
      case END -> new Test.Ends(first);
      case ANYWHERE -> new Test.Contains(first);
    };
  }
}
