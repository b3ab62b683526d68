package io.distric.verticle.ingest.http;

import io.distric.access.Client;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.batch.ResultWait;
import io.distric.verticle.ingest.batch.ResultWaits;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Answers a request whose client waits for results. The response has all results, or only those
 * that are available when the time is over, or when there are too many awaited instances or too
 * little memory. The time begins at the last receipt. Confined to the context of its HTTP server.
 */
public final class ResultsAnswer implements PendingTable.Answer {

  /** Memory for a receipt until the response is sent. */
  private static final long RECEIPT_BYTES = 512;

  private final ResultWaits waits;
  private final MemoryBudget memory;
  private final Client client;
  private final long timeoutMillis;
  private final Form form;
  private final @Nullable Reply[] replies;
  private final @Nullable ResultWait[] waiting;
  private int repliesMissing;
  private int resultsMissing;
  private boolean overLimit;
  private boolean ended;
  private long held;
  private Runnable cancelTimer = () -> {};
  private Runnable atEnd = () -> {};

  /**
   * Waits for replies.
   *
   * @param client sender of the messages
   * @param size number of messages
   * @param form writes the response
   */
  public ResultsAnswer(IngestParts parts, Client client, long timeoutMillis, int size, Form form) {
    this.client = client;

    this.waits = parts.waits();
    this.memory = parts.pending().memory();
    this.timeoutMillis = timeoutMillis;
    this.form = form;
    this.replies = new Reply[size];
    this.waiting = new ResultWait[size];
    this.repliesMissing = size;
  }

  /** Sets an action that runs when the answer is written or abandoned. */
  public void onEnd(Runnable action) {
    atEnd = action;
  }

  /** Writes a response. */
  @FunctionalInterface
  public interface Form {
    /**
     * Writes a response.
     *
     * @param replies replies to the messages
     * @param results results of the messages; null or incomplete if some are missing
     * @param complete true if all results are available
     * @return completes when the response was sent or the client has disconnected
     */
    Future<Void> write(@Nullable Reply[] replies, @Nullable ResultWait[] results, boolean complete);
  }

  @Override
  public boolean awaitsResults() {
    return true;
  }

  @Override
  public void reply(int item, Reply reply) {
    replies[item] = reply;
    repliesMissing--;
    if (ended) {
      return;
    }
    if (reply instanceof Receipt receipt) {
      // Its instances can end before the other messages have their receipts.
      ResultWait wait = waits.begin(receipt, client, this::hold, this::complete);
      waiting[item] = wait;
      overLimit |= wait == null;
      resultsMissing += wait == null || wait.isComplete() ? 0 : 1;
    }
    if (repliesMissing == 0) {
      onReceipts();
    }
  }

  @Override
  public void replyToNone() {
    answer();
  }

  private void onReceipts() {
    if (resultsMissing == 0 || overLimit) {
      answer();
    } else if (hold(replies.length * RECEIPT_BYTES)) {
      cancelTimer = waits.timers().start(timeoutMillis, this::answer);
    }
  }

  /** Reserves memory. If there is not enough, the answer only waits for the missing receipts. */
  private boolean hold(long bytes) {
    if (ended || overLimit) {
      return false;
    }
    if (memory.takeMore(bytes, held)) {
      held += bytes;
      return true;
    }
    overLimit = true;
    if (repliesMissing == 0) {
      answer();
    }
    return false;
  }

  /** All instances of one message have ended. */
  private void complete() {
    resultsMissing--;
    if (resultsMissing == 0 && repliesMissing == 0) {
      answer();
    }
  }

  private void answer() {
    if (ended) {
      return;
    }
    end();
    for (int i = 0; i < replies.length; i++) {
      // A signal can have passed to another instance.
      ResultWait wait = waiting[i];
      replies[i] = wait == null ? replies[i] : wait.receipt();
    }
    form.write(replies, waiting, resultsMissing == 0 && !overLimit)
        .onComplete(sent -> memory.giveBack(held));
  }

  /** The client has closed the connection. */
  public void abandon() {
    if (!ended) {
      end();
      memory.giveBack(held);
    }
  }

  private void end() {
    ended = true;
    atEnd.run();
    cancelTimer.run();
    for (ResultWait wait : waiting) {
      if (wait != null) {
        waits.end(wait);
      }
    }
  }
}
