package io.distric.workflow.decide.values;

import io.distric.api.Event;
import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Options;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StartValue;
import io.distric.workflow.plan.TaskPolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates the options whose durations and times are expressions. */
public final class TimeOptions {

  public static final String DURATION = "a duration such as 10m";

  public static final String INVALID = "option_invalid";
  private static final int VALUE_CHARS_MAX = 100;

  /**
   * The time at which a wait or the pause between two rounds ends.
   *
   * @param time {@link Long#MAX_VALUE}: never
   * @param failure why the time cannot be computed, or null
   */
  public record Deadline(long time, Event.@Nullable Failure failure) {}

  private TimeOptions() {}

  /** Returns the policy of a task, with the values of its computed durations. */
  public static TaskPolicy policy(InstanceDraft instance, int ordinal) {
    TaskPolicy policy = instance.header().policy(ordinal);
    for (PlanNode.Computed time : times(instance, ordinal)) {
      if (evaluate(UndoValues.scope(instance, instance.node(ordinal)), time.value())
          instanceof Value.Length(Duration length)) {
        policy = policy.with(time.name(), length);
      }
    }
    return policy;
  }

  /** Returns the time limit of an attempt. */
  public static long timeoutMillis(InstanceDraft instance, int ordinal) {
    long own = policy(instance, ordinal).timeoutMillis();
    return own > 0 ? own : instance.context().limits().timeoutMillis();
  }

  /** Fails a ready task before a worker gets it, if one of its durations has no valid value. */
  public static void check(InstanceDraft instance, int ordinal) {
    for (PlanNode.Computed time : times(instance, ordinal)) {
      Value value = evaluate(UndoValues.scope(instance, instance.node(ordinal)), time.value());
      boolean isLimit = time.name().equals(ComputedTimes.TIMEOUT);
      if (!(value instanceof Value.Length(Duration length)) || (isLimit && !length.isPositive())) {
        String step = instance.node(ordinal).id();
        String expected = isLimit ? "a duration above zero" : DURATION;
        String message = needs(instance, ComputedTimes.word(time.name()), step, expected, value);
        Event.Failure cause = new Event.Failure(INVALID, message);
        instance.step(ordinal).failLater(cause);
        return;
      }
    }
  }

  private static List<PlanNode.Computed> times(InstanceDraft instance, int ordinal) {
    List<PlanNode.Computed> all = instance.node(ordinal).task().times();
    Options run = instance.header().options.options();
    return all.isEmpty()
        ? all
        : all.stream()
            .filter(it -> !it.isDefault() || !ComputedTimes.isSet(run, it.name()))
            .toList();
  }

  /** Returns why the deadline of an instance has no valid value, or null. */
  public static Event.@Nullable Failure refusal(InstanceDraft instance) {
    StartValue deadline = instance.plan().deadline;
    if (deadline == null || instance.header().limitMillis() != Long.MAX_VALUE) {
      return null;
    }
    Value value = deadline.evaluate(instance.plan(), instance.header().startValues());
    return new Event.Failure(
        INVALID, needs(instance, "deadline", instance.plan().workflow, DURATION, value));
  }

  /**
   * Computes the start of the next round of a {@code repeat}.
   *
   * @param ended the time at which the last round has ended
   */
  public static Deadline nextRound(
      InstanceDraft instance, PlanNode node, PlanNode.Repeat loop, long ended) {
    if (loop.every() == null) {
      return new Deadline(ended + loop.everyMillis(), null);
    }
    Value value = evaluate(instance.scope(), loop.every());
    if (value instanceof Value.Length(Duration length)) {
      // Without a pause, one log entry would run all rounds that need no worker.
      return new Deadline(ended + TaskPolicy.millis(length), null);
    }
    String message = needs(instance, "every", node.id(), DURATION, value);
    return new Deadline(Long.MAX_VALUE, new Event.Failure(INVALID, message));
  }

  /** Inputs and results are JSON, in which durations are texts. */
  private static Value evaluate(Scope scope, CompiledExpression expression) {
    return Functions.durationOrSame(expression.evaluate(scope));
  }

  /** Returns the message for an option whose value has another type. */
  public static String needs(
      InstanceDraft instance, String option, String owner, String expected, Value value) {
    String found =
        value == Value.Missing.MISSING
            ? "missing"
            : new String(instance.language().print(value), StandardCharsets.UTF_8);
    return "the option '"
        + option
        + "' of '"
        + owner
        + "' needs "
        + expected
        + ", but its value is "
        + Failures.shortened(found, VALUE_CHARS_MAX);
  }
}
