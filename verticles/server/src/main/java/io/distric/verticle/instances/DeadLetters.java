package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.protocol.CommandResult;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.UnrecordedEffects;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.state.views.DeadLetter;
import io.distric.workflow.state.views.DeadLetterFilter;
import io.distric.workflow.state.views.DeadLetterGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists dead letters, and retries and discards many at once. Those of workflows that are not {@code
 * allowed} count as missing. The result has for each instance the reason why it was refused, or an
 * empty value. Thread-safe.
 */
public final class DeadLetters {
  private static final int SEARCH_STEP = 1024;
  private static final CommandResult HELD_BACK =
      new CommandResult.Refused(
          ProblemCode.NOT_READY.retry(
              "an older instance with the same business key may not have been retried; repeat the"
                  + " request",
              1));

  private final PartitionGateway gateway;
  private final InstanceQueries queries;

  /** Creates the service. */
  DeadLetters(PartitionGateway gateway, InstanceQueries queries) {
    this.gateway = gateway;
    this.queries = queries;
  }

  /** Returns the dead letters by their causes, the last failure first. */
  public List<DeadLetterGroup> groups(DeadLetterSelection selection, NamePatterns allowed) {
    if (selection.hasOnlyCause()) {
      return queries.deadLetterGroups(selection.cause()).stream()
          .filter(group -> allowed.allows(group.newest().workflow()))
          .toList();
    }
    Map<DeadLetter.Cause, DeadLetterGroup> groups = new LinkedHashMap<>();
    matching(selection, allowed, DeadLetter.Position.START)
        .forEach(
            it ->
                groups.merge(
                    selection.cause().groupOf(it),
                    new DeadLetterGroup(it, 1, it.failedAt()),
                    DeadLetterGroup::plus));
    return List.copyOf(groups.values());
  }

  /** Returns dead letters after a position, the newest first. */
  public List<DeadLetter> list(
      DeadLetterSelection selection, NamePatterns allowed, DeadLetter.Position after, int limit) {
    return selection.hasOnlyCause() && !allowed.isLimited()
        ? queries.deadLetters(selection.cause(), after, limit)
        : matching(selection, allowed, after).limit(limit).toList();
  }

  /** Returns the dead letters that were created next after one, the oldest first. */
  Stream<DeadLetter> oldest(DeadLetter.Creation after) {
    return RetryOrder.oldest(after, queries);
  }

  /** Reads in steps, so that a search does not delay the log entries. */
  private Stream<DeadLetter> matching(
      DeadLetterSelection selection, NamePatterns allowed, DeadLetter.Position after) {
    DeadLetterFilter cause = selection.cause();
    return Stream.iterate(
            queries.deadLetters(cause, after, SEARCH_STEP),
            step -> !step.isEmpty(),
            step -> queries.deadLetters(cause, step.getLast().position(), SEARCH_STEP))
        .flatMap(List::stream)
        .filter(letter -> allowed.allows(letter.workflow()) && selection.matches(letter));
  }

  /**
   * Continues each instance at its failed step, in the {@link RetryOrder}.
   *
   * @param confirmed see {@link UnrecordedEffects}
   */
  public Changed<Map<UUID, Optional<Problem>>> retry(
      Set<UUID> ids, NamePatterns allowed, boolean confirmed, Client client) {
    Map<UUID, Optional<Problem>> outcomes = new LinkedHashMap<>();
    ids.forEach(
        id ->
            outcomes.put(
                id, partition(id, allowed).isPresent() ? obstacleOfRetry(id) : Optional.empty()));
    Set<UUID> rest = new LinkedHashSet<>(ids);
    rest.removeIf(id -> Objects.requireNonNull(outcomes.get(id)).isPresent());
    var retried =
        each(
            rest,
            allowed,
            () -> RetryOrder.groups(rest, queries),
            id ->
                new Command.RetryInstance(id, client.requester(), new Retry.Continue(), confirmed));
    outcomes.putAll(retried.value());
    return new Changed<>(outcomes, retried.position());
  }

  /** Returns why an instance cannot be retried together with others. */
  public Optional<Problem> obstacleOfRetry(UUID id) {
    return queries
        .deadLetter(id)
        .map(it -> DeadLetter.whyOnlyAlone(it.error(), !it.step().isEmpty()))
        .map(why -> ProblemCode.NOT_POSSIBLE.problem("instance " + id + " " + why));
  }

