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
import io.distric.verticle.instances.InstanceRepairs.Done;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.RepairAction;
import io.distric.verticle.repair.RestartEffects;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a new instance for a dead letter, or for an instance that has ended otherwise. Used for
 * one request; its methods block.
 *
 * <p>Each step follows from the state of the old instance, and the start has an id that follows
 * from that instance. So any node can continue a repeated request, and nothing happens twice.
 */
final class InstanceRestarts {

  /** How long a request waits for undo tasks. */
  private static final Duration UNDO_WAIT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(50);

  private static final String NOT_STARTED = "the new instance has not started";

  private final InstanceRepairs repairs;
  private final Instances instances;
  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final RepairAction.@Nullable Restart order;
  private final boolean undo;
  private final boolean resendsSignals;
  private final Client client;
  private final Consumer<String> warnings;

  /**
   * Creates the restart.
   *
   * @param order null for a retry, which needs no right to start the workflow
   * @param warnings gets a warning if the dead letter stays
   */
  InstanceRestarts(
      InstanceRepairs repairs,
      RepairAction.@Nullable Restart order,
      Client client,
      Consumer<String> warnings) {
    this.repairs = repairs;
    this.instances = repairs.instances();
    this.gateway = repairs.gateway();
    this.queries = repairs.queries();
    this.order = order;
    this.undo = order != null && order.undo();
    this.resendsSignals = order != null && order.resendsSignals();
    this.client = client;
    this.warnings = warnings;
  }

  /**
   * Starts the new instance.
   *
   * @param check gets the effects before anything changes, and can refuse them
   */
  Done run(UUID id, Consumer<List<MoveEffect>> check) throws IOException {
    return undo ? afterUndo(id, check) : gateway.confirmed(() -> atOnce(ended(id), check));
  }

  private InstanceRecord ended(UUID id) throws IOException {
    return instances.outermost(id, order == null ? "retry" : "restart");
  }

  /** Starts the new instance without undoing anything. A dead letter is discarded. */
  private Done atOnce(InstanceRecord ended, Consumer<List<MoveEffect>> check) throws IOException {
    if (isClosed(ended)
        || (queries.deadLetterPartition(ended.id()).isEmpty() && isReplaced(ended))) {
      return start(ended, ended, check);
    }
    DeadLetter failed = deadLetter(ended);
    // In this order, a refused start leaves the dead letter. A repeated request starts nothing.
    Done started = start(failed.forNewStart, ended, check);
    try {
      gateway.submit(failed.partition, new Command.DiscardDeadLetter(ended.id()));
    } catch (RefusedException e) {
      // An error would hide the new instance.
      warnings.accept(
          "instance %s may not have been discarded, and can run beside the new one; check it: %s"
              .formatted(ended.id(), e.getMessage()));
    }
    Changed<InstanceRecord> changed = new Changed<>(started.changed().value(), gateway.position());
    return new Done(changed, started.effects(), started.alreadyStarted());
  }

  private boolean isReplaced(InstanceRecord ended) {
    return queries.restartOf(ended.id()).isPresent();
  }

  /** Undoes the effects of a dead letter, and starts the new instance if that succeeds in time. */
  private Done afterUndo(UUID id, Consumer<List<MoveEffect>> check) throws IOException {
    // This node must not take the failure before an undo for the result of that undo.
    RefusedException.ifPresent(gateway.catchUp().join().orElse(null));
    gateway.confirmed(() -> beginUndo(ended(id), check));
    InstanceRecord ended = awaitEnd(id);
    requireUndone(ended);
    try {
      return start(ended, ended, check);
    } catch (RefusedException e) {
      throw e.problem().outcomeUnknown() || isReused(e) || ended.status() == Status.COMPLETED
          ? e
          : explained(e, "instance " + id + " is undone, but " + NOT_STARTED);
    }
  }

