package io.distric.verticle.instances;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.api.ends.ErrorParts;
import io.distric.command.PauseMark;
import io.distric.command.TaggedFields;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.instances.Reason.Kind;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.InnerStep;
import io.distric.workflow.state.views.OpenStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why instances wait or have failed, and finds those that need attention. Thread-safe. */
public final class Reasons {
  private static final String UNDO_FAILED = "compensation_failed";

  /** The message of an error can be long, and each row of a list has a reason. */
  private static final int ERROR_LENGTH_MAX = 300;

  private final InstanceQueries queries;
  private final Workers known;

  /** What this node knows about the workers at one moment. */
  public interface Workers {
    /** Returns whether no connected worker can run the tasks with a demand. */
    boolean lack(TaskDemand demand);

    /** Returns the event for which a task of an instance waits, if it is known. */
    Optional<String> waitingFor(UUID instance, TaskRecord task);
  }

  /** Creates the reasons for one request. */
  Reasons(InstanceQueries queries, Workers known) {
    this.queries = queries;
    this.known = known;
  }

  /** Returns the most urgent reason; empty if the instance has completed or was cancelled. */
  public Optional<Reason> of(InstanceRecord instance) throws IOException {
    if (instance.completedAt() != 0) {
      return ofEnded(instance);
    }
    String start = instance.fields().text(TaggedFields.Field.WAITING_FOR);
    PauseMark pause = PauseMark.of(instance.fields());
    List<Reason> all = new ArrayList<>();
    if (start != null) {
      Kind kind = pause == null ? Kind.WAITING : Kind.PAUSED;
      all.add(new Reason(kind, "waits for " + start, false, instance.id(), null));
    }
    for (OpenStep step : queries.openSteps(instance.id())) {
      // The step can end between the two reads.
      InstanceRecord owner = queries.find(step.instance()).orElse(null);
      TaskRecord task = owner == null ? null : owner.task(step.task()).orElse(null);
      if (owner != null && task != null && counts(step, pause)) {
        all.add(ofStep(step, task, subject(step, owner, instance)));
      }
    }
    all.sort(Comparator.comparing(Reason::kind));
    return all.stream().findFirst().map(first -> withNextStep(first, all));
  }

  /** A failed undo stops nothing, so it does not say why the instance is still open. */
  private static Reason withNextStep(Reason first, List<Reason> all) {
    Optional<Reason> next = all.stream().filter(it -> it.kind() != Kind.UNDO_FAILED).findFirst();
    if (first.kind() != Kind.UNDO_FAILED || next.isEmpty()) {
      return first;
    }
    String subject = next.get().step() == null ? "the instance " : "";
    String message = first.message() + "; meanwhile, " + subject + next.get().message();
    return new Reason(first.kind(), message, true, first.instance(), first.step());
  }

  /** Returns whether an operator should look at an instance. */
  public boolean needsAttention(InstanceRecord instance) throws IOException {
    return of(instance).filter(Reason::attention).isPresent();
  }

  /** Returns whether an instance, or one that it contains, waits for an approval. */
  boolean awaitsApproval(InstanceRecord instance) {
    return instance.completedAt() == 0 && queries.awaitsApproval(instance.id());
  }

  /**
   * Returns the highest ids below one of the instances that may need attention, the highest first.
   */
  public List<UUID> suspectsBefore(UUID before, int limit) {
    return Stream.concat(
            queries.troubledBefore(known::lack, before, limit).stream(),
            queries.deadLettersBefore(before, limit).stream().map(DeadLetter::instance))
        .distinct()
        .sorted(Comparator.reverseOrder())
        .limit(limit)
        .toList();
  }

  /** An operator who has paused an instance has already attended to its attempts. */
  private static boolean counts(OpenStep step, @Nullable PauseMark pause) {
    return pause == null || !pause.stopped() || step.kind() == OpenStep.Kind.UNDO_FAILED;
  }

  private Reason ofStep(OpenStep step, TaskRecord task, String subject) {
    Kind kind = kind(step, task);
    Optional<String> event = known.waitingFor(step.instance(), task);
    String state =
        switch (step.kind()) {
          case UNDO_FAILED -> " could not undo its work" + error(task.error());
          case FAILING ->
              " has failed"
                  + event.map(it -> ", and waits for " + it).orElse(", and is tried again")
                  + error(task.error());
          case READY -> " waits for " + event.orElse("a worker for '" + task.type() + "'");
          case RUNNING -> running(task);
          case WAITING -> event.map(it -> " waits for " + it).orElse(" waits");
        };
    boolean attention = kind.compareTo(Kind.FAILING) <= 0;
    return new Reason(kind, subject + state, attention, step.instance(), task.step());
  }

  private static String running(TaskRecord task) {
    return task.type().equals(TaskDescriptions.MESSAGE_SEND)
            && WorkerHello.isCoordinator(String.valueOf(task.worker()))
        ? " waits until the cluster accepts its message; if this takes long, 'distric doctor' says"
            + " why"
        : " runs on worker '" + task.worker() + "'";
  }

  private Kind kind(OpenStep step, TaskRecord task) {
    TaskDemand demand = task.demand();
    return switch (step.kind()) {
      case UNDO_FAILED -> Kind.UNDO_FAILED;
      case FAILING -> Kind.FAILING;
      case READY ->
          demand != null && task.waitingFor() == null && known.lack(demand)
              ? Kind.NO_WORKER
              : Kind.QUEUED;
      case RUNNING -> Kind.RUNNING;
      case WAITING -> Kind.WAITING;
    };
  }

  private Optional<Reason> ofEnded(InstanceRecord instance) {
    Event.Failure error = instance.error();
    if (error == null || instance.status() == Status.CANCELLED) {
      return Optional.empty();
    }
    Optional<DeadLetter> letter =
        instance.status() == Status.FAILED ? queries.deadLetter(instance.id()) : Optional.empty();
    String step =
        instance.tasks().stream()
            .filter(task -> task.status() == Status.FAILED)
            .max(Comparator.comparingLong(TaskRecord::completedAt))
            .map(TaskRecord::step)
            .orElse(null);
    Kind kind = error.code().equals(UNDO_FAILED) ? Kind.UNDO_FAILED : Kind.FAILED;
    String text = ErrorParts.of(error.message()).withoutAdvice();
    List<InnerStep> inner = letter.map(DeadLetter::inner).orElse(List.of());
    if (!inner.isEmpty()) {
      InnerStep cause = inner.getLast();
      String message = "step '%s' has failed; %s".formatted(cause.id(), text);
      return Optional.of(new Reason(kind, shortened(message), true, cause.instance(), cause.id()));
    }
    return Optional.of(new Reason(kind, shortened(text), letter.isPresent(), instance.id(), step));
  }

  private static String subject(OpenStep step, InstanceRecord owner, InstanceRecord asked) {
    return "step '%s'%s"
        .formatted(
            step.place(),
            owner.workflow().equals(asked.workflow())
                ? ""
                : " of workflow '" + owner.workflow() + "'");
  }

  private static String error(Event.@Nullable Failure error) {
    return error == null ? "" : "; " + error.code() + ": " + shortened(error.message());
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= ERROR_LENGTH_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, ERROR_LENGTH_MAX)) + "…";
  }
}
