package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.Acceptance;
import io.distric.verticle.repair.OldRestarts;
import io.distric.verticle.repair.RepairAction;
import io.distric.verticle.repair.RepairWarnings;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.outcome.MovePreview;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions of operators. Each begins with its dry run, and is refused if that has effects
 * which the sender has not accepted. Thread-safe; its methods block.
 *
 * @param workflows returns the latest version of a workflow
 * @param isUpgraded tells whether all nodes have this release for good
 */
public record InstanceRepairs(
    Instances instances,
    PartitionGateway gateway,
    InstanceQueries queries,
    Function<String, WorkflowMoves.Target> workflows,
    RepairWarnings lacks,
    BooleanSupplier isUpgraded) {

  /**
   * The result of an action.
   *
   * @param changed the instance, or the new one that has taken its place
   * @param effects those of the dry run immediately before
   * @param alreadyStarted whether an earlier request has started the new instance
   */
  public record Done(
      Changed<InstanceRecord> changed, List<MoveEffect> effects, boolean alreadyStarted) {}

  private record Addressed(int partition, Command command) {}

  /**
   * Returns the effects that an action would have, and changes nothing.
   *
   * @throws RefusedException if the action would be refused although its effects are accepted
   */
  public List<MoveEffect> preview(UUID id, RepairAction action, Client client) throws IOException {
    return gateway.confirmed(() -> previewLocally(id, action, client));
  }

  /** Does the same as {@link #preview} without asking a leader if the action seems impossible. */
  List<MoveEffect> previewLocally(UUID id, RepairAction action, Client client) throws IOException {
    InstanceRestarts restart = restart(id, action, client, _ -> {});
    if (restart != null) {
      return restart.preview(id);
    }
    Addressed tried = command(id, action, true, client);
    MovePreview preview =
        queries.previewRepair(tried.partition, tried.command, gateway.clock().millis());
    RefusedException.ifPresent(WorkflowMoves.problem(preview.outcome()).orElse(null));
    List<MoveEffect> effects = new ArrayList<>();
    if (action instanceof RepairAction.Continue(Retry.Repair repair)) {
      lacks.ofRepair(instances.local(id), repair).ifPresent(effects::add);
    }
    effects.addAll(preview.effects());
    if (!isUpgraded.getAsBoolean()) {
      effects.replaceAll(InstanceRepairs::beforeUpgrade);
    }
    return client.scope().workflows().isLimited()
        ? effects.stream().map(InstanceRepairs::withoutChild).distinct().toList()
        : effects;
  }

  /** Until the upgrade is finished, a client can get its answer from a node of either release. */
  private static MoveEffect beforeUpgrade(MoveEffect it) {
    Kind kind =
        switch (it.kind()) {
          case ABANDON -> Kind.REMAIN;
          case RESEND -> Kind.REPEAT;
          case RESET -> Kind.FORGET;
          default -> it.kind();
        };
    return new MoveEffect(
        kind, it.step(), it.detail(), it.from(), it.to(), it.subject(), it.certain());
  }

  /** A key that is limited to some workflows may not read the effects of child workflows. */
  private static MoveEffect withoutChild(MoveEffect effect) {
    String outer = StandingEffects.outsideChildren(effect.step());
    boolean stands =
        effect.kind() == Kind.COMPENSATE
            || effect.kind() == Kind.TROUBLE
            || effect.certain() != null;
    return stands && !outer.equals(effect.step())
        ? new MoveEffect(effect.kind(), outer, "inside this step")
        : effect;
  }

  /**
   * Lets the next dry runs see all acknowledged changes.
   *
   * @return says for an instance why this node can have an old state of it. A closed instance
   *     depends on all partitions
   */
  public Function<UUID, Optional<Problem>> catchUp() {
    List<Optional<Problem>> problems =
        IntStream.range(0, gateway.partitions()).mapToObj(gateway::confirm).toList().stream()
            .map(CompletableFuture::join)
            .toList();
    Optional<Problem> first = problems.stream().flatMap(Optional::stream).findFirst();
    return id -> {
      if (first.isEmpty()) {
        return first;
      }
      OptionalInt open = queries.partition(id);
      OptionalInt partition = open.isPresent() ? open : queries.deadLetterPartition(id);
      return partition.isPresent() ? problems.get(partition.getAsInt()) : first;
    };
  }

  /** Refuses a second new start that the engine would not notice any more. */
  void requireNoOldRestart(UUID id, RepairAction action) throws IOException {
    Optional<InstanceRecord> ended = queries.find(id);
    boolean starts =
        action instanceof RepairAction.Restart
            || action instanceof RepairAction.Continue(Retry.Continue _);
    UUID successor =
        starts
            ? new OldRestarts(queries, id)
                .of(ended.stream().toList(), gateway.clock().millis())
                .get(id)
            : null;
    if (successor != null) {
      throw Instances.refused(
          ended.orElseThrow(),
          "cannot start again, because instance %s has already taken its place; restart that one"
              .formatted(successor));
    }
  }

  /**
   * Runs an action. Call it only if {@link #catchUp} has no problem for the instance.
   *
   * @param warnings gets a warning for each part of the action that fails
   */
  public Done apply(
      UUID id, RepairAction action, Acceptance accepted, Client client, Consumer<String> warnings)
      throws IOException {
    InstanceRestarts restart =
        gateway
            .confirmed(() -> Optional.ofNullable(restart(id, action, client, warnings)))
            .orElse(null);
    if (restart != null) {
      return restart.run(id, effects -> require(id, effects, accepted));
    }
    return gateway.confirmed(
        () -> {
          List<MoveEffect> effects = previewLocally(id, action, client);
          require(id, effects, accepted);
          if (action instanceof RepairAction.Cancel(String reason, boolean now)) {
            return new Done(instances.cancel(id, reason, now, client), effects, false);
          }
          Addressed sent = command(id, action, hasDoubts(effects), client);
          return new Done(instances.submit(sent.partition, sent.command, id), effects, false);
        });
  }

  /** Returns why an action with some effects is refused, if it is. */
  public Optional<Problem> refusal(UUID id, List<MoveEffect> effects, Acceptance accepted) {
    return accepted.refusal(id, effects, isUpgraded.getAsBoolean());
  }

  private void require(UUID id, List<MoveEffect> effects, Acceptance accepted) {
    RefusedException.ifPresent(refusal(id, effects, accepted));
  }

  /** Returns whether the engine needs a confirmation for a command with these effects. */
  static boolean hasDoubts(List<MoveEffect> effects) {
    return effects.stream().anyMatch(it -> it.kind() == Kind.DOUBT);
  }

  /** Returns the new start that an action means, or null if it keeps the instance. */
  private @Nullable InstanceRestarts restart(
      UUID id, RepairAction action, Client client, Consumer<String> warnings) throws IOException {
    if (action instanceof RepairAction.Restart restart) {
      return new InstanceRestarts(this, restart, client, warnings);
    }
    return action instanceof RepairAction.Continue(Retry.Continue _)
            && isUndone(instances.local(id))
        ? new InstanceRestarts(this, null, client, warnings)
        : null;
  }

  static boolean isUndone(InstanceRecord instance) {
    return instance.status() == Status.COMPENSATED || instance.status() == Status.CANCELLED;
  }

  /**
   * Returns the command of an action that keeps the instance.
   *
   * @param confirmed whether the engine accepts the doubts about effects without a record
   */
  private Addressed command(UUID id, RepairAction action, boolean confirmed, Client client)
      throws IOException {
    Requester sender = client.requester();
    return switch (action) {
      case RepairAction.Cancel(String reason, boolean now) ->
          new Addressed(open(id), new Command.CancelInstance(id, reason, now, sender));
      case RepairAction.Continue(Retry way) ->
          new Addressed(failed(id, way), new Command.RetryInstance(id, sender, way, confirmed));
      case RepairAction.Discard _ ->
          new Addressed(
              queries
                  .deadLetterPartition(id)
                  .orElseThrow(() -> new RefusedException(DeadLetters.missing(id))),
              new Command.DiscardDeadLetter(id));
      case RepairAction.Move move -> move(instances.local(id), move, confirmed, sender);
      case RepairAction.Restart _ -> throw new IllegalArgumentException("a restart has no command");
    };
  }

  private int open(UUID id) throws IOException {
    InstanceRecord instance = instances.local(id);
    OptionalInt partition = queries.partition(id);
    if (instance.completedAt() != 0 || partition.isEmpty()) {
      throw Instances.ended(instances.local(id));
    }
    return partition.getAsInt();
  }

  /** Returns the partition of a dead letter. */
  private int failed(UUID id, Retry way) throws IOException {
    boolean retries = way instanceof Retry.Continue || way instanceof Retry.From;
    InstanceRecord failed = instances.outermost(id, retries ? "retry" : "repair");
    return queries
        .deadLetterPartition(id)
        .orElseThrow(() -> Instances.refused(failed, whyNoDeadLetter(failed, retries)));
  }

  private static String whyNoDeadLetter(InstanceRecord instance, boolean retries) {
    if (retries && isUndone(instance)) {
      return "can only be retried from its beginning; leave out 'from'";
    }
    return "cannot be %s, because it is not in the list of dead letters%s"
        .formatted(
            retries ? "retried" : "repaired",
            instance.status() == Status.COMPLETED ? "; restart it instead" : "");
  }

  private Addressed move(
      InstanceRecord instance, RepairAction.Move move, boolean confirmed, Requester sender) {
    UUID id = instance.id();
    WorkflowMoves.Target target =
        workflows.apply(instance.workflow()).at(instance.workflow(), move.to());
    OptionalInt partition =
        instance.completedAt() == 0 ? queries.partition(id) : queries.deadLetterPartition(id);
    if (partition.isEmpty()) {
      throw Instances.refused(
          instance, "cannot be moved, because it is neither open nor in the list of dead letters");
    }
    return new Addressed(
        partition.getAsInt(), target.command(id, move.options(), confirmed, sender));
  }
}
