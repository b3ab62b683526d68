package io.distric.verticle.coordinate;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.config.NodeConfig;
import io.distric.partition.PartitionMachine;
import io.distric.replica.ReplicaGroup;
import io.distric.workflow.state.EngineGauges;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * Raises the engine level of a partition. An elected replica begins to lead only after that, so no
 * work enters a log below {@link EngineFeature#LEVEL_WORKING}. Confined to the partition's context.
 */
final class LevelRaise {

  private final EngineSettings settings;
  private final ReplicaGroup log;
  private final PartitionMachine machine;
  private final PartitionLeader leader;
  private final IntSupplier wanted;

  private boolean elected;
  private long term;
  private CompletableFuture<?> submitted = CompletableFuture.completedFuture(null);

  /**
   * Creates the state of a follower.
   *
   * @param wanted returns the level that the partition gets without an operator; 0 for none
   */
  LevelRaise(
      NodeConfig config,
      ReplicaGroup log,
      PartitionMachine machine,
      PartitionLeader leader,
      IntSupplier wanted) {
    this.settings = new EngineSettings(config);
    this.log = log;
    this.machine = machine;
    this.leader = leader;
    this.wanted = wanted;
  }

  /** This replica was elected and has applied all entries, or it has ceased to lead. */
  void onLeadershipChange(boolean nowElected, long newTerm, EngineGauges state) {
    elected = nowElected;
    term = newTerm;
    submitted = CompletableFuture.completedFuture(null);
    leader.onLeadershipChange(elected && isFinal(state.level(), wanted.getAsInt()), term, state);
    check();
  }

  /** Call it after the leader has processed an applied entry. */
  void onApplied() {
    if (!leader.leads()) {
      check();
    }
  }

  /** Raises the level if this is due, and lets the leader begin after that. Call it regularly. */
  void check() {
    if (!elected) {
      return;
    }
    int level = wanted.getAsInt();
    if (!leader.leads() && isFinal(leader.state().level(), level)) {
      leader.onLeadershipChange(true, term, leader.state());
    } else if (level >= EngineFeature.LEVEL_WORKING
        && level > machine.gauges().level()
        && submitted.isDone()) {
      submitted = log.submit(entry(settings.raise(machine, level)));
    }
  }

  private static boolean isFinal(int level, int wanted) {
    return level >= Math.max(wanted, EngineFeature.LEVEL_WORKING);
  }

  /** The entry has no time and no slots, so no timer fires and no task starts at the old level. */
  private static byte[] entry(List<Command> commands) {
    Entry entry = new Entry(0, new SecureRandom().nextLong(), List.of(), List.of(), commands);
    // An older release can read this format, and then names the level that it does not support.
    return EntryCodec.encode(entry, EntryCodec.FORMAT_1);
  }
}
