package io.distric.verticle.ingest.batch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The waiting requests of one client, and whether this client overloads the node. A burst and an
 * overload begin alike. But the queue of a burst shrinks, and that of an overload stays. Has no
 * clock. Confined to the context of the server.
 */
final class ClientQueue {

  /** A client with at most so many messages may keep a queue, as long as it does not grow. */
  static final int STEADY_MAX = 4096;

  /** A queue stays if so many messages arrive for each one that is answered. */
  private static final double STAYS = 0.9;

  /** A short queue runs away if so many arrive, and it has grown by so many requests. */
  private static final double GROWS = 1.25;

  private static final int GROWN_REQUESTS = 16;

  /** An overload ends this long after its last refusal. This is twice its {@code Retry-After}. */
  static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A client whose queue has been empty for so long sends bursts, and no longer overloads. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  private final String client;
  private final int weight;
  private final long ageNanosMax;
  private final Deque<Request> requests = new ArrayDeque<>(1);
  private int waiting;
  private int inWork;

  /** The memory of the messages that wait or are in work. */
  private long bytes;

  /** The queue with the lowest turn is next. Each message that leaves raises it by 1 / weight. */
  private double turn;

  private long beganAt;
  private int intervals;
  private int firstLength;
  private long intervalBeganAt;

  /** Messages of this interval, and of the one before it. */
  private Traffic traffic = new Traffic();

  private Traffic before = traffic;
  private boolean wasRefused;
  private long refusedAt;
  private long unreported;
  private long lastWaitedAt;

  private static final class Traffic {
    private long arrived;
    private long answered;
    private boolean wasRefused;
  }

  ClientQueue(String client, int weight, Duration queueAgeMax) {
    this.client = client;
    this.weight = weight;
    this.ageNanosMax = queueAgeMax.toNanos();
  }

  /**
   * Adds a request that has to wait.
   *
   * @param currentTurn turn of the last request that has left any queue
   */
  void add(Request request, double currentTurn, long now) {
    if (requests.isEmpty()) {
      turn = Math.max(turn, currentTurn);
      wasRefused &= now - lastWaitedAt < PAUSE_NANOS;
      intervals = 0;
      beganAt = now;
      beginInterval(now);
    }
    request.enqueue(now);
    requests.add(request);
    waiting += request.size();
    bytes += request.bytes();
    traffic.arrived += request.size();
  }

  /** Removes the oldest request, because it is its turn. */
  Request next(long now) {
    Request request = drop(now);
    turn += (double) request.size() / weight;
    return request;
  }

  /** Removes the oldest request, because it is refused. */
  Request drop(long now) {
    lastWaitedAt = now;
    Request request = requests.remove();
    waiting -= request.size();
    bytes -= request.bytes();
    return request;
  }

  void beganWork(Request request) {
    inWork += request.size();
    bytes += request.bytes();
  }

  void endedWork(Request request) {
    inWork -= request.size();
    bytes -= request.bytes();
    traffic.answered += request.hasTimedOut() ? 0 : request.size();
  }

  /**
   * Returns whether the queue has stayed, so that its client has to be refused. It is judged twice
   * in {@code ingest.queueAgeMax}, and may first last for twice this time. An interval without
   * replies says nothing about the client, and so goes on.
   *
   * @param excuseNanos see {@link WorkLimit#excuseNanos}
   */
  boolean hasStayed(long excuseNanos, long now) {
    if (now - intervalBeganAt < ageNanosMax / 2 || traffic.answered == 0) {
      return false;
    }
    firstLength = ++intervals == 1 ? requests.size() : firstLength;
    double lately = (double) traffic.arrived / traffic.answered;
    double load =
        (double) (before.arrived + traffic.arrived) / (before.answered + traffic.answered);
    boolean stays = traffic.wasRefused || Math.min(lately, load) >= STAYS;
    beginInterval(now);
    long wait = oldestNanos(now) - excuseNanos;
    // The reply also takes time, for which a quarter of the limit is left.
    boolean isLong = waiting + inWork > STEADY_MAX && wait > ageNanosMax - ageNanosMax / 4;
    boolean runsAway =
        load > GROWS && requests.size() >= firstLength + GROWN_REQUESTS && wait > 3 * ageNanosMax;
    return intervals > 1 && now - beganAt >= 2 * ageNanosMax && stays && (isLong || runsAway);
  }

  private void beginInterval(long now) {
    intervalBeganAt = now;
    before = traffic;
    traffic = new Traffic();
  }

  /** Begins an overload, or prolongs it. */
  void overload(int messages, long now) {
    unreported += messages;
    wasRefused = true;
    refusedAt = now;
    traffic.wasRefused = true;
  }

  /** Passes on the refusals since the last call. */
  void reportTo(OverloadReport report) {
    if (unreported > 0) {
      report.refused(client, unreported, refusedAt);
      unreported = 0;
    }
  }

  boolean overloads(long now) {
    return wasRefused && now - refusedAt < CALM_NANOS;
  }

  /**
   * Returns whether a further request is refused. During an overload, the queue only has to have
   * enough messages for the next replies.
   */
  boolean refuses(long messagesMax, long now) {
    return overloads(now)
        && !requests.isEmpty()
        && waiting + requests.getLast().size() > messagesMax;
  }

  long oldestNanos(long now) {
    return requests.isEmpty() ? 0 : now - requests.element().queuedAt();
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  boolean isIdle(long now) {
    return requests.isEmpty() && inWork == 0 && !overloads(now);
  }

  String client() {
    return client;
  }

  int weight() {
    return weight;
  }

  int waiting() {
    return waiting;
  }

  int inWork() {
    return inWork;
  }

  long bytes() {
    return bytes;
  }

  double turn() {
    return turn;
  }
}
