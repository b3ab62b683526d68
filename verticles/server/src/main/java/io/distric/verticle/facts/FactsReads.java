package io.distric.verticle.facts;

import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.WindowPlan;
import io.distric.dsl.match.WindowRequest;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.WindowAccess;
import io.distric.dsl.window.WindowCodec;
import io.distric.dsl.window.WindowHasher;
import io.distric.dsl.window.WindowShape;
import io.distric.facts.Coverage;
import io.distric.facts.FactsLog;
import io.distric.facts.KeptMessage;
import io.distric.facts.KeptMessages;
import io.distric.facts.UsedRows;
import io.distric.facts.WindowedMessage;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.refusal.RefusedException;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads windows and kept messages, and counts nothing. Thread-safe; the methods block. They throw a
 * {@link RefusedException} if the leader does not confirm that this node is up to date.
 */
public final class FactsReads {

  /** The pauses before a message counts as not kept. It is stored shortly after its receipt. */
  private static final List<Long> PAUSES_MILLIS = List.of(0L, 120L, 200L, 500L);

  private static final int KEY_PERIODS_MAX = 10_000;
  private static final long LEADER_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final FactsLog log;

  public FactsReads(FactsLog log) {
    this.log = log;
  }

  InstantSource clock() {
    return log.clock();
  }

  /**
   * Returns the facts that rules would see for a new message.
   *
   * @param view has read the message, and has not matched it
   */
  public Facts preview(Matcher matcher, MessageView view, long time) {
    if (matcher.windows().isEmpty() && matcher.windows().liveTables().isEmpty()) {
      return Facts.NONE;
    }
    catchUp();
    return received(matcher, view, "", "", time);
  }

  /**
   * Returns the facts that rules saw for a message that this node has just answered.
   *
   * @param view has read the message, and has not matched it
   */
  public Facts received(Matcher matcher, MessageView view, String client, String id, long time) {
    WindowRequest request = matcher.windows().request(view, hasher());
    return new Facts(values(request, client, id, time), log.machine().tables().at(time));
  }

  /** Waits until this node has counted the messages that it has answered. */
  public void awaitAnswered() {
    if (log.lacksAnswers()) {
      catchUp();
    }
  }

  /** Returns the time at which windows first counted a message, or else the given time. */
  public long firstTime(String client, String id, long time) {
    WindowedMessage message =
        new WindowedMessage(client, id, WindowedMessage.Origin.SENT, 0, time, time, List.of());
    return log.machine().preview(message).timeOf(time);
  }

  /** Returns the facts that rules saw for a kept message. */
  public Facts used(KeptMessage message) {
    return new Facts(message.windows(), UsedRows.lookup(message.rows(), log.machine().secret()));
  }

  /** Returns the values of a key of a window at a time. */
  public Value window(ActiveCatalog catalog, String name, List<String> key, long time) {
    var _ = shape(catalog, name);
    catchUp();
    WindowRequest request = lookup(catalog, name, key, time);
    return Objects.requireNonNull(values(request, "", "", time).fields().get(name));
  }

  /**
   * The time from which a window has all messages.
   *
   * @param since milliseconds since the epoch
   * @param complete whether the window reaches back no further
   */
  public record Completeness(long since, boolean complete) {}

  /** Returns since when a window has all messages, as far as this node knows. */
  public Optional<Completeness> completeness(ActiveCatalog catalog, String name, long time) {
    List<String> anyKey = Collections.nCopies(catalog.matcher().windows().keySize(name), "");
    WindowCodec window = lookup(catalog, name, anyKey, time).names().getFirst().window();
    return log.machine()
        .coverage(window.shape().id())
        .map(Coverage::completeSince)
        .map(since -> new Completeness(since, window.period().end(since - 1) <= time));
  }

  /** Returns the sorted names of the windows of a catalog. */
  public static List<String> windows(ActiveCatalog catalog) {
    return catalog.matcher().windows().shapes().stream().map(WindowShape::name).sorted().toList();
  }

