package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.catalog.ActiveCatalog;
import io.distric.codec.LinkBudget;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.dsl.window.WindowAccess;
import io.distric.facts.FactsLog;
import io.distric.facts.WindowedMessage;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.Refusals;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second stage: counts the messages of batches in their windows, and waits for the values.
 * Batches leave in the order in which they arrived, also those that need no window. Confined to the
 * evaluator's context.
 *
 * <p>Values can be a thousand times larger than their messages. If they may fill their memory, the
 * rest of a batch waits until the rules have seen the first part.
 */
final class CountStage {

  private static final Logger LOG = LoggerFactory.getLogger(CountStage.class);
  private static final Problem NOT_CREATED =
      FactsLog.unreachable(
          "the cluster has not created it yet, which needs a majority of the coordinators");
  private static final Problem NO_LEADER =
      FactsLog.unreachable(
          "no leader has confirmed that this node has the current rows of live tables");

  private static final Problem NO_ROOM =
      FactsLog.unreachable(
          "it is too slow for the large values of the windows of earlier messages");

  /** Memory for the values that the rules have not seen yet. */
  private static final long VALUE_BYTES_MAX = 4L * LinkBudget.PART_BYTES;

  /** Check the time after this many messages. */
  private static final int CLOCK_EVERY = 16;

  private final Parts parts;
  private final Log log;
  private final List<Job> queue = new ArrayList<>();
  private final Waiting waiting = new Waiting();

  /** Number of batches at the head of the queue that only wait for their values. */
  private int prepared;

  /** The largest possible size of the values in this stage, and of those that have left it. */
  private long ownBytes;

  private long passedBytes;

  private @Nullable WindowInputs inputs;

  /** The log {@code facts}, as this stage uses it. */
  interface Log {

    /** Returns the key for hashes; empty until the cluster has created the log. */
    byte[] secret();

    /** Whether rules may read the live tables of this node. */
    boolean hasCurrentRows();

    /** Counts a message, and completes it in a later turn. Messages complete in their order. */
    void count(MessageFacts message);
  }

  /** The result of {@link #prepare}. */
  enum Progress {
    DONE,
    OUT_OF_TIME,
    WAITS_FOR_LOG,
    WAITS_FOR_ID
  }

  /**
   * The parts of a stage that do not depend on the rules.
   *
   * @param timeout a message that has no values after this time is refused
   * @param latenessMillis {@code facts.latenessMax}
   * @param late counts the messages that are later than that
   * @param untimed counts the messages that have no valid time for a window with {@code time}
   */
  record Parts(
      FactsAccess access,
      EvaluationSettings settings,
      IdLoader loader,
      Duration timeout,
      long latenessMillis,
      Counter late,
      Counter untimed) {}

  /** A batch in this stage. */
  private static final class Job {
    private final Batch batch;
    private final BatchFacts facts;
    private final long deadline;
    private int position;
    private long valueBytes;

    Job(Batch batch, long deadline) {
      this.batch = batch;
      this.facts = new BatchFacts(batch.size());
      this.deadline = deadline;
    }
  }

  CountStage(Parts parts, Log log) {
    this.parts = parts;
    this.log = log;
  }

  /**
   * Whether a batch has to pass this stage: the rules have windows, this node may lack changes of
   * their live tables, or it would overtake others.
   */
  boolean takes(Batch batch) {
    return !batch.catalog().matcher().windows().isEmpty()
        || !queue.isEmpty()
        || lacksRows(batch.catalog());
  }

  private boolean lacksRows(ActiveCatalog catalog) {
    return !catalog.matcher().windows().liveTables().isEmpty() && !log.hasCurrentRows();
  }

  void add(Batch batch) {
    queue.add(new Job(batch, System.nanoTime() + parts.timeout().toNanos()));
  }

  /**
   * Decodes messages and gives them to the log.
   *
   * @param end time at which to stop, by {@link System#nanoTime}
   */
  Progress prepare(long end) {
    while (prepared < queue.size()) {
      Progress progress =
          System.nanoTime() - end < 0 ? prepare(queue.get(prepared), end) : Progress.OUT_OF_TIME;
      if (progress != Progress.DONE) {
        return progress;
      }
      prepared++;
    }
    return Progress.DONE;
  }

  private Progress prepare(Job job, long end) {
    ActiveCatalog catalog = job.batch.catalog();
    if (job.position == 0 && lacksRows(catalog)) {
      return refuseIfLate(job, NO_LEADER);
    }
    if (catalog.matcher().windows().isEmpty()) {
      return Progress.DONE;
    }
    byte[] secret = log.secret();
    if (secret.length == 0) {
      return refuseIfLate(job, NOT_CREATED);
    }
    if (job.position == 0 && isFull()) {
      return refuseIfLate(job, NO_ROOM);
    }
    if (inputs == null || !inputs.uses(catalog)) {
      inputs = new WindowInputs(catalog, parts, secret, waiting, inputs);
    }
    inputs.checkLimits();
    List<InboundMessage> messages = job.batch.open().messages();
    while (job.position < messages.size()) {
      prepare(inputs, job, messages.get(job.position));
      if (parts.loader().isLoading()) {
        return Progress.WAITS_FOR_ID;
      }
      job.position++;
      if (job.position < messages.size() && isFull()) {
        queue.add(prepared + 1, new Job(job.batch.cut(job.position), job.deadline));
        return Progress.DONE;
      }
      if (job.position % CLOCK_EVERY == 0 && System.nanoTime() - end > 0) {
        break;
      }
    }
    return job.position == messages.size() ? Progress.DONE : Progress.OUT_OF_TIME;
  }

