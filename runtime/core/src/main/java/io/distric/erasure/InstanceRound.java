package io.distric.erasure;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.command.Batch;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.command.Labels;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalStart;
import io.distric.workflow.state.views.InstanceRecords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Visits all instances once, and selects those of an erasure: the ones that its selector names or
 * that it has found earlier, their children, their restarts and originals, and the ones that they
 * have started. Confined to one thread.
 */
final class InstanceRound {

  private static final String DETACHED = "detached";
  private static final String MESSAGE_SEND = "message.send";
  private static final String FAILED_UNDO = "compensation_failed";

  /** The selected open instances that no other selected one contains. */
  final List<UUID> open = new ArrayList<>();

  /** The workflows and business keys that selected instances share with others. */
  final Set<List<String>> sharedKeys = new HashSet<>();

  int deadLetters;

  private final Selection selection;
  private final Erasure erasure;
  private final Predicate<TaggedFields> hasSubject;
  private final ErasureSearch.Open treatment;

  private final Set<UUID> allOpen = new HashSet<>();

  /** Open instances that stay, although the history can have a record of them. */
  private final Set<UUID> staying = new HashSet<>();

  /**
   * An open or finished instance.
   *
   * @param part whether it is an element, a round or a block, which has the fields of its parent
   * @param delayed whether it waits for the time of its start
   */
  private record Candidate(
      UUID id,
      String workflow,
      String messageId,
      TaggedFields fields,
      @Nullable UUID parent,
      boolean part,
      boolean delayed) {

    static Candidate of(InstanceState instance) {
      InstanceHeader header = instance.header;
      return new Candidate(
          header.id(),
          header.plan.workflow,
          header.messageId,
          header.fields,
          header.nesting == null ? null : header.nesting.outer(),
          header.plan.body != null,
          instance.phase == Phase.DELAYED);
    }

    static Candidate of(InstanceRecord record) {
      InstanceRecord.Parent parent = record.parent();
      return new Candidate(
          record.id(),
          record.workflow(),
          record.messageId(),
          record.fields(),
          parent == null ? null : parent.instance(),
          parent != null && parent.part(),
          false);
    }

    @Nullable String key() {
      return fields.text(Field.BUSINESS_KEY);
    }

    /** Returns whether another instance has led to it: it is detached, or a restart. */
    boolean isDerived() {
      return fields.text(Field.STARTED_BY) != null;
    }

    /** Returns the ended instance that it repeats. */
    Optional<UUID> restartOf() {
      return parent == null
              && messageId.startsWith(Starter.RETRY_PREFIX)
              && fields.textOrEmpty(Field.CLIENT).equals(Starter.RETRIES)
          ? instanceId(new Value.Text(messageId.substring(Starter.RETRY_PREFIX.length())))
          : Optional.empty();
    }
  }

  InstanceRound(
      Selection selection, Predicate<TaggedFields> hasSubject, ErasureSearch.Open treatment) {
    this.selection = selection;
    this.erasure = selection.erasure;
    this.hasSubject = hasSubject;
    this.treatment = treatment;
  }

  /** Visits an open instance, after those that contain it. */
  void visitOpen(InstanceState instance) {
    Candidate candidate = Candidate.of(instance);
    if (!belongs(candidate)) {
      nameIfHolder(instance);
      return;
    }
    UUID parent = candidate.parent;
    // To cancel a child would make its parent fail, which can work for other people.
    boolean ofOther = parent != null && !selection.has(parent);
    if (treatment == ErasureSearch.Open.STAY || ofOther) {
      staying.add(candidate.id);
      selection.leave(ofOther ? Remainder.OPEN_CHILD : Remainder.OPEN, candidate.id);
      return;
    }
    if (parent == null || !allOpen.contains(parent)) {
      open.add(candidate.id);
    }
    allOpen.add(candidate.id);
    select(candidate, record(instance));
  }

  void visitDeadLetter(InstanceState failed) {
    Candidate candidate = Candidate.of(failed);
    if (belongs(candidate)) {
      deadLetters++;
      select(candidate, record(failed));
    } else {
      nameIfHolder(failed);
    }
  }

  /** No event names the instance to which a signal with {@code start} has passed. */
  private void nameIfHolder(InstanceState instance) {
    String workflow = instance.header.plan.workflow;
    String key = String.valueOf(instance.header.start.key());
    for (Signal signal : instance.signals) {
      SignalStart start = signal.start();
      if (start != null
          && (erasure.selectsMessage(signal.sender(), start.origin().messageId())
              || (signal.hasPassed()
                  && start.origin().receivedAt() <= erasure.time()
                  && selection.hasKey(List.of(workflow, key)))
              || hasSubject.test(start.origin().fields()))) {
        selection.leave(Remainder.RECEIVER, instance.header.id());
      }
    }
  }

  /** Visits a record of the history, after all open instances. Returns whether it is selected. */
  boolean visitFinished(InstanceRecord record) {
    Candidate candidate = Candidate.of(record);
    if (staying.contains(candidate.id) || !belongs(candidate)) {
      return false;
    }
    if (candidate.parent != null && !selection.has(candidate.parent)) {
      selection.leave(Remainder.PARENT, candidate.parent);
    }
    Event.Failure error = record.error();
    if (error != null && error.code().equals(FAILED_UNDO)) {
      selection.leave(Remainder.EFFECT, candidate.id);
    }
    select(candidate, record);
    return true;
  }

  private static InstanceRecord record(InstanceState instance) {
    return InstanceRecords.of(new Lineage(List.of(instance)), instance.status(), null, 0, null);
  }

