package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.cause.Cause;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.RestartEffects;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Starts a new instance with a changed input, for a dead letter or an instance that was undone or
 * cancelled. Used for one request; its methods block.
 *
 * <p>Each step follows from the state of the old instance, and the start has an id that follows
 * from that instance. So any node can continue a repeated request, and nothing happens twice.
 */
final class InstanceRestarts {

  /** How long a request waits for undo tasks. */
  private static final Duration UNDO_WAIT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(50);

  private static final String NOT_STARTED = "the new instance has not started";

  private final Instances instances;
  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final byte[] input;
  private final boolean keepsDetached;
  private final boolean resendsSignals;
  private final Client client;
  private final Consumer<String> warnings;

  /**
   * The wishes of the operator.
   *
   * @param input the whole input, a JSON object
   * @param keepsDetached whether detached instances may stay although they depend on changed input
   * @param resendsSignals whether the new instance takes repeated signals whose effects stand
   */
  record Order(byte[] input, boolean keepsDetached, boolean resendsSignals) {}

  /**
   * Creates the restart.
   *
   * @param warnings is told which effects can happen twice
   */
  InstanceRestarts(
      Instances instances,
      PartitionGateway gateway,
      InstanceQueries queries,
      Order order,
      Client client,
      Consumer<String> warnings) {
    this.instances = instances;
    this.gateway = gateway;
    this.queries = queries;
    this.input = order.input();
    this.keepsDetached = order.keepsDetached();
    this.resendsSignals = order.resendsSignals();
    this.client = client;
    this.warnings = warnings;
  }

  /** Starts the new instance without undoing anything. A dead letter is discarded. */
  Changed<InstanceRecord> atOnce(UUID id) throws IOException {
    return gateway.confirmed(() -> atOnce(instances.outermost(id, "restart")));
  }

  private Changed<InstanceRecord> atOnce(InstanceRecord ended) throws IOException {
    if (isUndoneOrCancelled(ended)) {
      return start(ended, ended);
    }
    DeadLetter failed = deadLetter(ended);
    // In this order, a refused start leaves the dead letter. A repeated request starts nothing.
    Changed<InstanceRecord> started = start(failed.forNewStart, ended);
    try {
      gateway.submit(failed.partition, new Command.DiscardDeadLetter(ended.id()));
    } catch (RefusedException e) {
      // An error would hide the new instance.
      warnings.accept(
          "instance %s may not have been discarded, and can run beside the new one; check it: %s"
              .formatted(ended.id(), e.getMessage()));
    }
    return new Changed<>(started.value(), gateway.position());
  }

  /** Undoes the effects of a dead letter, and starts the new instance if that succeeds in time. */
  Changed<InstanceRecord> afterUndo(UUID id) throws IOException {
    // This node must not take the failure before an undo for the result of that undo.
    RefusedException.ifPresent(gateway.catchUp().join().orElse(null));
    gateway.confirmed(() -> beginUndo(instances.outermost(id, "restart")));
    InstanceRecord ended = awaitEnd(id);
    requireUndone(ended);
    try {
      return start(ended, ended);
    } catch (RefusedException e) {
      throw e.problem().outcomeUnknown() || isReused(e)
          ? e
          : explained(e, "instance " + id + " is undone, but " + NOT_STARTED);
    }
  }

  /**
   * Returns the effects that the restart would have, and changes nothing.
   *
   * @throws RefusedException if the restart would be refused
   */
  List<MoveEffect> preview(UUID id, boolean undo) throws IOException {
    return gateway.confirmed(() -> preview(instances.outermost(id, "restart"), undo));
  }

  private List<MoveEffect> preview(InstanceRecord ended, boolean undo) throws IOException {
    boolean isUndone = isUndoneOrCancelled(ended);
    InstanceRecord source = isUndone ? ended : deadLetter(ended).forNewStart;
    RestartEffects effects = confirmedEffects(source, ended);
    Instances.requireFirst(send(source, Instances.TRIAL), ended, "cannot start again");
    if (undo && isUndone) {
      requireUndone(ended);
    } else if (undo) {
      requireUndoable(
          ended,
          effects,
          instances.previewOfDeadLetter(ended.id(), new Retry.UndoOnly(), false, client));
    }
    return effects.list(undo, resendsSignals);
  }

  private static void requireUndoable(
      InstanceRecord failed, RestartEffects effects, List<MoveEffect> undoing) {
    String why = effects.obstacleToUndo(undoing).orElse(null);
    if (why != null) {
      throw Instances.refused(
          failed,
          "would not start again, because %s. The real command undoes the other effects, and is then refused; undo these by hand, and skip their undo tasks"
              .formatted(why));
    }
  }

  private InstanceRecord beginUndo(InstanceRecord instance) {
    if (instance.status() == Status.COMPENSATING || isUndoneOrCancelled(instance)) {
      return instance;
    }
    DeadLetter failed = deadLetter(instance);
    var _ = confirmedEffects(failed.forNewStart, instance);
    Instances.requireFirst(send(failed.forNewStart, Instances.TRIAL), instance, "was not undone");
    try {
      gateway.submit(
          failed.partition,
          new Command.RetryInstance(instance.id(), client.requester(), new Retry.UndoOnly()));
    } catch (RefusedException e) {
      throw explained(e, NOT_STARTED);
    }
    return instance;
  }

