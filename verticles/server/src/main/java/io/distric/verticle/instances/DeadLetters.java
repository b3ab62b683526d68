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
import io.distric.verticle.repair.Acceptance;
import io.distric.verticle.repair.RepairAction;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists dead letters, and retries and discards many at once. Those of workflows that are not {@code
 * allowed} count as missing. Thread-safe.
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
  private final InstanceRepairs repairs;

  /**
   * The results of an action on several dead letters.
   *
   * @param problems for each instance why it was refused, or an empty value
   * @param effects those of the dry runs that were possible
   */
  record Results(Map<UUID, Optional<Problem>> problems, Map<UUID, List<MoveEffect>> effects) {}

  DeadLetters(InstanceRepairs repairs) {
    this.gateway = repairs.gateway();
    this.queries = repairs.queries();
    this.repairs = repairs;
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
   * Retries dead letters in the {@link RetryOrder}, or discards them.
   *
   * @param retries false: discards them
   */
  Changed<Results> change(
      Set<UUID> ids, boolean retries, Acceptance accepted, boolean dryRun, Client client)
      throws IOException {
    Results results = preview(ids, retries, accepted, client);
    if (dryRun) {
      return new Changed<>(results, gateway.latest());
    }
    Set<UUID> rest = new LinkedHashSet<>(ids);
    rest.removeIf(id -> Objects.requireNonNull(results.problems.get(id)).isPresent());
    Function<UUID, Command> retry =
        id ->
            new Command.RetryInstance(
                id,
                client.requester(),
                new Retry.Continue(),
                InstanceRepairs.hasDoubts(results.effects.getOrDefault(id, List.of())));
    results.problems.putAll(
        retries
            ? each(rest, RetryOrder.groups(rest, queries), retry)
            : each(rest, rest.stream().map(List::of).toList(), Command.DiscardDeadLetter::new));
    return new Changed<>(results, gateway.latest());
  }

  private Results preview(Set<UUID> ids, boolean retries, Acceptance accepted, Client client)
      throws IOException {
    RepairAction action =
        retries ? new RepairAction.Continue(new Retry.Continue()) : new RepairAction.Discard();
    Function<UUID, Optional<Problem>> stale = repairs.catchUp();
    Results results = new Results(new LinkedHashMap<>(), new LinkedHashMap<>());
    for (UUID id : ids) {
      try {
        RefusedException.ifPresent(stale.apply(id));
        if (partition(id, client.scope().workflows()).isEmpty()) {
          throw new RefusedException(missing(id));
        }
        RefusedException.ifPresent(retries ? obstacleOfRetry(id) : Optional.empty());
        List<MoveEffect> effects = repairs.previewLocally(id, action, client);
        results.effects.put(id, effects);
        results.problems.put(id, repairs.refusal(id, effects, accepted));
      } catch (RefusedException refused) {
        results.problems.put(id, Optional.of(refused.problem()));
      }
    }
    return results;
  }

  /** Returns why an instance cannot be retried together with others. */
  public Optional<Problem> obstacleOfRetry(UUID id) {
    return queries
        .deadLetter(id)
        .map(it -> DeadLetter.whyOnlyAlone(it.error(), !it.step().isEmpty()))
        .map(why -> ProblemCode.NOT_POSSIBLE.problem("instance " + id + " " + why));
  }

  /** Sends the commands of each of the {@code groups} one after the other. */
  private Map<UUID, Optional<Problem>> each(
      Set<UUID> ids, List<List<UUID>> groups, Function<UUID, Command> command) {
    // Finds all partitions first, because each command changes the state that this reads.
    Map<UUID, OptionalInt> partitions = new LinkedHashMap<>();
    ids.forEach(id -> partitions.put(id, queries.deadLetterPartition(id)));
    Map<UUID, CompletableFuture<CommandResult>> sent = new LinkedHashMap<>();
    for (List<UUID> group : groups) {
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
      outcomes.put(id, result == null ? Optional.of(missing(id)) : problem(result.join()));
    }
    return outcomes;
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

  static Problem missing(UUID id) {
    return ProblemCode.INSTANCE_NOT_FOUND.problem("there is no dead letter with the id " + id);
  }

  static Optional<Problem> problem(CommandResult result) {
    return result instanceof CommandResult.Refused(Problem problem)
        ? Optional.of(problem)
        : Optional.empty();
  }
}
