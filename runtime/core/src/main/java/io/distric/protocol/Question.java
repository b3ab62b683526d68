package io.distric.protocol;

/**
 * A question that each coordinator answers with bytes from its own memory. A release that does not
 * know the topic gives no answer.
 */
public record Question(String topic, byte[] body) {

  /** How often rules have matched. The body is a {@link RuleUse.Query}. */
  public static final String RULE_USES = "rule-uses";

  /** The counts of messages and instances, as JSON. */
  public static final String ACTIVITY = "activity";

  /** The counts over time that have changed since the positions in the body. */
  public static final String COUNTS = "counts";

  /** The health checks, metrics and endpoints, as JSON. */
  public static final String CONDITION = "condition";

  /** The clocks of the partitions that it leads, as JSON. The body can have a confirmation. */
  public static final String CLOCKS = "clocks";

  /** Whether the coordinator can be a first member of a new namespace. The answer is empty. */
  public static final String ROLL_CALL = "roll-call";

  /** The files and settings for the namespace whose name is the body, as lines of text. */
  public static final String NAMESPACE_REMAINS = "namespace-remains";

  /** The copy of the namespace whose id is the body, as JSON; empty if there is none. */
  public static final String NAMESPACE_COPY = "namespace-copy";

  /**
   * Lets the coordinator's copy replace the namespace whose id is the body. The answer says why
   * this has failed; it is empty otherwise.
   */
  public static final String RECOVER_NAMESPACE = "recover-namespace";

  /** Creates a question without a body. */
  public Question(String topic) {
    this(topic, new byte[0]);
  }
}
