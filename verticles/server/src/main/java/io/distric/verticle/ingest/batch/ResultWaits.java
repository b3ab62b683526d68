package io.distric.verticle.ingest.batch;

import io.distric.access.Client;
import io.distric.api.Cursor;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Receipt;
import io.distric.api.StartReceipt;
import io.distric.protocol.EndedInstances;
import io.distric.protocol.EventBatch;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests that wait for results of workflow instances. Confined to the context of the HTTP server.
 *
 * <p>A result comes from an event, of this replica or from the leader, whichever is first. If the
 * events of a log entry were published before the receipt for it arrived, the instances are looked
 * up, because they may have ended. This is so for duplicate messages, and often if another node
 * leads the partition.
 */
public final class ResultWaits {

  private static final Logger LOG = LoggerFactory.getLogger(ResultWaits.class);

  private final Context context;
  private final InstanceQueries queries;
  private final int instancesMax;
  private final SharedTimers timers;
  private final Map<UUID, List<ResultWait>> waits = new HashMap<>();
  private final Set<ResultWait> toLookUp = new LinkedHashSet<>();

  /** Index of the last published log entry of each partition. */
  private final long[] published;

  private int instances;
  private boolean lookingUp;

  /**
   * Creates an empty collection.
   *
   * @param context context of the HTTP server
   * @param queries finds instances that have ended
   * @param instancesMax maximum number of awaited instances
   * @param partitions number of partitions
   */
  public ResultWaits(Context context, InstanceQueries queries, int instancesMax, int partitions) {
    this.context = context;
    this.queries = queries;
    this.instancesMax = instancesMax;
    this.published = new long[partitions];
    this.timers = new SharedTimers(context.owner());
  }

  /** Returns the timers for the time-outs of the requests. */
  public SharedTimers timers() {
    return timers;
  }

  /**
   * Waits for the instances of a receipt.
   *
   * @param client sender of the message
   * @param memory reserves bytes for a result; if it returns false, the result is dropped
   * @param complete runs when the last instance ends, unless all have already ended
   * @return null if the limit of awaited instances is reached, or if a replay could give a failure
   *     from before a retry as the result
   */
  public @Nullable ResultWait begin(
      Receipt receipt, Client client, LongPredicate memory, Runnable complete) {
    ResultWait wait = new ResultWait(receipt, client, memory, complete);
    if (wait.isComplete()) {
      return wait;
    }
    if (instances + receipt.instances().size() > instancesMax
        || (hasOldInstances(receipt) && queries.replays())) {
      return null;
    }
    register(wait);
    if (hasOldInstances(receipt) || isPublished(receipt)) {
      toLookUp.add(wait);
      lookUp();
    }
    return wait;
  }

  private void register(ResultWait wait) {
    for (UUID instance : wait.receipt().instances()) {
      waits.computeIfAbsent(instance, id -> new ArrayList<>(1)).add(wait);
      instances++;
    }
  }

  /** The instance that has begun a cooldown, or has used a key, may have ended long ago. */
  private static boolean hasOldInstances(Receipt receipt) {
    for (StartReceipt start : receipt.starts()) {
      if (start.effect() == StartReceipt.Effect.COOLDOWN
          || start.effect().isRepeated()
          || start.inputDiffers()) {
        return true;
      }
    }
    return receipt.duplicate();
  }

  /** Stops waiting. */
  public void end(ResultWait wait) {
    wait.end();
    unregister(wait);
  }

  private void unregister(ResultWait wait) {
    for (UUID instance : wait.receipt().instances()) {
      List<ResultWait> all = waits.get(instance);
      if (all != null && all.remove(wait)) {
        instances--;
        if (all.isEmpty()) {
          waits.remove(instance);
        }
      }
    }
  }