  /**
   * Returns the effects that the restart would have, and changes nothing.
   *
   * @throws RefusedException if the restart would be refused
   */
  List<MoveEffect> preview(UUID id) throws IOException {
    InstanceRecord ended = ended(id);
    InstanceRecord source = isClosed(ended) ? ended : deadLetter(ended).forNewStart;
    RestartEffects effects = effects(source, ended);
    Instances.requireFirst(send(source, Instances.TRIAL), ended, "cannot start again");
    if (undo && isClosed(ended)) {
      requireUndone(ended);
    } else if (undo) {
      RepairAction undoing = new RepairAction.Continue(new Retry.UndoOnly());
      requireUndoable(ended, effects, repairs.previewLocally(id, undoing, client));
    }
    return list(effects, ended);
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

  private InstanceRecord beginUndo(InstanceRecord instance, Consumer<List<MoveEffect>> check) {
    if (instance.status() == Status.COMPENSATING || isClosed(instance)) {
      return instance;
    }
    DeadLetter failed = deadLetter(instance);
    check.accept(list(effects(failed.forNewStart, instance), instance));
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
    if (!isClosed(instance)) {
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

  private static boolean isClosed(InstanceRecord instance) {
    return instance.status() == Status.COMPLETED || InstanceRepairs.isUndone(instance);
  }

  private record DeadLetter(int partition, InstanceRecord forNewStart) {}

  private DeadLetter deadLetter(InstanceRecord ended) {
    OptionalInt partition = queries.deadLetterPartition(ended.id());
    Optional<InstanceRecord> failed = queries.forNewStart(ended.id());
    if (partition.isEmpty() || failed.isEmpty()) {
      String why =
          queries
              .restartOf(ended.id())
              .map(it -> "instance " + it + " has already taken its place")
              .orElse(ended.completedAt() == 0 ? "it is open" : "it is no dead letter any more");
      throw Instances.refused(ended, "cannot start again, because " + why);
    }
    return new DeadLetter(partition.getAsInt(), failed.get());
  }

  /**
   * Starts the new instance.
   *
   * @param source has the fields that a new start needs
   * @param shown the same instance as users see it
   */
  private Done start(InstanceRecord source, InstanceRecord shown, Consumer<List<MoveEffect>> check)
      throws IOException {
    // A repeated request starts nothing, and so has no effects.
    List<MoveEffect> effects = isReplaced(shown) ? List.of() : list(effects(source, shown), shown);
    check.accept(effects);
    Receipt receipt = send(source, TaggedFields.NONE);
    Changed<InstanceRecord> started = instances.started(receipt);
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
    return new Done(started, effects, receipt.duplicate());
  }

  private RestartEffects effects(InstanceRecord source, InstanceRecord shown) {
    return instances.effectsOfNewStart(source, shown, input(source), client);
  }

  private List<MoveEffect> list(RestartEffects effects, InstanceRecord shown) {
    List<MoveEffect> all = new ArrayList<>();
    if (repairs.isUpgraded().getAsBoolean()) {
      all.addAll(instances.losses(shown).reusedKeys(undo));
    }
    all.addAll(effects.list(undo, resendsSignals));
    return all;
  }

  /** A retry could repeat any other instance with its input, and needs no right to start it. */
  private boolean isNewStart(InstanceRecord ended) {
    return order != null && (order.input() != null || ended.status() == Status.COMPLETED);
  }

  private byte[] input(InstanceRecord ended) {
    String given = order == null ? null : order.input();
    return given == null ? ended.input() : given.getBytes(StandardCharsets.UTF_8);
  }

  private Receipt send(InstanceRecord ended, TaggedFields more) {
    TaggedFields fields = more.with(Field.RESEND_SIGNALS, resendsSignals ? "" : null);
    try {
      return instances.startAgain(
          ended,
          input(ended),
          isNewStart(ended) ? fields.withBytes(Field.EARLIER_INPUT, ended.input()) : fields,
          client);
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
