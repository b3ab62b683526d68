package io.distric.verticle.ingest.batch;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.ClientPriorities;
import io.distric.config.NodeConfig;
import io.distric.protocol.InboundMessage;
import io.distric.telemetry.MessageLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the requests beyond the {@link WorkLimit} from the evaluators, in a queue for each client.
 * Clients take turns by their weights. Messages in a queue have had no effect, so they can still be
 * refused. Confined to the context of the server.
 */
public final class ClientQueues {

  private static final int RETRY_SECONDS = 1;

  /** The queues are judged at most this often, because there can be many. */
  static final long JUDGE_MILLIS = 50;

  private static final long COMPANY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final Problem UNANSWERED =
      ProblemCode.NOT_READY.retry(
          "the message was not accepted, because earlier ones got no reply in time: a log has had"
              + " no leader, or the node is stopping. Send it again",
          RETRY_SECONDS);

  private final Duration queueAgeMax;
  private final Duration drainTimeout;
  private final ClientPriorities priorities;
  private final PendingTable pending;
  private final IngestMeters meters;
  private final OverloadReport report;
  private final LongSupplier clock;
  private final WorkLimit limit;
  private final RefusalPace pace;
  private final Consumer<Request> afterWork = this::endWork;

  /** The clients that have messages without a reply, or overload the node. */
  private final Map<String, ClientQueue> clients = new HashMap<>();

  /** The queues that are not empty. */
  private final Queue<ClientQueue> turns =
      new PriorityQueue<>(Comparator.comparingDouble(ClientQueue::turn));

  private long waitNanosMax;
  private boolean isStopping;
  private @Nullable String lastClient;
  private boolean hadSeveralClients;
  private long otherClientAt;
  private int weights;
  private int waiting;
  private double currentTurn;
  private long judgedAt;
  private boolean isOverloaded;
  private long refusedAt;

  /** When the last request was answered that did not wait for a log in vain. */
  private long answeredAt;

  /** Creates the queues of one server. */
  public ClientQueues(
      NodeConfig config, PendingTable pending, IngestMeters meters, OverloadReport report) {
    this(config, pending, meters, report, System::nanoTime);
  }

  /** Creates queues with another clock, which returns nanoseconds. */
  public ClientQueues(
      NodeConfig config,
      PendingTable pending,
      IngestMeters meters,
      OverloadReport report,
      LongSupplier clock) {
    this.queueAgeMax = config.ingest().queueAgeMax();
    this.waitNanosMax = config.coordinate().proposalTimeout().toNanos();
    this.drainTimeout = config.http().drainTimeout();
    this.priorities = new ClientPriorities(config.ingest());
    this.pending = pending;
    this.meters = meters;
    this.report = report;
    this.clock = clock;
    this.limit = new WorkLimit(queueAgeMax, clock.getAsLong());
    this.pace = new RefusalPace(clock.getAsLong());
    this.judgedAt = clock.getAsLong();
    this.answeredAt = judgedAt;
  }

  /** Returns an empty request. When it has its messages, {@link #passes} must follow. */
  Request begin(String client, long receivedAt, PendingTable.Answer answer) {
    return new Request(client, receivedAt, answer, afterWork);
  }

  /** Returns true if a request can go to an evaluator now, and false if it waits in its queue. */
  boolean passes(Request request) {
    long now = clock.getAsLong();
    ClientQueue queue = queueOf(request.client());
    if (!queue.client().equals(lastClient)) {
      hadSeveralClients = lastClient != null;
      lastClient = queue.client();
      otherClientAt = now;
    }
    if (queue.isEmpty() && ((turns.isEmpty() && limit.hasRoom()) || isInShare(queue, request))) {
      beginWork(queue, request, now);
      return true;
    }
    boolean wasEmpty = queue.isEmpty();
    queue.add(request, currentTurn, now);
    if (wasEmpty) {
      turns.add(queue);
    }
    waiting += request.size();
    limit.reached();
    return false;
  }

  private ClientQueue queueOf(String client) {
    ClientQueue queue = clients.get(client);
    if (queue == null) {
      queue = new ClientQueue(client, priorities.weight(client), queueAgeMax);
      clients.put(client, queue);
      weights += queue.weight();
    }
    return queue;
  }

  /** A client within its share does not wait, even if others have used up the limit. */
  private boolean isInShare(ClientQueue queue, Request request) {
    return queue.inWork() + request.size() <= shareOf(queue);
  }

  private long shareOf(ClientQueue queue) {
    return (long) limit.messages() * queue.weight() / weights;
  }

  private void beginWork(ClientQueue queue, Request request, long now) {
    limit.add(request, now);
    queue.beganWork(request);
  }

  private void endWork(Request request) {
    long now = clock.getAsLong();
    ClientQueue queue = Objects.requireNonNull(clients.get(request.client()));
    limit.remove(request, now);
    queue.endedWork(request);
    pace.answered(request.size());
    answeredAt = request.hasTimedOut() ? answeredAt : now;
    forgetIfIdle(queue, now);
  }

  private void forgetIfIdle(ClientQueue queue, long now) {
    if (queue.isIdle(now) && clients.remove(queue.client(), queue)) {
      weights -= queue.weight();
    }
  }

