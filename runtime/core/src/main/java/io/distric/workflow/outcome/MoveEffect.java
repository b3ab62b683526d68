package io.distric.workflow.outcome;

import io.distric.api.StandingEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Something that happens to an instance at a move, a repair, a retry or a restart.
 *
 * @param step the step, such as {@code reminders[1].pause}; empty for the instance itself
 * @param detail depends on the kind; can be empty
 * @param from a timer's time before the move, in milliseconds since the epoch; 0: none
 * @param to a timer's time after the move; 0: none
 * @param subject a short form of the detail that is the same for all instances, such as the name of
 *     a missing value; empty if there is none
 * @param certain whether an effect that remains after an undo has happened for sure; otherwise null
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
    /** An effect can no longer be undone, or cannot get its new undo. The detail says why. */
    REMAIN,
    /** The move adds a carried value to a loop, or drops one. The detail names it. */
    CARRY,
    /** The next round lacks a value that it reads from the last one. The detail names it. */
    MISSING,
    /** A retry forgets rounds, carried values or signals. The detail names them. */
    FORGET,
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
    /** If a task with a possible effect is refused, its block {@code on refusal} runs. */
    REFUSAL,
    /** The retry reaches the same {@code fail} again. The detail says what to do instead. */
    FUTILE,
    /** A restart first undoes an effect. The detail names the undo task. */
    COMPENSATE,
    /** A detached instance stays beside the new instance. The detail names it. */
    KEEP,
    /** The same, but it has started with values that the restart changes. */
    OUTDATED,
    /** The instance ends. The detail is its status. */
    END,
    /** The list is incomplete. The detail says why. */
    MORE;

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

  /** Returns the entry for an effect that remains after all undos, because it has none. */
  public static MoveEffect remaining(StandingEffects.Listed effect) {
    return new MoveEffect(Kind.REMAIN, effect.step(), "no undo", 0, 0, "", effect.certain());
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
