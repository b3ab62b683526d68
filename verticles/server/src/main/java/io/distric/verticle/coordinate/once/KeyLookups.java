package io.distric.verticle.coordinate.once;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.dsl.ast.Workflow;
import io.distric.partition.OtherPartitions;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.InboundMessage;
import io.distric.workflow.outcome.Applied.KeyQuestion;
import io.distric.workflow.state.messages.KeyClaim;
import io.distric.workflow.state.messages.SoughtKey;
import io.distric.workflow.state.messages.UsedKey;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to the partition's context. Holds the starts of a leader back until their keys of {@code
 * once} are claimed, and looked up in the other partitions.
 *
 * <p>One round runs at a time. The batches and detached steps that arrive during a round share the
 * next one. A batch without such keys waits only behind an earlier one from the same connection, so
 * that a signal does not overtake its start.
 *
 * <p>After a round without a confirmation, no batch waits for one until the others answer again.
 * Otherwise a partition without a leader would hold up all starts of this one.
 */
public final class KeyLookups {

  private static final Logger LOG = LoggerFactory.getLogger(KeyLookups.class);

  private static final long PROBE_PAUSE_MILLIS = 100;

  /** A round takes no further batch once it has so many messages, and at most so many steps. */
  private static final int ROUND_SIZE_MAX = 2048;

  /** Further detached steps are not noted. They repeat their questions. */
  private static final int QUESTIONS_MAX = 16 * ROUND_SIZE_MAX;

  private final Context context;
  private final OtherPartitions others;
  private final CatalogReference catalogs;
  private final LongSupplier clock;
  private final BiConsumer<List<Command>, Consumer<Boolean>> log;
  private final Queue<WaitingBatch> batches = new ArrayDeque<>();
  private final SequencedSet<KeyQuestion> questions = new LinkedHashSet<>();

  /** The number of waiting messages for each connection. */
  private final Map<Integer, Integer> connections = new HashMap<>();

  private @Nullable Round round;
  private int messages;
  private int writes;

  /** Changes when a round is given up, so that its result is ignored. */
  private long generation;

  private boolean othersAreSilent;

  private long catalogVersion = -1;
  private Set<String> withOnce = Set.of();

  private record Round(List<WaitingBatch> batches, List<KeyQuestion> questions) {}

  private record Found(RoundKeys keys, List<String> marks) {}

  /**
   * Creates the look-ups of a partition.
   *
   * @param clock gives the engine time
   * @param log queues commands behind the admitted messages, and reports whether they were applied
   */
  public KeyLookups(
      Context context,
      OtherPartitions others,
      CatalogReference catalogs,
      LongSupplier clock,
      BiConsumer<List<Command>, Consumer<Boolean>> log) {
    this.context = context;
    this.others = others;
    this.catalogs = catalogs;
    this.clock = clock;
    this.log = log;
  }

  /** Returns the number of messages that wait. */
  public int size() {
    return messages;
  }

  public boolean isIdle() {
    return round == null;
  }

  /** Returns whether a batch has to go through {@link #add}. */
  public boolean delays(EvaluatedBatch batch) {
    return mayHaveKeys(batch)
        || (messages > 0 && connectionsOf(batch).anyMatch(connections::containsKey));
  }

