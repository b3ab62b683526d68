package io.distric.workflow.decide.values;

import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.Binding;
import io.distric.workflow.state.messages.SignalReply;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Computes the clause {@code reply}. It never fails a round, whose tasks have had their effects.
 */
public final class RoundReplies {

  private RoundReplies() {}

  /** Plans the reply of a round that counts. Call it before the round reports its end. */
  public static void plan(InstanceDraft round, FollowUp.Ended end) {
    if (round.plan().replies() && counts(round, end)) {
      SignalReply reply = compute(round, new RoundValues(end.carried(), null));
      round.follow(new FollowUp.Reply(end.instance(), end.ordinal(), end.number(), reply));
    }
  }

  /** Without carried values, a round counts if it has completed or has finished the workflow. */
  private static boolean counts(InstanceDraft round, FollowUp.Ended end) {
    return Objects.requireNonNull(round.plan().body).next().isEmpty()
        ? end.steps() != null
        : end.carried() != null;
  }

  private static SignalReply compute(InstanceDraft round, RoundValues next) {
    Binding fields = Objects.requireNonNull(round.plan().output);
    try {
      byte[] json = fields.bind(next.scope(round));
      return json.length <= SignalReply.BYTES_MAX
          ? new SignalReply(new String(json, StandardCharsets.UTF_8), null)
          : tooLarge("has more than " + SignalReply.BYTES_MAX + " bytes");
    } catch (ValueTooLargeException _) {
      return tooLarge("computes values that exceed the budget of a step");
    }
  }

  private static SignalReply tooLarge(String reason) {
    return new SignalReply(null, "the reply " + reason + "; reply with fewer or smaller values");
  }
}
