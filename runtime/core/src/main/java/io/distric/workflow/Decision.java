package io.distric.workflow;

import io.distric.api.Event;
import io.distric.command.Command;
import io.distric.command.PlannedTime;
import io.distric.command.SourceOffset;
import io.distric.protocol.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The changes that one command causes. {@link DecisionApplier} applies them to the state after the
 * command was processed without an exception.
 */
final class Decision {

  final EntryContext context;
  final List<InstanceDraft> drafts = new ArrayList<>(1);
  final List<Event> events = new ArrayList<>();

  /** Ids of the tasks whose running attempts workers must stop. */
  final List<UUID> cancellations = new ArrayList<>(0);

  /** Changes of other instances that follow from this decision, in order. */
  final List<FollowUp> followUps = new ArrayList<>(0);

  /** The current state of all instances. */
  final InstanceTable instances;

  /** The messages and signals to remember, so that repetitions are recognized. */
  final List<DedupRecord> accepted = new ArrayList<>(0);

  /** The task attempt that a worker has to start, or null. */
  @Nullable Assignment assignment;

  /** The planned time for which a schedule has started a workflow, or null. */
  @Nullable PlannedTime planned;

  /** The change of the {@link ClusterValues}, or null. */
  Command.@Nullable SetValue value;

  /** The record of a message broker that was accepted, or null. */
  @Nullable SourceOffset source;

  Outcome outcome = Outcome.Done.DONE;

  /** Ordinal of the task that is being processed, or -1. If an internal error occurs, it fails. */
  int currentTask = -1;

  /**
   * The failure that is being processed, or null. If an internal error occurs, the message about it
   * also contains this failure.
   */
  Event.@Nullable Failure currentFailure;

  /**
   * The exception that prevented the processing of the command, or null. A decision with an
   * exception is incomplete and is not applied.
   */
  @Nullable Throwable fault;

  private long nextPosition;

  /**
   * Creates a decision without changes.
   *
   * @param context of the log entry
   * @param instances the current state of all instances
   * @param nextPosition first free position in the ready queue
   */
  Decision(EntryContext context, InstanceTable instances, long nextPosition) {
    this.context = context;
    this.instances = instances;
    this.nextPosition = nextPosition;
  }

  /** Reserves a position at the end of the ready queue. */
  long takePosition() {
    return nextPosition++;
  }

  long nextPosition() {
    return nextPosition;
  }

  void rejected(Outcome.Reason reason, String message) {
    outcome = new Outcome.Rejection(reason, message);
  }

  /**
   * Creates a mutable copy of an instance. It replaces the instance when the decision is applied.
   */
  InstanceDraft draft(InstanceState instance) {
    InstanceDraft draft = new InstanceDraft(this, instance);
    drafts.add(draft);
    return draft;
  }

  /** Creates an instance. It is added to the state when the decision is applied. */
  InstanceDraft draft(InstanceHeader header) {
    InstanceDraft draft = new InstanceDraft(this, header);
    drafts.add(draft);
    return draft;
  }
}
