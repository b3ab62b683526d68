package io.distric.verticle.authoring;

import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.testing.WorkflowTrials.Arrival;
import io.distric.dsl.testing.WorkflowTrials.Script;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.protocol.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Confined to one thread. Runs the task {@code message.send} in a test. */
final class TrialMessages {

  private final Script script;
  private final Receiver receiver;

  /** The receipts of the sent messages, by their ids. */
  private final Map<String, Receipt> sent = new HashMap<>();

  /** The engine of the test. */
  interface Receiver {
    /**
     * Starts the workflows of a message, and sends its signals. Returns their instances.
     *
     * @param depth number of sent messages that have led to this one, including itself
     */
    List<UUID> receive(Arrival message, int depth);
  }

  private record Receipt(boolean accepted, List<String> rules, List<UUID> instances) {}

  TrialMessages(Script script, Receiver receiver) {
    this.script = script;
    this.receiver = receiver;
  }

  /**
   * Passes the message of a task to the rules, and returns the report of the task.
   *
   * @param depth number of sent messages that have led to the instance
   */
  Command send(Assignment task, int depth, long now) {
    if (depth >= TaskDescriptions.DEPTH_MAX) {
      return rejected(
          task, "chain_too_deep", depth + " sent messages have led to this instance, the maximum");
    }
    if (!(Json.trusted(task.input()) instanceof Value.Fields(var input)
        && input.get("message") instanceof Value.Fields message)) {
      return rejected(task, "bad_input", "message must be a map");
    }
    Receipt known = sent.get(task.idempotencyKey());
    if (known != null) {
      return completed(task, known, true);
    }
    Optional<String> type =
        input.get("type") instanceof Value.Text(String name) ? Optional.of(name) : Optional.empty();
    try {
      Arrival arrival = script.sent(now, Json.write(message), type);
      Receipt receipt =
          new Receipt(arrival.hasEffect(), arrival.matched(), receiver.receive(arrival, depth + 1));
      sent.put(task.idempotencyKey(), receipt);
      return completed(task, receipt, false);
    } catch (MalformedMessage | ValueTooLargeException e) {
      return rejected(
          task, "message_refused", "the cluster refused the message: " + e.getMessage());
    }
  }

  private static Command rejected(Assignment task, String code, String why) {
    return new Command.FailTask(task.task(), task.attempt(), code, why, false);
  }

  private static Command completed(Assignment task, Receipt receipt, boolean duplicate) {
    JsonText result = new JsonText(256).object();
    result.name("message_id").text(task.idempotencyKey());
    result.name("accepted").bool(receipt.accepted);
    result.name("duplicate").bool(duplicate);
    result.name("rules").texts(receipt.rules);
    result.name("instances").ids(receipt.instances);
    return new Command.CompleteTask(task.task(), task.attempt(), result.endObject().toBytes());
  }
}
