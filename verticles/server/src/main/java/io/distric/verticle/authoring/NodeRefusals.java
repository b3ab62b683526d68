package io.distric.verticle.authoring;

import io.distric.config.NodeConfig;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.protocol.Assignment;
import io.distric.task.run.MockedAttempt;
import java.util.Optional;

/** Describes the values that pass in a test, but fail a task on a node with default limits. */
final class NodeRefusals {

  private static final int MESSAGE_BYTES_MAX = NodeConfig.defaults().ingest().messageBytesMax();

  private NodeRefusals() {}

  static Optional<String> ofInput(Assignment task, MockedAttempt attempt) {
    if (task.type().equals(TaskDescriptions.MESSAGE_SEND)
        && Json.trusted(task.input()) instanceof Value.Fields(var input)
        && input.get("message") instanceof Value.Fields message
        && Json.write(message).length > MESSAGE_BYTES_MAX) {
      String why =
          "its message has more than %d bytes; make it smaller, or raise ingest.messageBytesMax"
              .formatted(MESSAGE_BYTES_MAX);
      return Optional.of(sentence(task, "message_refused", why));
    }
    return attempt.refusalOnNode(task).map(why -> sentence(task, "bad_input", why));
  }

  private static String sentence(Assignment task, String code, String why) {
    return "on a node, task '%s' would fail with %s: %s".formatted(task.step(), code, why);
  }
}
