package io.distric.verticle.bulk;

import io.distric.access.VisibleText;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.command.Command;
import io.distric.command.Hold;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.instances.Reasons;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.repair.OldRestarts;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the bulk actions. Each coordinator has this job, but only the leader of the first partition
 * works. It keeps only the pace and a cache in memory, so another leader can go on.
 */
final class BulkRunner {
  private static final Logger LOG = LoggerFactory.getLogger(BulkRunner.class);
  private static final NextRound WAITING = NextRound.after(Duration.ofMillis(100));
  private static final NextRound IDLE = NextRound.onChange(Duration.ofMillis(500));
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Number of ended actions that are kept. */
  private static final int ENDED_MAX = 100;

  private static final String UNFOLLOWED =
      "the action follows the undos of at most %d instances at once; for the others, see 'distric instance list --status compensating'"
          .formatted(PendingUndos.FOLLOWED_MAX);

  private final PartitionGateway gateway;
  private final ClusterTable table;
  private final BulkCommands commands;
  private final AccessService access;
  private final AccessService cluster;
  private final Supplier<Reasons> reasons;

  private final InstantSource clock = InstantSource.system();

  /** The earliest time of each action's next step, by {@link System#nanoTime}. */
  private final Map<String, Long> due = new HashMap<>();

  /** Spares an idle leader from decoding the actions that have ended. */
  private final Set<String> ended = new HashSet<>();

  /** Spares each step of an action a search in the history. */
  private final Map<String, OldRestarts> restarts = new HashMap<>();

  private volatile boolean closing;

  BulkRunner(RunningNamespace namespace, BulkCommands commands, Supplier<Reasons> reasons) {
    this.gateway = namespace.gateway;
    this.table = namespace.table;
    this.commands = commands;
    this.access = namespace.access().own();
    this.cluster = namespace.access().cluster();
    this.reasons = reasons;
  }

  /** Starts the job. When it closes, the next leader goes on with the actions. */
  void start(Jobs jobs) {
    jobs.start("bulk-actions", RunsOn.PLATFORM_THREAD, this::check);
    jobs.onClose("bulk actions", () -> closing = true);
  }

  private NextRound check() throws InterruptedException {
    boolean busy = false;
    for (BulkOrder order : table.leads() ? unfinished() : List.<BulkOrder>of()) {
      busy |= advance(order);
    }
    if (busy) {
      return NextRound.AT_ONCE;
    }
    return ended.containsAll(due.keySet()) ? IDLE : WAITING;
  }

  /** An erasure can also mark an action just after its end. */
  private List<BulkOrder> unfinished() {
    SortedMap<String, byte[]> values = table.values();
    Set<String> ids = BulkOrder.ids(values);
    due.keySet().retainAll(ids);
    ended.retainAll(ids);
    restarts.keySet().removeIf(id -> !ids.contains(id) || ended.contains(id));
    return ids.stream()
        .filter(id -> !ended.contains(id) || values.containsKey(BulkOrder.eraseKey(id)))
        .flatMap(id -> BulkOrder.find(values, id).stream())
        .toList();
  }

  /** Returns whether the action has made progress. */
  private boolean advance(BulkOrder order) throws InterruptedException {
    long start = System.nanoTime();
    byte[] before = table.values().get(order.progressKey());
    BulkActions.Action action = BulkActions.Action.of(order, table.values());
    if (!action.runs()) {
      ended.add(order.id());
      eraseIfMarked(action);
      return false;
    }
    boolean early = due.getOrDefault(order.id(), start) - start > 0;
    if (action.stoppedBy() == null && (early || Hold.isIn(table.values()))) {
      return false;
    }
    due.put(order.id(), start + SECOND_NANOS);
    // A new leader may not have applied the last progress, or the effects of the last step.
    boolean current = gateway.catchUp().join().isEmpty();
    Stored stored = new Stored(order, before);
    if (!stored.isCurrent()) {
      due.remove(order.id());
      return true;
    }
    try {
      if (action.stoppedBy() != null) {
        stop(action, stored, current);
      } else if (current) {
        step(action, stored, start);
      }
    } catch (RefusedException impossible) {
      end(action, stored, BulkState.FAILED, impossible.problem().detail());
    } catch (IOException | UncheckedIOException unreadable) {
      LOG.warn(
          "Bulk action {} cannot read instances, and tries again: {}",
          order.id(),
          unreadable.getMessage());
    } catch (RuntimeException bug) {
      if (closing) {
        return false;
      }
      LOG.error("Bulk action {} has failed because of a bug", order.id(), bug);
      end(action, stored, BulkState.FAILED, "internal error; see the log of the leader");
    }
    return stored.changed;
  }

  private void eraseIfMarked(BulkActions.Action action) throws InterruptedException {
    BulkOrder order = action.order();
    String mark = BulkOrder.eraseKey(order.id());
    if (table.values().containsKey(mark)) {
      var _ = action.progress().tally().erase(_ -> true);
      List<Command.SetValue> all =
          new ArrayList<>(order.changesTo(BulkValues.erased(order.body())));
      all.add(new Command.SetValue(order.progressKey(), action.progress().toBytes(), null));
      all.add(new Command.SetValue(mark, null, null));
      var _ = table.put(all);
    }
  }