  /**
   * Lets requests go on to an evaluator while there is room, and refuses the queues that have
   * stayed. Call this after replies, and every {@link #JUDGE_MILLIS} while {@link #needsTime}.
   */
  void advance(Consumer<Request> evaluator) {
    long now = clock.getAsLong();
    limit.adapt(isOverloaded, now);
    if (needsTime() && now - judgedAt >= TimeUnit.MILLISECONDS.toNanos(JUDGE_MILLIS)) {
      judgedAt = now;
      judge(now);
    }
    while (!turns.isEmpty() && limit.hasRoom()) {
      ClientQueue queue = turns.remove();
      currentTurn = queue.turn();
      Request request = queue.next(now);
      waiting -= request.size();
      if (!queue.isEmpty()) {
        turns.add(queue);
      }
      // The table of pending messages ends those that a paused process has kept for too long.
      if (!request.isAnswered()) {
        beginWork(queue, request, now);
        evaluator.accept(request);
      }
    }
    if (!turns.isEmpty()) {
      limit.reached();
    }
    limit.beginRound(now);
  }

  /** Returns whether {@link #advance} has work to do even if no reply arrives. */
  boolean needsTime() {
    return !turns.isEmpty() || isOverloaded;
  }

  private void judge(long now) {
    List<Runnable> refusals = new ArrayList<>();
    long excuse = limit.excuseNanos(now);
    boolean works =
        !isStopping && now - answeredAt < waitNanosMax / 2 && excuse < waitNanosMax / 10;
    for (ClientQueue queue : turns) {
      boolean isStale = queue.oldestNanos(now) > waitNanosMax;
      if (queue.hasStayed(excuse, now) || (isStale && works)) {
        Problem problem = overload(queue, queue.waiting(), MessageLimit.QUEUE_AGE, now);
        while (!queue.isEmpty()) {
          refusals.add(drop(queue, problem, now));
        }
      }
      while (queue.oldestNanos(now) > waitNanosMax) {
        refusals.add(drop(queue, UNANSWERED, now));
      }
    }
    turns.removeIf(ClientQueue::isEmpty);
    for (ClientQueue queue : List.copyOf(clients.values())) {
      queue.reportTo(report);
      forgetIfIdle(queue, now);
    }
    if (isOverloaded) {
      report.endCalmOnes(now);
      isOverloaded = now - refusedAt < ClientQueue.CALM_NANOS;
    }
    // Last, because a refusal can let its connection read further requests.
    refusals.forEach(Runnable::run);
  }

  /** Removes the oldest request of a queue, and returns the action that refuses it. */
  private Runnable drop(ClientQueue queue, Problem problem, long now) {
    Request request = queue.drop(now);
    waiting -= request.size();
    return () -> {
      for (InboundMessage message : request.takeMessages()) {
        pending.reply(message.correlation(), problem);
      }
    };
  }

  /** Returns the error if a client overloads the node, and has enough messages here. */
  @Nullable Problem refusal(String client, int messages) {
    return refuses(client) ? overload(client, messages, MessageLimit.QUEUE_AGE) : null;
  }

  /** Returns whether {@link #refusal} would return an error. Counts nothing. */
  boolean refuses(String client) {
    ClientQueue queue = isOverloaded ? clients.get(client) : null;
    return queue != null
        && queue.refuses(Math.min(limit.messages(), 2 * shareOf(queue)), clock.getAsLong());
  }

  /** Notes that a client overloads the node, and returns the error for its messages. */
  Problem overload(String client, int messages, MessageLimit reached) {
    return overload(queueOf(client), messages, reached, clock.getAsLong());
  }

  /**
   * Notes that a client overloads the node if it has filled a limit itself, which has refused it.
   */
  void blameIfHeavy(String client, int messages, MessageLimit reached) {
    if (isHeavy(client, reached)) {
      blame(queueOf(client), messages, clock.getAsLong());
    }
  }

  private void blame(ClientQueue queue, int messages, long now) {
    queue.overload(messages, now);
    isOverloaded = true;
    refusedAt = now;
  }

  private Problem overload(ClientQueue queue, int messages, MessageLimit reached, long now) {
    blame(queue, messages, now);
    meters.shed(reached, messages);
    return ProblemCode.OVERLOADED.retry(
        "the node is overloaded: client '"
            + queue.client()
            + "' sends more than the node can answer within "
            + reached.key()
            + "; try again, and send more slowly",
        RETRY_SECONDS);
  }

  boolean isOverloaded() {
    return isOverloaded;
  }

  /** Counts a refusal. Returns for how long its connection has to wait, see {@link RefusalPace}. */
  long delayNanos() {
    return pace.delayNanos(clock.getAsLong());
  }

  boolean hasQueue(String client) {
    ClientQueue queue = turns.isEmpty() ? null : clients.get(client);
    return queue != null && !queue.isEmpty();
  }

  /**
   * Returns whether a client takes much of a limit that is nearly full. That is half as many open
   * messages as the average client has, or a quarter of an equal share of the memory. The part is
   * smaller for memory, because uploads and other servers use it too.
   */
  boolean isHeavy(String client, MessageLimit reached) {
    ClientQueue queue = clients.get(client);
    if (queue == null || queue.bytes() == 0) {
      return false;
    }
    return reached == MessageLimit.INFLIGHT_BYTES
        ? 4 * queue.bytes() * clients.size() >= pending.memory().bytesMax()
        : 2L * (queue.waiting() + queue.inWork()) * clients.size() >= pending.size();
  }

  /**
   * Returns whether room has to be kept: several clients have sent lately, or one overloads the
   * node.
   */
  boolean keepsRoom() {
    return isOverloaded || (hadSeveralClients && clock.getAsLong() - otherClientAt < COMPANY_NANOS);
  }

  /** Shortens the waits, so that a request is answered or refused before its connection closes. */
  public void stop() {
    isStopping = true;
    waitNanosMax = Math.min(waitNanosMax, drainTimeout.toNanos() / 2);
  }

  /** Returns the number of messages in all queues. */
  int waiting() {
    return waiting;
  }

  int workLimit() {
    return limit.messages();
  }
}
