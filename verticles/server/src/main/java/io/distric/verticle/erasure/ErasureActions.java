package io.distric.verticle.erasure;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.access.Sha256;
import io.distric.api.InstanceFilter;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.command.Labels;
import io.distric.verticle.bulk.BulkSender;
import io.distric.verticle.bulk.StoredBulkActions;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.instances.FilterNames;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Starts, lists and stops erasures. The {@link ErasureRunner} runs them. Thread-safe. */
final class ErasureActions {

  /** Each erasure waits for a coordinator that is down, so many can run at once. */
  private static final int RUNNING_MAX = 1000;

  private static final int ID_LENGTH = 16;
  private static final int KEY_BYTES = 16;

  private final RunningNamespace namespace;
  private final PartitionGateway gateway;
  private final ClusterTable table;
  private final ErasureStores stores;
  private final FilterNames names;
  private final SecureRandom random = new SecureRandom();
  private final InstantSource clock = InstantSource.system();

  /**
   * An erasure and its progress.
   *
   * @param stoppedBy the client that has asked to stop it, or null
   * @param waitingFor the coordinators that have not confirmed it
   */
  record Action(
      ErasureOrder order,
      ErasureProgress progress,
      @Nullable String stoppedBy,
      List<String> waitingFor) {}

  ErasureActions(RunningNamespace namespace, ErasureStores stores, FilterNames names) {
    this.namespace = namespace;
    this.gateway = namespace.gateway;
    this.table = namespace.table;
    this.stores = stores;
    this.names = names;
  }

  /** Returns the erasures that a client may see. */
  List<Action> list(Client client) {
    return isHiddenFrom(client)
        ? List.of()
        : ErasureOrder.all(table.values()).stream().map(this::action).toList();
  }

  /** Returns an erasure. One that the client may not see counts as missing. */
  Optional<Action> find(String id, Client client) {
    if (ErasureOrder.find(table.values(), id).isEmpty()
        && !new StoredBulkActions(table.values()).contains(id)) {
      // Another coordinator may just have started it.
      var _ = gateway.confirm(ClusterTable.PARTITION).join();
    }
    Optional<Action> found =
        ErasureOrder.find(table.values(), id).filter(_ -> !isHiddenFrom(client)).map(this::action);
    if (found.filter(it -> it.progress.stage() == ErasureProgress.Stage.PURGING).isPresent()) {
      // The answer says that the data is hidden, so the other partitions must not be behind.
      RefusedException.ifPresent(gateway.catchUp().join());
    }
    return found;
  }

  /** An erasure concerns all workflows. */
  private static boolean isHiddenFrom(Client client) {
    return client.scope().workflows().isLimited();
  }

  private Action action(ErasureOrder order) {
    ErasureProgress progress = order.progress(table.values());
    byte[] stop = table.values().get(order.stopKey());
    return new Action(
        order,
        progress,
        stop == null ? null : new String(stop, StandardCharsets.UTF_8),
        progress.stage() == ErasureProgress.Stage.PURGING ? stores.unconfirmed(order) : List.of());
  }

  /**
   * Stores a new erasure.
   *
   * @param key a repeated request with this key gets the first action; null: none
   */
  Changed<Action> start(ErasureRequest given, BulkSender sender, @Nullable String key)
      throws IOException, InterruptedException {
    RefusedException.ifPresent(gateway.catchUp().join());
    ErasureRequest request = inStandardSpelling(given);
    String unique = "erase\n" + sender.name() + '\n' + (key == null ? UUID.randomUUID() : key);
    String id = Sha256.hex(unique).substring(0, ID_LENGTH);
    Optional<ErasureOrder> earlier = ErasureOrder.find(table.values(), id);
    if (earlier.isPresent()) {
      return repeated(earlier.get(), request);
    }
    requireRoom();
    ErasureOrder order =
        new ErasureOrder(
            erasure(id, request), request.cancels(), request.dryRun(), sender, clock.millis());
    // The log entry wakes the runner, which can end the action before this request is answered.
    Action started = action(order);
    String position =
        gateway.submit(
            ClusterTable.PARTITION, new Command.SetValue(order.key(), order.toBytes(), null));
    return new Changed<>(started, position);
  }

  /** Instances store a declared number in one spelling, and a hash finds no other one. */
  private ErasureRequest inStandardSpelling(ErasureRequest request) {
    return switch (request.kind()) {
      case LABEL -> {
        Labels label = Labels.parse(List.of(request.name() + ':' + request.value()));
        Labels standard = names.withNumbers(InstanceFilter.ALL.with(null, label)).labels();
        yield request.with(Objects.requireNonNull(standard.values().get(request.name())));
      }
      case BUSINESS_KEY -> {
        InstanceFilter filter =
            InstanceFilter.open(request.name()).with(request.value(), Labels.NONE);
        yield request.with(Objects.requireNonNull(names.withNumbers(filter).businessKey()));
      }
      case MESSAGE, SUBJECT -> request;
    };
  }

  private Erasure erasure(String id, ErasureRequest request) {
    byte[] secret = new byte[KEY_BYTES];
    random.nextBytes(secret);
    // The engine time stands still while messages reach only windows.
    long time = Math.max(namespace.partitions.engineTime(), clock.millis());
    String key = HexFormat.of().formatHex(secret);
    return stores
        .copies()
        .withHints(
            Erasure.of(id, request.kind(), request.name(), request.value(), key, time),
            request.value());
  }

  private Changed<Action> repeated(ErasureOrder earlier, ErasureRequest request) {
    if (!request.repeats(earlier)) {
      throw new RefusedException(
          ProblemCode.KEY_REUSED.problem(
              "erasure %s has the same idempotency key, but another body; use a new key"
                  .formatted(earlier.id())));
    }
    return new Changed<>(action(earlier), gateway.position());
  }

  private void requireRoom() {
    long running =
        ErasureOrder.all(table.values()).stream()
            .filter(order -> order.progress(table.values()).runs())
            .count();
    if (running >= RUNNING_MAX) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "%d erasures are running, the maximum; see 'distric bulk list' for what they wait"
                  .formatted(RUNNING_MAX)));
    }
  }

  /** Asks the leader to stop an erasure before it hides data. Has no effect after its end. */
  Changed<Action> stop(Action action, Client client) {
    RefusedException.ifPresent(client.refusal(Role.ERASERS));
    if (!action.progress.runs() || action.stoppedBy != null) {
      return new Changed<>(action, gateway.position());
    }
    if (!action.progress.stage().isEarly()) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "erasure %s cannot be stopped, because it has begun to erase"
                  .formatted(action.order.id())));
    }
    byte[] who = client.who().getBytes(StandardCharsets.UTF_8);
    String position =
        gateway.submit(
            ClusterTable.PARTITION, new Command.SetValue(action.order.stopKey(), who, null));
    return new Changed<>(action(action.order), position);
  }
}
