package io.distric.workflow.decide.starts;

import io.distric.api.Event;
import io.distric.api.StartReceipt;
import io.distric.api.StartReceipt.Effect;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.EngineFeature;
import io.distric.command.KeyLimit;
import io.distric.command.Starter;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.OtherInputs;
import io.distric.workflow.state.messages.UsedKey;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Decides about the runs of a message whose workflows have a key with {@code once} or a limit. */
record OnceStarts(EngineState state, EntryContext context, AcceptMessage message) {

  /** Maximum length of a key in a message. */
  private static final int KEY_LENGTH_MAX = 100;

  private static final String NO_KEY = "this key has no value; pass the input that the key reads";

  /** Returns why the message of a run is refused, or null. */
  Outcome.@Nullable Rejection refusal(Run run, InstanceHeader header) {
    if (DeclaredKey.isOnce(header.plan) && UsedKey.isUnknown(mark(run), state.values.all())) {
      // Its claim is gone. Or the leader took it for a repetition, but its id has expired since.
      String why = "another partition has not confirmed that the key is free; try again";
      return new Outcome.Rejection(Outcome.Reason.OVERLOADED, explained(header, why));
    }
    if (lacksKeyOfLimit(header)) {
      String why =
          "workflow '" + header.plan.workflow + "' has a limit for each business key, but ";
      return new Outcome.Rejection(Outcome.Reason.BAD_KEY, why + NO_KEY);
    }
    if (!DeclaredKey.isOnce(header.plan) || isScheduled(header)) {
      return null;
    }
    UUID ended = restarted();
    String why = ended == null ? faultOfStart(header) : faultOfRestart(ended, run, header);
    Outcome.Reason reason = ended == null ? Outcome.Reason.BAD_KEY : Outcome.Reason.NOT_POSSIBLE;
    return why == null ? null : new Outcome.Rejection(reason, explained(header, why));
  }

  private boolean lacksKeyOfLimit(InstanceHeader header) {
    return header.start.key() == null
        && header.plan.has(EngineFeature.SAFE_PLANS)
        && header.plan.source.key().isPresent()
        && KeyLimit.of(header.fields) != null
        && !DeclaredKey.isOnce(header.plan)
        && !isScheduled(header)
        && restarted() == null;
  }

  /** Returns why a new instance fails at once, or null. A schedule cannot get a refusal. */
  static Event.@Nullable Failure failure(InstanceHeader header) {
    if (OtherInputs.isMarked(header.fields)) {
      String why =
          "another instance has used the key '"
              + Failures.shortened(UsedKey.keyOf(header), KEY_LENGTH_MAX)
              + "' with another input; discard this one, or restart it with another key";
      return new Event.Failure(OtherInputs.CODE, explained(header, why));
    }
    return header.start.key() == null && DeclaredKey.isOnce(header.plan)
        ? new Event.Failure("key_missing", explained(header, NO_KEY))
        : null;
  }

  /**
   * Returns the receipt of a run that must be skipped, or null.
   *
   * @param others new instances of the same message, which are not in the state yet
   */
  @Nullable StartReceipt skip(Run sent, InstanceHeader run, List<InstanceHeader> others) {
    // A restart has passed the same test in refusal().
    if (!takesKey(run) || restarted() != null) {
      return null;
    }
    UsedKey used =
        others.stream()
            .filter(it -> it.plan.workflow.equals(run.plan.workflow) && takesKey(it))
            .filter(it -> UsedKey.keyOf(it).equals(UsedKey.keyOf(run)))
            .findFirst()
            .map(it -> UsedKey.of(it, Long.MAX_VALUE))
            .orElseGet(() -> usedKey(sent, run, run.id()));
    if (used == null) {
      return null;
    }
    Effect effect = used.hasInput(run.input) ? Effect.REPEATED : Effect.REPEATED_WITH_OTHER_INPUT;
    return new StartReceipt(run.plan.workflow, effect, used.instance());
  }

  /**
   * Returns the dead letter that already keeps the request of a marked start, or null.
   *
   * @param others the earlier starts of the same message
   */
  @Nullable UUID keeping(InstanceHeader marked, List<InstanceHeader> others) {
    return others.stream()
        .filter(it -> OtherInputs.mark(it.fields).equals(OtherInputs.mark(marked.fields)))
        .filter(it -> it.plan.workflow.equals(marked.plan.workflow))
        .filter(it -> UsedKey.keyOf(it).equals(UsedKey.keyOf(marked)))
        .map(InstanceHeader::id)
        .findFirst()
        .orElseGet(() -> state.deadLetters.withRequest(marked));
  }

  /** Returns the use of a key in this partition, or else the one that the leader has found. */
  private @Nullable UsedKey usedKey(Run run, InstanceHeader header, UUID ignored) {
    UsedKey own = state.usedKey(header, ignored);
    return own == null ? UsedKey.ofMark(mark(run), header) : own;
  }

  private static @Nullable String mark(Run run) {
    return run.fields().text(Field.USED_ELSEWHERE);
  }

  /** Returns the ended instance that the message starts again, or null. */
  private @Nullable UUID restarted() {
    return Starter.repeatedBy(message.messageId(), message.runs().getFirst().fields()).orElse(null);
  }

  private boolean takesKey(InstanceHeader run) {
    return run.start.key() != null && InputChecks.refusal(context, run) == null;
  }

  private static boolean isScheduled(InstanceHeader header) {
    return header.fields.text(Field.PLANNED_TIME) != null;
  }

  private @Nullable String faultOfStart(InstanceHeader header) {
    DeclaredKey.Start start =
        new DeclaredKey.Start(header.input, message.payload(), message.receivedAt());
    String declared = DeclaredKey.of(header.plan, context.language(), start);
    if (declared == null) {
      return NO_KEY;
    }
    String given = UsedKey.keyOf(header);
    if (!DeclaredKey.standard(header.plan, declared).equals(given)) {
      return "the start gives the key '"
          + Failures.shortened(given, KEY_LENGTH_MAX)
          + "', and the workflow computes another one; remove the key from the start";
    }
    return header.fields.text(Field.WITHOUT_PARTITION_KEY) == null
            || state.has(EngineFeature.CLAIMED_KEYS)
        ? null
        : "the message has no partition key, so its repetition could reach another partition; send"
            + " the business key in the header Message-Key, or in a field of"
            + " coordinate.partitionBy";
  }

  private @Nullable String faultOfRestart(UUID ended, Run run, InstanceHeader header) {
    String key = header.start.key();
    if (key == null) {
      return NO_KEY;
    }
    // The key would stay with the ended instance, and block the restart of the invalid one.
    Event.Failure invalid = InputChecks.refusal(context, header);
    if (invalid != null) {
      return invalid.message() + "; restart it with a valid input";
    }
    InstanceState old = state.deadLetters.get(ended);
    if (old != null
        && OtherInputs.isMarked(old.header.fields)
        && key.equals(old.header.start.key())) {
      return "its key was used with another input; discard it, or restart it with another key";
    }
    if (KeyLimit.isPerPartition(state.values.all())
        && !key.equals(run.fields().text(Field.BUSINESS_KEY))) {
      return "a restart stays in its partition, which may not know the new key; start the workflow"
          + " by a new message instead";
    }
    UsedKey used = usedKey(run, header, ended);
    return used == null
        ? null
        : "instance " + used.instance() + " has used this key; retry or restart that one instead";
  }

  private static String explained(InstanceHeader header, String why) {
    return "workflow '" + header.plan.workflow + "' runs once for each business key, but " + why;
  }
}