  private boolean isFull() {
    return ownBytes + passedBytes >= VALUE_BYTES_MAX;
  }

  private void prepare(WindowInputs current, Job job, InboundMessage message) {
    if (message.workflow() != null) {
      return;
    }
    try {
      MessageFacts facts =
          current.prepare(
              message, job.batch.open().receivedAt(), job.deadline, job.facts, job.position);
      if (facts != null && facts.refusal() == null) {
        job.valueBytes += facts.answerBytesMax;
        ownBytes += facts.answerBytesMax;
      }
      if (facts != null && !facts.isComplete()) {
        log.count(facts);
        waiting.add(facts);
      }
    } catch (ValueTooLargeException tooLarge) {
      job.facts.refuse(job.position, Refusals.of(tooLarge));
    } catch (RuntimeException | StackOverflowError bug) {
      LOG.error(
          "The windows of a message could not be computed because of a bug; its client gets an"
              + " error",
          bug);
      job.facts.refuse(job.position, Evaluation.BUG);
    }
  }

  /** Waits for the log until the time of a batch is over. */
  private static Progress refuseIfLate(Job job, Problem problem) {
    if (System.nanoTime() - job.deadline < 0) {
      return Progress.WAITS_FOR_LOG;
    }
    List<InboundMessage> messages = job.batch.open().messages();
    for (int i = job.position; i < messages.size(); i++) {
      if (messages.get(i).workflow() == null) {
        job.facts.refuse(i, problem);
      }
    }
    return Progress.DONE;
  }

  /** Frees the memory of the removed batches. Call it when the rules have seen them all. */
  void onMatched() {
    passedBytes = 0;
  }

  /** Removes the first batches whose messages all have values or a refusal. */
  List<Batch> removeComplete() {
    waiting.removeComplete();
    List<Batch> complete = new ArrayList<>();
    for (Job job : queue.subList(0, prepared)) {
      if (!job.facts.isComplete()) {
        break;
      }
      job.batch.setFacts(job.facts);
      complete.add(job.batch);
      ownBytes -= job.valueBytes;
      passedBytes += job.valueBytes;
    }
    queue.subList(0, complete.size()).clear();
    prepared -= complete.size();
    return complete;
  }

  /**
   * The messages that wait for their values from the log.
   *
   * <p>Only a trial of the rules searches them, so they enter the index at the first search.
   */
  static final class Waiting {

    /** A trial counts at most this many messages for each key, while it locks the log. */
    private static final int PER_KEY_MAX = 100;

    private final Deque<MessageFacts> indexed = new ArrayDeque<>();
    private final Deque<MessageFacts> newer = new ArrayDeque<>();
    private final Map<Key, Deque<Numbered>> byKey = new HashMap<>();
    private long lastNumber;

    private record Key(long window, long high, long low) {}

    private record Numbered(long number, WindowedMessage message) {}

    void add(MessageFacts message) {
      newer.add(message);
    }

    /** Forgets the messages that have their values. They complete in their order. */
    void removeComplete() {
      while (!indexed.isEmpty() && indexed.getFirst().isComplete()) {
        unindex(indexed.removeFirst());
      }
      while (!newer.isEmpty() && newer.getFirst().isComplete()) {
        newer.removeFirst();
      }
    }

    private void unindex(MessageFacts oldest) {
      for (WindowAccess access : oldest.windowed.accesses()) {
        Deque<Numbered> all = access.counts() ? byKey.get(key(access)) : null;
        if (all != null) {
          all.removeFirst();
          if (all.isEmpty()) {
            byKey.remove(key(access));
          }
        }
      }
    }

    /** Returns the last messages that count in the keys of another one, in their order. */
    List<WindowedMessage> before(WindowedMessage next) {
      removeComplete();
      while (!newer.isEmpty()) {
        index(newer.removeFirst());
      }
      SortedMap<Long, WindowedMessage> found = new TreeMap<>();
      for (WindowAccess access : next.accesses()) {
        Deque<Numbered> all = byKey.get(key(access));
        if (all != null) {
          Iterator<Numbered> last = all.descendingIterator();
          for (int i = 0; i < PER_KEY_MAX && last.hasNext(); i++) {
            Numbered other = last.next();
            found.put(other.number, other.message);
          }
        }
      }
      return List.copyOf(found.values());
    }

    private void index(MessageFacts message) {
      indexed.add(message);
      Numbered numbered = new Numbered(++lastNumber, message.windowed);
      for (WindowAccess access : message.windowed.accesses()) {
        if (access.counts()) {
          byKey.computeIfAbsent(key(access), _ -> new ArrayDeque<>(1)).add(numbered);
        }
      }
    }

    private static Key key(WindowAccess access) {
      return new Key(access.window().id(), access.keyHigh(), access.keyLow());
    }
  }
}
