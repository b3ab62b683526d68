package io.distric.workflow.state.queue;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.protocol.AttemptId;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.steps.UnendedAttempt;
import io.distric.workflow.state.steps.UnendedList;
import io.distric.workflow.state.steps.WorkerRef;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The attempts that the engine has given up, but that may still run. Each counts for the limits of
 * its type and its connection, and keeps its claims. Confined to the apply thread.
 */
public final class UnendedAttempts implements StatePart<UnendedAttempts.Change> {

  private final Supplier<ReadyQueue> queue;
  private final TreeSet<UnendedAttempt> timers =
      new TreeSet<>(
          Comparator.comparingLong(UnendedAttempt::due).thenComparing(UnendedAttempt::id));

  /** The attempts of each session that is not lost. */
  private final TreeMap<String, Set<AttemptId>> bySession = new TreeMap<>();

  private UnendedList all = UnendedList.EMPTY;

  /** A change of the attempts. */
  public sealed interface Change {}

  /** The engine has given up an attempt. A repetition has no effect. */
  public record GivenUp(UnendedAttempt attempt) implements Change {}

  /** An attempt has ended. */
  public record Confirmed(AttemptId id) implements Change {}

  /** Workers are lost, and must have stopped their attempts at some time. */
  public record Lost(List<String> sessions, long stoppedAt) implements Change {}

  /** Time has passed. At most {@code max} attempts lose their claims. */
  public record Expired(long now, int max) implements Change {}

  public UnendedAttempts(Supplier<ReadyQueue> queue) {
    this.queue = queue;
  }

  public UnendedList all() {
    return all;
  }

  /** Returns the sessions whose loss would change an attempt. */
  public Set<String> sessions() {
    return bySession.keySet();
  }

  /** Returns the next time at which an attempt loses a claim, or {@link Long#MAX_VALUE}. */
  public long nextExpiry() {
    return timers.isEmpty() ? Long.MAX_VALUE : timers.first().due();
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.UNENDED_ATTEMPTS;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case GivenUp(UnendedAttempt attempt) -> {
        if (all.get(attempt.id()) == null) {
          add(attempt);
        }
      }
      case Confirmed(AttemptId id) -> Optional.ofNullable(all.get(id)).ifPresent(this::remove);
      case Lost(List<String> sessions, long stoppedAt) ->
          sessions.forEach(session -> lose(session, stoppedAt));
      case Expired(long now, int max) -> expire(now, max);
    }
  }

  private void lose(String session, long stoppedAt) {
    for (AttemptId id :
        List.copyOf(bySession.getOrDefault(session, Collections.emptySortedSet()))) {
      UnendedAttempt attempt = Objects.requireNonNull(all.get(id));
      remove(attempt);
      add(attempt.stoppingAt(stoppedAt));
    }
  }

  private void expire(long now, int max) {
    for (int i = 0; i < max && nextExpiry() <= now; i++) {
      UnendedAttempt attempt = timers.first();
      remove(attempt);
      if (attempt.stoppedAt() > now) {
        add(attempt.withoutUndo());
      }
    }
  }

  private void add(UnendedAttempt attempt) {
    all = all.with(attempt.id(), attempt);
    timers.add(attempt);
    if (!attempt.endsByTime()) {
      bySession.computeIfAbsent(attempt.worker().session(), _ -> new TreeSet<>()).add(attempt.id());
    }
    count(attempt, 1);
  }

  private void remove(UnendedAttempt attempt) {
    all = all.with(attempt.id(), null);
    timers.remove(attempt);
    bySession.computeIfPresent(
        attempt.worker().session(),
        (_, ids) -> ids.remove(attempt.id()) && ids.isEmpty() ? null : ids);
    count(attempt, -1);
  }

  private void count(UnendedAttempt attempt, int change) {
    ReadyQueue ready = queue.get();
    ready.types.countUnended(attempt.type(), change);
    ready.connections.countRunning(attempt.connection(), change);
    ready.claim(attempt.claims(), change);
  }

  @Override
  public Copy copy() {
    UnendedList attempts = all;
    return new Copy(
        timers.size(),
        snapshot ->
            snapshot.records(attempts.values().stream().map(UnendedAttempts::encode).toList()));
  }

  private static byte[] encode(UnendedAttempt attempt) {
    WireWriter out = new WireWriter(256);
    out.uuid(attempt.id().task());
    out.varint(attempt.id().attempt());
    out.uuid(attempt.instance());
    Stream.of(
            attempt.workflow(),
            attempt.step(),
            attempt.type(),
            attempt.connection(),
            attempt.worker().worker(),
            attempt.worker().session())
        .forEach(out::text);
    out.varint(attempt.worker().leaseMillis());
    out.signed(attempt.since());
    out.varint(attempt.keys().size());
    attempt.keys().forEach(out::signed);
    out.signed(attempt.undoKey());
    out.signed(attempt.undoUntil());
    out.signed(attempt.stoppedAt());
    return out.toByteArray();
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    add(
        new UnendedAttempt(
            new AttemptId(in.uuid(), in.varintIn(0, Integer.MAX_VALUE)),
            in.uuid(),
            in.text(),
            in.text(),
            in.text(),
            in.text(),
            new WorkerRef(in.text(), in.text(), in.varint()),
            in.signed(),
            in.list(1, in::signed),
            in.signed(),
            in.signed(),
            in.signed()));
    in.expectEnd();
  }
}
