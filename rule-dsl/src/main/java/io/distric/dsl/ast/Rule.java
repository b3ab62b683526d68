package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A rule: a condition, and the actions for messages that meet it.
 *
 * @param id unique in a catalog
 * @param title for people, may be empty
 * @param on schema of the messages for which the rule is evaluated; empty: all messages
 * @param priority rules with a higher priority are evaluated first, and rules of equal priority in
 *     the order of their ids
 * @param enabled false: the rule never matches
 * @param shadow true: matches are reported, but have no effects
 * @param tags labels for people
 * @param lets variables for the following expressions; each one can use the previous ones
 * @param when the condition; empty: always true
 * @param excepts exceptions: the rule does not match if one of them is true
 * @param effects effects of a match, in order
 */
public record Rule(
    String id,
    String title,
    Optional<String> on,
    int priority,
    boolean enabled,
    boolean shadow,
    List<String> tags,
    List<Expr.Entry> lets,
    Optional<Expr> when,
    List<Except> excepts,
    List<Effect> effects,
    Comments comments,
    Span span)
    implements Commented<Rule> {

  /** The order of evaluation: first by descending priority, then by id in byte order. */
  public static final Comparator<Rule> ORDER =
      Comparator.comparingInt(Rule::priority)
          .reversed()
          .thenComparing(
              rule -> rule.id().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  public Rule {
    tags = List.copyOf(tags);
    lets = List.copyOf(lets);
    excepts = List.copyOf(excepts);
    effects = List.copyOf(effects);
  }

  /** A rule without comments. */
  public Rule(
      String id,
      String title,
      Optional<String> on,
      int priority,
      boolean enabled,
      boolean shadow,
      List<String> tags,
      List<Expr.Entry> lets,
      Optional<Expr> when,
      List<Except> excepts,
      List<Effect> effects,
      Span span) {
    this(
        id,
        title,
        on,
        priority,
        enabled,
        shadow,
        tags,
        lets,
        when,
        excepts,
        effects,
        Comments.NONE,
        span);
  }

  /** Whether there can be a message for which both rules are evaluated. */
  public boolean canSeeSameMessageAs(Rule other) {
    return on.isEmpty() || other.on.isEmpty() || on.equals(other.on);
  }

  public Rule withLets(List<Expr.Entry> others) {
    return new Rule(
        id, title, on, priority, enabled, shadow, tags, others, when, excepts, effects, comments,
        span);
  }

  public Rule withEffects(List<Effect> others) {
    return new Rule(
        id, title, on, priority, enabled, shadow, tags, lets, when, excepts, others, comments,
        span);
  }

  public Rule withPriority(int other) {
    return new Rule(
        id, title, on, other, enabled, shadow, tags, lets, when, excepts, effects, comments, span);
  }

  /** Returns a copy that never matches. */
  public Rule disabled() {
    return new Rule(
        id, title, on, priority, false, shadow, tags, lets, when, excepts, effects, comments, span);
  }

  @Override
  public Rule withComments(Comments others) {
    return new Rule(
        id, title, on, priority, enabled, shadow, tags, lets, when, excepts, effects, others, span);
  }

  /**
   * An exception: {@code except "reason" condition}.
   *
   * @param reason for people, may be empty
   */
  public record Except(String reason, Expr when, Span span) {}
}
