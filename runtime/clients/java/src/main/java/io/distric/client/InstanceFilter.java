package io.distric.client;

import io.distric.client.model.Status;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects workflow instances, or the tasks of these instances. All conditions must hold. Immutable:
 * each method returns a copy, and null removes a condition.
 */
public final class InstanceFilter {

  /** Selects everything except the elements and rounds of loops, which need {@link #parent}. */
  public static final InstanceFilter ALL = new InstanceFilter(Parameters.NONE);

  private final Parameters conditions;

  private InstanceFilter(Parameters conditions) {
    this.conditions = conditions;
  }

  /** Selects the instances or tasks with one of these statuses. */
  public InstanceFilter status(Status first, Status... others) {
    return where(
        "status",
        Stream.concat(Stream.of(first), Stream.of(others))
            .map(Status::word)
            .collect(Collectors.joining(",")));
  }

  /** Selects the instances of a workflow. */
  public InstanceFilter workflow(@Nullable String id) {
    return where("workflow", id);
  }

  /** Selects the instances that a rule started. */
  public InstanceFilter rule(@Nullable String id) {
    return where("rule", id);
  }

  /** Selects the instances that a message started. */
  public InstanceFilter message(@Nullable String id) {
    return where("message", id);
  }

  /** Selects the instances with a business key. */
  public InstanceFilter businessKey(@Nullable String key) {
    return where("business_key", key);
  }

  /**
   * Selects the instances with a step that waits for a signal, also elements and rounds of loops.
   */
  public InstanceFilter waitingFor(@Nullable String signal) {
    return where("waiting_for", signal);
  }

  /** Selects the instances that have a label. Each call adds one; neither argument can be null. */
  public InstanceFilter label(String name, String value) {
    return new InstanceFilter(
        conditions.plus(
            "label", Objects.requireNonNull(name) + ":" + Objects.requireNonNull(value)));
  }

  /** Selects the instances that failed with an error code, such as {@code timeout}. */
  public InstanceFilter errorCode(@Nullable String code) {
    return where("error_code", code);
  }

  /**
   * Selects the instances that have ended for a reason: a kind such as {@code rule}, a kind and a
   * name such as {@code finish:declined}, or {@code accident}.
   */
  public InstanceFilter endReason(@Nullable String reason) {
    return where("end_reason", reason);
  }

  /** Selects the instances that were created at a time or later. */
  public InstanceFilter createdFrom(@Nullable Instant time) {
    return new InstanceFilter(conditions.with("created_from", time));
  }

  /** Selects the instances that were created before a time. */
  public InstanceFilter createdBefore(@Nullable Instant time) {
    return new InstanceFilter(conditions.with("created_before", time));
  }

  /** Selects the child workflows and the elements and rounds of the loops of an instance. */
  public InstanceFilter parent(@Nullable String id) {
    return where("parent", id);
  }

  /** Selects the instances with a step that waits for a signal and names roles. */
  public InstanceFilter approvals() {
    return approvals(true);
  }

  /**
   * With true, does the same as {@link #approvals()}. With false, selects the instances that wait
   * for no approval, also not in a loop or child.
   */
  public InstanceFilter approvals(boolean wanted) {
    return where("approvals", Boolean.toString(wanted));
  }

  /**
   * Selects by the id of an instance, task or message, or by the beginning of a business key or of
   * a label's value.
   */
  public InstanceFilter search(@Nullable String text) {
    return where("search", text);
  }

  /**
   * Selects dead letters, and instances with failing attempts, a failed undo or a task without a
   * worker. Lists of tasks do not have this condition.
   */
  public InstanceFilter needsAttention() {
    return needsAttention(true);
  }

  /**
   * With true, does the same as {@link #needsAttention()}. With false, selects the instances that
   * need no attention.
   */
  public InstanceFilter needsAttention(boolean wanted) {
    return where("needs_attention", Boolean.toString(wanted));
  }

  /** Selects the instances that wait for the end of a pause. */
  public InstanceFilter paused() {
    return paused(true);
  }

  /**
   * With true, does the same as {@link #paused()}. With false, selects the instances that wait for
   * no pause.
   */
  public InstanceFilter paused(boolean wanted) {
    return where("paused", Boolean.toString(wanted));
  }

  /** Sets a parameter of the HTTP API as text, which the node checks. This suits input of users. */
  public InstanceFilter where(String parameter, @Nullable String value) {
    return new InstanceFilter(conditions.with(parameter, value));
  }

  /** Returns whether the filter has no condition. */
  public boolean isAll() {
    return conditions.equals(Parameters.NONE);
  }

  Parameters conditions() {
    return conditions;
  }
}
