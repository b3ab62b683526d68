package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.InstanceQueries;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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

  /** Maximum number of effects that a message names. */
  private static final int NAMED_MAX = 10;

  private static final String NOT_STARTED = "the new instance has not started";

  private static final String REUSED = "was already started again with another input";

  private final Instances instances;
  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final byte[] input;
  private final Client client;
  private final Consumer<String> warnings;

  /**
   * Creates the restart.
   *
   * @param input the whole input, a JSON object
   * @param warnings is told which effects can happen twice
   */
  InstanceRestarts(
      Instances instances,
      PartitionGateway gateway,
      InstanceQueries queries,
      byte[] input,
      Client client,
      Consumer<String> warnings) {
    this.instances = instances;
    this.gateway = gateway;
    this.queries = queries;
    this.input = input;
    this.client = client;
    this.warnings = warnings;
  }

  /** Starts the new instance without undoing anything. A dead letter is discarded. */
  Changed<InstanceRecord> atOnce(UUID id) throws IOException {
    return gateway.confirmed(() -> atOnce(instances.outermost(id, "restart")));
  }

  private Changed<InstanceRecord> atOnce(InstanceRecord ended) throws IOException {
    if (!queries.supports(EngineFeature.REPAIRS)) {
      throw Instances.refused(
          ended, "cannot start with a changed input before 'distric cluster finish-upgrade'");
    }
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

  private InstanceRecord beginUndo(InstanceRecord instance) {
    if (!queries.supports(EngineFeature.RESTARTS_AFTER_UNDO)) {
      throw Instances.refused(instance, "cannot be undone before 'distric cluster finish-upgrade'");
    }
    if (instance.status() == Status.COMPENSATING || isUndoneOrCancelled(instance)) {
      return instance;
    }
    DeadLetter failed = deadLetter(instance);
    Receipt trial = send(failed.forNewStart, TaggedFields.NONE.with(Field.TRIAL_START, ""));
    if (!trial.instances().isEmpty()) {
      throw Instances.refused(
          instance,
          "was not undone, because instance %s has already taken its place, or is open with its business key"
              .formatted(trial.instances().getFirst()));
    }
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
              .formatted(NOT_STARTED, named(effects)));
    }
    if (effects.undoable()) {
      throw Instances.refused(
          instance,
          "cannot be undone any more, so %s; these effects stand: %s. Undo them by hand, and restart it without 'undo'"
              .formatted(NOT_STARTED, named(effects)));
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
    Changed<InstanceRecord> started = instances.started(send(source, TaggedFields.NONE));
    if (!started.value().messageId().equals(Instances.retryId(source))) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "instance %s was not started again, because instance %s with its business key is open"
                  .formatted(source.id(), started.value().id())));
    }
    warningOfEffects(shown, client).ifPresent(warnings);
    return started;
  }

  private Receipt send(InstanceRecord ended, TaggedFields more) {
    try {
      return instances.startAgain(
          ended, input, more.withBytes(Field.EARLIER_INPUT, ended.input()), client);
    } catch (RefusedException e) {
      throw e.problem().code().equals(ProblemCode.KEY_REUSED.code())
          ? new RefusedException(
              ProblemCode.NOT_POSSIBLE.problem(
                  "instance %s %s; see 'distric instance list --message %s'"
                      .formatted(ended.id(), REUSED, Instances.retryId(ended))))
          : e;
    }
  }

  private static boolean isReused(RefusedException refused) {
    return refused.problem().detail().contains(REUSED);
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
            problem.diagnostics()));
  }

  /** Returns the warning for an instance that has started again, if it can have left effects. */
  static Optional<String> warningOfEffects(InstanceRecord ended, Client client) {
    String again = "all tasks run again with new idempotency keys";
    StandingEffects effects = StandingEffects.of(InstanceRoutes.visibleTo(client, ended));
    if (effects != null) {
      return effects.listed().isEmpty() && effects.more() == 0
          ? Optional.empty()
          : Optional.of(
              "%s, and these effects of instance %s were not undone: %s"
                  .formatted(again, ended.id(), named(effects)));
    }
    List<String> started =
        ended.tasks().stream()
            .filter(task -> task.startedAt() != 0)
            .map(InstanceRecord.TaskRecord::step)
            .toList();
    return ended.status() == Status.COMPENSATED || started.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "a restart undoes nothing, and %s; check whether these steps of instance %s have left effects: %s"
                .formatted(again, ended.id(), String.join(", ", started)));
  }

  private static String named(StandingEffects effects) {
    String names =
        effects.listed().stream()
            .limit(NAMED_MAX)
            .map(InstanceRestarts::named)
            .collect(Collectors.joining(", "));
    long more = effects.more() + Math.max(0, effects.listed().size() - NAMED_MAX);
    if (names.isEmpty()) {
      return more + " without details";
    }
    return more == 0 ? names : names + " and " + more + " more";
  }

  private static String named(StandingEffects.Listed effect) {
    if (!effect.undoError().isEmpty()) {
      return "%s (its undo '%s' has failed: %s)"
          .formatted(effect.step(), effect.undo(), effect.undoError());
    }
    return effect.certain() ? effect.step() : effect.step() + " (possible)";
  }
}
