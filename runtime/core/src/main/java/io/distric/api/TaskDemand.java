package io.distric.api;

import io.distric.command.Entry;
import io.distric.dsl.ast.Locality;
import java.util.List;
import java.util.Map;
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
 */
public record TaskDemand(
    String type,
    @Nullable Locality locality,
    String failedOn,
    boolean affinity,
    List<WorkerFeature> needs,
    boolean isolated) {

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

  /** Returns whether every worker that runs the type will do. */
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
}
