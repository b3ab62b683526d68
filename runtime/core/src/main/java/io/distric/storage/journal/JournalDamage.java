package io.distric.storage.journal;

import io.distric.storage.EventJournal.Gap;
import io.distric.storage.damage.Damage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Thread-safe. The damaged files that this process has found in a journal, and their reports. */
final class JournalDamage {

  private static final Logger LOG = LoggerFactory.getLogger(JournalDamage.class);
  private static final int FOUND_MAX = 100;
  private static final String SEE = "; see docs/reference/known-damage.md";

  private final Path dir;
  private final boolean ofDecisions;
  private final Deque<Found> found = new ArrayDeque<>();

  /** The segments that could not be read or repaired. */
  final Map<Segment, Failure> failures = new ConcurrentHashMap<>();

  record Failure(Damage damage, long atNanos) {}

  /** A damaged file, and the log entries that it can have lost. */
  private record Found(String what, Gap entries) {}

  JournalDamage(Path dir, int partition) {
    this.dir = dir;
    this.ofDecisions = partition == SegmentFolder.DECISIONS;
  }

  /** Notes a file that is in a state such as {@code missing}. */
  synchronized void found(Path file, String state, Gap entries) {
    found.add(new Found("'%s' was %s".formatted(file, state), entries));
    if (found.size() > FOUND_MAX) {
      found.remove();
    }
    LOG.error(
        "The journal file '{}' is {}. The node keeps all intact records. Check the disk; 'distric"
            + " doctor' names the records that stay missing",
        file,
        state);
  }

  void indexRebuilt(Segment segment) {
    found(segment.index(), "missing or damaged", new Gap(0, 0));
  }

  /** Returns the latest damage that can have caused a gap. */
  synchronized Optional<String> cause(Gap gap) {
    return found.reversed().stream()
        .filter(it -> it.entries().overlaps(gap))
        .map(Found::what)
        .findFirst();
  }

  /**
   * Describes a gap.
   *
   * @param lost whether this node once had the records
   */
  Damage ofGap(Gap gap, boolean lost, boolean alone) {
    return of(
        lost,
        "the journal '%s' lacks the %s of log entries %d to %d%s"
            .formatted(
                dir,
                ofDecisions ? "decisions" : "events and ended instances",
                gap.from(),
                gap.to(),
                cause(gap).map(", because "::concat).orElse("")),
        (lost ? "check the disk. Open" : "open")
            + " workflows are complete. "
            + (alone
                ? "Only a backup can have these records"
                : "The node copies the records that another coordinator has"));
  }

  /** Describes the damage that has left no gap. */
  synchronized Optional<Damage> ofHealed(List<Gap> gaps) {
    return found.reversed().stream()
        .filter(it -> gaps.stream().noneMatch(it.entries()::overlaps))
        .findFirst()
        .map(
            it ->
                of(
                    false,
                    it.what() + ", but has left no gap",
                    "check the disk. A restart removes this hint"));
  }

  void failed(Segment segment, IOException failure) {
    Damage damage =
        of(
            true,
            "'%s' cannot be read or repaired: %s".formatted(segment.file(), failure),
            "if the disk is full, free some space. Delete the file only if the disk cannot read it:"
                + " all its records become a gap");
    if (failures.put(segment, new Failure(damage, System.nanoTime())) == null) {
      LOG.error("The journal file {}. 'distric doctor' says what to do", damage.what());
    }
  }

  Damage of(boolean problem, String what, String remedy) {
    return new Damage(
        ofDecisions ? Damage.Kind.DECISIONS : Damage.Kind.EVENTS, problem, what, remedy + SEE);
  }
}
