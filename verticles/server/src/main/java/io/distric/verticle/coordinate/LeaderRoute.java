package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.OperatorCommands;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.coordinate.HeldRequests.Request;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Passes the messages and commands of this node's clients to the leader of a partition, and holds
 * them while the leader changes. Confined to the partition's context.
 *
 * <p>A request is sent again only if a leader has replied that it accepted nothing. Two rules keep
 * the order. After a refusal or a change of the leader, nothing is sent until the earlier requests
 * have their replies. Then another node gets one request as a trial, and the rest when it has
 * accepted that one: a new leader refuses requests for a moment after its election.
 *
 * <p>Nothing waits for a former leader that is silent. If it wakes up and refuses its requests,
 * their clients get the refusal, because later requests have overtaken them.
 */
final class LeaderRoute {

  /** Interval at which held requests look for a leader. */
  static final long TICK_MILLIS = 10;

  /**
   * Maximum wait for the replies of a former leader, which may hang. It is counted in ticks, so
   * that a pause of this process does not end it.
   */
  private static final int REPLY_TICKS_MAX = 100;

  private final Executor nextTick;
  private final ReplicaGroup log;
  private final HeldRequests held;
  private final Leaders leaders;
  private final Duration holdMax;

  private Target target = Target.NONE;
  private Phase phase = Phase.AWAITING_REPLIES;

  /** Increases with each refusal and each new target, to recognize an outdated trial. */
  private long round;

  private int ticksInRound;
  private boolean tickScheduled;

  /** Number of requests without a reply, by their receiver. */
  private final Map<Target, Integer> unanswered = new HashMap<>();

  /** Whether messages went to the leader on this node, which may still return them. */
  private boolean sentHere;

  private long nextArrival = System.nanoTime();

  /** Arrival of the last request that was the first to pass those at a silent leader. */
  private OptionalLong overtaking = OptionalLong.empty();

  /**
   * Creates a route without requests.
   *
   * @param nextTick runs a task on the partition's context after {@link #TICK_MILLIS}
   * @param holdMax time after its arrival at which a request without a leader is refused
   */
  LeaderRoute(
      Executor nextTick, ReplicaGroup log, HeldRequests held, Leaders leaders, Duration holdMax) {
    this.nextTick = nextTick;
    this.log = log;
    this.held = held;
    this.leaders = leaders;
    this.holdMax = holdMax;
  }

  /** The leader on this node, and those on other nodes. */
  interface Leaders {

    /** The node that takes requests at this time. */
    Target current();

    /** Whether all commands that were queued on this node have a result. */
    boolean isIdleHere();

    /** Queues messages on this node. Refused ones are offered to {@link #takeBack}. */
    void sendHere(Work.Messages work);

    /** Sends messages to another node. Refused ones are offered to {@link #takeBack}. */
    void forward(Work.Messages work, Target target, Runnable onAnswered);

    /**
     * Sends commands of an operator.
     *
     * @param onRefused gets the reason of a refusal instead of the operator
     */
    void send(
        Work.Operations work, Target target, Consumer<Problem> onRefused, Runnable onAnswered);

    void refuse(Work work, Problem problem);
  }

  /**
   * The receiver of requests.
   *
   * @param node id of another node; empty if this node leads, or no leader is known
   */
  record Target(boolean here, String node) {
    static final Target NONE = new Target(false, "");
    static final Target HERE = new Target(true, "");

    boolean isOtherNode() {
      return !node.isEmpty();
    }
  }

  private enum Phase {
    AWAITING_REPLIES,
    TRIAL,
    OPEN
  }

  boolean isIdle() {
    return held.isEmpty() && unanswered.isEmpty();
  }

  void submit(EvaluatedBatch batch) {
    long arrived = arrive(batch.messages().size());
    submit(new Request(new Work.Messages(batch, arrived), arrived));
  }

  void submit(OperatorCommands commands, Message<?> request) {
    submit(new Request(new Work.Operations(commands, request), arrive(1)));
  }

  /** Returns a time of arrival that is later than those of all earlier commands. */
  private long arrive(int commands) {
    long now = System.nanoTime();
    long arrived = now - nextArrival > 0 ? now : nextArrival;
    nextArrival = arrived + commands;
    return arrived;
  }

  private void submit(Request request) {
    if (isOpen() && held.isEmpty() && target.equals(leaders.current())) {
      send(request);
      return;
    }
    Problem full = held.check(request.work());
    if (full == null) {
      held.add(request);
      advance();
    } else {
      leaders.refuse(request.work(), full);
    }
  }

