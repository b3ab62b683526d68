package io.distric.client;

import org.jspecify.annotations.Nullable;

/**
 * Selects rules. All conditions must hold. Immutable: each method returns a copy, and null removes
 * a condition.
 */
public final class RuleFilter {

  /** Selects all rules. */
  public static final RuleFilter ALL = new RuleFilter(Parameters.NONE);

  private final Parameters conditions;

  private RuleFilter(Parameters conditions) {
    this.conditions = conditions;
  }

  /** Selects the rules whose id contains a text. */
  public RuleFilter idContains(@Nullable String part) {
    return new RuleFilter(conditions.with("id", part));
  }

  /** Selects the rules with a tag. */
  public RuleFilter tag(@Nullable String tag) {
    return new RuleFilter(conditions.with("tag", tag));
  }

  /** Selects the rules that contain a text, in upper or lower case. */
  public RuleFilter text(@Nullable String part) {
    return new RuleFilter(conditions.with("text", part));
  }

  /** Selects the rules that start a workflow. */
  public RuleFilter workflow(@Nullable String id) {
    return new RuleFilter(conditions.with("workflow", id));
  }

  Parameters conditions() {
    return conditions;
  }
}
