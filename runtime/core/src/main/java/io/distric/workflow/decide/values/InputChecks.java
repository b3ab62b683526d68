package io.distric.workflow.decide.values;

import io.distric.api.Event;
import io.distric.api.InputViolation;
import io.distric.cause.ReleasedTexts;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.ViolationText;
import io.distric.dsl.ast.Options;
import io.distric.dsl.match.Violation;
import io.distric.dsl.match.message.Violations;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the input of an instance with the declarations of its workflow. */
public final class InputChecks {

  /** Maximum number of violations in a receipt, which the dedup window stores. */
  private static final int LISTED_MAX = 20;

  /** Maximum number of characters of a pointer or reason in a receipt or error. */
  private static final int CHARACTERS_MAX = 200;

  private InputChecks() {}

  /** Adds the violations of an input to the fields of a new instance. */
  public static TaggedFields withViolations(
      TaggedFields fields, EntryContext context, WorkflowPlan plan, byte[] input) {
    return plan.inputs.isEmpty()
        ? fields
        : fields.with(Field.VIOLATIONS, ViolationText.write(violations(context, plan, input)));
  }

  private static List<Violation> violations(EntryContext context, WorkflowPlan plan, byte[] input) {
    return Violations.of(
        plan.inputs, context.language().parse(input), plan.has(EngineFeature.SAFE_PLANS));
  }

  /**
   * Returns the violations for the receipt of a message. A start without a rule has only those of
   * its labels here, because its input is the message, whose violations the receipt lists anyway.
   */
  public static List<InputViolation> listed(List<InstanceHeader> started) {
    for (InstanceHeader instance : started) {
      if (isFlagged(instance)) {
        return started.stream()
            .filter(InputChecks::isFlagged)
            .flatMap(InputChecks::listed)
            .distinct()
            .limit(LISTED_MAX)
            .toList();
      }
    }
    return List.of();
  }

  private static Stream<InputViolation> listed(InstanceHeader instance) {
    String ofInput = instance.ruleId.isEmpty() ? null : instance.fields.text(Field.VIOLATIONS);
    return Stream.concat(ViolationText.read(ofInput).stream(), labelFaults(instance))
        .map(
            it ->
                new InputViolation(
                    instance.plan.workflow, shortened(it.pointer()), shownReason(it)));
  }

  private static boolean isFlagged(InstanceHeader instance) {
    return ViolationText.isIn(instance.fields);
  }

  private static Stream<Violation> labelFaults(InstanceHeader instance) {
    return ViolationText.read(instance.fields.text(Field.LABEL_FAULTS)).stream();
  }

  /** The value can come from a table or a constant, which the sender may not read. */
  private static String shownReason(Violation violation) {
    return shortened(ReleasedTexts.withoutValue(violation.reason()));
  }

  /** Returns why an instance must not run its steps, or null if it can. */
  public static Event.@Nullable Failure refusal(EntryContext context, InstanceHeader instance) {
    if (!instance.plan.defaults.isSet(Options.STRICT_INPUT) || !isFlagged(instance)) {
      return null;
    }
    // The stored violations can be those of the version from which the instance has moved.
    String faults =
        Stream.concat(
                violations(context, instance.plan, instance.input).stream(), labelFaults(instance))
            .map(it -> shortened(it.pointer()) + " " + shownReason(it))
            .collect(Collectors.joining("; "));
    return faults.isEmpty()
        ? null
        : new Event.Failure(
            "input_invalid",
            "the input of workflow '" + instance.plan.workflow + "' is invalid: " + faults);
  }

  private static String shortened(String text) {
    return Failures.shortened(text, CHARACTERS_MAX);
  }

  /** Returns the names of the fields in which two objects differ. */
  public static SortedSet<String> differences(Value before, Value after) {
    Map<String, Value> old = fields(before);
    Map<String, Value> now = fields(after);
    SortedSet<String> names = new TreeSet<>(old.keySet());
    names.addAll(now.keySet());
    names.removeIf(name -> Objects.equals(old.get(name), now.get(name)));
    return names;
  }

  private static Map<String, Value> fields(Value value) {
    return value instanceof Value.Fields(var fields) ? fields : Collections.emptyMap();
  }
}
