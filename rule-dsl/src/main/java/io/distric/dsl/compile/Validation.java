package io.distric.dsl.compile;

/** How a matcher treats a message that violates a declaration {@code schema}. */
enum Validation {
  /** It does not check the message. */
  OFF,
  /** It lists the violations, and evaluates the rules. */
  FLAG,
  /** It refuses the message, unless a rule for the schema tests {@code is_valid()}. */
  UNLESS_TESTED
}
