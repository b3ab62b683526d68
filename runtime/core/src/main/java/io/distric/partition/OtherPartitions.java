package io.distric.partition;

import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.Entry;
import io.distric.workflow.OnceKeys;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Looks up the keys of {@code once} for the leader of one partition, in this node's replicas of the
 * other partitions. Thread-safe.
 */
public final class OtherPartitions {

  /** For a namespace with one partition. */
  public static final OtherPartitions NONE =
      new OtherPartitions(0, List.of(), _ -> CompletableFuture.completedFuture(true));

  private final int own;
  private final List<PartitionMachine> machines;
  private final IntFunction<CompletableFuture<Boolean>> confirm;

  /**
   * The result for a batch.
   *
   * @param messages all messages; their runs with used keys are marked
   * @param undecided the positions of the messages that must not start, because a partition could
   *     not be read
   */
  public record Result(List<AcceptMessage> messages, Set<Integer> undecided) {}

  /** A key, with the positions of its message and of its run. */
  private record Start(int message, int run, SoughtKey key) {}

  private record Use(Start start, UsedKey used) {}

  /**
   * Creates the look-up for a partition.
   *
   * @param machines all partitions, in order
   * @param confirm brings the replica of a partition up to date. Its result is false if no leader
   *     answers in time
   */
  public OtherPartitions(
      int own, List<PartitionMachine> machines, IntFunction<CompletableFuture<Boolean>> confirm) {
    this.own = own;
    this.machines = List.copyOf(machines);
    this.confirm = confirm;
  }

  public boolean isEmpty() {
    return machines.size() <= 1;
  }

  /** Completes with whether this node has all keys that the others have acknowledged so far. */
  public CompletableFuture<Boolean> confirm() {
    return others()
        .mapToObj(confirm)
        .reduce((one, other) -> one.thenCombine(other, Boolean::logicalAnd))
        .orElseGet(() -> CompletableFuture.completedFuture(true));
  }

  private IntStream others() {
    return IntStream.range(0, machines.size()).filter(partition -> partition != own);
  }

  /**
   * Marks the runs whose keys another partition has used. Blocks, so that event loops must not call
   * it.
   *
   * @param isConfirmed the result of a {@link #confirm} that began after the messages had arrived
   * @param now engine time of the leader
   */
  public Result lookUp(
      List<AcceptMessage> messages,
      Function<Run, Optional<Entry.Definition>> definitions,
      boolean isConfirmed,
      long now) {
    List<Start> starts =
        machines.get(own).readOnceKeys(keys -> starts(keys, messages, definitions)).orElse(null);
    if (starts == null) {
      return undecided(messages, IntStream.range(0, messages.size()));
    }
    Optional<List<Use>> uses = isConfirmed ? uses(starts, now) : Optional.empty();
    return uses.map(found -> new Result(marked(messages, found), Set.of()))
        .orElseGet(() -> undecided(messages, starts.stream().mapToInt(Start::message)));
  }

  private static Result undecided(List<AcceptMessage> messages, IntStream positions) {
    return new Result(messages, positions.boxed().collect(Collectors.toUnmodifiableSet()));
  }

  private static List<Start> starts(
      OnceKeys keys,
      List<AcceptMessage> messages,
      Function<Run, Optional<Entry.Definition>> definitions) {
    List<Start> starts = new ArrayList<>();
    for (int position = 0; position < messages.size(); position++) {
      AcceptMessage message = messages.get(position);
      for (int run = 0; run < message.runs().size(); run++) {
        SoughtKey key = keys.of(message, message.runs().get(run), definitions);
        if (key != null) {
          starts.add(new Start(position, run, key));
        }
      }
    }
    return starts;
  }

  /** Returns nothing if a partition cannot be read. */
  private Optional<List<Use>> uses(List<Start> starts, long now) {
    List<Use> all = new ArrayList<>();
    for (int partition : others().toArray()) {
      Optional<List<Use>> found =
          machines.get(partition).readOnceKeys(keys -> uses(keys, starts, now));
      if (found.isEmpty()) {
        return found;
      }
      all.addAll(found.get());
    }
    return Optional.of(all);
  }

  private static List<Use> uses(OnceKeys keys, List<Start> starts, long now) {
    List<Use> found = new ArrayList<>();
    for (Start start : starts) {
      UsedKey used = keys.find(start.key, now);
      if (used != null) {
        found.add(new Use(start, used));
      }
    }
    return found;
  }

  private static List<AcceptMessage> marked(List<AcceptMessage> messages, List<Use> uses) {
    List<AcceptMessage> marked = new ArrayList<>(messages);
    for (Use use : uses) {
      int position = use.start.message;
      marked.set(position, use.used.mark(marked.get(position), use.start.run));
    }
    return marked;
  }
}
