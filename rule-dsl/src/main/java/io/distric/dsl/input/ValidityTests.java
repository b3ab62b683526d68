package io.distric.dsl.input;

import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.Calls;
import java.util.Collection;

/** Finds the rules that handle invalid messages themselves. */
public final class ValidityTests {

  public static final String FUNCTION = "is_valid";

  private ValidityTests() {}

  /** Whether a rule with effects calls {@code is_valid()}. */
  public static boolean isOne(Rule rule) {
    return rule.enabled() && !rule.shadow() && Calls.names(rule).contains(FUNCTION);
  }

  /** Whether such a rule sees the messages of a schema. */
  public static boolean cover(Collection<Rule> rules, String schema) {
    return rules.stream().anyMatch(it -> it.on().orElse(schema).equals(schema) && isOne(it));
  }
}