  /** An overdue leader gets no requests, because they could not be passed to its successor. */
  private boolean isOpen() {
    return phase == Phase.OPEN && !log.isOverdue(target.node());
  }

  /** Holds refused messages, if another leader can accept them. Returns whether it did. */
  boolean takeBack(CommandQueue.Slice slice, Problem problem) {
    if (slice.work() instanceof Work.Messages messages
        && messages.batch().relayed() == null
        && mayHold(messages.arrivedNanos(), problem)) {
      Work.Messages part = messages.range(slice.from(), slice.to());
      holdAgain(new Request(part, part.arrivedNanos()));
      return true;
    }
    return false;
  }

  private boolean mayHold(long arrivedNanos, Problem problem) {
    return LogProblems.lacksLeader(problem)
        && System.nanoTime() - arrivedNanos < holdMax.toNanos()
        && arrivedNanos - overtaking.orElse(arrivedNanos) >= 0
        && log.expectsLeader();
  }

  private void holdAgain(Request request) {
    held.add(request);
    beginRound();
    scheduleTick();
  }

  private void beginRound() {
    phase = Phase.AWAITING_REPLIES;
    round++;
    ticksInRound = 0;
  }

  private void scheduleTick() {
    if (!tickScheduled && !held.isEmpty()) {
      tickScheduled = true;
      nextTick.execute(this::tick);
    }
  }

  private void tick() {
    tickScheduled = false;
    ticksInRound++;
    for (Request late : held.takeBefore(System.nanoTime() - holdMax.toNanos())) {
      leaders.refuse(late.work(), new LogProblems(log).noLeaderWithin(holdMax));
    }
    advance();
  }

  /** Sends the held requests that can be sent. */
  private void advance() {
    Target current = leaders.current();
    if (!current.equals(target)) {
      target = current;
      beginRound();
    }
    if (!log.expectsLeader()) {
      // Waiting would not help. Without a leader, this node refuses the requests.
      open();
    } else if (isOpen()) {
      held.takeAll().forEach(this::send);
    } else if (phase == Phase.AWAITING_REPLIES && !held.isEmpty() && maySend()) {
      sentHere = false;
      if (unanswered.keySet().stream().anyMatch(this::isAbandoned)) {
        overtaking = OptionalLong.of(held.firstArrival());
      }
      if (target.here()) {
        open();
      } else {
        phase = Phase.TRIAL;
        send(held.takeFirst());
      }
    }
    scheduleTick();
  }

  /** A round lasts at least a tick, so that a leader that refuses is not asked without a pause. */
  private boolean maySend() {
    boolean answered =
        unanswered.keySet().stream().allMatch(this::isAbandoned)
            && (!sentHere || leaders.isIdleHere());
    return !target.equals(Target.NONE) && ticksInRound >= (answered ? 1 : REPLY_TICKS_MAX);
  }

  private boolean isAbandoned(Target receiver) {
    return !receiver.equals(target) && log.isSilent(receiver.node());
  }

  private void open() {
    phase = target.equals(Target.NONE) ? Phase.AWAITING_REPLIES : Phase.OPEN;
    held.takeAll().forEach(this::send);
  }

  private void send(Request request) {
    if (request.work() instanceof Work.Messages messages && !target.isOtherNode()) {
      sentHere = true;
      leaders.sendHere(messages);
      return;
    }
    Target receiver = target;
    unanswered.merge(receiver, 1, Integer::sum);
    long sentInRound = round;
    Runnable onAnswered = () -> onAnswered(receiver, sentInRound);
    switch (request.work()) {
      case Work.Messages messages -> leaders.forward(messages, target, onAnswered);
      case Work.Operations operations ->
          leaders.send(operations, target, problem -> onRefused(request, problem), onAnswered);
      case Work.Reports _, Work.KeyCommands _, Work.LeaderCommands _ ->
          throw new IllegalStateException("internal error: only requests of clients are held");
    }
  }

  private void onRefused(Request request, Problem problem) {
    if (mayHold(request.arrivedNanos(), problem)) {
      holdAgain(request);
    } else {
      leaders.refuse(request.work(), problem);
    }
  }

  private void onAnswered(Target receiver, long sentInRound) {
    unanswered.computeIfPresent(receiver, (_, count) -> count == 1 ? null : count - 1);
    if (phase == Phase.TRIAL && sentInRound == round) {
      open();
    }
  }
}
