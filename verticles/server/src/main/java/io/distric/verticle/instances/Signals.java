package io.distric.verticle.instances;

import io.distric.access.NamePatterns;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Status;
import io.distric.cause.Cause;
import io.distric.command.Command;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.source.Suggestion;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.http.Warnings;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.JsonBody;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.RestartChain;
import io.distric.workflow.state.messages.SentSignal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends signals to workflow instances. Thread-safe. */
public final class Signals {

  private final PartitionGateway gateway;
  private final InstanceQueries queries;
  private final Instances instances;

  /**
   * A signal of a client.
   *
   * @param payload JSON
   * @param sender name of the client
   * @param roles roles of the client
   * @param key idempotency key: a repeated signal with this key has no further effect; null: none
   * @param step the name or id of the only wait that may take it, or null
   * @param drop whether it becomes no dead letter if no step takes it
   */
  public record Signal(
      String name,
      byte[] payload,
      String sender,
      List<String> roles,
      @Nullable String key,
      @Nullable String step,
      boolean drop) {}

  /**
   * The receiver that a request names.
   *
   * @param instance finds the open instance, or throws a {@link RefusedException}
   * @param businessKey the business key in the request, or null
   * @param identity returns the identity of the signal for an idempotency key
   */
  private record Receiver(
      Supplier<UUID> instance,
      @Nullable String businessKey,
      Function<String, SentSignal.Key> identity) {}

  /** Creates the service. */
  Signals(PartitionGateway gateway, InstanceQueries queries, Instances instances) {
    this.gateway = gateway;
    this.queries = queries;
    this.instances = instances;
  }

  /** Sends a signal to an open instance of some workflows, and returns the instance. */
  public Changed<InstanceRecord> toInstance(NamePatterns allowed, UUID wanted, Signal signal)
      throws IOException {
    UUID id = instances.within(allowed, wanted);
    Receiver receiver =
        new Receiver(() -> id, null, key -> SentSignal.Key.of(signal.sender(), id, key));
    return gateway.confirmed(() -> sendOnce(receiver, signal));
  }

  /** Sends a signal to the open instance with a business key, and returns the instance. */
  public Changed<InstanceRecord> toBusinessKey(String workflow, String businessKey, Signal signal)
      throws IOException {
    Receiver receiver =
        new Receiver(
            () -> withKey(workflow, businessKey),
            businessKey,
            key -> SentSignal.Key.of(signal.sender(), workflow, businessKey, key));
    return gateway.confirmed(() -> sendOnce(receiver, signal));
  }

  /** Reads the optional field {@code step} of a request. */
  public static @Nullable String step(JsonBody body) {
    return body.fields().fields().containsKey("step") ? body.text("step") : null;
  }

