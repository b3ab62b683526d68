package io.distric.workflow.decide.effects;

import io.distric.api.Event;
import io.distric.api.ends.ErrorParts;
import io.distric.command.Retry;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailureVerdict.Kind;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the block {@code on refusal} of a task runs.
 *
 * <p>A refusal behind a doubt proves little: the lost attempt may have booked, and so have caused
 * the refusal. The effect is then <em>contested</em>, and the instance fails without any undo. An
 * operator's retry asks the receiver again, and a refusal then runs the block. The effect stays
 * contested until the receiver has judged an attempt, or may have acted on it. The repair of
 * another step settles nothing: the operator can name only one, and has not decided about this
 * task.
 */
public final class Refusals {

  /**
   * Final errors of nodes and built-in tasks that are no {@link TaskError}, and a proxy's login.
   */
  private static final List<String> NOT_OF_RECEIVER =
      List.of(
          "http_3xx",
          "http_407",
          "unexpected_status",
          "isolation_unavailable",
          "tables_full",
          "chain_too_deep",
          "message_refused");

  private static final Pattern SQL_STATE = Pattern.compile("sql_[0-9A-Z]{5}");

  /** A violated constraint, and the errors that procedures raise. The others are our own. */
  private static final Pattern SQL_REFUSAL = Pattern.compile("sql_(23...|45000|P0001)");

  private static final String CONTESTED =
      "; 'on refusal' has not run, because an earlier attempt may have had its effect. "
          + ErrorParts.Advice.ASK_RECEIVER.text();

  private static final String KEPT =
      "' was refused, but an earlier attempt may have had its effect";

  private Refusals() {}

  /** Refines the verdict about the running attempt of a task that has the block. */
  public static FailureVerdict judge(
      InstanceDraft instance, PlanNode node, FailureVerdict verdict, String exactCode) {
    boolean saysNo =
        verdict.kind() == Kind.REFUSED
            || (verdict.kind() == Kind.NOT_PROCESSED
                && (exactCode.equals(FailIf.REFUSED) || isRefusedMail(node, verdict, exactCode)));
    if (!saysNo) {
      return verdict;
    }
    Effect last = last(instance, node);
    boolean inDoubt =
        instance.decidesOnce()
            ? last.stands()
                && last.request().state() == Request.State.POSSIBLE
                && !last.is(Effect.ASKED_AGAIN)
            : (instance.task(node.ordinal()).mayHaveTakenEffect() && last.stands())
                || (last.isContested() && last.keepsDoubt());
    Kind kind = inDoubt ? Kind.REFUSED_BEHIND_DOUBT : Kind.HANDLED_REFUSAL;
    return new FailureVerdict(kind, verdict.isReported());
  }

  /** The final reply of a mail server has the code of a wrong parameter, but is an answer. */
  private static boolean isRefusedMail(PlanNode node, FailureVerdict verdict, String code) {
    return verdict.isReported()
        && node.task().type().equals(TaskDescriptions.SMTP_SEND)
        && code.equals(TaskError.BAD_INPUT.code());
  }

  /** Returns whether a final error with this exact code can be a refusal by the receiver. */
  public static boolean isOfReceiver(String code) {
    return !NOT_OF_RECEIVER.contains(code)
        && TaskError.of(code).filter(it -> it != TaskError.HTTP_4XX).isEmpty()
        && (!SQL_STATE.matcher(code).matches() || SQL_REFUSAL.matcher(code).matches());
  }

  /**
   * Notes the recorded verdict about the last attempt of a task. Returns the error of the task.
   *
   * <p>An instance that is already ending takes no branch. Its retry asks the receiver again.
   */
  public static Event.Failure end(
      InstanceDraft instance, PlanNode node, FailureVerdict verdict, Event.Failure cause) {
    if (instance.phase() == Phase.SETTLING) {
      return cause;
    }
    Effect doubt = null;
    if (verdict.kind() == Kind.HANDLED_REFUSAL) {
      List<Effect> standing = standing(instance.record(), node);
      if (standing.isEmpty()) {
        instance.step(node).markRefused();
      } else if (instance.decidesOnce()) {
        doubt = standing.stream().filter(Effect::isInDoubt).findFirst().orElse(null);
      }
    } else if (verdict.kind() == Kind.REFUSED_BEHIND_DOUBT) {
      // An answer between the doubt and the refusal, such as a repeated 402, can have denied the
      // effect.
      Effect last = last(instance, node);
      doubt = last.with(last.request().ended(Request.End.UNKNOWN), last.order());
    }
    if (doubt == null || instance.phase() != Phase.MAIN) {
      return cause;
    }
    instance.keep(instance.record().with(doubt.contested(true)));
    return new Event.Failure(cause.code(), cause.message() + CONTESTED, cause.details());
  }

