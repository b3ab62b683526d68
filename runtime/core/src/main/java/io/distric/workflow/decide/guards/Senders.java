package io.distric.workflow.decide.guards;

import io.distric.access.People;
import io.distric.command.Requester;
import io.distric.command.Starter;
import io.distric.dsl.ast.Sender;
import io.distric.workflow.plan.AnswerRule;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.RoundSenders;
import io.distric.workflow.state.steps.ApprovalHistory;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the roles of a sender, and the option {@code separate}: nobody may approve what they have
 * started or already approved.
 */
public final class Senders {

  /** An administrator could create a key with any role. */
  private static final String ADMIN = "admin";

  static final String CONFIGURE_CLAIM =
      "configure the claim that identifies a person in access tokens, see docs/operate/sso.md";

  private Senders() {}

  /** Returns why a sender may not signal a workflow, or null. */
  public static @Nullable String signal(WorkflowPlan plan, Requester sender) {
    return plan.source.allow().signal().map(roles -> lacks(roles, sender)).orElse(null);
  }

  /** Returns why a sender may not signal an instance or one that contains it, or null. */
  public static @Nullable String signal(Lineage lineage, Requester sender) {
    return firstLack(lineage.signalRoles().stream(), sender);
  }

  /**
   * Returns why a wait refuses a sender, or null. The sender must also be allowed to signal.
   *
   * @param place the wait, see {@link Lineage#place}; empty for a wait that has not begun
   */
  public static @Nullable String answer(
      InstanceState outermost, AnswerRule rule, String place, Requester sender) {
    String lack = rule.roles().isEmpty() ? null : lacks(rule.roles(), sender);
    if (lack != null || rule.separateInRound()) {
      return lack;
    }
    if (rule.separate()) {
      return notSeparate(outermost.header, outermost.attempts.approvals(), place, sender);
    }
    return rule.barsStarter() ? ownRequest(outermost.header, sender) : null;
  }

  /**
   * Returns why a sender may not approve as the starter, or null. Senders without a name of their
   * own pass, because the refusal would bar everybody.
   */
  static @Nullable String ownRequest(InstanceHeader outermost, Requester sender) {
    boolean isNamed = Starter.isNamed(sender.name()) && !sender.roles().contains(Sender.UNNAMED);
    return isNamed && hasStarted(outermost, sender)
        ? refusal(
            sender,
            "has started the instance; ask somebody else, or use another key, which 'distric token"
                + " create' gives. To let the starter approve, add separate: false to the wait")
        : null;
  }

  private static boolean hasStarted(InstanceHeader outermost, Requester sender) {
    return Starter.all(outermost.fields).stream().anyMatch(sender.name()::equalsIgnoreCase);
  }

  /** Returns why an open wait, or a workflow around it, refuses a sender; otherwise null. */
  public static @Nullable String answer(
      Lineage lineage, int ordinal, AnswerRule rule, Requester sender) {
    InstanceState outermost = lineage.outermost();
    String lack = signal(lineage, sender);
    lack = lack == null ? answer(outermost, rule, lineage.place(ordinal), sender) : lack;
    if (lack != null || !rule.separateInRound()) {
      return lack;
    }
    String why = asStarter(outermost.header, outermost.attempts.approvals(), sender);
    return refusal(
        sender,
        why == null ? among(RoundSenders.of(lineage, ordinal), sender, "in this round") : why);
  }

  /** Returns whether a sender has one of some roles. Nobody passes an empty list. */
  public static boolean hasRole(List<String> roles, Requester sender) {
    return !roles.isEmpty()
        && (sender.roles().contains(ADMIN) || !Collections.disjoint(roles, sender.roles()));
  }

  /** Returns why a sender does not pass a list of roles, or null. */
  public static @Nullable String lacks(List<String> roles, Requester sender) {
    if (hasRole(roles, sender)) {
      return null;
    }
    return roles.isEmpty()
        ? "is allowed to nobody, because the list of roles in 'allow' is empty"
        : String.format(
            Locale.ROOT,
            "needs one of the roles %s, which client '%s' does not have; send it with another key",
            String.join(", ", roles),
            sender.name());
  }

  static @Nullable String firstLack(Stream<List<String>> needs, Requester sender) {
    return needs.flatMap(roles -> Stream.ofNullable(lacks(roles, sender))).findFirst().orElse(null);
  }

  static @Nullable String notSeparate(
      InstanceHeader outermost, ApprovalHistory approvals, String place, Requester sender) {
    String why = asStarter(outermost, approvals, sender);
    why = why == null ? asApprover(approvals, place, sender.name()) : why;
    if (why == null && ApprovalHistory.isEachRound(place)) {
      // An operation concerns all rounds.
      RoundSenders all =
          new RoundSenders(
              approvals.requests().map(ApprovalHistory.Answer::sender).toList(),
              approvals.requests().anyMatch(approvals::isUnidentified));
      why = among(all, sender, "to the instance");
    }
    return refusal(sender, why);
  }

  private static @Nullable String asStarter(
      InstanceHeader outermost, ApprovalHistory approvals, Requester sender) {
    String name = sender.name();
    if (sender.isUnidentified()) {
      return "can have a second name; " + CONFIGURE_CLAIM;
    }
    if (hasStarted(outermost, sender)) {
      return "has started the instance; ask somebody else";
    }
    if (Starter.isUnidentified(outermost.fields) && People.isPerson(name)) {
      return mayBe("started the instance");
    }
    return approvals.suppliers().anyMatch(name::equalsIgnoreCase)
        ? "has supplied the result of a step of the instance; ask somebody else"
        : null;
  }

  private static @Nullable String asApprover(ApprovalHistory approvals, String place, String name) {
    if (approvals.answeredOutside(place).anyMatch(name::equalsIgnoreCase)) {
      return "has already answered such a wait of the instance; ask somebody else";
    }
    return approvals.hasUnidentifiedOutside(place) && People.isPerson(name)
        ? mayBe("answered such a wait")
        : null;
  }

  private static @Nullable String among(RoundSenders others, Requester sender, String where) {
    if (others.names().stream().anyMatch(sender.name()::equalsIgnoreCase)) {
      return "has already sent a signal " + where + "; ask somebody else";
    }
    return others.hasUnidentified() && People.isPerson(sender.name())
        ? mayBe("sent a signal " + where)
        : null;
  }

  private static String mayBe(String action) {
    return "may be the person who "
        + action
        + " with an access token; answer with a key, and "
        + CONFIGURE_CLAIM;
  }

  private static @Nullable String refusal(Requester sender, @Nullable String why) {
    return why == null
        ? null
        : "needs a separate sender, but client '" + sender.name() + "' " + why;
  }
}