  static WindowShape shape(ActiveCatalog catalog, String name) {
    for (WindowShape shape : catalog.matcher().windows().shapes()) {
      if (shape.name().equals(name)) {
        return shape;
      }
    }
    List<String> names = windows(catalog);
    throw new RefusedException(
        ProblemCode.WINDOW_NOT_FOUND.problem(
            "catalog version %d has no window '%s'; %s"
                .formatted(
                    catalog.version(),
                    name,
                    names.isEmpty() ? "it has no windows" : Suggestion.hint(name, names))));
  }

  WindowRequest lookup(ActiveCatalog catalog, String name, List<String> key, long time) {
    WindowPlan plan = catalog.matcher().windows();
    return plan.lookup(name, key, time, hasher())
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    ("window '%s' needs one value for each field of its key: %d, but the request"
                            + " has %d")
                        .formatted(name, plan.keySize(name), key.size()),
                    "key"));
  }

  /**
   * Returns the hashes under which the messages of a period have used a key of a window. A calendar
   * window has another one for each of its periods.
   */
  public Set<Long> keys(
      ActiveCatalog catalog, String name, List<String> key, long since, long until) {
    Set<Long> keys = new HashSet<>();
    long time = since - shape(catalog, name).lateMillis();
    do {
      WindowAccess access = lookup(catalog, name, key, time).accesses().getFirst();
      keys.add(KeptMessage.key(access));
      time = access.periodEnd();
      if (keys.size() > KEY_PERIODS_MAX) {
        throw RefusedException.badParameter(
            "a search can cover %d periods of window '%s'; give since and before"
                .formatted(KEY_PERIODS_MAX, name),
            "since");
      }
    } while (time > 0 && time <= until);
    return keys;
  }

  /**
   * Returns since when messages have the keys of a window as it is defined; 0 if this is unknown.
   */
  public long keysSince(ActiveCatalog catalog, String name) {
    long began = log.machine().coverage(shape(catalog, name).id()).map(Coverage::began).orElse(0L);
    return Math.max(began, log.machine().keysSince());
  }

  private WindowHasher hasher() {
    return new WindowHasher(log.machine().secret());
  }

  private Value.Fields values(WindowRequest request, String client, String id, long time) {
    WindowedMessage message =
        new WindowedMessage(
            client, id, WindowedMessage.Origin.SENT, 0, time, time, request.accesses());
    return request.values(log.machine().preview(message).results());
  }

  /** Returns the rows that live tables have now. */
  public LiveRows rows() {
    catchUp();
    return log.machine().tables().at(clock().millis());
  }

  /** Returns the kept messages, including all that were stored before the call. */
  public KeptMessages kept() {
    catchUp();
    return keptHere();
  }

  /** Returns the kept messages of this node, without asking the leader. */
  public KeptMessages keptHere() {
    return log.machine().kept();
  }

  /**
   * Looks for a kept message on this node, without asking the leader.
   *
   * @param client null: any client
   */
  public Optional<KeptMessage> find(String id, @Nullable String client, LongPredicate received) {
    return log.machine().kept().find(id, client, received);
  }

  /**
   * Looks for a kept message that any coordinator may have answered a moment ago.
   *
   * @param client null: any client
   */
  public Optional<KeptMessage> await(String id, @Nullable String client, LongPredicate received) {
    Optional<KeptMessage> found = find(id, client, received);
    for (long pause : PAUSES_MILLIS) {
      if (found.isEmpty() && log.isInUse()) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
        found = kept().find(id, client, received);
      }
    }
    return found;
  }

  /**
   * If the cluster has no log, nothing was counted yet. Waits while the log is new, or changes its
   * leader.
   */
  public void catchUp() {
    long deadline = System.nanoTime() + LEADER_WAIT_NANOS;
    while (log.isInUse()) {
      try {
        log.catchUp().join();
        return;
      } catch (CompletionException failed) {
        if (!log.expectsLeader() || System.nanoTime() - deadline > 0) {
          throw new RefusedException(
              FactsLog.unreachable(
                  FailureText.of(Objects.requireNonNullElse(failed.getCause(), failed))));
        }
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }
}
