package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.command.KeyLimit;
import io.distric.command.Starter;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A start with {@code on_running: "replace"} expects that the old instance has undone its tasks.
 * Behind a point of no return, these effects stay, and the new instance would repeat them. It would
 * also repeat a point that is in doubt. So it fails before its first step, until an operator has
 * dealt with the old one.
 */
public final class Replacements {

  private static final String STOPPED =
      "has stopped at or behind its point of no return; the safe way is to repair that instance,"
          + " and to discard this one. If you undo or discard that instance and then retry this"
          + " one, the effects that remain are repeated";

  /** The error is part of the state, so all replicas of an earlier level must write this text. */
  private static final String CANCELLED =
      "was cancelled behind its point of no return; undo or discard that instance, and then retry"
          + " this one";

  private Replacements() {}

  /** Fails an instance that is about to start, if it must not run. Returns whether it did. */
  static boolean failIfBlocked(InstanceDraft instance, EngineState state) {
    String why = Starts.isQueuedRetry(instance) ? null : obstacle(instance.header(), state);
    if (why != null) {
      Endings.fail(instance, new Event.Failure(Causes.ALREADY_RUNNING, why));
    }
    return why != null;
  }

  /** Returns why an instance that has failed in this way cannot be retried yet, or null. */
  public static @Nullable String obstacleOfRetry(InstanceState failed, EngineState state) {
    boolean wasBlocked =
        failed.failedTask < 0
            && failed.error != null
            && failed.error.code().equals(Causes.ALREADY_RUNNING);
    return wasBlocked ? obstacle(failed.header, state) : null;
  }

  private static @Nullable String obstacle(InstanceHeader header, EngineState state) {
    KeyLimit limit = header.start.limit();
    String key = header.start.key();
    if (key == null
        || limit == null
        || limit.onRunning() != KeyLimit.OnRunning.REPLACE
        || !state.has(EngineFeature.SAFE_DEFAULTS)) {
      return null;
    }
    String workflow = header.plan.workflow;
    boolean byRecord = state.has(EngineFeature.REPLACEMENTS_BY_RECORD);
    Stream<UUID> behindPoint =
        byRecord
            ? state.deadLetters.withKeyAndPoint(workflow, key)
            : state.deadLetters.withKeyAndError(workflow, key, Causes.POINT_OF_NO_RETURN);
    return behindPoint
        .filter(old -> !restarts(header, old))
        .findFirst()
        .map(
            old ->
                "this instance would repeat the effects of instance "
                    + old
                    + ", which has the same business key and "
                    + (byRecord ? STOPPED : CANCELLED))
        .orElse(null);
  }

  /** A restart discards its dead letter only after the new instance has begun. */
  private static boolean restarts(InstanceHeader header, UUID old) {
    return header.messageId.equals(Starter.RETRY_PREFIX + old)
        && header.fields.textOrEmpty(Field.CLIENT).equals(Starter.RETRIES);
  }
}
