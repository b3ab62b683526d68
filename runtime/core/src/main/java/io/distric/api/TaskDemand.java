package io.distric.api;

import io.distric.command.Entry;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.value.Value;
import io.distric.task.api.TaskSignature;
import io.distric.task.api.TaskSignature.Shape;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workers that a ready task can use. Tasks with equal demands share a queue.
 *
 * @param locality labels of the workers; null: all workers that run the type
 * @param failedOn id of the worker on which the last attempt failed, so that the next one should
 *     run on another worker; empty: none
 * @param affinity whether the task has an affinity, so that it should run on the same worker as
 *     other tasks with this affinity
 * @param needs what the worker must support for the type
 * @param isolated whether the task should run on a worker that can isolate it
 * @param parameters the sorted names of its parameters, which the worker should accept; null: they
 *     do not matter. Each is followed by a colon and its {@link Shape}
 */
public record TaskDemand(
    String type,
    @Nullable Locality locality,
    String failedOn,
    boolean affinity,
    List<WorkerFeature> needs,
    boolean isolated,
    @Nullable List<String> parameters) {

  private static final String ISOLATED = " isolated";

  public TaskDemand {
    needs = List.copyOf(needs);
  }

  /** Creates the demand of a task without secrets, connection and isolation. */
  public TaskDemand(String type, @Nullable Locality locality, String failedOn, boolean affinity) {
    this(type, locality, failedOn, affinity, List.of(), false);
  }

  /** Creates the demand of a task that has not failed. */
  public TaskDemand(String type, @Nullable Locality locality) {
    this(type, locality, "", false);
  }

  /** Creates a demand for which the parameters do not matter. */
  public TaskDemand(
      String type,
      @Nullable Locality locality,
      String failedOn,
      boolean affinity,
      List<WorkerFeature> needs,
      boolean isolated) {
    this(type, locality, failedOn, affinity, needs, isolated, null);
  }

  /** Returns the same demand with other {@link #parameters}. */
  public TaskDemand taking(@Nullable List<String> others) {
    return new TaskDemand(type, locality, failedOn, affinity, needs, isolated, others);
  }

  /** Returns the same demand without some of its {@link #needs}. */
  public TaskDemand without(List<WorkerFeature> features) {
    List<WorkerFeature> rest = needs.stream().filter(it -> !features.contains(it)).toList();
    return new TaskDemand(type, locality, failedOn, affinity, rest, isolated, parameters);
  }

  /** Returns the {@link #parameters} of a task in a workflow. */
  public static List<String> parametersOf(List<Expr.Entry> params) {
    return params.stream().map(it -> parameter(it.key(), shapeOf(it.value()))).sorted().toList();
  }

  private static String parameter(String name, Shape shape) {
    return name + ':' + shape;
  }

  /** Returns the kind of a value that is written out, and {@code ANY} for other expressions. */
  public static Shape shapeOf(Expr value) {
    return switch (value) {
      case Expr.ListOf _ -> Shape.LIST;
      case Expr.MapOf _ -> Shape.MAP;
      case Expr.Template _, Expr.Literal(Value.Text _, _) -> Shape.TEXT;
      case Expr.Literal(Value.Num _, _) -> Shape.NUMBER;
      case Expr.Literal(Value.Bool _, _) -> Shape.BOOLEAN;
      case Expr _ -> Shape.ANY;
    };
  }

  /** Returns whether a signature accepts all parameters, and misses none. */
  public boolean fits(TaskSignature signature) {
    if (parameters == null) {
      return true;
    }
    int accepted = 0;
    for (TaskSignature.Parameter known : signature.parameters()) {
      boolean isGiven =
          Stream.of(Shape.values())
              .filter(
                  shape ->
                      shape == Shape.ANY || known.shape() == Shape.ANY || shape == known.shape())
              .anyMatch(shape -> parameters.contains(parameter(known.name(), shape)));
      if (known.required() && !isGiven) {
        return false;
      }
      accepted += isGiven ? 1 : 0;
    }
    return signature.acceptsOthers() || accepted == parameters.size();
  }

  /** Returns whether every worker that runs the type will do, apart from the parameters. */
  public boolean isPlain() {
    return locality == null && failedOn.isEmpty() && !affinity && needs.isEmpty() && !isolated;
  }

  /**
   * Returns the text for {@link Entry.SlotReservation#types} that reserves slots for this demand.
   * For a plain demand it is the task type. Log entries contain this text, so its format must not
   * change.
   */
  public String key() {
    String first = isolated ? type + ISOLATED : type;
    String labels = locality == null ? first : first + ' ' + locality;
    String key = affinity ? labels + " by affinity" : labels;
    key = needs.isEmpty() ? key : key + " with " + needsText();
    key = parameters == null ? key : key + " taking " + parameters;
    return failedOn.isEmpty() ? key : key + " not on " + failedOn;
  }

  /** Returns the needed features, such as "secrets and connections". */
  public String needsText() {
    return String.join(" and ", needs.stream().map(WorkerFeature::word).toList());
  }

  /** Returns the task type of a {@link #key}. */
  public static String typeOf(String key) {
    int end = key.indexOf(' ');
    return end < 0 ? key : key.substring(0, end);
  }

  /** Returns whether a {@link #key} belongs to isolated tasks. */
  public static boolean isIsolated(String key) {
    return key.startsWith(ISOLATED, key.indexOf(' '));
  }

  /** Returns whether the task can run on a worker with these labels. */
  public boolean allows(Map<String, String> labels) {
    return locality == null || !locality.required() || locality.fits(labels);
  }

  /** Returns whether the task should run on a worker with these labels. */
  public boolean prefers(Map<String, String> labels) {
    return locality == null || locality.fits(labels);
  }

  /** Returns the labels that a worker must have, each as in {@link #labels}. */
  public List<String> requiredLabels() {
    return locality == null || !locality.required() ? List.of() : labels(locality.labels());
  }

  /** Returns each label as one text, for an index. */
  public static List<String> labels(Map<String, String> labels) {
    return labels.entrySet().stream().map(it -> it.getKey() + '=' + it.getValue()).toList();
  }
}