  private InstanceRecord awaitEnd(UUID id) throws IOException {
    long began = System.nanoTime();
    InstanceRecord instance = instances.find(id);
    while (instance.completedAt() == 0 && System.nanoTime() - began < UNDO_WAIT.toNanos()) {
      LockSupport.parkNanos(POLL.toNanos());
      instance = instances.find(id);
    }
    return instance;
  }

  private void requireUndone(InstanceRecord instance) {
    if (instance.completedAt() == 0) {
      throw new RefusedException(
          ProblemCode.UNDO_UNFINISHED.problem(
              "instance %1$s is still undoing its effects, and %2$s; repeat this request to start it. 'distric instance why %1$s' shows the progress"
                  .formatted(instance.id(), NOT_STARTED)));
    }
    StandingEffects effects = StandingEffects.of(InstanceRoutes.visibleTo(client, instance));
    if (effects == null) {
      throw Instances.refused(
          instance,
          "began before an upgrade, and has no record of its effects, so %s; check them, and restart it without 'undo'"
              .formatted(NOT_STARTED));
    }
    if (!isUndoneOrCancelled(instance)) {
      throw Instances.refused(
          instance,
          "was not undone, so %s; these effects stand: %s. Remove the cause and repeat this request, or undo them by hand and skip their undo tasks"
              .formatted(NOT_STARTED, RestartEffects.named(effects)));
    }
    if (effects.undoable()) {
      throw Instances.refused(
          instance,
          "cannot be undone any more, so %s; these effects stand: %s. Undo them by hand, and restart it without 'undo'"
              .formatted(NOT_STARTED, RestartEffects.named(effects)));
    }
  }

  private static boolean isUndoneOrCancelled(InstanceRecord instance) {
    return instance.status() == Status.COMPENSATED || instance.status() == Status.CANCELLED;
  }

  private record DeadLetter(int partition, InstanceRecord forNewStart) {}

  private DeadLetter deadLetter(InstanceRecord ended) {
    OptionalInt partition = queries.deadLetterPartition(ended.id());
    Optional<InstanceRecord> failed = queries.forNewStart(ended.id());
    if (partition.isEmpty() || failed.isEmpty()) {
      throw Instances.refused(
          ended,
          "cannot start again, because it is no dead letter, and was not cancelled or compensated");
    }
    return new DeadLetter(partition.getAsInt(), failed.get());
  }

  /**
   * Starts the new instance.
   *
   * @param source has the fields that a new start needs
   * @param shown the same instance as users see it
   */
  private Changed<InstanceRecord> start(InstanceRecord source, InstanceRecord shown)
      throws IOException {
    RestartEffects effects = confirmedEffects(source, shown);
    Changed<InstanceRecord> started = instances.started(send(source, TaggedFields.NONE));
    if (!started.value().messageId().equals(Instances.retryId(source))) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "instance %s was not started again, because instance %s with its business key is open"
                  .formatted(source.id(), started.value().id())));
    }
    boolean resends = started.value().fields().text(Field.RESEND_SIGNALS) != null;
    if (resendsSignals && !resends) {
      throw Instances.refused(
          shown,
          "was already started again without --resend-signals; cancel instance %s, and restart that one"
              .formatted(started.value().id()));
    }
    effects.warnings(resends).forEach(warnings);
    return started;
  }

  /** Returns the effects of the new start, or refuses it because it lacks a confirmation. */
  private RestartEffects confirmedEffects(InstanceRecord source, InstanceRecord shown) {
    RestartEffects effects = instances.effectsOfNewStart(source, shown, input, client);
    String outdated = effects.outdated().orElse(null);
    if (outdated != null && !keepsDetached) {
      throw Instances.refused(
          shown,
          "cannot start again without a confirmation, because these detached instances depend on the changed input, but stay as they are: %s. Add --keep-detached (\"keep_detached\": true), and correct or cancel them yourself"
              .formatted(outdated));
    }
    return effects;
  }

  private Receipt send(InstanceRecord ended, TaggedFields more) {
    TaggedFields fields = more.with(Field.RESEND_SIGNALS, resendsSignals ? "" : null);
    try {
      return instances.startAgain(
          ended, input, fields.withBytes(Field.EARLIER_INPUT, ended.input()), client);
    } catch (RefusedException e) {
      throw e.problem().code().equals(ProblemCode.KEY_REUSED.code())
          ? new RefusedException(
              ProblemCode.NOT_POSSIBLE
                  .problem(
                      "instance %s was already started again with another input; see 'distric instance list --message %s'"
                          .formatted(ended.id(), Instances.retryId(ended)))
                  .because(Cause.RESTARTED_WITH_OTHER_INPUT))
          : e;
    }
  }

  private static boolean isReused(RefusedException refused) {
    return refused.problem().cause() == Cause.RESTARTED_WITH_OTHER_INPUT;
  }

  private static RefusedException explained(RefusedException refused, String state) {
    Problem problem = refused.problem();
    return new RefusedException(
        new Problem(
            problem.status(),
            problem.code(),
            problem.title(),
            state + ": " + problem.detail(),
            problem.pointer(),
            problem.retryAfterSeconds(),
            problem.outcomeUnknown(),
            problem.diagnostics(),
            problem.cause()));
  }
}
