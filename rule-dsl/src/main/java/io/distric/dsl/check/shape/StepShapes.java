package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The shapes of the values that the workflow engine gives to expressions. */
final class StepShapes {

  private static final ValueShape TEXT = ValueShape.of(Kind.TEXT);

  static final ValueShape INSTANCE =
      fields(Map.of("id", TEXT, "started_by", TEXT), ValueShape.Others.NONE);

  private static final ValueShape STATUS =
      new ValueShape.Words(
          List.of("pending", "running", "completed", "failed", "cancelled", "skipped"));

  private StepShapes() {}

  /** The shape that an expression reads under the id of a step. */
  static ValueShape step(Step step, ValueShape result, ValueShape error) {
    Map<String, ValueShape> known =
        new HashMap<>(Map.of("status", STATUS, "result", result, "error", error));
    if (step instanceof Step.Wait pause && pause.signal().isPresent()) {
      known.put("sender", TEXT);
      known.put("signal", new ValueShape.Words(pause.signals()));
    } else if (step instanceof Step.Task) {
      known.put(WorkflowConstants.EFFECT_STANDS, ValueShape.of(Kind.BOOLEAN));
    } else if (step instanceof Step.Repeat loop) {
      known.put("round", ValueShape.of(Kind.NUMBER));
      loop.values().forEach(carry -> known.putIfAbsent(carry.name(), ValueShape.Unknown.ANY));
    }
    return fields(known, ValueShape.Others.NONE);
  }

  /** The shape of declared inputs or of a declared payload. */
  static ValueShape declared(List<Schema.Field> fields) {
    return ValueShape.of(new Schema.Type.ObjectType(fields), ValueShape.Others.UNDECLARED);
  }

  /** The result of a wait. */
  static ValueShape payload(Step.Answer answer) {
    if (!answer.isApproval()) {
      return declared(answer.payload());
    }
    return answer.payload().isEmpty()
        ? fields(Map.of(), ValueShape.Others.REFUSED)
        : ValueShape.of(new Schema.Type.ObjectType(answer.payload()), ValueShape.Others.REFUSED);
  }

  /** The result of a task, as far as its description tells. */
  static ValueShape result(String type) {
    TaskDescription task = TaskDescriptions.of(type).orElse(null);
    if (task == null || task.results().isEmpty()) {
      return ValueShape.Unknown.DATA;
    }
    Map<String, ValueShape> known = new HashMap<>();
    task.results().forEach(field -> known.put(field.name(), shape(field.shape())));
    if (type.equals(TaskDescriptions.WORKERS_LIST)) {
      ValueShape labels = shape(TaskDescription.Shape.MAP);
      known.put("workers", listOf(Map.of("name", TEXT, "labels", labels)));
      ValueShape time = new ValueShape.Untyped(Kind.TIME);
      known.put("absent", listOf(Map.of("name", TEXT, "labels", labels, "lost_at", time)));
    }
    if (TaskDescriptions.isRecent(type)) {
      return fields(known, ValueShape.Others.NONE);
    }
    // A user's task type with the same name can have other results.
    return fields(
        known, task.origin().isHideable() ? ValueShape.Others.RARE : ValueShape.Others.NONE);
  }

  private static ValueShape listOf(Map<String, ValueShape> fields) {
    return new ValueShape.Items(fields(fields, ValueShape.Others.NONE), true);
  }

  /** The result of a task that evaluates a decision with a known shape. */
  static ValueShape decided(ValueShape value) {
    return fields(
        Map.of("value", value.asJson(), "catalog_version", ValueShape.of(Kind.NUMBER)),
        ValueShape.Others.RARE);
  }

  /** The result of a user's task. The engine does not enforce the fields that workers report. */
  static ValueShape reported(TaskDescription task) {
    Map<String, ValueShape> known = new HashMap<>();
    task.results().forEach(field -> known.put(field.name(), shape(field.shape())));
    return known.isEmpty() ? ValueShape.Unknown.DATA : fields(known, ValueShape.Others.UNDECLARED);
  }

  private static ValueShape shape(TaskDescription.Shape shape) {
    return switch (shape) {
      case ANY -> ValueShape.Unknown.DATA;
      case TEXT -> TEXT;
      case NUMBER -> ValueShape.of(Kind.NUMBER);
      case BOOLEAN -> ValueShape.of(Kind.BOOLEAN);
      case LIST -> new ValueShape.Items(ValueShape.Unknown.DATA, true);
      case MAP -> fields(Map.of(), ValueShape.Others.ANY);
    };
  }

  /** Sorts the fields, so that hints do not depend on the order of a hash table. */
  static ValueShape fields(Map<String, ValueShape> known, ValueShape.Others others) {
    return new ValueShape.Fields(new TreeMap<>(known), others, true);
  }
}
