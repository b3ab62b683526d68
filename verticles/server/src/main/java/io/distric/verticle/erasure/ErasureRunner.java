package io.distric.verticle.erasure;

import io.distric.access.VisibleText;
import io.distric.api.InstanceRecord;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.log.Author;
import io.distric.command.Command;
import io.distric.erasure.Findings;
import io.distric.erasure.TooMuchDataException;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.verticle.bulk.BulkState;
import io.distric.verticle.erasure.ErasureProgress.Note;
import io.distric.verticle.erasure.ErasureProgress.Stage;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.instances.Instances;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes erasures through their stages. Each coordinator has this job, but only the leader of the
 * first partition works. Another leader goes on with a new search.
 */
final class ErasureRunner {

  private static final NextRound WAITING = NextRound.after(Duration.ofMillis(250));
  private static final NextRound IDLE = NextRound.onChange(Duration.ofMillis(250));

  /** Pause after a step that could not be done, because each attempt searches again. */
  private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();

  private static final Note NOT_COPIED =
      Note.of(
          "backup_target",
          "the data in a restored backup, until the backup target has this erasure; see 'distric"
              + " doctor'");

  private final RunningNamespace namespace;
  private final ClusterTable table;
  private final ErasureStores stores;
  private final Instances instances;
  private final ErasureUpload upload;
  private final InstantSource clock = InstantSource.system();

  /** The open instances for whose end each erasure waits. */
  private final Map<String, List<UUID>> awaited = new HashMap<>();

  /** The earliest time of each erasure's next attempt, by {@link System#nanoTime}. */
  private final Map<String, Long> due = new HashMap<>();

  ErasureRunner(
      RunningNamespace namespace, ErasureStores stores, Instances instances, ErasureUpload upload) {
    this.upload = upload;
    this.namespace = namespace;
    this.table = namespace.table;
    this.stores = stores;
    this.instances = instances;
  }

  void start() {
    namespace.jobs.start("erasures", RunsOn.PLATFORM_THREAD, this::round);
  }

  private NextRound round() throws InterruptedException {
    List<ErasureOrder> running =
        (table.leads() ? ErasureOrder.all(table.values()) : List.<ErasureOrder>of())
            .stream().filter(order -> order.progress(table.values()).runs()).toList();
    List<String> ids = running.stream().map(ErasureOrder::id).toList();
    awaited.keySet().retainAll(ids);
    due.keySet().retainAll(ids);
    for (ErasureOrder order : running) {
      if (table.leads() && isDue(order) && namespace.gateway.catchUp().join().isEmpty()) {
        new Step(order).run();
      }
    }
    boolean searches =
        running.stream().anyMatch(it -> it.progress(table.values()).stage() != Stage.PURGING);
    return searches ? WAITING : IDLE;
  }

  private boolean isDue(ErasureOrder order) {
    long now = System.nanoTime();
    return due.getOrDefault(order.id(), now) - now <= 0
        && (order.progress(table.values()).stage() != Stage.PURGING
            || stores.unconfirmed(order).isEmpty());
  }

  /** One attempt to advance an erasure. It ends when another leader has changed the progress. */
  private final class Step {

    private final ErasureOrder order;
    private byte @Nullable [] stored;
    private ErasureProgress progress;

    Step(ErasureOrder order) {
      this.order = order;
      this.stored = table.values().get(order.progressKey());
      this.progress = stored == null ? ErasureProgress.NEW : ErasureProgress.read(stored);
    }

    void run() throws InterruptedException {
      try {
        if (progress.runs() && progress.stage() == Stage.PURGING) {
          complete();
        } else if (progress.runs() && !endsEarly() && !waitsForOpen()) {
          search();
        }
      } catch (TooMuchDataException tooMuch) {
        end(BulkState.FAILED, String.valueOf(tooMuch.getMessage()));
      } catch (IOException unreadable) {
        postpone(String.valueOf(unreadable.getMessage()));
      } catch (RefusedException refused) {
        postpone(refused.problem().detail());
      }
    }

    private void complete() throws InterruptedException {
      // A log that does not run has no members.
      if (stores.unconfirmed(order).isEmpty() && !order.confirmations(table.values()).isEmpty()) {
        if (stores.ids().of(order.erasure()).isPresent()) {
          // The coordinators can have found further ids.
          awaitCopy();
        }
        progress = progress.at(Stage.PURGED, "");
        end(BulkState.COMPLETED, "");
      }
    }

    private boolean endsEarly() throws InterruptedException {
      byte[] stop = table.values().get(order.stopKey());
      String keyId = order.sender().keyId();
      var keys = namespace.access().cluster();
      boolean revoked = !keyId.isEmpty() && keys.isCurrent() && keys.clientWithKeyId(keyId) == null;
      if (!progress.stage().isEarly() || (stop == null && !revoked)) {
        return false;
      }
      if (stop != null) {
        end(BulkState.STOPPED, "stopped by " + new String(stop, StandardCharsets.UTF_8));
      } else {
        end(
            BulkState.FAILED,
            "the key of client '%s' was revoked or has expired".formatted(order.sender().name()));
      }
      return true;
    }

