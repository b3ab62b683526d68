package io.distric.workflow.state.views;

import io.distric.api.Event;
import io.distric.api.ends.ErrorKind;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A workflow instance that ended as {@code failed}, and was neither retried nor discarded.
 *
 * @param sequence number of the instance in its partition, in the order of creation
 * @param step id of the step that failed; empty if no step did, for example after a deadline
 * @param inner the failed steps inside {@code step}, from the outermost to the innermost
 * @param error failure of the instance
 * @param createdAt start in milliseconds since the epoch
 * @param failedAt end in milliseconds since the epoch
 * @param messageId id of the message that started the instance
 * @param fields additional fields of the instance, such as its business key
 */
public record DeadLetter(
    UUID instance,
    long sequence,
    String workflow,
    long version,
    String step,
    List<InnerStep> inner,
    Event.Failure error,
    long createdAt,
    long failedAt,
    String messageId,
    TaggedFields fields) {

  /** The order of lists: the last failure first. */
  public static final Comparator<DeadLetter> NEWEST_FIRST =
      Comparator.comparing(DeadLetter::position, Comparator.reverseOrder());

  private static final Event.Failure UNKNOWN = new Event.Failure("unknown", "");

  /**
   * Why an instance failed.
   *
   * @param steps the {@link DeadLetter#step}, and the failed steps inside it
   * @param errorKind see {@link ErrorKind}; empty in a group of all kinds
   */
  public record Cause(String workflow, List<String> steps, String errorCode, String errorKind) {

    /** Sorts causes by their names. */
    public static final Comparator<Cause> ORDER =
        Comparator.comparing(Cause::workflow)
            .thenComparing(cause -> cause.steps.toArray(String[]::new), Arrays::compare)
            .thenComparing(Cause::errorCode)
            .thenComparing(Cause::errorKind);

    /** Returns the cause without the steps around the one that failed. Groups have this form. */
    public Cause innermost(boolean byKind) {
      return new Cause(workflow, List.of(steps.getLast()), errorCode, byKind ? errorKind : "");
    }
  }

  /**
   * The position of a dead letter in a list. A later failure has a higher position.
   *
   * @param failedAt end of the instance in milliseconds since the epoch
   */
  public record Position(long failedAt, UUID instance) implements Comparable<Position> {

    /** The position at which a list begins. */
    public static final Position START =
        new Position(Long.MAX_VALUE, new UUID(Long.MAX_VALUE, Long.MAX_VALUE));

    @Override
    public int compareTo(Position other) {
      int order = Long.compare(failedAt, other.failedAt);
      return order == 0 ? instance.compareTo(other.instance) : order;
    }
  }

  /** The place of a dead letter in the order of creation. An id has only the millisecond of it. */
  public record Creation(UUID instance, long sequence) implements Comparable<Creation> {
    /** Comes before all dead letters. */
    public static final Creation START = new Creation(InstanceIds.lowestAt(0), 0);

    private static final Comparator<Creation> ORDER =
        Comparator.<Creation>comparingLong(it -> InstanceIds.createdAt(it.instance))
            .thenComparingLong(Creation::sequence)
            .thenComparing(Creation::instance);

    @Override
    public int compareTo(Creation other) {
      return ORDER.compare(this, other);
    }
  }

  /** Returns its place in the order of creation. */
  public Creation creation() {
    return new Creation(instance, sequence);
  }

  /** Returns why the instance failed. */
  public Cause cause() {
    List<String> steps = Stream.concat(Stream.of(step), inner.stream().map(InnerStep::id)).toList();
    return new Cause(workflow, steps, error.code(), ErrorKind.of(error.message()));
  }

  /** Returns the step that failed by itself, which can be in a loop, a block or a child. */
  public String innermostStep() {
    return inner.isEmpty() ? step : inner.getLast().id();
  }

  /** Returns the business key of the instance, or null. */
  public @Nullable String businessKey() {
    return fields.text(TaggedFields.Field.BUSINESS_KEY);
  }

  /** Returns the position in a list. */
  public Position position() {
    return new Position(failedAt, instance);
  }

  public static DeadLetter of(InstanceState failed) {
    InstanceHeader header = failed.header;
    return new DeadLetter(
        header.id(),
        header.sequence,
        header.plan.workflow,
        header.plan.version,
        failed.failedTask < 0 ? "" : header.plan.node(failed.failedTask).id(),
        failed.failedTask < 0 ? List.of() : InnerStep.allIn(failed.tasks.get(failed.failedTask)),
        Objects.requireNonNullElse(failed.error, UNKNOWN),
        header.createdAt,
        endedAt(failed),
        header.messageId,
        header.fields);
  }

  /** Returns when an instance ended, in milliseconds since the epoch. */
  public static long endedAt(InstanceState failed) {
    String stored = failed.header.fields.text(TaggedFields.Field.FAILED_AT);
    long last = stored == null ? failed.header.createdAt : Long.parseLong(stored);
    for (PlanNode node : failed.header.plan.nodes) {
      TaskState task = failed.tasks.get(node.ordinal());
      last = task == null || isPassedOver(node, task) ? last : Math.max(last, task.completedAt());
    }
    return last;
  }

  /** Such a step has ended before the failure, unless a later move has inserted it. */
  private static boolean isPassedOver(PlanNode node, TaskState task) {
    return node.part() == PlanNode.Part.MAIN
        && task.startedAt() == 0
        && (task.stage() == TaskState.Stage.SKIPPED || task.stage() == TaskState.Stage.COMPLETED);
  }

  /**
   * Returns why a dead letter must not be retried together with others, or null. A routine retry
   * after an outage must not ship what a customer has cancelled.
   */
  public static @Nullable String whyOnlyAlone(
      Event.@Nullable Failure error, boolean hasFailedStep) {
    // The step 'fail' can have the same code.
    return error != null && error.code().equals("point_of_no_return") && !hasFailedStep
        ? "was cancelled behind its point of no return; undo or discard it, or let it go on with"
            + " 'distric instance retry'"
        : null;
  }
}
