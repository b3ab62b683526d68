package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Options;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An effect of a compiled rule. An expression is represented by the number with which {@link
 * RuleCode#value} evaluates it.
 */
public sealed interface RuleEffect {

  /**
   * Sets a field.
   *
   * @param path names of the field and the objects that contain it
   * @param expression computes the new value
   */
  record Set(List<String> path, int expression) implements RuleEffect {}

  /**
   * Removes a field.
   *
   * @param path names of the field and the objects that contain it
   */
  record Remove(List<String> path) implements RuleEffect {}

  /**
   * Starts a workflow.
   *
   * @param input input of the workflow
   * @param idempotencyKey expression of the idempotency key, or {@link #NO_KEY} if it is a constant
   *     or absent
   * @param affinity expression of the affinity, or {@link #NO_KEY} if it is a constant or absent
   * @param computed other options that depend on the message
   */
  record Run(
      String workflow,
      Body input,
      Options options,
      int idempotencyKey,
      int affinity,
      List<ComputedOption> computed)
      implements RuleEffect {
    /** No expression. */
    public static final int NO_KEY = -1;

    public Run {
      computed = List.copyOf(computed);
    }
  }

  /**
   * An option whose value depends on the message.
   *
   * @param expression computes its value
   */
  record ComputedOption(String name, int expression) {}

  /** Publishes an event. */
  record Emit(String topic, Body data) implements RuleEffect {}

  /** Gives the fields of the reply that no earlier action has given. */
  record Reply(List<Map.Entry<String, Part>> fields) implements RuleEffect {}

  /**
   * Adds to a score.
   *
   * @param expression computes the points
   */
  record Add(String score, int expression) implements RuleEffect {}

  /**
   * Sends a signal.
   *
   * @param key expression of the business key
   * @param computedKeep expression of the time for which it is kept, or {@link Run#NO_KEY}
   * @param start input of the instance that it can start
   */
  record Signal(
      String workflow,
      String name,
      Body payload,
      int key,
      Duration keep,
      int computedKeep,
      List<ComputedOption> labels,
      Optional<Body> start,
      boolean drop)
      implements RuleEffect {}

  /**
   * Cancels instances.
   *
   * @param key expression of the business key
   */
  record Cancel(String workflow, int key, List<ComputedOption> labels, boolean drop)
      implements RuleEffect {}

  /** Takes the message out of a window. */
  record Uncount(String window) implements RuleEffect {}

  /** Skips all later rules. */
  enum Stop implements RuleEffect {
    STOP
  }

  /** The JSON object that a workflow or an event gets. */
  sealed interface Body {
    /**
     * An object that is the same for every message.
     *
     * @param json shared, must not be changed
     */
    record Constant(byte[] json) implements Body {}

    /**
     * An object that is written for each message.
     *
     * @param parts its fields in order
     */
    record Assembled(List<Part> parts) implements Body {
      public Assembled {
        parts = List.copyOf(parts);
      }
    }
  }

  /**
   * A field of a body. A field whose value is missing is omitted.
   *
   * @param key the name as JSON, followed by a colon
   * @param source source of the value
   */
  record Part(byte[] key, Source source) {}

  /** Where the value of a field comes from. */
  sealed interface Source {
    /**
     * A constant.
     *
     * @param json the constant as JSON
     */
    record Fixed(byte[] json) implements Source {}

    /** A field of the message. */
    record Field(int slot) implements Source {}

    /** The result of an expression. */
    record Expression(int number) implements Source {}
  }
}