  /** Returns whether a batch can have keys to look up. */
  public boolean mayHaveKeys(EvaluatedBatch batch) {
    if (others.isEmpty()) {
      return false;
    }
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

  private static IntStream connectionsOf(EvaluatedBatch batch) {
    return IntStream.range(0, batch.messages().size())
        .map(batch::connection)
        .filter(it -> it != InboundMessage.ALONE);
  }

  /**
   * Adds a batch to the next round.
   *
   * @param then gets the batch with its marks, and the positions of the messages to refuse
   */
  public void add(EvaluatedBatch batch, BiConsumer<EvaluatedBatch, Set<Integer>> then) {
    batches.add(new WaitingBatch(batch, mayHaveKeys(batch), then));
    messages += batch.messages().size();
    connectionsOf(batch).forEach(it -> connections.merge(it, 1, Integer::sum));
    beginRound();
  }

  /** Adds the questions of detached steps to the next round. */
  public void add(List<KeyQuestion> asked) {
    if (!asked.isEmpty() && !others.isEmpty()) {
      asked.stream().limit(QUESTIONS_MAX - questions.size()).forEach(questions::add);
      beginRound();
    }
  }

  /** Removes the claim of a former leader, or one whose removal has failed. Call it regularly. */
  public void removeOldClaim() {
    if (round == null && writes == 0 && others.isClaiming()) {
      var _ = write(List.of(KeyClaim.RELEASE));
    }
  }

  /** Passes all batches on as undecided. Call it when this replica stops leading. */
  public void giveUp() {
    List<WaitingBatch> all = new ArrayList<>(round == null ? List.of() : round.batches);
    all.addAll(batches);
    generation++;
    othersAreSilent = false;
    round = null;
    batches.clear();
    questions.clear();
    all.forEach(this::release);
    all.forEach(WaitingBatch::refuseStarts);
  }

  private void beginRound() {
    while (round == null && !batches.isEmpty() && !batches.element().mayHaveKeys()) {
      WaitingBatch first = batches.remove();
      release(first);
      first.pass(List.of(), List.of());
    }
    if (round != null || (batches.isEmpty() && questions.isEmpty())) {
      return;
    }
    Round begun = takeRound();
    round = begun;
    long of = generation;
    context
        .executeBlocking(
            () -> RoundKeys.of(begun.batches, begun.questions, others, catalogs), false)
        .compose(keys -> marks(keys.all(), of).map(marks -> new Found(keys, marks)))
        .onComplete(
            result -> {
              if (of == generation) {
                endRound(begun, result);
              }
            });
  }

  private Round takeRound() {
    Round taken = new Round(new ArrayList<>(), new ArrayList<>());
    for (int size = 0; size < ROUND_SIZE_MAX && !batches.isEmpty(); ) {
      size += batches.element().batch().messages().size();
      taken.batches.add(batches.remove());
    }
    while (taken.questions.size() < ROUND_SIZE_MAX && !questions.isEmpty()) {
      taken.questions.add(questions.removeFirst());
    }
    return taken;
  }

  private Future<List<String>> marks(List<SoughtKey> keys, long begun) {
    if (keys.isEmpty() || othersAreSilent) {
      return Future.succeededFuture(Collections.nCopies(keys.size(), UsedKey.UNKNOWN));
    }
    var surroundings =
        new KeyRound.Surroundings(
            context,
            others,
            clock,
            command ->
                begun == generation ? write(List.of(command)) : Future.succeededFuture(false),
            () -> confirm(begun));
    return new KeyRound(surroundings, keys).run();
  }

  private Future<Boolean> write(List<Command> commands) {
    Promise<Boolean> isApplied = Promise.promise();
    writes++;
    // The leader reports this in the middle of its own work.
    log.accept(commands, result -> context.runOnContext(_ -> isApplied.tryComplete(result)));
    return isApplied.future().andThen(_ -> writes--);
  }

  private Future<Boolean> confirm(long begun) {
    return othersAreSilent || begun != generation ? Future.succeededFuture(false) : probe(begun);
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

  private void endRound(Round ended, AsyncResult<Found> result) {
    ended.batches.forEach(this::release);
    List<Command> commands = new ArrayList<>();
    if (result.succeeded()) {
      commands.addAll(result.result().keys.pass(result.result().marks));
    } else {
      LOG.warn("Starts are refused, because the keys of once could not be read", result.cause());
      ended.batches.forEach(WaitingBatch::refuseStarts);
    }
    if (others.isClaiming()) {
      commands.add(KeyClaim.RELEASE);
    }
    if (!commands.isEmpty()) {
      var _ = write(commands);
    }
    round = null;
    beginRound();
  }

  /** Stops counting a batch. */
  private void release(WaitingBatch waiting) {
    messages -= waiting.batch().messages().size();
    connectionsOf(waiting.batch())
        .forEach(it -> connections.computeIfPresent(it, (_, n) -> n == 1 ? null : n - 1));
  }
}
