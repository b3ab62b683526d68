package io.distric.verticle.ingest.batch;

import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.protocol.Correlations;
import io.distric.protocol.ReplyBatch;
import io.distric.tracing.LogIds;
import io.distric.tracing.Tracing;
import io.distric.verticle.http.MemoryBudget;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Messages that wait for their reply. A correlation id contains a slot and how often the slot was
 * used, so that late replies for earlier messages are ignored. Confined to the context of its
 * server.
 */
public final class PendingTable {

  private static final Logger LOG = LoggerFactory.getLogger(PendingTable.class);
  private static final int NONE = -1;
  private static final long SWEEP_MILLIS = 1000;
  private static final int OUTCOME_UNKNOWN_RETRY_SECONDS = 1;

  /** Memory for a waiting message in addition to its bytes. */
  public static final long OVERHEAD = 512;

  private final int capacity;
  private final MemoryBudget memory;

  private @Nullable Answer[] answers = new Answer[64];
  private int[] items = new int[64];
  private int[] uses = new int[64];
  private int[] nextFree = new int[64];
  private long[] since = new long[64];
  private int[] lengths = new int[64];

  private Runnable afterReplies = () -> {};

  private int firstFree = NONE;
  private int slots;
  private int size;

  /** Refers to the span of the last traced message that got its reply; null: none in this batch. */
  private @Nullable String trace;

  /**
   * Creates an empty table.
   *
   * @param capacity maximum number of waiting messages
   * @param memory limit that includes their bytes
   */
  public PendingTable(int capacity, MemoryBudget memory) {
    this.capacity = capacity;
    this.memory = memory;
  }

  /** Receives the replies to the messages of a request. */
  public interface Answer {
    /**
     * Receives the reply to one message.
     *
     * @param item position of the message in its request, from 0
     */
    void reply(int item, Reply reply);

    /** Answers a list without messages. Requests with a single message never get this call. */
    default void replyToNone() {}

    /** Whether the client also waits for the results of the workflows. */
    default boolean awaitsResults() {
      return false;
    }
  }

  /** Returns the memory limit that includes waiting messages. */
  public MemoryBudget memory() {
    return memory;
  }

  /** Sets an action that runs after each batch of replies. */
  void afterReplies(Runnable action) {
    afterReplies = action;
  }

  public int size() {
    return size;
  }

  boolean hasRoomFor(int more) {
    return size + more <= capacity;
  }

  /**
   * Adds a message and returns its correlation id.
   *
   * @param length length of the message
   */
  public long add(Answer answer, int item, int length, long nanos) {
    int slot = firstFree;
    if (slot == NONE) {
      slot = newSlot();
    } else {
      firstFree = nextFree[slot];
    }
    answers[slot] = answer;
    items[slot] = item;
    since[slot] = nanos;
    lengths[slot] = length;
    memory.keep(length + OVERHEAD);
    size++;
    return Correlations.marked((long) uses[slot] << 32 | slot, answer.awaitsResults());
  }

  /** Returns the time when the message was added, or 0 if it does not wait. */
  long since(long correlation) {
    int slot = (int) correlation;
    return isWaiting(correlation) ? since[slot] : 0;
  }

  /**
   * Receives the replies that are sent to an address, and ends the wait for lost ones.
   *
   * @param proposalTimeout {@code coordinate.proposalTimeout}: no reply takes twice this time
   */
  public void listen(Vertx vertx, String address, IngestMeters meters, Duration proposalTimeout) {
    vertx.eventBus().<ReplyBatch>localConsumer(address, replies -> reply(replies.body(), meters));
    long nanosMax = 2 * proposalTimeout.toNanos();
    vertx.setPeriodic(SWEEP_MILLIS, timer -> expireLost(nanosMax));
  }

  /** Passes on the replies of a batch, and counts them. */
  public void reply(ReplyBatch batch, IngestMeters meters) {
    long[] correlations = batch.correlations();
    long since = correlations.length == 0 ? 0 : since(correlations[0]);
    trace = null;
    for (int i = 0; i < correlations.length; i++) {
      reply(correlations[i], batch.replies().get(i));
    }
    // The histogram of latencies gets this trace as an example.
    try (LogIds _ = LogIds.of(trace)) {
      meters.answered(batch.replies(), since == 0 ? 0 : System.nanoTime() - since);
    }
    afterReplies.run();
  }

  private void expireLost(long nanosMax) {
    if (size > 0) {
      expire(
          System.nanoTime() - nanosMax,
          ProblemCode.OUTCOME_UNKNOWN.unknown(
              "the node did not get a result for the message in time; the message may have been"
                  + " accepted, so send it again with the same id",
              OUTCOME_UNKNOWN_RETRY_SECONDS));
      afterReplies.run();
    }
  }

  /** Passes on a reply. Ignores it if the message does not wait. */
  public void reply(long correlation, Reply reply) {
    int slot = (int) correlation;
    Answer answer = isWaiting(correlation) ? answers[slot] : null;
    if (answer == null) {
      return;
    }
    answers[slot] = null;
    uses[slot] = (uses[slot] + 1) & Integer.MAX_VALUE;
    nextFree[slot] = firstFree;
    firstFree = slot;
    memory.giveBack(lengths[slot] + OVERHEAD);
    size--;
    if (answer instanceof TracedAnswer traced) {
      trace = Tracing.reference(traced.span());
    }
    try {
      answer.reply(items[slot], reply);
    } catch (RuntimeException bug) {
      // Continues with the replies to other requests.
      LOG.error(
          "A response could not be sent because of a bug; other requests are not affected", bug);
    }
  }

  /** Replies to all messages that were added before a time. */
  void expire(long before, Reply reply) {
    for (int slot = 0; slot < slots && size > 0; slot++) {
      if (answers[slot] != null && since[slot] - before < 0) {
        reply((long) uses[slot] << 32 | slot, reply);
      }
    }
  }

  private boolean isWaiting(long correlation) {
    int slot = (int) correlation;
    return slot >= 0
        && slot < slots
        && uses[slot] == (int) (Correlations.withoutMark(correlation) >>> 32)
        && answers[slot] != null;
  }

  private int newSlot() {
    if (slots == answers.length) {
      int grown = 2 * slots;
      answers = Arrays.copyOf(answers, grown);
      items = Arrays.copyOf(items, grown);
      uses = Arrays.copyOf(uses, grown);
      nextFree = Arrays.copyOf(nextFree, grown);
      since = Arrays.copyOf(since, grown);
      lengths = Arrays.copyOf(lengths, grown);
    }
    return slots++;
  }
}