  /**
   * Returns for each dead letter what a {@link #retry} would accept or repeat, and its prospects.
   */
  Map<UUID, List<MoveEffect>> risks(
      Set<UUID> ids, NamePatterns allowed, boolean confirmed, Client client) {
    if (confirmed) {
      // The retries report a failure of this call.
      var _ = gateway.catchUp().join();
    }
    Map<UUID, List<MoveEffect>> risks = new LinkedHashMap<>();
    for (UUID id : ids) {
      var retry =
          new Command.RetryInstance(id, client.requester(), new Retry.Continue(), confirmed);
      partition(id, allowed)
          .ifPresent(
              partition ->
                  risks.put(
                      id,
                      queries
                          .previewRepair(partition, retry, gateway.clock().millis())
                          .effects()
                          .stream()
                          .filter(
                              it ->
                                  it.kind() == MoveEffect.Kind.DOUBT
                                      || it.kind() == MoveEffect.Kind.REPEAT
                                      || it.kind() == MoveEffect.Kind.REFUSAL
                                      || it.kind() == MoveEffect.Kind.FUTILE)
                          .toList()));
    }
    return risks;
  }

  /** Removes instances from the dead letters. */
  public Changed<Map<UUID, Optional<Problem>>> discard(Set<UUID> ids, NamePatterns allowed) {
    return each(
        ids, allowed, () -> ids.stream().map(List::of).toList(), Command.DiscardDeadLetter::new);
  }

  /** Removes one instance from the dead letters, and returns the position after this change. */
  public String discard(UUID id) {
    int partition =
        queries
            .deadLetterPartition(id)
            .orElseThrow(() -> new RefusedException(missing(id).orElseThrow()));
    return gateway.submit(partition, new Command.DiscardDeadLetter(id));
  }

  /** Sends the commands of each of the {@code groups} one after the other. */
  private Changed<Map<UUID, Optional<Problem>>> each(
      Set<UUID> ids,
      NamePatterns allowed,
      Supplier<List<List<UUID>>> groups,
      Function<UUID, Command> command) {
    Optional<Problem> unconfirmed =
        ids.stream().allMatch(id -> partition(id, allowed).isPresent())
            ? Optional.empty()
            : gateway.catchUp().join();
    // Finds all partitions first, because each command changes the state that this reads.
    Map<UUID, OptionalInt> partitions = new LinkedHashMap<>();
    ids.forEach(id -> partitions.put(id, partition(id, allowed)));
    Map<UUID, CompletableFuture<CommandResult>> sent = new LinkedHashMap<>();
    for (List<UUID> group : groups.get()) {
      CompletableFuture<CommandResult> last = null;
      for (UUID id : group) {
        OptionalInt partition = Objects.requireNonNull(partitions.get(id));
        if (partition.isPresent()) {
          last = sendAfter(last, partition.getAsInt(), command.apply(id));
          sent.put(id, last);
        }
      }
    }
    Map<UUID, Optional<Problem>> outcomes = new LinkedHashMap<>();
    for (UUID id : ids) {
      CompletableFuture<CommandResult> result = sent.get(id);
      outcomes.put(id, result == null ? unconfirmed.or(() -> missing(id)) : problem(result.join()));
    }
    return new Changed<>(outcomes, gateway.latest());
  }

  /** A command must not overtake an earlier one that the client will repeat. */
  private CompletableFuture<CommandResult> sendAfter(
      @Nullable CompletableFuture<CommandResult> earlier, int partition, Command command) {
    if (earlier == null) {
      return gateway.send(partition, List.of(command));
    }
    return earlier.thenCompose(
        result ->
            problem(result)
                    .filter(it -> it.outcomeUnknown() || it.retryAfterSeconds() > 0)
                    .isEmpty()
                ? gateway.send(partition, List.of(command))
                : CompletableFuture.completedFuture(HELD_BACK));
  }

  private OptionalInt partition(UUID id, NamePatterns allowed) {
    OptionalInt partition = queries.deadLetterPartition(id);
    try {
      boolean hidden =
          partition.isPresent()
              && allowed.isLimited()
              && queries.find(id).filter(it -> allowed.allows(it.workflow())).isEmpty();
      return hidden ? OptionalInt.empty() : partition;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Problem> missing(UUID id) {
    return Optional.of(
        ProblemCode.INSTANCE_NOT_FOUND.problem("there is no dead letter with the id " + id));
  }

  static Optional<Problem> problem(CommandResult result) {
    return result instanceof CommandResult.Refused(Problem problem)
        ? Optional.of(problem)
        : Optional.empty();
  }
}
