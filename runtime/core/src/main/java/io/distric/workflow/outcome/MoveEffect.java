package io.distric.workflow.outcome;

import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.api.ends.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Something that happens to an instance at a cancellation, a move or a repair.
 *
 * @param step the step, such as {@code reminders[1].pause}; empty for the instance itself
 * @param detail depends on the kind; can be empty
 * @param from a timer's time before the move, in milliseconds since the epoch; 0: none
 * @param to a timer's time after the move; 0: none
 * @param subject a short form of the detail that is the same for all instances, such as the name of
 *     a missing value; empty if there is none
 * @param certain whether an effect that remains or is abandoned has happened for sure; otherwise
 *     null
 */
public record MoveEffect(
    Kind kind,
    String step,
    String detail,
    long from,
    long to,
    String subject,
    @Nullable Boolean certain) {

  /** Kinds of effects. */
  public enum Kind {
    /** An input gets its default, or in a child workflow another value. The detail is its name. */
    INPUT,
    /** A task behind an answered approval gets other parameters. The detail names both. */
    PARAMETERS,
    /** The input violates its declaration. The detail says how. */
    VIOLATION,
    /** The new version would compute another business key, but the instance keeps its own. */
    KEY,
    /** A timer gets another time. The detail names the timer. */
    TIMER,
    /** A timer gets a time that has passed, so that it fires at once. */
    FIRE,
    /** A step is skipped. The detail warns if expressions read it. */
    SKIP,
    /** A step starts. */
    START,
    /** A step completes. */
    COMPLETE,
    /** A step fails. The detail is the error. */
    FAIL,
    /** A step that has started is cancelled. */
    CANCEL,
    /** The undo of an effect is new or gets other parameters. The detail says which. */
    UNDO,
    /** An effect stays, or cannot get its new undo. The detail says why. */
    REMAIN,
    /** An effect may not stay, but nothing will undo or settle it. The detail says why. */
    ABANDON,
    /** The move adds a carried value to a loop, or drops one. The detail names it. */
    CARRY,
    /** The next round lacks a value that it reads from the last one. The detail names it. */
    MISSING,
    /** A retry forgets rounds or signals. The detail names them. */
    FORGET,
    /** A carried value begins with its first value again. The detail names it. */
    RESET,
    /** The result of a repaired step lacks parts that other steps read. The detail names them. */
    UNFIT,
    /** An effect stands, but the carried values do not include its round. The detail is its key. */
    UNCOUNTED,
    /**
     * A repeated signal does not reach the new instance, which would repeat this task. The detail
     * is its name.
     */
    WITHHELD,
    /** The operator accepts a doubt about effects that have no record. The detail names it. */
    DOUBT,
    /** A task can run again although its effect stands or is possible, see {@link Repeats}. */
    REPEAT,
    /** A task in doubt is sent again with its idempotency key, which prevents a second effect. */
    RESEND,
    /** If a task with a possible effect is refused, its block {@code on refusal} runs. */
    REFUSAL,
    /** The retry reaches the same {@code fail} again. The detail says what to do instead. */
    FUTILE,
    /** An effect is undone. The detail names the undo task. */
    COMPENSATE,
    /** A detached instance stays beside the new instance. The detail names it. */
    KEEP,
    /** The same, but it has started with values that the restart changes. */
    OUTDATED,
    /** Something makes the instance a dead letter. The detail is the kind of the trouble. */
    TROUBLE,
    /** The instance ends. The detail is its status. */
    END,
    /** The list is incomplete. The detail says why. */
    MORE;

    /** Returns whether an action with such an effect is refused until an operator accepts it. */
    public boolean needsAcceptance() {
      return switch (this) {
        case REPEAT, ABANDON, REFUSAL, DOUBT, OUTDATED, MISSING, RESET, UNFIT -> true;
        default -> false;
      };
    }

    /** Returns the name in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Creates an effect that says nothing about certainty. */
  public MoveEffect(Kind kind, String step, String detail, long from, long to, String subject) {
    this(kind, step, detail, from, to, subject, null);
  }

  /** Creates an effect without a subject. */
  public MoveEffect(Kind kind, String step, String detail, long from, long to) {
    this(kind, step, detail, from, to, "");
  }

  /** Creates an effect without times. */
  public MoveEffect(Kind kind, String step, String detail) {
    this(kind, step, detail, 0, 0);
  }

  /**
   * Returns the effect of the kind {@link Kind#MISSING} for a value, such as {@code r.result.a}.
   */
  public static MoveEffect missing(String loop, String value) {
    String detail =
        "the next round reads "
            + value
            + ", which is missing; a ?? after it gives its fallback, as in the first round";
    return new MoveEffect(Kind.MISSING, loop, detail, 0, 0, value);
  }

  /** Returns the entry for a reason why the instance becomes a dead letter. */
  public static MoveEffect trouble(Trouble trouble) {
    return new MoveEffect(Kind.TROUBLE, trouble.step(), trouble.kind().word());
  }

  /** Returns the entry for the end of the instance. */
  public static MoveEffect end(Status status) {
    return new MoveEffect(Kind.END, "", status.word());
  }

  /** Returns the effects of the kind {@link Kind#UNCOUNTED}. */
  public static List<MoveEffect> uncounted(@Nullable StandingEffects effects) {
    if (effects == null) {
      return List.of();
    }
    List<MoveEffect> all = new ArrayList<>();
    effects.listed().forEach(it -> all.add(new MoveEffect(Kind.UNCOUNTED, it.step(), it.key())));
    if (effects.more() > 0) {
      all.add(new MoveEffect(Kind.UNCOUNTED, "", effects.more() + " effects that are not listed"));
    }
    return all;
  }
}
