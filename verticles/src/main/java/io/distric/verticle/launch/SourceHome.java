package io.distric.verticle.launch;

import io.distric.catalog.CatalogReference;
import io.distric.protocol.Addresses;
import io.distric.protocol.Command;
import io.distric.protocol.EngineFeature;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.RefusedRecord;
import io.distric.protocol.Reply;
import io.distric.replica.Replicas;
import io.distric.source.SourceNode;
import io.distric.source.SourceRecord;
import io.distric.verticle.Delivery;
import io.distric.verticle.ingest.SourceIngest;
import io.micrometer.core.instrument.Counter;
import io.vertx.core.eventbus.EventBus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Assigns each part of a source, such as a partition of a Kafka topic, to a partition of the
 * cluster, whose leader reads it. The state of this partition contains the position and the refused
 * records. Thread-safe.
 */
record SourceHome(
    SourceIngest ingest,
    Partitions partitions,
    Replicas replicas,
    CatalogReference catalogs,
    EventBus bus,
    Counter refusals)
    implements SourceNode {

  @Override
  public String missing() {
    if (!catalogs.isLoaded() || catalogs.get().matcher().size() == 0) {
      return "waits for rules; add them with 'distric apply'";
    }
    for (int p = 0; p < partitions.size(); p++) {
      if (!EngineFeature.SOURCE_POSITIONS.isIn(partitions.machine(p).gauges().level())) {
        return "waits for the end of the upgrade; see 'distric cluster finish-upgrade'";
      }
    }
    return "";
  }

  @Override
  public boolean reads(String part) {
    return replicas.group(Partitions.group(home(part))).status().leads();
  }

  @Override
  public long position(String part) {
    return partitions.machine(home(part)).engine().sourcePosition(part);
  }

  @Override
  public CompletableFuture<List<Reply>> take(List<SourceRecord> records) {
    return ingest.take(records);
  }

  @Override
  public CompletableFuture<Void> advance(String part, long next, List<RefusedRecord> refused) {
    int home = home(part);
    Command command = new Command.AdvanceSource(part, next, refused);
    return bus.request(
            Addresses.coordinate(home),
            new OperatorCommands(home, List.of(command)),
            Delivery.LOCAL)
        .<Void>mapEmpty()
        .onSuccess(stored -> refusals.increment(refused.size()))
        .toCompletionStage()
        .toCompletableFuture();
  }

  private int home(String part) {
    return Math.floorMod(part.hashCode(), partitions.size());
  }
}
