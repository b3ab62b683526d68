package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskError;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.state.effects.Request;
import java.util.List;

/**
 * Judges a failed attempt: the effect of its task, and a retry. It follows from the {@link
 * Delivery} that the worker reports, and without one from the error code. It says nothing about
 * earlier attempts, see {@link Request#isInDoubt}.
 *
 * @param isReported whether the worker has said how far its request got
 */
public record FailureVerdict(Kind kind, boolean isReported) {

  /** Final errors with which the receiver has not judged the request, or still works on its key. */
  private static final List<String> NO_VERDICT =
      List.of("bad_input", "forbidden", "unknown_type", "http_401", "http_403", "http_409");

  /** The ways in which an attempt can fail. */
  public enum Kind {
    /** No request was written, or only one with a revoked token, for a cause that can pass. */
    NOT_SENT(Request.End.NO_EFFECT),
    /** No request was written, for a cause that needs a change, such as a certificate. */
    BLOCKED(Request.End.NO_EFFECT),
    /** The receiver has neither acted nor judged the request, as with status 503 or 409. */
    NOT_PROCESSED(Request.End.NO_EFFECT),
    /** The receiver has said no for good, as with status 402. */
    REFUSED(Request.End.REFUSED),
    /** The same, and the task has a block {@code on refusal} for this. See {@link Refusals}. */
    HANDLED_REFUSAL(Request.End.REFUSED),
    /** The same, but the refusal proves little, because an earlier attempt may have acted. */
    REFUSED_BEHIND_DOUBT(Request.End.NO_EFFECT),
    /** The receiver has ended its work with a bad result, and may have acted. */
    BAD_RESULT(Request.End.UNKNOWN),
    /** The receiver may have acted, and may still work on the request. */
    IN_DOUBT(Request.End.UNKNOWN);

    private final Request.End end;

    Kind(Request.End end) {
      this.end = end;
    }
  }

  /**
   * Judges the running attempt of a task.
   *
   * @param retryable false if another attempt would fail too
   */
  public static FailureVerdict of(
      InstanceDraft instance, PlanNode node, String exactCode, boolean retryable, Delivery told) {
    Delivery delivery = instance.has(EngineFeature.REPORTED_DELIVERY) ? told : Delivery.UNREPORTED;
    Kind kind =
        switch (delivery) {
          case NOT_SENT, NOT_RESENT -> Kind.NOT_SENT;
          case BLOCKED -> Kind.BLOCKED;
          case UNKNOWN -> Kind.IN_DOUBT;
          case ANSWERED, UNREPORTED -> byCode(instance, node, exactCode, retryable);
        };
    return new FailureVerdict(kind, delivery != Delivery.UNREPORTED);
  }

  private static Kind byCode(
      InstanceDraft instance, PlanNode node, String exactCode, boolean retryable) {
    if (exactCode.equals(Requests.ANSWERED) && instance.has(EngineFeature.RESULT_CONDITIONS)) {
      return Kind.BAD_RESULT;
    }
    if (exactCode.equals(TaskError.RESULT_TOO_LARGE.code()) && Requests.commits(instance, node)) {
      return Kind.BAD_RESULT;
    }
    boolean known =
        instance.has(EngineFeature.EFFECT_UNKNOWN_CODE)
            || !exactCode.equals(TaskError.EFFECT_UNKNOWN.code());
    if ((known && TaskError.leavesEffectUnknown(exactCode))
        || (TaskError.mayHideEffect(exactCode) && Requests.isStrict(instance, node))) {
      return Kind.IN_DOUBT;
    }
    // An error of a proxy or of the node itself says nothing about earlier attempts.
    boolean isOfOthers =
        instance.has(EngineFeature.REPORTED_DELIVERY) && !Refusals.isOfReceiver(exactCode);
    return retryable
            || isOfOthers
            || NO_VERDICT.contains(exactCode)
            || isUnlisted(instance, node, exactCode)
        ? Kind.NOT_PROCESSED
        : Kind.REFUSED;
  }

  /** A wrong path or method says nothing about the request, unless its task lists the status. */
  private static boolean isUnlisted(InstanceDraft instance, PlanNode node, String exactCode) {
    return instance.plan().has(EngineFeature.SAFE_PLANS)
        && Options.AMBIGUOUS_STATUSES.stream()
            .anyMatch(it -> exactCode.equals("http_" + it) && !node.task().options().refuses(it));
  }

  /** A command that has exited works no longer, so its undo need not wait for the time limit. */
  public FailureVerdict withExit(InstanceDraft instance, String code) {
    boolean hasExited =
        instance.plan().has(EngineFeature.SAFE_PLANS) && code.startsWith(TaskError.EXIT);
    return kind == Kind.IN_DOUBT && hasExited
        ? new FailureVerdict(Kind.BAD_RESULT, isReported)
        : this;
  }

  /** Returns whether this attempt may have had the effect, so that a compensation undoes it. */
  public boolean leavesEffect() {
    return kind.end == Request.End.UNKNOWN;
  }

  /** Returns whether the worker knows that no receiver has worked on this attempt. */
  public boolean isUnsent() {
    return kind == Kind.NOT_SENT || kind == Kind.BLOCKED;
  }

  /** Writes the end of the attempt into the record of effects. */
  public void record(InstanceDraft instance, PlanNode node) {
    Requests.ended(instance, node, kind.end, kind == Kind.BAD_RESULT);
  }

  /**
   * Returns whether the task is repeated while it has attempts left.
   *
   * @param selected whether the policy of the task selects the error by its code
   */
  public boolean repeats(
      InstanceDraft instance, PlanNode node, boolean retryable, boolean selected) {
    TaskPolicy policy = instance.header().policy(node.ordinal());
    if (!policy.retriesAutomatically()) {
      return selected;
    }
    if (retryable && onlyReads(instance, node)) {
      return true;
    }
    return switch (kind) {
      case NOT_SENT -> retryable;
      case BLOCKED -> false;
      case NOT_PROCESSED, REFUSED, HANDLED_REFUSAL, REFUSED_BEHIND_DOUBT -> selected;
      // Behind a 303, the code is that of the GET, and says nothing about the request before it.
      case BAD_RESULT, IN_DOUBT -> selected && !isReported;
    };
  }

  /** An undo has an effect whatever its type is, and {@code core.fail} fails on purpose. */
  private static boolean onlyReads(InstanceDraft instance, PlanNode node) {
    return node.part() != PlanNode.Part.UNDO
        && node.undo() < 0
        && !node.task().type().equals("core.fail")
        && Requests.isHarmless(instance.context(), node.task());
  }
}
