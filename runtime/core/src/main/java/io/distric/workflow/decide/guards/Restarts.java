package io.distric.workflow.decide.guards;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a start that repeats an ended instance with another input. It has the guards of a
 * retry, and also those of a direct start.
 */
public final class Restarts {

  private Restarts() {}

  /** Returns whether a message only asks if its start would be allowed. */
  public static boolean isTrial(Command.AcceptMessage message) {
    return message.runs().size() == 1
        && message.runs().getFirst().fields().text(Field.TRIAL_START) != null;
  }

  /** Returns why {@code allow.start} refuses a restart; null if not, and for other starts. */
  public static @Nullable String notAllowed(
      WorkflowPlan plan, Command.AcceptMessage message, Command.Run run) {
    if (run.fields().bytes(Field.EARLIER_INPUT) == null) {
      return null;
    }
    Requester sender = sender(message, run);
    return plan.source
        .allow()
        .start()
        .map(roles -> Senders.lacks(roles, sender))
        .map(lack -> "a start of workflow '" + plan.workflow + "' with a changed input " + lack)
        .orElse(null);
  }

  private static Requester sender(Command.AcceptMessage message, Command.Run run) {
    return new Requester(
        run.fields().textOrEmpty(Field.RETRIED_BY), SenderRoles.of(message.fields()));
  }

  /** Returns the guards that depend on the changed parts of the input. */
  static List<Protections.Loss> affected(
      EntryContext context, InstanceHeader header, Command.Run run, Protections protections) {
    byte[] earlier = run.fields().bytes(Field.EARLIER_INPUT);
    Interventions changes = new Interventions();
    if (earlier != null) {
      WorkflowLanguage language = context.language();
      changes.changeInput(
          header.plan.workflow, language.parse(earlier), language.parse(header.input));
    }
    return changes.affected(protections, "the wait depends on the changed input");
  }

  /**
   * Removes the earlier input, and a business key that the workflow has computed from it. Whoever
   * chooses the input counts as a starter, and so cannot approve it, also after further retries.
   */
  public static TaggedFields instanceFields(
      TaggedFields fields,
      EntryContext context,
      Command.AcceptMessage message,
      Command.Run run,
      WorkflowPlan plan) {
    byte[] earlier = fields.bytes(Field.EARLIER_INPUT);
    if (earlier == null) {
      return fields;
    }
    DeclaredKey.Start start =
        new DeclaredKey.Start(earlier, message.payload(), message.receivedAt());
    String declared = DeclaredKey.of(plan, context.language(), start);
    Requester sender = sender(message, run);
    TaggedFields rest =
        Starter.joined(fields.without(Field.EARLIER_INPUT), sender.name(), sender.isUnidentified());
    String key = fields.text(Field.BUSINESS_KEY);
    boolean hasTypes = context.has(EngineFeature.TYPED_KEYS);
    return declared != null
            && (declared.equals(key)
                || (hasTypes && DeclaredKey.standard(plan, declared).equals(key)))
        ? rest.without(Field.BUSINESS_KEY)
        : rest;
  }
}
