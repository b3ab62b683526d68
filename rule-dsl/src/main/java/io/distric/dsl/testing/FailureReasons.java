package io.distric.dsl.testing;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Model;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains in failures why a rule or a condition did not match. Confined to one thread. */
final class FailureReasons {

  private final Model model;
  private final Matcher matcher;
  private final Dialects dialects;
  private @Nullable Explainer explainer;

  FailureReasons(Model model, Matcher matcher, Dialects dialects) {
    this.dialects = dialects;
    this.model = model;
    this.matcher = matcher;
  }

  /** Explains why a rule matched a message or not. */
  List<String> why(String rule, Observation one) {
    Explainer made = explainer == null ? new Explainer(model, matcher, dialects) : explainer;
    explainer = made;
    return explained(made, rule, one.message(), one);
  }

  /**
   * Explains why a condition of a test is not true. {@link TestExpressions} compiles conditions as
   * rules.
   */
  List<String> ofCondition(TestExpressions expressions, Expectation.Holds holds, Observation one) {
    Explainer explainer = new Explainer(expressions.model(one), expressions.matcher(one), dialects);
    explainer.excuse(Observation.ALL_FIELDS);
    return explained(explainer, expressions.id(holds), one.after(), one);
  }

  private static List<String> explained(
      Explainer explainer, String rule, byte[] message, Observation one) {
    if (!explainer.contains(rule)) {
      return List.of("there is no rule '" + rule + "'");
    }
    explainer.setSender(one.sender());
    try {
      Explanation found =
          explainer.one(rule, message, one.now(), one.type().orElse(null), one.facts());
      List<String> lines = new ArrayList<>();
      lines.add(found.reason());
      found
          .values()
          .forEach(
              seen -> lines.add(seen.name() + " is " + ExpectationChecker.shown(seen.value())));
      return lines;
    } catch (MalformedMessage e) {
      throw new IllegalStateException(
          "internal error: a message that was already read is malformed", e);
    }
  }
}