  private boolean belongs(Candidate candidate) {
    boolean belongs =
        selection.has(candidate.id)
            || selection.earlier.hasInstance(candidate.id)
            || (candidate.parent != null && selection.has(candidate.parent))
            || (!candidate.part && isSelectedItself(candidate));
    boolean hasKeys = !selection.keys.isEmpty() || !selection.earlier.isEmpty();
    String key = belongs || candidate.part || !hasKeys ? null : candidate.key();
    if (key != null && selection.hasKey(List.of(candidate.workflow, key))) {
      sharedKeys.add(List.of(candidate.workflow, key));
    }
    return belongs;
  }

  private boolean isSelectedItself(Candidate candidate) {
    boolean matches = InstanceIds.createdAt(candidate.id) <= erasure.time() && isNamed(candidate);
    // All detached instances of a batch have the message id of its first item.
    boolean named = matches && !(erasure.kind() == Erasure.Kind.MESSAGE && candidate.isDerived());
    Set<String> messages = selection.runs.getOrDefault(candidate.id, Set.of());
    if (!named
        && messages.isEmpty()
        && !followsSelected(candidate)
        && !precedesSelected(candidate)) {
      if (matches) {
        selection.leave(Remainder.RECEIVER, candidate.id);
      }
      return false;
    }
    Batch batch = candidate.parent == null ? Batch.of(candidate.fields) : null;
    // Items of other people can join before the cancellation.
    boolean grows = candidate.delayed && treatment != ErasureSearch.Open.END_AT_REST;
    if (batch != null && (batch.size() > 1 || grows)) {
      return isOwnBatch(candidate, named, grows, messages.size() >= batch.size());
    }
    if (candidate.parent == null && candidate.fields.text(Field.REPEATED_BATCH) != null) {
      return isOwnBatch(candidate, named, false, followsSelected(candidate));
    }
    // The run of a message can also name the instance that has prevented its start.
    boolean started = messages.contains(candidate.messageId) || messages.isEmpty();
    if (!named && (!started || isOfAnother(candidate))) {
      selection.leave(Remainder.RECEIVER, candidate.id);
      return false;
    }
    return true;
  }

  /**
   * Returns whether all items of a batch or its restart belong to the erasure. Names it otherwise.
   *
   * @param fromSelected whether all items come from selected messages or a selected batch
   */
  private boolean isOwnBatch(
      Candidate candidate, boolean named, boolean grows, boolean fromSelected) {
    // All items have the subject and the business key of a batch, but only the first its labels.
    boolean allItems =
        (named && erasure.kind() == Erasure.Kind.SUBJECT)
            || (fromSelected && !isOfAnother(candidate));
    String key = candidate.key();
    boolean own = (!grows && allItems) || (named && key != null && erasure.hasValue(key));
    if (!own) {
      selection.leave(Remainder.BATCH, candidate.id);
    }
    return own;
  }

  private boolean followsSelected(Candidate candidate) {
    return selection.detached.contains(candidate.id)
        || candidate.restartOf().filter(selection::has).isPresent();
  }

  /** The record of a dead letter in the history lacks the labels that a later move has added. */
  private boolean precedesSelected(Candidate candidate) {
    return erasure.kind() == Erasure.Kind.LABEL
        && selection.repeated.contains(candidate.id)
        && !isOfAnother(candidate);
  }

  private boolean isNamed(Candidate candidate) {
    return switch (erasure.kind()) {
      case LABEL -> erasure.selects(Labels.of(candidate.fields));
      case BUSINESS_KEY -> {
        String key = candidate.key();
        yield key != null && erasure.selectsKey(candidate.workflow, key);
      }
      case MESSAGE ->
          candidate.parent == null
              && erasure.selectsMessage(
                  candidate.fields.textOrEmpty(Field.CLIENT), candidate.messageId);
      case SUBJECT -> candidate.parent == null && hasSubject.test(candidate.fields);
    };
  }

  /** Returns whether an instance has another value where the selector looks. */
  private boolean isOfAnother(Candidate candidate) {
    return !isNamed(candidate)
        && switch (erasure.kind()) {
          case LABEL -> Labels.of(candidate.fields).values().containsKey(erasure.name());
          case BUSINESS_KEY -> candidate.workflow.equals(erasure.name()) && candidate.key() != null;
          case SUBJECT -> candidate.fields.text(Field.SUBJECT) != null;
          case MESSAGE -> false;
        };
  }

  private void select(Candidate candidate, InstanceRecord record) {
    if (selection.isFull()) {
      return;
    }
    selection.chain.add(new ErasureTarget(ErasureTarget.Kind.INSTANCE, candidate.id));
    String key = candidate.part ? null : candidate.key();
    if (key != null) {
      selection.keys.add(List.of(candidate.workflow, key));
    }
    candidate.restartOf().ifPresent(selection.repeated::add);
    record.tasks().forEach(this::follow);
  }

  private void follow(InstanceRecord.TaskRecord task) {
    byte[] json = task.result();
    if (json == null || !(task.type().equals(DETACHED) || task.type().equals(MESSAGE_SEND))) {
      return;
    }
    Value result = Json.trusted(json);
    if (result instanceof Value.Fields(var fields)
        && fields.get("message_id") instanceof Value.Text(String id)) {
      selection.sent.add(id);
      // The history keeps the instances of a message for longer than the journal keeps the message.
      if (fields.get("instances") instanceof Value.Items(var all)) {
        all.forEach(each -> instanceId(each).ifPresent(started -> selection.addRun(started, id)));
      }
    } else {
      instanceId(result).ifPresent(selection.detached::add);
    }
  }

  /** A plugin can have a task type with the same name, and a repair can supply any result. */
  private static Optional<UUID> instanceId(Value value) {
    try {
      return value instanceof Value.Text(String id)
          ? Optional.of(UUID.fromString(id))
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
