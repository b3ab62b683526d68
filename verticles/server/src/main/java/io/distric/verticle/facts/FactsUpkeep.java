package io.distric.verticle.facts;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.EngineFeature;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsGauges;
import io.distric.facts.FactsLimits;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsOutcome;
import io.distric.facts.FactsSettings;
import io.distric.facts.SteadyClock;
import io.distric.replica.ReplicaGroup;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The regular work of the leader of the log {@code facts}: it sets the key for hashes, the level
 * and the limits, and frees removed windows and expired data. Thread-safe.
 */
final class FactsUpkeep {

  private static final Logger LOG = LoggerFactory.getLogger(FactsUpkeep.class);
  private static final int SECRET_BYTES = 16;
  private static final long NO_TERM = -1;

  /** Time between two commands while the state changes, and while it does not. */
  private static final Duration BUSY = Duration.ofSeconds(5);

  private static final Duration IDLE = Duration.ofMinutes(1);

  /** The same time while kept messages are expired. */
  private static final Duration EXPIRED = Duration.ofSeconds(1);

  private final FactsLog log;
  private final CatalogReference catalogs;
  private final FactsSettings settings;
  private final SteadyClock clock = new SteadyClock(InstantSource.system(), System::nanoTime);
  private final Lock checking = new ReentrantLock();
  private final IntSupplier clusterLevel;
  private final BooleanSupplier clockIsWrong;
  private @Nullable FactsLimits sentLimits;
  private volatile boolean complete;
  private volatile boolean responsible;
  private long catalogVersion;
  private long hash;
  private long sentAt;
  private long sentSkipped;
  private long lastTerm = NO_TERM;

  /**
   * Creates the work of a node.
   *
   * @param clusterLevel returns the engine level of the first partition
   * @param clockIsWrong whether the clock differs too much from those of other coordinators
   */
  FactsUpkeep(
      FactsLog log,
      CatalogReference catalogs,
      FactsSettings settings,
      IntSupplier clusterLevel,
      BooleanSupplier clockIsWrong) {
    this.log = log;
    this.catalogs = catalogs;
    this.settings = settings;
    this.clusterLevel = clusterLevel;
    this.clockIsWrong = clockIsWrong;
  }

  /** Sends a command if one is due, and waits for it. Call it several times a second. */
  void check() throws InterruptedException {
    checking.lockInterruptibly();
    try {
      maintain();
    } finally {
      checking.unlock();
    }
  }

  private void maintain() throws InterruptedException {
    long skipped = log.clock().skippedMillis();
    // The steady clock would take skipped time for a wrong clock.
    long now = skipped > 0 ? log.clock().millis() : clock.now(log.machine().time());
    long term = ledTerm();
    FactsGauges state = log.machine().gauges();
    // A partition that is still being opened has a lower level than this log.
    int level = Math.max(clusterLevel.getAsInt(), log.machine().level());
    if (term != lastTerm) {
      settings.findAgain();
    }
    lastTerm = term;
    FactsLimits limits = settings.limits(state, log.machine().tables());
    // If the log was opened again meanwhile, the state can be incomplete.
    boolean leads = term != NO_TERM && term == ledTerm();
    responsible =
        leads
            && level >= EngineFeature.LEVEL_WORKING
            && catalogs.isLoaded()
            && !clockIsWrong.getAsBoolean();
    if (!responsible) {
      complete = false;
      return;
    }
    ActiveCatalog catalog = catalogs.get();
    Duration usual = state.hash() == hash ? IDLE : BUSY;
    boolean expired = log.machine().keepsMessageBefore(now - limits.keptMillis());
    long interval = settings.intervalNanos(expired ? EXPIRED : usual);
    boolean isCurrent =
        limits.equals(sentLimits)
            && skipped == sentSkipped
            && catalog.version() == catalogVersion
            && level == log.machine().level();
    if (complete && isCurrent && System.nanoTime() - sentAt < interval) {
      return;
    }
    try {
      FactsOutcome outcome =
          log.submit(List.of(command(catalog, limits, level, now))).get().getFirst();
      complete = outcome.equals(new FactsOutcome.Maintained(true));
      catalogVersion = catalog.version();
      sentLimits = limits;
      sentSkipped = skipped;
      if (!limits.equals(state.limits())) {
        state
            .beyond(limits)
            .forEach(it -> LOG.warn("The stored data exceeds the new limit {}", it));
      }
      hash = log.machine().gauges().hash();
      sentAt = System.nanoTime();
    } catch (ExecutionException failed) {
      LOG.debug("The regular command for the log 'facts' failed, and is repeated", failed);
    }
  }

  private long ledTerm() {
    return log.group()
        .get()
        .map(ReplicaGroup::status)
        .filter(ReplicaGroup.Status::leads)
        .map(ReplicaGroup.Status::term)
        .orElse(NO_TERM);
  }

  /** Whether the last check has left work for the next one. */
  boolean isUnfinished() {
    return responsible && !complete;
  }

  private FactsCommand command(ActiveCatalog catalog, FactsLimits limits, int level, long now) {
    byte[] secret = new byte[log.machine().secret().length == 0 ? SECRET_BYTES : 0];
    new SecureRandom().nextBytes(secret);
    List<Long> windows =
        catalog.matcher().windows().shapes().stream().map(WindowShape::id).toList();
    long wall = clock.wall() + log.clock().skippedMillis();
    return new FactsCommand.Maintain(now, secret, limits, catalog.version(), windows, level, wall);
  }
}