    /** An undo needs the data of its instance, and can take long. */
    private boolean waitsForOpen() throws IOException, InterruptedException {
      List<UUID> all = awaited.getOrDefault(order.id(), List.of());
      for (int i = 0; i < all.size(); i++) {
        if (namespace.queries.find(all.get(i)).filter(Step::isOpen).isPresent()) {
          awaited.put(order.id(), all.subList(i, all.size()));
          String why = "waits for the end of open instances, such as " + all.get(i);
          var _ = store(progress.at(progress.stage(), why));
          return true;
        }
      }
      return false;
    }

    private static boolean isOpen(InstanceRecord instance) {
      return !instance.status().terminal();
    }

    private void search() throws IOException, InterruptedException {
      Findings found = stores.eraser(order.erasure()).search(false);
      // After an interruption, a search finds only the rest.
      if (progress.stage().isEarly()) {
        ErasureStores.Report report = stores.report(order.erasure(), found);
        progress = progress.with(report.found(), report.notes());
      }
      if (order.dryRun()) {
        end(BulkState.COMPLETED, "");
      } else if (!found.open().isEmpty()) {
        handleOpen(found.open());
      } else if (found.delivering()) {
        postpone("waits for a signal that is on its way to many instances");
      } else if (!endsEarly() && store(progress.at(Stage.HIDING, ""))) {
        stores.erase(order.erasure(), found);
        awaitCopy();
        var _ = store(progress.hiddenAt(namespace.sweep.positions()));
      }
    }

    private void awaitCopy() throws InterruptedException {
      if (!progress.notes().contains(NOT_COPIED) && !upload.awaitCopy(order.erasure())) {
        note(NOT_COPIED);
      }
    }

    private void note(Note left) {
      List<Note> notes = Stream.concat(progress.notes().stream(), Stream.of(left)).toList();
      progress = progress.with(progress.found(), notes);
    }

    private void handleOpen(List<UUID> open) throws IOException, InterruptedException {
      boolean early = progress.stage().isEarly();
      if (early && !order.cancels()) {
        end(
            BulkState.FAILED,
            ("nothing was erased, because selected instances are open: %d, such as %s; wait for"
                    + " their end, or cancel them with --cancel")
                .formatted(open.size(), open.getFirst()));
        return;
      }
      if (early && !store(progress.at(Stage.CANCELLING, ""))) {
        return;
      }
      // A retry can open a dead letter while data is hidden. The erasure must then wait for it.
      for (UUID id : order.cancels() ? open : List.<UUID>of()) {
        Problem refusal = cancel(id);
        if (refusal != null && early) {
          end(BulkState.FAILED, "nothing was erased: " + refusal.detail());
          return;
        }
      }
      awaited.put(order.id(), open);
    }

    /** Returns the refusal of a guard. A second cancellation would end the steps of on_failure. */
    private @Nullable Problem cancel(UUID id) throws IOException {
      if (namespace.queries.find(id).filter(it -> isOpen(it) && it.error() == null).isEmpty()) {
        return null;
      }
      try {
        var _ = instances.cancel(id, "erasure " + order.id(), false, order.sender().client());
        return null;
      } catch (RefusedException refused) {
        if (refused.problem().code().equals(ProblemCode.APPROVAL_AVOIDED.code())) {
          return refused.problem();
        }
        throw refused;
      }
    }

    private void postpone(String why) throws InterruptedException {
      due.put(order.id(), System.nanoTime() + RETRY_NANOS);
      var _ = store(progress.at(progress.stage(), why));
    }

    /** Writes the audit record first, so that each ended erasure has one. */
    private void end(BulkState state, String why) throws InterruptedException {
      String record = "%s: erasure %s".formatted(state.word(), order.id());
      if (state == BulkState.COMPLETED) {
        record += ": " + progress.found();
      }
      Author author = new Author(order.sender().client().who(), order.sender().address());
      if (order.dryRun()
          || namespace.access().own().record(author, VisibleText.of(record)).isEmpty()) {
        var _ = store(progress.ended(state, why, clock.millis()));
      }
    }

    /** Returns false if another leader may have taken over. */
    private boolean store(ErasureProgress next) throws InterruptedException {
      byte[] bytes = next.toBytes();
      boolean done =
          Arrays.equals(stored, table.values().get(order.progressKey()))
              && (Arrays.equals(stored, bytes)
                  || table.put(List.of(new Command.SetValue(order.progressKey(), bytes, null))));
      stored = bytes;
      progress = next;
      return done;
    }
  }
}
