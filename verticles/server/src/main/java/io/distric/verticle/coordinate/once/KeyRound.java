package io.distric.verticle.coordinate.once;

import io.distric.command.Command;
import io.distric.partition.Claimant;
import io.distric.partition.Claimant.Step;
import io.distric.partition.OtherPartitions;
import io.distric.partition.OtherPartitions.Sight;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Confined to the partition's context, and used once. Carries out the steps of a {@link Claimant}
 * for some keys. The caller removes the claim afterwards.
 */
final class KeyRound {

  /** Time for which starts wait for a key that another partition has claimed. */
  private static final long CONTEST_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private static final long PAUSE_MILLIS = 2;

  private final Surroundings in;
  private final List<SoughtKey> keys;
  private final Claimant claimant;
  private final boolean claims;
  private final long deadline = System.nanoTime() + CONTEST_NANOS_MAX;
  private final Promise<List<String>> marks = Promise.promise();

  /**
   * The means of one round.
   *
   * @param clock gives the engine time
   * @param write gives whether a command was applied
   * @param confirm gives whether this node has all that the other partitions have committed
   */
  record Surroundings(
      Context context,
      OtherPartitions others,
      LongSupplier clock,
      Function<Command, Future<Boolean>> write,
      Supplier<Future<Boolean>> confirm) {}

  KeyRound(Surroundings in, List<SoughtKey> keys) {
    this.in = in;
    this.keys = keys;
    this.claims = in.others.hasClaims();
    this.claimant =
        new Claimant(
            keys.stream().map(SoughtKey::hash).toList(),
            in.others.rankAt(in.clock.getAsLong()),
            ThreadLocalRandom.current()::nextLong);
  }

  /** Returns the mark for each key, see {@link UsedKey}. It is empty if the start needs none. */
  Future<List<String>> run() {
    lookAfter(claims ? carryOut(claimant.claim()) : Future.succeededFuture());
    return marks.future();
  }

  private Future<?> carryOut(Step step) {
    return switch (step) {
      case Step.Claim(KeyClaim claim) ->
          in.write.apply(claim.toCommand()).compose(isStored -> onWritten(claim, isStored));
      case Step.Withdraw _ -> in.write.apply(KeyClaim.RELEASE);
      case Step.Wait _, Step.Finish _ -> pause();
    };
  }

  private Future<Void> onWritten(KeyClaim claim, boolean isStored) {
    if (!isStored) {
      return pause();
    }
    claimant.onStored(claim);
    return Future.succeededFuture();
  }

  private Future<Void> pause() {
    return in.context.owner().timer(PAUSE_MILLIS);
  }

  private void lookAfter(Future<?> step) {
    step.compose(_ -> in.confirm.get())
        .compose(isConfirmed -> isConfirmed ? look() : giveUp())
        .onFailure(marks::tryFail);
  }

  private Future<Void> look() {
    long now = in.clock.getAsLong();
    return in.context
        .executeBlocking(() -> in.others.look(keys, now).orElse(null), false)
        .compose(sight -> sight == null ? giveUp() : onSight(sight));
  }

  private Future<Void> giveUp() {
    marks.complete(Collections.nCopies(keys.size(), UsedKey.UNKNOWN));
    return Future.succeededFuture();
  }

  private Future<Void> onSight(Sight sight) {
    boolean isLate = System.nanoTime() - deadline > 0;
    Step step =
        claims
            ? claimant.next(sight.uses().keySet(), sight.claims(), isLate)
            : new Step.Finish(null, Set.of());
    if (step instanceof Step.Finish finish) {
      marks.complete(marksOf(finish, sight));
    } else {
      lookAfter(carryOut(step));
    }
    return Future.succeededFuture();
  }

  private List<String> marksOf(Step.Finish finish, Sight sight) {
    KeyClaim claim = finish.claim();
    List<String> all =
        new ArrayList<>(Collections.nCopies(keys.size(), claim == null ? "" : claim.toMark()));
    sight.uses().forEach((position, used) -> all.set(position, used.toMark()));
    finish.undecided().forEach(position -> all.set(position, UsedKey.UNKNOWN));
    return all;
  }
}
