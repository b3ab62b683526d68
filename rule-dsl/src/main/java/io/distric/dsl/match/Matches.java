package io.distric.dsl.match;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The matching rules of a message and their effects, in evaluation order. Confined to one thread;
 * valid until the next match.
 */
public interface Matches {

  /** Returns the number of matching rules. */
  int size();

  /** Returns the id of a matching rule by its position in the evaluation order. */
  String ruleId(int position);

  /**
   * Returns the number of matching shadow rules. These have no effects, and {@link #size} does not
   * count them.
   */
  int shadows();

  /** Returns the id of a matching shadow rule. */
  String shadowId(int position);

  /** Returns the number of workflows to start. */
  int runs();

  /** Returns a workflow to start. The order is that of the rules, then of their actions. */
  Run run(int position);

  /** Returns the number of events to publish. */
  int emits();

  /** Returns an event to publish. */
  Emit emit(int position);

  /** Returns the signals to send. The order is that of the rules, then of their actions. */
  List<Signal> signals();

  /** Returns the {@code start} of the signal at a position in {@link #signals}, if it has one. */
  Optional<Run> startOfSignal(int position);

  /** Returns the cancellations. The order is that of the rules, then of their actions. */
  List<Cancel> cancels();

  /** Returns the names of the windows out of which the message must be taken, each once. */
  List<String> uncounts();

  /** Returns the reply as a JSON object in UTF-8; null if no matching rule has replied. */
  byte @Nullable [] reply();

  /** Returns the totals of all scores of the catalog, sorted by their names. */
  Map<String, Value> scores();

  /** Whether a matching rule has changed the message. */
  boolean rewritten();

  /** Returns the changes that matching rules have made, in their order. */
  List<Edit> edits();

  /**
   * Returns the message with all changes as JSON in UTF-8. Without changes these are the original
   * bytes.
   */
  byte[] payload();

  /**
   * A change of one field.
   *
   * @param path names of the field and the objects that contain it
   * @param value the new value; a missing value removes the field
   */
  record Edit(List<String> path, Value value) {}

  /**
   * A workflow to start.
   *
   * @param ruleId rule that starts the workflow
   * @param input JSON object in UTF-8; can be kept, but must not be changed
   * @param options options of the action; the idempotency key and the affinity are {@link
   *     Expr.Literal}s with their values for this message
   */
  record Run(String ruleId, String workflow, byte[] input, Options options) {}

  /**
   * An event to publish.
   *
   * @param ruleId rule that publishes the event
   * @param data JSON object in UTF-8
   */
  record Emit(String ruleId, String topic, byte[] data) {}

  /**
   * A signal to the instance of a workflow with a business key, or to all instances with some
   * labels.
   *
   * @param ruleId rule that sends the signal
   * @param key value of the business key for this message; can be missing
   * @param payload JSON object in UTF-8
   * @param keep how long the signal waits for its instance; can be zero
   * @param computedKeep value of {@code keep} for this message if it is an expression; else missing
   * @param labels the values of the labels for this message, which can be missing; empty if the
   *     signal has a key
   * @param drop whether the signal is dropped if nothing uses it
   */
  record Signal(
      String ruleId,
      String workflow,
      String name,
      Value key,
      byte[] payload,
      Duration keep,
      Value computedKeep,
      Map<String, Value> labels,
      boolean drop) {

    /** A signal without {@code drop}. */
    public Signal(
        String ruleId,
        String workflow,
        String name,
        Value key,
        byte[] payload,
        Duration keep,
        Value computedKeep,
        Map<String, Value> labels) {
      this(ruleId, workflow, name, key, payload, keep, computedKeep, labels, false);
    }

    /** A signal without labels. */
    public Signal(
        String ruleId, String workflow, String name, Value key, byte[] payload, Duration keep) {
      this(ruleId, workflow, name, key, payload, keep, Value.Missing.MISSING, Map.of());
    }
  }

  /** A cancellation of instances. The other components are as in a {@link Signal}. */
  record Cancel(
      String ruleId, String workflow, Value key, Map<String, Value> labels, boolean drop) {

    /** A cancellation without {@code drop}. */
    public Cancel(String ruleId, String workflow, Value key, Map<String, Value> labels) {
      this(ruleId, workflow, key, labels, false);
    }
  }
}