  private void step(BulkActions.Action action, Stored stored, long start)
      throws IOException, InterruptedException {
    BulkOrder order = action.order();
    BulkRequest request = BulkBody.parse(order.body());
    String obstacle = obstacle(order, request);
    if (obstacle != null) {
      end(action, stored, BulkState.FAILED, obstacle);
      return;
    }
    boolean audited = !request.dryRun() && request.operation().meetsGuards();
    if (!access.isCurrent()
        || !cluster.isCurrent()
        || (audited && commands.queries().isAuditBehind())) {
      return;
    }
    BulkSelection selection =
        new BulkSelection(commands.queries(), reasons.get(), request, order.sender().workflows());
    OldRestarts old =
        restarts.computeIfAbsent(order.id(), _ -> new OldRestarts(commands.queries(), null));
    BulkStep.Result result =
        new BulkStep(order, request, action.progress(), commands, old, stored).run(selection);
    if (result.last()) {
      end(
          action,
          stored,
          BulkState.COMPLETED,
          action.progress().undos().count() == 0 ? "" : UNFOLLOWED);
      return;
    }
    long pause = result.sent() * SECOND_NANOS / request.rate();
    boolean smooth = stored.changed && action.progress().inflight().isEmpty();
    due.put(order.id(), start + (smooth ? pause : Math.max(pause, SECOND_NANOS)));
  }

  /** Returns why an action must not go on, or null. */
  private @Nullable String obstacle(BulkOrder order, BulkRequest request) {
    String keyId = order.sender().keyId();
    if (!keyId.isEmpty() && cluster.clientWithKeyId(keyId) == null) {
      return "the key of client '%s' was revoked or has expired".formatted(order.sender().name());
    }
    return commands.versions(request.operation()).equals(order.versions())
        ? null
        : "the workflow was changed during the move; start a new action for the new version";
  }

  private void stop(BulkActions.Action action, Stored stored, boolean current)
      throws IOException, InterruptedException {
    if (current) {
      settle(action);
    }
    end(action, stored, BulkState.STOPPED, "stopped by " + action.stoppedBy());
  }

  /** Counts the instances of an interrupted step that were changed. The others stay unknown. */
  private void settle(BulkActions.Action action) throws IOException {
    BulkOperation operation = BulkBody.parse(action.order().body()).operation();
    List<BulkProgress.Target> open = new ArrayList<>();
    for (BulkProgress.Target target : action.progress().inflight()) {
      if (commands
          .queries()
          .find(target.id())
          .filter(it -> commands.hasEffect(action.order(), operation, it, target.failedAt()))
          .isEmpty()) {
        open.add(target);
      }
    }
    action.progress().acted(action.progress().inflight().size() - open.size(), open, "");
  }

  /** Writes the audit record first, so that each ended action has one. */
  private void end(BulkActions.Action action, Stored stored, BulkState state, String why)
      throws InterruptedException {
    BulkOrder order = action.order();
    BulkProgress progress = action.progress();
    progress.end(state, why, clock.millis());
    long deadLetters = progress.deadLetters(BulkBody.parse(order.body()).operation());
    long undoing = progress.undos().count();
    String record =
        "%s: bulk action %s: %d done%s%s, %d unchanged, %d refused, %d unknown%s"
            .formatted(
                state.word(),
                order.id(),
                progress.done() - deadLetters - undoing,
                deadLetters == 0 ? "" : ", " + deadLetters + " dead letters",
                undoing == 0 ? "" : ", " + undoing + " undoing",
                progress.unchanged(),
                progress.tally().refused(),
                progress.unknown().size(),
                why.isEmpty() ? "" : "; " + progress.message());
    Author author = new Author(order.sender().client().who(), order.sender().address());
    if ((isDryRun(order) || access.record(author, VisibleText.of(record)).isEmpty())
        && stored.put(progress, withoutPayload(order))) {
      removeOldest();
    }
  }

  private List<Command.SetValue> withoutPayload(BulkOrder order) {
    return order.changesTo(BulkValues.ended(order.id(), order.body()));
  }

  private boolean isDryRun(BulkOrder order) {
    try {
      return BulkBody.parse(order.body()).dryRun();
    } catch (RefusedException unreadable) {
      return false;
    }
  }

  private void removeOldest() throws InterruptedException {
    SortedMap<String, byte[]> values = table.values();
    List<Command.SetValue> removals =
        BulkOrder.all(values).stream()
            .filter(order -> order.progress(values).endedAt() != 0)
            .sorted(Comparator.comparingLong(order -> -order.progress(values).endedAt()))
            .skip(ENDED_MAX)
            .flatMap(
                order ->
                    Stream.of(
                        order.key(),
                        order.progressKey(),
                        order.undosKey(),
                        order.stopKey(),
                        BulkOrder.eraseKey(order.id())))
            .map(key -> new Command.SetValue(key, null, null))
            .toList();
    if (!removals.isEmpty()) {
      var _ = table.put(removals);
    }
  }

  /** Replaces a progress only if no other leader has changed it since this one has read it. */
  private final class Stored implements BulkStep.Store {
    private final String key;
    private final String undosKey;
    private byte @Nullable [] known;
    private boolean changed;

    Stored(BulkOrder order, byte @Nullable [] known) {
      this.key = order.progressKey();
      this.undosKey = order.undosKey();
      this.known = known;
    }

    boolean isCurrent() {
      return Arrays.equals(known, table.values().get(key));
    }

    @Override
    public boolean put(BulkProgress progress) throws InterruptedException {
      return put(progress, List.of());
    }

    boolean put(BulkProgress progress, List<Command.SetValue> others) throws InterruptedException {
      byte[] next = progress.toBytes();
      List<Command.SetValue> all = new ArrayList<>(List.of(new Command.SetValue(key, next, null)));
      byte[] undos = progress.undos().toBytes();
      if (!Arrays.equals(undos, table.values().get(undosKey))) {
        all.add(new Command.SetValue(undosKey, undos, null));
      }
      all.addAll(others);
      changed = isCurrent() && table.put(all);
      known = next;
      return changed;
    }
  }
}
