package io.distric.verticle.coordinate.once;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.partition.OtherPartitions;
import io.distric.protocol.EvaluatedBatch;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to the partition's context. Holds the messages of a leader back until the other
 * partitions have been asked for their keys of {@code once}.
 *
 * <p>One round runs at a time. The batches that arrive during a round share the next one, because
 * the running round may miss a start that was acknowledged before them. Batches without such keys
 * wait behind those with keys, so that a signal does not overtake its start.
 *
 * <p>After a round without a confirmation, no batch waits for one until the others answer again.
 * Otherwise a partition without a leader would hold up all messages of this one.
 */
public final class KeyLookups {

  private static final Logger LOG = LoggerFactory.getLogger(KeyLookups.class);

  private static final long PROBE_PAUSE_MILLIS = 100;

  private final Context context;
  private final OtherPartitions others;
  private final CatalogReference catalogs;
  private final LongSupplier clock;
  private List<Waiting> round = List.of();
  private List<Waiting> next = new ArrayList<>();
  private int messages;

  /** Changes when a round is given up, so that its result is ignored. */
  private long generation;

  private boolean othersAreSilent;

  private long catalogVersion = -1;
  private Set<String> withOnce = Set.of();

  private record Waiting(
      EvaluatedBatch batch, boolean mayHaveKeys, BiConsumer<EvaluatedBatch, Set<Integer>> then) {}

  /**
   * Creates the look-ups of a partition.
   *
   * @param clock gives the engine time
   */
  public KeyLookups(
      Context context, OtherPartitions others, CatalogReference catalogs, LongSupplier clock) {
    this.context = context;
    this.others = others;
    this.catalogs = catalogs;
    this.clock = clock;
  }

  /** Returns the number of messages that wait. */
  public int size() {
    return messages;
  }

  /** Returns whether a batch has to go through {@link #add}. */
  public boolean delays(EvaluatedBatch batch) {
    return !others.isEmpty() && (!round.isEmpty() || mayHaveKeys(batch));
  }

  /**
   * Adds a batch to the next round.
   *
   * @param then gets the batch with its marks, and the positions of the messages to refuse
   */
  public void add(EvaluatedBatch batch, BiConsumer<EvaluatedBatch, Set<Integer>> then) {
    next.add(new Waiting(batch, mayHaveKeys(batch), then));
    messages += batch.messages().size();
    if (round.isEmpty()) {
      beginRound();
    }
  }

  /** Passes all batches on as undecided. Call it when this replica stops leading. */
  public void giveUp() {
    List<Waiting> all = new ArrayList<>(round);
    all.addAll(next);
    generation++;
    othersAreSilent = false;
    round = List.of();
    next = new ArrayList<>();
    all.forEach(it -> release(it, undecided(it)));
  }

  private boolean mayHaveKeys(EvaluatedBatch batch) {
    ActiveCatalog catalog = catalogs.get();
    if (catalog.version() != catalogVersion) {
      catalogVersion = catalog.version();
      withOnce =
          catalog.model().workflows().stream()
              .filter(it -> it.keyOptions().once().isPresent())
              .map(Workflow::id)
              .collect(Collectors.toSet());
    }
    for (AcceptMessage message : batch.messages()) {
      for (Run run : message.runs()) {
        // Another version than that of this node can have once.
        if (withOnce.contains(run.workflow())
            || (run.version() != Run.NO_VERSION
                && catalog.definition(run.workflow(), run.version()) == null)) {
          return true;
        }
      }
    }
    return false;
  }

  private void beginRound() {
    List<Waiting> batches = next;
    next = new ArrayList<>();
    if (batches.stream().noneMatch(Waiting::mayHaveKeys)) {
      batches.forEach(it -> release(it, unchanged(it)));
      return;
    }
    round = batches;
    long begun = generation;
    long now = clock.getAsLong();
    confirm(begun)
        .compose(
            isConfirmed ->
                context.executeBlocking(
                    () -> batches.stream().map(it -> lookUp(it, isConfirmed, now)).toList(), false))
        .otherwise(failure -> failed(batches, failure))
        .onSuccess(
            results -> {
              if (begun == generation) {
                endRound(results);
              }
            });
  }

  private Future<Boolean> confirm(long begun) {
    return othersAreSilent ? Future.succeededFuture(false) : probe(begun);
  }

  /** Asks the others, and repeats this in the background until they answer. */
  private Future<Boolean> probe(long begun) {
    return Future.fromCompletionStage(others.confirm(), context)
        .otherwise(false)
        .andThen(answer -> onAnswer(answer.result(), begun));
  }

  private void onAnswer(boolean isConfirmed, long begun) {
    if (begun != generation) {
      return;
    }
    othersAreSilent = !isConfirmed;
    if (othersAreSilent) {
      context.owner().setTimer(PROBE_PAUSE_MILLIS, _ -> probeAgain(begun));
    }
  }

  private void probeAgain(long begun) {
    if (begun == generation) {
      var _ = probe(begun);
    }
  }

  /** Runs on a worker thread. */
  private OtherPartitions.Result lookUp(Waiting waiting, boolean isConfirmed, long now) {
    EvaluatedBatch batch = waiting.batch;
    return waiting.mayHaveKeys
        ? others.lookUp(batch.messages(), run -> definition(run, batch), isConfirmed, now)
        : unchanged(waiting);
  }

  private Optional<Entry.Definition> definition(Run run, EvaluatedBatch batch) {
    List<Entry.Definition> sent =
        batch.relayed() == null ? List.of() : batch.relayed().definitions();
    return Optional.ofNullable(catalogs.get().definition(run.workflow(), run.version()))
        .or(
            () ->
                sent.stream()
                    .filter(it -> it.workflow().equals(run.workflow()))
                    .filter(it -> it.version() == run.version())
                    .findFirst());
  }

  private static List<OtherPartitions.Result> failed(List<Waiting> batches, Throwable failure) {
    LOG.warn("Starts are refused, because another partition's keys could not be read", failure);
    return batches.stream().map(KeyLookups::undecided).toList();
  }

  private void endRound(List<OtherPartitions.Result> results) {
    List<Waiting> ended = round;
    round = List.of();
    for (int i = 0; i < ended.size(); i++) {
      release(ended.get(i), results.get(i));
    }
    beginRound();
  }

  private void release(Waiting waiting, OtherPartitions.Result result) {
    messages -= waiting.batch.messages().size();
    waiting.then.accept(waiting.batch.withMessages(result.messages()), result.undecided());
  }

  private static OtherPartitions.Result unchanged(Waiting waiting) {
    return new OtherPartitions.Result(waiting.batch.messages(), Set.of());
  }

  private static OtherPartitions.Result undecided(Waiting waiting) {
    List<AcceptMessage> all = waiting.batch.messages();
    IntStream starts =
        IntStream.range(0, waiting.mayHaveKeys ? all.size() : 0)
            .filter(position -> !all.get(position).runs().isEmpty());
    return new OtherPartitions.Result(all, starts.boxed().collect(Collectors.toSet()));
  }
}
