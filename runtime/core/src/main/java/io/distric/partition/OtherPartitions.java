package io.distric.partition;

import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.workflow.OnceKeys;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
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

  /** A key, with the positions of its message and of its run. */
  public record Start(int message, int run, SoughtKey key) {}

  /**
   * The result of a look.
   *
   * @param uses the use in any partition, by the position of its key
   * @param claims those of the other partitions
   */
  public record Sight(Map<Integer, UsedKey> uses, List<KeyClaim> claims) {}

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

  /** Returns whether this partition has the engine level for claims. */
  public boolean hasClaims() {
    return EngineFeature.CLAIMED_KEYS.isIn(machines.get(own).gauges().level());
  }

  /** Returns whether this partition has stored a claim. */
  public boolean isClaiming() {
    return !isEmpty() && KeyClaim.in(machines.get(own).engine().values()) != null;
  }

  /** Returns the {@link KeyClaim#rank} of a round that begins at an engine time. */
  public long rankAt(long now) {
    return now * machines.size() + own;
  }

  /**
   * Returns the runs with keys of {@code once}; nothing if this partition cannot be read. Blocks,
   * so that event loops must not call it.
   */
  public Optional<List<Start>> starts(
      List<AcceptMessage> messages, Function<Run, Optional<Entry.Definition>> definitions) {
    return machines.get(own).readOnceKeys(keys -> starts(keys, messages, definitions));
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

  /**
   * Searches all partitions; returns nothing if one cannot be read. Call it after {@link #confirm}.
   * Blocks, so that event loops must not call it.
   *
   * @param now engine time of the leader
   */
  public Optional<Sight> look(List<SoughtKey> sought, long now) {
    Map<Integer, UsedKey> uses = new HashMap<>();
    List<KeyClaim> claims = new ArrayList<>();
    // A key that this partition has used must not wait for the claims of its repetitions.
    for (int partition = 0; partition < machines.size(); partition++) {
      Sight found = machines.get(partition).readOnceKeys(it -> look(it, sought, now)).orElse(null);
      if (found == null) {
        return Optional.empty();
      }
      uses.putAll(found.uses);
      claims.addAll(partition == own ? List.of() : found.claims);
    }
    return Optional.of(new Sight(uses, claims));
  }

  /** Reads both in one state, because a use takes the place of a claim. */
  private static Sight look(OnceKeys keys, List<SoughtKey> sought, long now) {
    Map<Integer, UsedKey> uses = new HashMap<>();
    for (int position = 0; position < sought.size(); position++) {
      UsedKey used = keys.find(sought.get(position), now);
      if (used != null) {
        uses.put(position, used);
      }
    }
    KeyClaim claim = keys.claim();
    return new Sight(uses, claim == null ? List.of() : List.of(claim));
  }
}