  private UUID withKey(String workflow, String key) {
    return queries
        .withKey(workflow, key)
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.INSTANCE_NOT_FOUND.problem(
                        ("workflow '%s' has no open instance with the business key '%s'; if its"
                                + " instance has failed, send the signal again after its retry")
                            .formatted(workflow, key))));
  }

  private Changed<InstanceRecord> sendOnce(Receiver receiver, Signal signal) throws IOException {
    try {
      if (earlier(receiver, signal).isEmpty()) {
        UUID id = receiver.instance().get();
        String position = submit(id, receiver, signal, false);
        // If the leader knew the key, the first request may have reached another instance.
        if (earlier(receiver, signal).orElse(id).equals(id)) {
          return new Changed<>(instances.local(id), position);
        }
      }
      return repeat(receiver, signal);
    } catch (RefusedException refused) {
      return withheld(receiver, signal, refused);
    }
  }

  /**
   * A signal that a restart does not get is a duplicate, and no error that its sender could mend.
   */
  private Changed<InstanceRecord> withheld(
      Receiver receiver, Signal signal, RefusedException refused) throws IOException {
    String reason = refused.problem().detail();
    if (refused.problem().cause() != Cause.WITHHELD_SIGNAL) {
      throw refused;
    }
    UUID last = lastReceiver(receiver, signal);
    Optional<InstanceRecord> old = queries.find(last);
    InstanceRecord got =
        old.isPresent()
            ? old.get()
            : instances.local(RestartChain.restartsOf(queries, last).getLast());
    return new Changed<>(
        got.with(got.fields().with(Field.WITHHELD_SIGNAL, reason)), gateway.position());
  }

  /** Returns the instance that has got a repeated signal. A restart gets the signal once more. */
  private Changed<InstanceRecord> repeat(Receiver receiver, Signal signal) throws IOException {
    // This node may not know the restart yet.
    Optional<Problem> unconfirmed = gateway.catchUp().join();
    UUID last = lastReceiver(receiver, signal);
    Optional<UUID> restart =
        queries.find(last).isPresent()
            ? Optional.empty()
            : RestartChain.successorOfRemoved(queries, last, receiver.businessKey());
    if (restart.isPresent()) {
      String position = submit(restart.get(), receiver, signal, true);
      return new Changed<>(instances.local(restart.get()), position);
    }
    RestartChain chain = RestartChain.of(queries, instances.local(last));
    InstanceRecord got = chain.receiver();
    if (got.completedAt() != 0 && got.status() != Status.COMPLETED) {
      RefusedException.ifPresent(unconfirmed.orElse(null));
    }
    Optional<UUID> successor = chain.successor(receiver.businessKey());
    if (successor.isEmpty()) {
      return new Changed<>(got, gateway.position());
    }
    String position = submit(successor.get(), receiver, signal, true);
    UUID reached =
        earlier(receiver, signal)
            .filter(it -> got.parent() != null && !it.equals(got.id()))
            .orElse(successor.get());
    return new Changed<>(instances.local(reached), position);
  }

  /** A restart can have got the signal by another id, or by its business key. */
  private UUID lastReceiver(Receiver receiver, Signal signal) throws IOException {
    UUID got = earlier(receiver, signal).orElseGet(receiver.instance());
    Optional<InstanceRecord> known = queries.find(got);
    UUID outermost = known.isEmpty() ? got : RestartChain.outermost(queries, known.get());
    for (UUID restart : RestartChain.restartsOf(queries, outermost).reversed()) {
      if (sentTo(restart, signal).isPresent()) {
        return restart;
      }
    }
    return got;
  }

  /**
   * Returns the position after the signal.
   *
   * @param followsRestart whether the signal has named an instance that this one has replaced
   */
  private String submit(UUID id, Receiver receiver, Signal signal, boolean followsRestart)
      throws IOException {
    InstanceRecord instance = instances.local(id);
    OptionalInt partition = queries.partition(id);
    if (instance.completedAt() != 0 || partition.isEmpty()) {
      throw Instances.refused(instance, "takes no signals, because it has ended");
    }
    // The partition of a restart may not know the earlier deliveries.
    List<SentSignal> earlier = new ArrayList<>(toReplaced(instance, signal));
    boolean afterRestart = followsRestart || !earlier.isEmpty();
    if (followsRestart) {
      sent(receiver.identity(), signal).ifPresent(earlier::add);
    }
    return gateway.submit(
        partition.getAsInt(),
        new Command.SendSignal(
            id,
            signal.name(),
            signal.payload(),
            signal.sender(),
            signal.key(),
            receiver.businessKey(),
            signal.roles(),
            afterRestart,
            signal.step(),
            signal.drop(),
            earlier.stream().mapToLong(SentSignal::firstArrival).min().orElse(0)));
  }

  /** Returns the deliveries of a signal to the instances that one has replaced. */
  private List<SentSignal> toReplaced(InstanceRecord instance, Signal signal) throws IOException {
    List<UUID> replaced =
        signal.key() == null ? List.of() : RestartChain.replacedBy(queries, instance);
    if (!replaced.isEmpty()) {
      // Their partitions can lag on this node.
      RefusedException.ifPresent(gateway.catchUp().join().orElse(null));
    }
    return replaced.stream().flatMap(old -> sentTo(old, signal).stream()).toList();
  }

  private Optional<SentSignal> sentTo(UUID instance, Signal signal) {
    return sent(key -> SentSignal.Key.of(signal.sender(), instance, key), signal);
  }

  private Optional<SentSignal> sent(Function<String, SentSignal.Key> identity, Signal signal) {
    return Optional.ofNullable(signal.key())
        .map(identity)
        .flatMap(queries::sentSignal)
        .filter(it -> it.had(signal.name(), signal.payload(), signal.step()));
  }

  /** Returns a warning if the instance that has got a signal was restarted without it. */
  Optional<String> warningOfRestart(InstanceRecord got) throws IOException {
    String withheld = got.fields().text(Field.WITHHELD_SIGNAL);
    if (withheld != null) {
      return Optional.of(withheld);
    }
    List<UUID> restarts =
        got.completedAt() == 0 ? List.of() : RestartChain.of(queries, got).restarts();
    return restarts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "instance %s has got this signal before a restart. The new instance %s has not got it, because it has ended or has no open receiver for it; repeat the request with wait=state to learn what to do"
                .formatted(got.id(), restarts.getLast()));
  }

  /** Returns the instance that has received a signal with the same idempotency key. */
  private Optional<UUID> earlier(Receiver receiver, Signal signal) {
    Optional<SentSignal> sent =
        Optional.ofNullable(signal.key()).map(receiver.identity()).flatMap(queries::sentSignal);
    if (sent.isPresent() && !sent.get().had(signal.name(), signal.payload(), signal.step())) {
      throw new RefusedException(ProblemCode.KEY_REUSED.problem(SentSignal.reuseOf(signal.key())));
    }
    return sent.map(SentSignal::instance);
  }

  /** Warns of a signal that is probably misspelt. Only readers get the list of names. */
  public static void warnIfUnknown(
      Warnings warnings, Set<String> known, String workflow, String name, boolean mayRead) {
    if (!known.contains(name)) {
      boolean hinted = !known.isEmpty() && (mayRead || Suggestion.nearest(name, known).isPresent());
      warnings.add(
          "the current version of workflow '%s' never waits for the signal '%s'%s"
              .formatted(workflow, name, hinted ? "; " + Suggestion.hint(name, known) : ""));
    }
  }
}
