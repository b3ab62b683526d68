package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * The answer to a message, or to the start of a workflow. In a batch, it can also be a refusal.
 *
 * @param json the object as the node sent it
 */
public record Receipt(JsonMap json) implements View {

  /** The id of the message. A refused message may have none: check {@link #error} first. */
  public String messageId() {
    return json.text("message_id");
  }

  /** Whether the node had accepted the message before. This is then its first receipt. */
  public boolean isDuplicate() {
    return json.flag("duplicate");
  }

  /** The version of the rules that evaluated the message. */
  public long catalogVersion() {
    return json.number("catalog_version");
  }

  /** The ids of the rules that matched. */
  public List<String> matched() {
    return json.texts("matched");
  }

  /**
   * The ids of the workflow instances that the message started, and of those that got its signals.
   */
  public List<String> instances() {
    return json.texts("instances");
  }

  /**
   * The effects of runs with {@code batch}, {@code cooldown} or {@code "postpone"}, and of
   * workflows whose key has options.
   */
  public List<StartReceipt> starts() {
    return json.objects("starts", StartReceipt::new);
  }

  /** The values of the {@code reply} actions; empty if no matching rule has one. */
  public Optional<JsonMap> reply() {
    return json.findObject("reply");
  }

  /** The signals that rules sent for the message. */
  public List<SignalReceipt> signals() {
    return json.objects("signals", SignalReceipt::new);
  }

  /** The cancellations that rules sent for the message. */
  public List<CancellationReceipt> cancellations() {
    return json.objects("cancellations", CancellationReceipt::new);
  }

  /** The position of the message in its replicated log; empty if it was not stored. */
  public Optional<String> position() {
    return json.findText("position");
  }

  /** The fields that violate the schema of the message, or the inputs of started workflows. */
  public List<Violation> violations() {
    return json.objects("violations", Violation::new);
  }

  /** The results of the instances; empty unless they were awaited and ended in time. */
  public List<Result> results() {
    return json.objects("results", Result::new);
  }

  /** Why rules matched or did not, if the message asked for it. */
  public Optional<JsonMap> explanation() {
    return json.findObject("explain");
  }

  /** The reason for which a message of a batch was refused. */
  public Optional<Problem> error() {
    return json.findObject("error").map(Problem::new);
  }

  /**
   * Whether the message is stored. Otherwise it was refused, only got a reply, or no rule had a use
   * for it.
   */
  public boolean isAccepted() {
    return json.text("status").equals("accepted");
  }

  /** The values of the clause {@code state}, if the answer has them. */
  public Optional<JsonMap> state() {
    return json.findObject("state");
  }

  /**
   * After a wait for the state: {@code used}, {@code unused}, {@code interrupted}, {@code timeout},
   * {@code pending} or {@code no_state}.
   */
  public Optional<String> waitOutcome() {
    return json.findText("wait_outcome");
  }

  /**
   * After a wait for the state, what the sender has to do: {@code done}, {@code wait}, {@code
   * resend_same_id}, {@code resend_new_id} or {@code check_effects}. Empty if the node does not
   * follow the signal.
   */
  public Optional<String> signalAdvice() {
    return json.findText("signal_advice");
  }

  /** After a wait for the state: the optional steps that have failed after the signal. */
  public List<String> failedSteps() {
    return json.texts("failed_steps");
  }

  /** After a wait for the state: the reply of the round that has taken the signal. */
  public Optional<JsonMap> signalReply() {
    return json.findObject("signal_reply");
  }
}