  /** Keeps an {@code optional} loop or child that has failed from hiding a trouble. */
  public static void noteFailure(InstanceDraft instance, PlanNode node) {
    if (node.work() instanceof PlanNode.RunNested && instance.effects() != null) {
      instance
          .step(node)
          .markContested(
              instance.decidesOnce()
                  ? Failings.hasTroubledRun(instance, node)
                  : hasContestedRun(instance, node));
    }
  }

  /** Returns whether an ended run of a loop or child has a contested effect, at any depth. */
  public static boolean hasContestedRun(InstanceDraft instance, PlanNode node) {
    return instance.effects() != null
        && instance.record().ended().list().stream()
            .filter(run -> run.place().step().equals(node.id()) && !run.place().onFailure())
            .anyMatch(run -> contestedIn(run.record()) != null);
  }

  private static Effect last(InstanceDraft instance, PlanNode node) {
    return Objects.requireNonNull(instance.record().last(node.id()));
  }

  /** After {@code retry --from}, the effect of an earlier run can stand. */
  private static List<Effect> standing(EffectRecord record, PlanNode node) {
    return record.own().candidatesOfStep(node.id()).stream()
        .filter(it -> it.step().equals(node.id()) && it.stands() && !isOfEarlierFailure(it))
        .toList();
  }

  private static boolean isOfEarlierFailure(Effect effect) {
    return effect.is(Effect.ON_FAILURE) && effect.is(Effect.SUPERSEDED);
  }

  /** Says why a contested effect in a record, at any depth, stops all undos; null without one. */
  public static @Nullable String contestedIn(EffectRecord record) {
    return contestedIn(record, _ -> true);
  }

  /** Does the same for some of the effects. */
  public static @Nullable String contestedIn(EffectRecord record, Predicate<Effect> counts) {
    for (Effect effect : record.own()) {
      if (effect.isContested() && counts.test(effect)) {
        return "'" + effect.step() + KEPT;
      }
    }
    for (EndedRun run : record.ended().list()) {
      String why = run.place().onFailure() ? null : contestedIn(run.record(), counts);
      if (why != null) {
        return why;
      }
    }
    return null;
  }

  /** Returns whether the workflow of an instance or one of its children has the block. */
  public static boolean areHandledIn(InstanceDraft instance) {
    return Arrays.stream(instance.plan().nodes)
        .flatMap(it -> Stream.concat(Stream.of(it), it.inside(instance.scope()).stream()))
        .anyMatch(it -> it.unnamed() == Unnamed.REFUSAL);
  }

  /**
   * Returns the record with which a retry goes on. Without verdicts, a repair then calls {@link
   * #unsettled}.
   */
  public static EffectRecord retried(EffectRecord record, Retry way) {
    UnaryOperator<Effect> change =
        way instanceof Retry.Repair ? it -> it.contested(false) : Effect::askedAgain;
    return contestedIn(record) == null ? record : record.mapAll(each -> each.mapOwn(change));
  }

  /**
   * Returns whether a failing instance waits for the attempt that decides about a contested effect.
   * After a stop, a deadline or an operator's cancellation, no further request is sent; with
   * verdicts, after no end.
   */
  public static boolean awaitsAnswer(InstanceDraft instance, PlanNode node) {
    int ordinal = node.ordinal();
    if (instance.effects() == null
        || !(instance.isIn(ordinal, Stage.READY) || instance.isIn(ordinal, Stage.RUNNING))) {
      return false;
    }
    Effect last =
        instance.plan().handlesRefusal(node.id()) ? instance.record().last(node.id()) : null;
    if (last == null || !last.is(Effect.ASKED_AGAIN) || Causes.isStopping(instance)) {
      return false;
    }
    Decision decision = instance.decision();
    Lineage lineage = Lineage.of(instance.toState(), decision.instances::get);
    boolean isTooLate =
        instance.isIn(ordinal, Stage.READY)
            && (instance.decidesOnce()
                || lineage.instances().stream().map(decision::view).anyMatch(Causes::isOverdue));
    return !isTooLate && !Causes.isCancelled(decision.view(lineage.outermost()));
  }

  /** Returns whether an ending instance, or one inside it, can be waiting for such an attempt. */
  public static boolean mayAwaitAnswer(InstanceDraft instance) {
    return instance.phase() == Phase.SETTLING
        && !Causes.isStopping(instance)
        && areHandledIn(instance);
  }

  /** Returns a record in which the doubt about a task, if it has one, outlasts a repair. */
  public static EffectRecord unsettled(EffectRecord record, String task) {
    Effect last = record.last(task);
    return last != null && last.isInDoubt() ? record.with(last.contested(true)) : record;
  }
}
