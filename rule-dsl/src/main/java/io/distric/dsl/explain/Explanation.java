package io.distric.dsl.explain;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.List;

/**
 * Explains the result of one rule for one message.
 *
 * @param ruleId id of the rule
 * @param outcome reason for the result
 * @param condition the decisive condition as text, or empty
 * @param reason a sentence for users, with the relevant values
 * @param values fields that the condition reads, with their values when the rule was evaluated
 * @param held number of conditions that were true
 * @param failed number of conditions that were not true
 * @param span position of the condition, or of the rule
 * @param shares what the rule has added to scores
 */
public record Explanation(
    String ruleId,
    Outcome outcome,
    String condition,
    String reason,
    List<Seen> values,
    int held,
    int failed,
    Span span,
    List<Share> shares) {

  public Explanation {
    values = List.copyOf(values);
    shares = List.copyOf(shares);
  }

  /** Explains a rule that has added to no score. */
  public Explanation(
      String ruleId,
      Outcome outcome,
      String condition,
      String reason,
      List<Seen> values,
      int held,
      int failed,
      Span span) {
    this(ruleId, outcome, condition, reason, values, held, failed, span, List.of());
  }

  public boolean matched() {
    return outcome == Outcome.MATCHED;
  }

  /** Whether only one condition prevented the rule from matching. */
  public boolean nearMiss() {
    return failed == 1 && (outcome == Outcome.CONDITION || outcome == Outcome.EXCEPT);
  }

  /** The reason for the result. */
  public enum Outcome {
    /** All conditions were true. */
    MATCHED,
    /** A condition was false or unknown. */
    CONDITION,
    /** An exception was true. */
    EXCEPT,
    /** The message has another schema or none, or it is refused. */
    SCHEMA,
    /** No edge of the chain led to the rule. */
    CHAIN,
    /** An earlier rule stopped the evaluation. */
    STOPPED,
    DISABLED
  }

  /**
   * A field that a condition reads.
   *
   * @param name path of the field in the rule
   * @param value the value, or missing
   */
  public record Seen(String name, Value value) {}

  /**
   * The points that one action has added to a score.
   *
   * @param points ignored if they are not a number
   * @param total the score after the action
   */
  public record Share(String score, Value points, Value total) {

    String sentence() {
      if (points instanceof Value.Num) {
        return "adds %s to %s (total %s)".formatted(Json.text(points), score, Json.text(total));
      }
      return "adds nothing to %s, because the points are %s"
          .formatted(score, points instanceof Value.Missing ? "missing" : "not a number");
    }
  }
}
