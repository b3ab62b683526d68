package io.distric.workflow.decide.values;

import io.distric.api.Event;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepBudget;
import io.distric.workflow.plan.WorkflowPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that a {@code repeat} carries into a round: the first ones, or those that follow from
 * the round before. All are computed from the same earlier values.
 *
 * @param json an object with each value; null if the loop carries none, and after a failure
 * @param failure why a value is not valid, or null
 */
public record RoundValues(byte @Nullable [] json, Event.@Nullable Failure failure) {

  private static final String INVALID = "carry_invalid";
  public static final RoundValues NONE = new RoundValues(null, null);

  /** The variables of a round that has ended. Its loop has the next values. */
  private record AfterRound(InstanceScope round, String loop, Value next)
      implements Scope, ChildPlans {
    @Override
    public Value lookup(String name) {
      Value value = round.lookup(name);
      if (!name.equals(loop)) {
        return value;
      }
      SequencedMap<String, Value> fields = new LinkedHashMap<>(fields(value));
      fields.putAll(fields(next));
      return new Value.Fields(fields);
    }

    @Override
    public Value now() {
      return round.now();
    }

    @Override
    public @Nullable WorkflowPlan child(String workflow) {
      return round.child(workflow);
    }
  }

  /** Computes the values with which a loop begins. */
  public static RoundValues first(InstanceDraft instance, PlanNode node, PlanNode.Repeat loop) {
    return loop.first().isEmpty() ? NONE : compute(instance, node.id(), loop.first(), "first");
  }

  /** Computes the values that follow from a round. An element or a block has none. */
  public static RoundValues next(InstanceDraft round) {
    WorkflowPlan.Body body = round.plan().body;
    return body == null || body.next().isEmpty()
        ? NONE
        : compute(round, loop(round), body.next(), "next");
  }

  private static String loop(InstanceDraft round) {
    return Objects.requireNonNull(round.record().place()).step();
  }

  private static RoundValues compute(
      InstanceDraft instance, String loop, List<PlanNode.Carry> carries, String which) {
    try {
      SequencedMap<String, Value> before = fields(instance.scope().lookup(loop));
      SequencedMap<String, Value> values = new LinkedHashMap<>();
      for (PlanNode.Carry carry : carries) {
        Value value = carry.value().evaluate(instance.scope());
        String fault =
            value == Value.Missing.MISSING
                ? whyMissing(carry, instance.scope())
                : otherType(
                    value, before.getOrDefault(carry.name(), Value.Null.NULL), "the value before");
        if (fault != null) {
          return failed(
              String.format(
                  Locale.ROOT,
                  "the %s value of '%s.%s' %s; then move the instance, and retry it",
                  which,
                  loop,
                  carry.name(),
                  fault));
        }
        values.put(carry.name(), value);
      }
      return of(instance, loop, values);
    } catch (ValueTooLargeException exceeded) {
      return new RoundValues(
          null,
          Failures.ofFault("the " + which + " values of '" + loop + "'", false, exceeded, null));
    }
  }

  /** Returns values that a loop can store, or a failure. */
  public static RoundValues of(
      InstanceDraft instance, String loop, SequencedMap<String, Value> values) {
    byte[] json = StepBudget.json(() -> instance.language().print(new Value.Fields(values)));
    int bytesMax = instance.context().limits().resultBytesMax();
    if (json.length > bytesMax) {
      return failed(
          "the values that '"
              + loop
              + "' carries have more than "
              + bytesMax
              + " bytes; carry less, or raise execute.resultBytesMax");
    }
    return instance.language().parse(json) instanceof Value.Fields
        ? new RoundValues(json, null)
        : failed(
            "the values that '" + loop + "' carries are nested too deeply; carry a flat value");
  }

  private static RoundValues failed(String message) {
    return new RoundValues(null, new Event.Failure(INVALID, message));
  }

  private static String whyMissing(PlanNode.Carry carry, Scope scope) {
    String cause =
        carry.probe().inspect(scope).faults().stream()
            .findFirst()
            .map(it -> ", because " + ConditionChecks.text(it))
            .orElse("");
    return "is missing" + cause + ". Correct the expression, for example with ?? or number()";
  }

  /**
   * Returns the rest of a sentence about a value that has another type than a model, or null.
   *
   * @param name names the model
   */
  public static @Nullable String otherType(Value value, Value model, String name) {
    return Comparison.isAbsent(value)
            || Comparison.isAbsent(model)
            || type(value).equals(type(model))
        ? null
        : "is "
            + type(value)
            + ", but "
            + name
            + " is "
            + type(model)
            + ". Convert it, for example with number() or text()";
  }

  /** Times and durations are stored as texts. */
  private static String type(Value value) {
    return switch (value) {
      case Value.Num _ -> "a number";
      case Value.Text _, Value.Time _, Value.Length _ -> "a text";
      case Value.Bool _ -> "true or false";
      case Value.Items _ -> "a list";
      case Value.Fields _ -> "a map";
      case Value.Null _, Value.Missing _ -> "nothing";
    };
  }

  private static SequencedMap<String, Value> fields(Value value) {
    return value instanceof Value.Fields(var fields) ? fields : new LinkedHashMap<>();
  }

  /** Returns the variables for the condition of a loop, which reads these values of its round. */
  public Scope scope(InstanceDraft round) {
    return json == null
        ? round.scope()
        : new AfterRound(round.scope(), loop(round), round.language().parse(json));
  }
}
