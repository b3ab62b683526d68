package io.distric.verticle.catalog;

import io.distric.api.ProblemCode;
import io.distric.catalog.change.running.RunningWork;
import io.distric.catalog.item.RefusedException;
import io.distric.facts.FactsMachine;
import io.distric.partition.PartitionQueries;
import io.distric.verticle.facts.FactsReads;
import io.distric.workflow.state.messages.PlannedTimes;
import io.distric.workflow.state.views.OpenVersion;
import java.util.List;

/** Reads the running work from the replicas of this node. Thread-safe; the methods block. */
record NodeWork(PartitionQueries partitions, FactsReads reads, FactsMachine facts)
    implements RunningWork {

  @Override
  public List<OpenVersion> versions() throws RefusedException {
    requireReplayed();
    return partitions.openVersions();
  }

  @Override
  public long usedKeys(String workflow) throws RefusedException {
    requireReplayed();
    return partitions.usedKeys(workflow);
  }

  @Override
  public long lastTime(String schedule) throws RefusedException {
    requireReplayed();
    PlannedTimes.Runs runs = partitions.runsOf(schedule);
    return Math.max(runs.lastRun(), runs.lastSkipped());
  }

  @Override
  public long keys(long window) throws RefusedException {
    catchUp();
    return facts.keys(window);
  }

  @Override
  public long rows(String table) throws RefusedException {
    catchUp();
    return facts.tables().rows(table).size();
  }

  private void requireReplayed() throws RefusedException {
    if (partitions.replays()) {
      throw unknown("this node is still loading its instances");
    }
  }

  private void catchUp() throws RefusedException {
    try {
      reads.catchUp();
    } catch (io.distric.verticle.refusal.RefusedException _) {
      throw unknown("the replicated log 'facts' cannot be reached");
    }
  }

  private static RefusedException unknown(String reason) {
    return new RefusedException(
        ProblemCode.CATALOG_UNAVAILABLE.retry(
            "the effects of the change are unknown, because %s; try again, or add --accept-effects"
                .formatted(reason),
            1));
  }
}
