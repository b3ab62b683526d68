package io.distric.verticle.bulk;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.access.Sha256;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.workflow.state.instance.InstanceIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, lists and stops bulk actions. The {@link BulkRunner} runs them. Thread-safe. */
final class BulkActions {
  /** Maximum number of actions that run at once, without those that only wait for undos. */
  private static final int RUNNING_MAX = 10;

  private static final int ID_LENGTH = 16;

  private final PartitionGateway gateway;
  private final ClusterTable table;
  private final BulkCommands commands;
  private final BulkFilterCheck filters;
  private final LongSupplier engineTime;
  private final InstantSource clock = InstantSource.system();

  /**
   * An action and its progress.
   *
   * @param stoppedBy the client that has asked to stop it, or null
   */
  record Action(BulkOrder order, BulkProgress progress, @Nullable String stoppedBy) {
    static Action of(BulkOrder order, SortedMap<String, byte[]> values) {
      byte[] stop = values.get(order.stopKey());
      return new Action(
          order,
          order.progress(values),
          stop == null ? null : new String(stop, StandardCharsets.UTF_8));
    }

    boolean runs() {
      return progress.state() == BulkState.RUNNING;
    }
  }

  /**
   * Creates the service.
   *
   * @param engineTime returns the latest time of all partitions, which the ids of instances contain
   */
  BulkActions(
      PartitionGateway gateway,
      ClusterTable table,
      BulkCommands commands,
      BulkFilterCheck filters,
      LongSupplier engineTime) {
    this.gateway = gateway;
    this.table = table;
    this.commands = commands;
    this.filters = filters;
    this.engineTime = engineTime;
  }

  /** Returns the actions that a client may see, the newest first. */
  List<Action> list(Client client) {
    return all().stream().filter(it -> it.order.sender().isVisibleTo(client)).toList();
  }

  private List<Action> all() {
    SortedMap<String, byte[]> values = table.values();
    return BulkOrder.all(values).stream().map(order -> Action.of(order, values)).toList();
  }

  /** Returns an action. One that the client may not see counts as missing. */
  Action find(String id, Client client) throws IOException {
    return gateway.confirmed(
        () ->
            BulkOrder.find(table.values(), id)
                .filter(order -> order.sender().isVisibleTo(client))
                .map(order -> Action.of(order, table.values()))
                .orElseThrow(
                    () ->
                        new RefusedException(
                            ProblemCode.BULK_ACTION_NOT_FOUND.problem(
                                "there is no bulk action with the id " + id))));
  }

  /**
   * Stores a new action.
   *
   * @param body the JSON of the request
   * @param key a repeated request with this key gets the first action; null: none
   * @param allowed the workflows that the sender may use
   */
  Changed<Action> start(
      BulkRequest request,
      String body,
      BulkSender sender,
      @Nullable String key,
      NamePatterns allowed)
      throws IOException {
    RefusedException.ifPresent(gateway.catchUp().join());
    if (!isUpgraded()
        && (request.selectsClosed() || request.operation() instanceof BulkOperation.Restart)) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "a bulk action cannot start instances again until the upgrade is finished; run"
                  + " 'distric cluster finish-upgrade', or restart them one by one"));
    }
    if (!isUpgraded() && request.filter().end().reason() != null) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "a bulk action cannot have the filter 'end_reason' until the upgrade is finished; run"
                  + " 'distric cluster finish-upgrade', or use 'error_code' or 'failed_step'"));
    }
    String unique =
        sender.name() + '\n' + sender.workflows() + '\n' + (key == null ? UUID.randomUUID() : key);
    String id = Sha256.hex(unique).substring(0, ID_LENGTH);
    Optional<BulkOrder> earlier = BulkOrder.find(table.values(), id);
    if (earlier.isPresent()) {
      return repeated(earlier.get(), request, body);
    }
    requireRoom();
    BulkOrder order = order(id, request, body, sender, allowed);
    // The log entry wakes the runner, which can end the action before this request is answered.
    Action started = Action.of(order, table.values());
    String position =
        gateway.submit(
            ClusterTable.PARTITION, new Command.SetValue(order.key(), order.toBytes(), null));
    return new Changed<>(started, position);
  }

  private BulkOrder order(
      String id, BulkRequest request, String body, BulkSender sender, NamePatterns allowed)
      throws IOException {
    String confirms = request.confirms();
    Action trial = confirms == null ? null : dryRun(confirms, sender);
    UUID before =
        trial == null ? InstanceIds.lowestAt(engineTime.getAsLong() + 1) : trial.order.before();
    filters.check(request, allowed, before);
    String stored = filters.bodyToStore(request, body, allowed, before);
    if (trial == null) {
      String versions = commands.versions(request.operation());
      return new BulkOrder(id, stored, sender, clock.millis(), before, versions, BulkLimit.NONE);
    }
    BulkRequest tried = BulkBody.parse(trial.order.body());
    if (!tried.operation().word().equals(request.operation().word())
        || !tried.filterJson().equals(BulkBody.parse(stored).filterJson())) {
      throw RefusedException.badParameter(
          "dry run %s has another action or filter; confirm a new one".formatted(confirms),
          BulkBody.CONFIRMS);
    }
    BulkLimit limit = BulkLimit.of(trial.progress);
    return new BulkOrder(id, stored, sender, clock.millis(), before, trial.order.versions(), limit);
  }

  private Action dryRun(String id, BulkSender sender) {
    return BulkOrder.find(table.values(), id)
        .filter(order -> order.sender().name().equals(sender.name()))
        .filter(order -> BulkBody.parse(order.body()).dryRun())
        .map(order -> Action.of(order, table.values()))
        .filter(action -> action.progress.state() == BulkState.COMPLETED)
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    "you have no completed dry run with the id %s; confirm a new one".formatted(id),
                    BulkBody.CONFIRMS));
  }

  private Changed<Action> repeated(BulkOrder earlier, BulkRequest request, String body) {
    if (Stream.of(body, filters.withNumbers(request, body))
        .flatMap(it -> Stream.of(it, BulkValues.ended(earlier.id(), it)))
        .noneMatch(earlier.body()::equals)) {
      throw new RefusedException(
          ProblemCode.KEY_REUSED.problem(
              "bulk action %s has the same idempotency key, but another body; use a new key"
                  .formatted(earlier.id())));
    }
    return new Changed<>(Action.of(earlier, table.values()), gateway.position());
  }

  /** Returns whether no node of 2.2.0 can read the stored actions. */
  boolean isUpgraded() {
    return commands.repairs().isUpgraded().getAsBoolean();
  }

  private void requireRoom() {
    Stream<Action> working =
        all().stream().filter(it -> it.runs() && !it.progress.undos().isAllCancelled());
    if (working.count() >= RUNNING_MAX) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "%d bulk actions are running, the maximum; wait for one, or stop it"
                  .formatted(RUNNING_MAX)));
    }
  }

  /** Asks the leader to stop an action. Has no effect on one that has ended. */
  Changed<Action> stop(String id, Client client) throws IOException {
    Action action = find(id, client);
    if (!action.runs() || action.stoppedBy != null) {
      return new Changed<>(action, gateway.position());
    }
    byte[] who = client.who().getBytes(StandardCharsets.UTF_8);
    String position =
        gateway.submit(
            ClusterTable.PARTITION, new Command.SetValue(action.order.stopKey(), who, null));
    return new Changed<>(Action.of(action.order, table.values()), position);
  }
}
