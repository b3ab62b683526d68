package io.distric.workflow.decide.starts;

import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.Starter;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.effects.UndoneKeys;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.messages.HomePartition;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the promise of {@code on_running}, one instance for a business key, when an instance of
 * such a detached start begins again. Its {@link KeyLimit} only looks at the open instances of a
 * partition. Also keeps a restart from taking a key whose signals go to another partition.
 */
final class OwnerRestarts {

  private OwnerRestarts() {}

  /** Returns why a run must not start, or null. */
  static @Nullable String refusal(
      EngineState state, Command.AcceptMessage message, Command.Run run, InstanceHeader started) {
    if (UndoneKeys.areLost(run.fields())) {
      return "the instance cannot start again, because more than "
          + UndoneKeys.KEYS_MAX
          + " undone tasks and undos have set idempotency_key, and their receivers would ignore"
          + " these keys; start the workflow by a new message that gives other keys";
    }
    if (leavesItsPartition(run, started)) {
      return "the instance cannot start again with this business key, because a restart stays in"
          + " its partition, and the messages with the new key go to another one; start the"
          + " workflow by a new message instead";
    }
    UUID ended =
        run.fields().text(Field.KEY_OWNER) == null
            ? null
            : Starter.repeatedBy(message.messageId(), run.fields()).orElse(null);
    String key = started.start.key();
    if (ended == null || key == null) {
      return null;
    }
    if (KeyLimit.isPerPartition(state.values.all())
        && !key.equals(run.fields().text(Field.BUSINESS_KEY))) {
      return "instance "
          + ended
          + " cannot start again with another business key, because a restart stays in its"
          + " partition, where on_running does not search for that key; start the workflow by a new"
          + " message with the new key as Message-Key";
    }
    UUID failed =
        state
            .deadLetters
            .withKey(started.plan.workflow, key)
            .filter(it -> !it.equals(ended))
            .findFirst()
            .orElse(null);
    return failed == null
        ? null
        : "instance "
            + ended
            + " cannot start again, because instance "
            + failed
            + " with its business key is a dead letter; retry that instance instead, or discard it"
            + " first";
  }

  /** Only the run of a restart names a partition. */
  private static boolean leavesItsPartition(Command.Run run, InstanceHeader started) {
    HomePartition home = HomePartition.of(run.fields());
    if (home == null) {
      return false;
    }
    String old = run.fields().text(Field.BUSINESS_KEY);
    String key = started.start.key();
    return old != null && key != null && home.isSelectedBy(old) && !home.isSelectedBy(key);
  }
}
