package io.distric.verticle.erasure;

import io.distric.access.NamePatterns;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.protocol.CommandResult;
import io.distric.verticle.bulk.BulkSender;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.running.RunningNamespace;
import io.distric.workflow.state.Erasures;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the stored data of erasures bounded. Only the leader of the first partition works. */
record ErasureUpkeep(
    RunningNamespace namespace, ErasureStores stores, ErasureUpload upload, InstantSource clock) {

  private static final Logger LOG = LoggerFactory.getLogger(ErasureUpkeep.class);

  /** A cancelled attempt can still report its log lines, which the hidden ids keep out. */
  private static final long HIDING_MILLIS = Duration.ofHours(1).toMillis();

  /** Number of ended erasures that are kept. */
  private static final int ENDED_MAX = 100;

  private static final BulkSender RESTORE =
      new BulkSender("restore", "restore", List.of(), NamePatterns.ALL, "", "");

  void start() {
    namespace.jobs.every("erasure-upkeep", Duration.ofSeconds(2), this::round);
  }

  private void round() throws InterruptedException {
    ClusterTable table = namespace.table;
    if (!table.leads()) {
      return;
    }
    for (String id : stores.erasures().hiding()) {
      Optional<ErasureOrder> order = ErasureOrder.find(table.values(), id);
      if (order.isEmpty()) {
        adopt(id);
      } else if (mayForget(order.get().progress(table.values()))) {
        forget(id);
      }
    }
    removeOldest();
    removeOldestIds();
  }

  /** A restore has applied an erasure. The coordinators confirm it like any other. */
  private void adopt(String id) throws InterruptedException {
    for (Erasure erasure : stores.erasures().list()) {
      if (erasure.id().equals(id)) {
        ErasureOrder order = new ErasureOrder(erasure, false, false, RESTORE, clock.millis());
        byte[] progress = ErasureProgress.NEW.hiddenAt(Map.of()).toBytes();
        var _ =
            namespace.table.put(
                List.of(
                    new Command.SetValue(order.progressKey(), progress, null),
                    new Command.SetValue(order.key(), order.toBytes(), null)));
      }
    }
  }

  private boolean mayForget(ErasureProgress progress) {
    return progress.stage() == ErasureProgress.Stage.PURGED
        && (clock.millis() - progress.endedAt() > HIDING_MILLIS
            || stores.erasures().hidden().size() > Erasures.IDS_MAX / 2);
  }

  /** The first partition comes last, so that a later round repeats this after a failure. */
  private void forget(String id) {
    for (int p = namespace.gateway.partitions() - 1; p >= 0; p--) {
      if (namespace.gateway.send(p, List.of(new Command.ForgetErased(id))).join()
          instanceof CommandResult.Refused) {
        return;
      }
    }
  }

  private void removeOldest() throws InterruptedException {
    SortedMap<String, byte[]> values = namespace.table.values();
    List<ErasureOrder> all = ErasureOrder.all(values);
    if (all.size() <= ENDED_MAX) {
      return;
    }
    List<ErasureOrder> oldest =
        all.stream()
            .filter(order -> !order.progress(values).runs())
            .sorted(Comparator.comparingLong(order -> -order.progress(values).endedAt()))
            .skip(ENDED_MAX)
            .toList();
    for (ErasureOrder order : oldest) {
      if (stores.erasures().hiddenBy(order.id()).isEmpty()) {
        var _ =
            namespace.table.put(
                keys(order, values).map(key -> new Command.SetValue(key, null, null)).toList());
      } else if (order.progress(values).stage() == ErasureProgress.Stage.PURGED) {
        forget(order.id());
      }
    }
  }

  private void removeOldestIds() throws InterruptedException {
    for (StoredIds.Pages pages : stores.ids().surplus()) {
      if (namespace.table.put(pages.removal()) && upload.lacks(pages)) {
        LOG.warn(
            "The ids of erasure {} were dropped for lack of room, and the backup target may lack"
                + " them. Then a restore applies only its selector, and says so",
            pages.erasure());
      }
    }
  }

  private static Stream<String> keys(ErasureOrder order, SortedMap<String, byte[]> values) {
    return Stream.concat(
        Stream.of(order.key(), order.progressKey(), order.stopKey()),
        List.copyOf(order.confirmations(values).keySet()).stream());
  }
}