  public void onEvents(EventBatch batch) {
    published[batch.partition()] = Math.max(published[batch.partition()], batch.index());
    if (waits.isEmpty()) {
      return;
    }
    if (batch.events().isEmpty()) {
      // An empty batch means that events up to this index were not published.
      waits.values().forEach(toLookUp::addAll);
      lookUp();
    }
    for (Event event : batch.events()) {
      if (event instanceof Event.InstanceChanged changed && changed.status().terminal()) {
        // A copy, because complete waits are removed.
        for (ResultWait wait : List.copyOf(waits.getOrDefault(changed.instance(), List.of()))) {
          wait.add(changed);
          advance(wait);
        }
      }
    }
  }

  /** Takes results from a leader. The receivers of signals are left to this replica. */
  public void onEnded(EndedInstances ended) {
    for (Event.InstanceChanged changed : ended.events()) {
      for (ResultWait wait : List.copyOf(waits.getOrDefault(changed.instance(), List.of()))) {
        if (wait.receipt().signals().isEmpty()) {
          wait.add(changed);
          advance(wait);
        }
      }
    }
  }

  private boolean isPublished(Receipt receipt) {
    int partition = receipt.partition();
    return Cursor.parse(receipt.position())
        .flatMap(cursor -> cursor.position(partition))
        .filter(position -> position.index() <= published[partition])
        .isPresent();
  }

  private void lookUp() {
    if (lookingUp || toLookUp.isEmpty()) {
      return;
    }
    lookingUp = true;
    List<Runnable> reads = toLookUp.stream().map(this::nextRead).toList();
    toLookUp.clear();
    Thread.startVirtualThread(
        () -> {
          reads.forEach(Runnable::run);
          context.runOnContext(
              done -> {
                lookingUp = false;
                lookUp();
              });
        });
  }

  /** Returns a read for another thread, which hands its findings to the context. */
  private Runnable nextRead(ResultWait wait) {
    Receipt receipt = wait.receipt();
    EndedReceiver receiver = wait.nextUnconfirmed();
    return () -> {
      Receipt current = receiver == null ? receipt : follow(receiver, receipt, wait.sender());
      if (current != null) {
        List<InstanceRecord> found = find(current);
        context.runOnContext(_ -> onRead(wait, receiver, current, found));
      }
    };
  }

  private @Nullable Receipt follow(EndedReceiver receiver, Receipt receipt, String sender) {
    try {
      return receiver.follow(receipt, sender, queries);
    } catch (RuntimeException e) {
      LOG.warn("A signal could not be found; its client gets the receipt after the time-out", e);
      return null;
    }
  }

  private void onRead(
      ResultWait wait,
      @Nullable EndedReceiver receiver,
      Receipt current,
      List<InstanceRecord> found) {
    if (wait.hasEnded()) {
      return;
    }
    if (!current.equals(wait.receipt())) {
      unregister(wait);
      wait.follow(current);
      register(wait);
      // The next receiver can have ended since the read.
      toLookUp.add(wait);
    }
    if (receiver != null) {
      wait.confirm(receiver);
    }
    found.forEach(wait::add);
    advance(wait);
  }

  private void advance(ResultWait wait) {
    if (wait.nextUnconfirmed() == null) {
      endIfComplete(wait);
    } else {
      toLookUp.add(wait);
      lookUp();
    }
  }

  private List<InstanceRecord> find(Receipt receipt) {
    List<InstanceRecord> found = new ArrayList<>();
    try {
      for (UUID instance : receipt.instances()) {
        queries.find(instance).ifPresent(found::add);
      }
    } catch (IOException | UncheckedIOException e) {
      found.clear(); // the client gets its receipt after the time-out
    }
    return found;
  }

  private void endIfComplete(ResultWait wait) {
    if (wait.isComplete()) {
      end(wait);
      try {
        wait.complete();
      } catch (RuntimeException bug) {
        // Continues with other requests that wait for the same events.
        LOG.error(
            "The results for a request could not be sent because of a bug; other requests are not"
                + " affected",
            bug);
      }
    }
  }
}
