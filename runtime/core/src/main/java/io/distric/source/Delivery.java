package io.distric.source;

import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.RefusedRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Passes records of a message broker to the node, and retries those that the node cannot accept at
 * the moment.
 */
public final class Delivery {

  private static final long WAIT_MILLIS_MIN = 50;
  private static final long WAIT_MILLIS_MAX = 1000;
  private static final int DETAIL_LENGTH_MAX = 500;
  private static final CompletableFuture<Optional<Problem>> ACCEPTED =
      CompletableFuture.completedFuture(Optional.empty());

  private final SourceNode node;
  private final Consumer<String> waiting;

  /**
   * Creates a delivery.
   *
   * @param waiting gets the reason when the node cannot take records
   */
  public Delivery(SourceNode node, Consumer<String> waiting) {
    this.node = node;
    this.waiting = waiting;
  }

  /**
   * The outcome of a delivery.
   *
   * @param refused refused records whose content the node has not stored, with the reasons
   * @param reassigned parts of the source that another node has begun to read, so that some of
   *     their records were not processed
   * @param waiting records that have to be sent again, in their order and before all later ones
   */
  public record Result(
      List<RefusedRecord> refused, Set<String> reassigned, List<SourceRecord> waiting) {}

  /** Returns when the node has processed all records, except those of reassigned parts. */
  public Result send(List<SourceRecord> records) throws InterruptedException {
    return send(records, () -> false);
  }

  /** Does the same, but leaves the records that a full partition refuses to the caller. */
  public Result offer(List<SourceRecord> records) throws InterruptedException {
    return send(records, () -> node.backlogMax() > 0);
  }

  private Result send(List<SourceRecord> records, BooleanSupplier readsOn)
      throws InterruptedException {
    List<RefusedRecord> refused = new ArrayList<>();
    Set<String> reassigned = new HashSet<>();
    List<SourceRecord> open = records;
    long wait = 0;
    while (!open.isEmpty()) {
      List<SourceRecord> again = new ArrayList<>();
      List<Reply> replies = await(node.take(open));
      List<CompletableFuture<Optional<Problem>>> kept = keepInvalid(open, replies);
      for (int i = 0; i < open.size(); i++) {
        Problem left = await(kept.get(i)).orElse(null);
        if (left != null && isTemporary(left)) {
          again.add(open.get(i));
          waiting.accept(
              left.outcomeUnknown()
                  ? "waits: the outcome of a record is unknown, so the node sends it again"
                  : "waits: " + left.detail());
        } else if (left != null && replies.get(i) instanceof Problem why) {
          refused.add(refusal(open.get(i), why));
        }
      }
      if (!again.isEmpty()) {
        if (readsOn.getAsBoolean()) {
          return new Result(refused, reassigned, again);
        }
        boolean progress = again.size() < open.size();
        wait = Math.clamp(progress ? 0 : 2 * wait, WAIT_MILLIS_MIN, WAIT_MILLIS_MAX);
        TimeUnit.MILLISECONDS.sleep(wait);
        again.stream()
            .map(record -> record.place().part())
            .filter(part -> !node.reads(part))
            .forEach(reassigned::add);
        again.removeIf(record -> reassigned.contains(record.place().part()));
      }
      open = again;
    }
    return new Result(refused, reassigned, List.of());
  }

  /** Returns for each record the problem that is left after the invalid ones were stored. */
  private List<CompletableFuture<Optional<Problem>>> keepInvalid(
      List<SourceRecord> records, List<Reply> replies) {
    List<CompletableFuture<Optional<Problem>>> left = new ArrayList<>(records.size());
    for (int i = 0; i < records.size(); i++) {
      left.add(
          switch (replies.get(i)) {
            case Receipt _ -> ACCEPTED;
            case Problem later when isTemporary(later) ->
                CompletableFuture.completedFuture(Optional.of(later));
            case Problem why -> node.keep(records.get(i), why);
          });
    }
    return left;
  }

  private static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException bug) {
      throw new IllegalStateException("internal error: records have no replies", bug);
    }
  }

  private static boolean isTemporary(Problem problem) {
    return problem.retryAfterSeconds() > 0 || problem.outcomeUnknown();
  }

  /** Returns the place of a record, and why it was refused. */
  public static RefusedRecord refusal(SourceRecord record, Problem problem) {
    String detail = problem.detail();
    return new RefusedRecord(
        record.place().part(),
        record.place().offset(),
        0,
        problem.code(),
        detail.substring(0, Math.min(detail.length(), DETAIL_LENGTH_MAX)));
  }
}
