package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.command.KeyLimit;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Step;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.OtherInputs;
import io.distric.workflow.state.messages.HomePartition;
import io.distric.workflow.state.messages.UsedKey;
import io.distric.workflow.state.requests.DeadRequests;
import io.distric.workflow.state.requests.RequestContent.SkippedStart;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The instance that already has the business key of a detached start with {@code on_running} or
 * {@code once}.
 *
 * <p>A detached instance lives in the partition of its starter, and only the keys of {@code once}
 * are looked up in the others. So for {@code on_running}, all starters of a key must meet in one
 * partition. This is certain only if the business key has chosen it; each other start fails.
 *
 * @param started the instance that the step would start
 * @param id the instance that is open or a dead letter, or has used the key; null if there is none
 * @param isCertain whether other partitions cannot have a detached instance with this key
 * @param inputDiffers whether the workflow has {@code once}, and that instance has another input
 */
record KeyOwner(
    InstanceHeader started, @Nullable String id, boolean isCertain, boolean inputDiffers) {

  /** Maximum length of a key in a message. */
  private static final int KEY_LENGTH_MAX = 100;

  /**
   * Searches the partition of the outermost instance that runs the step. A dead letter counts only
   * with {@code once} or {@link Field#KEY_OWNER}.
   *
   * @param mark what the leader has found in the other partitions, or null
   */
  static KeyOwner find(
      EngineState state, InstanceHeader started, InstanceHeader starter, @Nullable String mark) {
    String key = started.start.key();
    if (key == null) {
      return new KeyOwner(started, null, false, false);
    }
    boolean isOnce = DeclaredKey.isOnce(started.plan);
    UsedKey own = isOnce ? state.usedKey(started, started.id()) : null;
    UsedKey used = own == null ? UsedKey.ofMark(mark, started) : own;
    UUID owner = isOnce ? null : owner(state, started, key);
    boolean isCertain =
        (isOnce && state.has(EngineFeature.CLAIMED_KEYS)) || hasChosen(key, starter, state);
    return used == null
        ? new KeyOwner(started, owner == null ? null : owner.toString(), isCertain, false)
        : new KeyOwner(
            started, used.instance().toString(), isCertain, !used.hasInput(started.input));
  }

  private static boolean hasChosen(String key, InstanceHeader starter, EngineState state) {
    HomePartition home = HomePartition.of(starter.fields);
    return home == null
        ? !KeyLimit.isPerPartition(state.values.all())
            || key.equals(starter.fields.text(Field.MESSAGE_KEY))
        : home.isSelectedBy(key);
  }

  private static @Nullable UUID owner(EngineState state, InstanceHeader started, String key) {
    return started.fields.text(Field.KEY_OWNER) == null
        ? state.openWithKey(started.plan.workflow, key)
        : state.openOrFailedWithKey(started.plan.workflow, key);
  }

  /** Adds a start with another input to the dead letters. */
  void list(Decision decision, EngineState state) {
    SkippedStart start = SkippedStart.of(started, UUID.fromString(Objects.requireNonNull(id)));
    decision.change(state.deadRequests, DeadRequests.Added.of(start));
  }

  /** Returns why a step fails, or null. */
  Event.@Nullable Failure failure(String step, Step.OnRunning onRunning) {
    String head =
        "'" + step + "' does not start workflow '" + started.plan.workflow + "', because ";
    String key = started.start.key();
    if (key == null) {
      String option = DeclaredKey.isOnce(started.plan) ? "once" : "on_running";
      String why = option + " needs its business key, which has no value";
      return new Event.Failure("key_missing", head + why + "; pass the input that the key reads");
    }
    String named = "the business key '" + Failures.shortened(key, KEY_LENGTH_MAX) + "'";
    if (!isCertain) {
      String why = "another partition can have an instance with " + named;
      String advice =
          "; start this workflow by a new message with this key as Message-Key, since a retry or a"
              + " restart stays in this partition";
      return new Event.Failure("wrong_partition", head + why + advice);
    }
    if (inputDiffers && DeclaredKey.failsOtherInput(started.plan)) {
      String why = "instance " + id + " has used " + named + " with another input";
      return new Event.Failure(
          OtherInputs.CODE, head + why + "; pass another key, or skip the step");
    }
    if (id == null || onRunning == Step.OnRunning.SKIP) {
      return null;
    }
    String why = "instance " + id + " has " + named + ", and is open or waits for its retry";
    return new Event.Failure(Causes.ALREADY_RUNNING, head + why);
  }
}
