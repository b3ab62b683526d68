package io.distric.verticle.erasure;

import io.distric.facts.FactsCommand;
import io.distric.storage.block.ErasedDecisions;
import io.distric.verticle.facts.FactsSubject;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to its job. Drops the hashes of erased decisions from the log {@code facts} when no
 * coordinator's files have their data. Only the leader of the first partition works.
 */
final class DecisionHashes {

  private static final Logger LOG = LoggerFactory.getLogger(DecisionHashes.class);

  private final RunningNamespace namespace;
  private final FactsSubject facts;
  private @Nullable Noted noted;

  /** The hashes at one moment, and the unconfirmed erasures that can have added them. */
  private record Noted(long version, List<String> erasures) {}

  DecisionHashes(RunningNamespace namespace, FactsSubject facts) {
    this.namespace = namespace;
    this.facts = facts;
  }

  void start() {
    namespace.jobs.every("erased-decisions", Duration.ofSeconds(10), this::round);
  }

  private void round() throws InterruptedException {
    ErasedDecisions erased = facts.log().machine().erased();
    if (!namespace.table.leads()
        || erased.size() == 0
        || namespace.gateway.catchUp().join().isPresent()) {
      noted = null;
      return;
    }
    List<String> needing = needing(erased.size() > ErasedDecisions.HASHES_MAX / 2);
    Noted earlier = noted == null ? new Noted(erased.version(), needing) : noted;
    noted = earlier;
    if (Collections.disjoint(earlier.erasures(), needing)) {
      try {
        facts.submit(new FactsCommand.Purged(earlier.version()));
        noted = null;
      } catch (RefusedException refused) {
        LOG.debug("Dropping the hashes of erased decisions failed, and is repeated", refused);
      }
    }
  }

  /** Returns the erasures that have begun to hide data, and need their hashes. */
  private List<String> needing(boolean roomIsShort) {
    var values = namespace.table.values();
    // A coordinator that is joining confirms nothing, and needs time for its own sweep.
    long since =
        InstantSource.system().millis() - namespace.config.coordinate().purgeWithin().toMillis();
    return ErasureOrder.all(values).stream()
        .filter(
            order -> {
              ErasureProgress progress = order.progress(values);
              boolean recent = !roomIsShort && progress.endedAt() > since;
              return !progress.stage().isEarly() && (progress.runs() || recent);
            })
        .map(ErasureOrder::id)
        .toList();
  }
}
