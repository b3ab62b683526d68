package io.distric.partition;

import io.distric.workflow.state.messages.KeyClaim;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread, and used for one round of keys. Decides when a partition claims keys of
 * {@code once}, yields them, and uses them. It has no clock and does no I/O.
 *
 * <p>A key is free only if a look that began after the own claim was applied finds neither a use
 * nor another claim. A claimant that meets a lower rank withdraws its whole claim, so that no two
 * wait for each other. It keeps its rank, so that later rounds cannot starve it.
 */
public final class Claimant {

  private final List<Long> keys;
  private final long rank;
  private final LongSupplier tickets;
  private @Nullable KeyClaim held;

  /** What the leader has to do. After each step but the last, it looks at all partitions. */
  public sealed interface Step {

    /** Stores a claim, and calls {@link #onStored} if it was applied. */
    record Claim(KeyClaim claim) implements Step {}

    /** Removes the claim. */
    record Withdraw() implements Step {}

    /** Gives another partition time to use or to withdraw its claim. */
    record Wait() implements Step {}

    /**
     * Proposes the starts, and removes the claim behind them.
     *
     * @param claim covers the free keys; null if each key is used or undecided
     * @param undecided the positions of the keys whose starts must be refused
     */
    record Finish(@Nullable KeyClaim claim, Set<Integer> undecided) implements Step {}
  }

  /**
   * Begins a round.
   *
   * @param keys the hashes of the keys
   * @param rank see {@link KeyClaim#rank}; no other partition has the same one
   * @param tickets gives a number that no claim of this partition has had
   */
  public Claimant(List<Long> keys, long rank, LongSupplier tickets) {
    this.keys = List.copyOf(keys);
    this.rank = rank;
    this.tickets = tickets;
  }

  /** Returns the first step. */
  public Step claim() {
    return new Step.Claim(new KeyClaim(tickets.getAsLong(), rank, Set.copyOf(keys)));
  }

  public void onStored(KeyClaim claim) {
    held = claim;
  }

  /**
   * Returns the step after a look.
   *
   * @param used the positions of the keys that any partition has used
   * @param others the claims of the other partitions, each read together with their uses
   * @param isLate whether the starts cannot wait any longer
   */
  public Step next(Set<Integer> used, List<KeyClaim> others, boolean isLate) {
    Set<Integer> open =
        IntStream.range(0, keys.size())
            .filter(it -> !used.contains(it))
            .boxed()
            .collect(Collectors.toSet());
    Set<Integer> undecided = held == null ? open : covered(open, others);
    if (undecided.isEmpty() || isLate) {
      return new Step.Finish(held, undecided);
    }
    boolean yields =
        !covered(open, others.stream().filter(it -> it.rank() < rank).toList()).isEmpty();
    if (held == null) {
      return yields ? new Step.Wait() : claim();
    }
    if (yields) {
      held = null;
      return new Step.Withdraw();
    }
    // The other partition may have looked before this claim was stored, and then uses the key.
    return new Step.Wait();
  }

  private Set<Integer> covered(Set<Integer> positions, List<KeyClaim> claims) {
    return positions.stream()
        .filter(position -> claims.stream().anyMatch(it -> it.covers(keys.get(position))))
        .collect(Collectors.toSet());
  }
}
