package io.distric.storage.journal;

import io.distric.storage.EventJournal.Gap;
import io.distric.storage.damage.Damage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Thread-safe. Finds damage in an open journal, turns it into gaps, and reports these. */
public final class JournalRepair {

  /** A read fails if it has to repair each segment more often, as on a disk that keeps no data. */
  static final int REPAIRS_MAX = 3;

  /** After a failed repair, reads do not try another one for so long. */
  private static final Duration RETRY = Duration.ofSeconds(10);

  private final FileJournal journal;
  private final SegmentFolder folder;
  private final SegmentList segments;
  private final Map<Segment, JournalDamage.Failure> failures;

  private volatile boolean alone;

  JournalRepair(FileJournal journal, SegmentFolder folder, SegmentList segments) {
    this.journal = journal;
    this.folder = folder;
    this.failures = folder.damage.failures;
    this.segments = segments;
  }

  /** Reads from a list of segments. */
  @FunctionalInterface
  interface Reading<T> {
    T from(List<Segment> segments) throws IOException;
  }

  /** The check of one segment with its index. */
  @FunctionalInterface
  public interface Check {
    /** Reads and repairs the files, and returns their size. Blocks. */
    long run();
  }

  /** Says whether the node has no other coordinators, so that each snapshot is its own. */
  public void setAlone(boolean single) {
    alone = single;
  }

  /** Repeats a read that has met damage, or a segment that was deleted or rewritten meanwhile. */
  <T> T read(Reading<T> reading) throws IOException {
    int repairsLeft = REPAIRS_MAX * segments.all().size();
    while (true) {
      List<Segment> now = segments.all();
      try {
        return reading.from(now);
      } catch (DamagedSegmentException damaged) {
        if (segments.all().contains(damaged.segment) && repairsLeft-- == 0) {
          throw damaged;
        }
        mend(damaged.segment);
      } catch (NoSuchFileException missing) {
        Segment owner =
            now.stream()
                .filter(it -> it.hasFile(missing.getFile()))
                .findAny()
                .orElseThrow(() -> missing);
        if (segments.all().contains(owner) && repairsLeft-- == 0) {
          throw missing;
        }
        mend(owner);
      }
    }
  }

  /** Replaces a segment by its intact frames, unless it has left the journal. */
  void mend(Segment segment) throws IOException {
    JournalDamage.Failure last = failures.get(segment);
    if (last != null
        && System.nanoTime() - last.atNanos() < RETRY.toNanos()
        && segments.all().contains(segment)) {
      throw new IOException(last.damage().what());
    }
    mendNow(segment);
  }

  private void mendNow(Segment segment) throws IOException {
    if (!segments.all().contains(segment)) {
      return;
    }
    segments.beginCopy();
    try {
      journal.closeActive(segment);
      // After a fault, the journal cuts off all data that is not marked as synced.
      journal.sync();
      segments.salvage(segment);
    } catch (IOException failed) {
      noteFailure(segment, failed);
      throw failed;
    } finally {
      segments.endCopy();
    }
  }

  private void noteFailure(Segment segment, IOException failed) {
    if (!Thread.currentThread().isInterrupted()) {
      folder.damage.failed(segment, failed);
    }
  }

  /** Returns a check for each segment, the newest first. {@link #damage} has their results. */
  public List<Check> checks() {
    return segments.all().reversed().stream().<Check>map(it -> () -> check(it)).toList();
  }

  /** Runs all checks. Blocks. */
  public void checkAll() {
    segments.all().forEach(this::check);
  }

  /** Repeats the checks that have failed, and throws if a file stays unreadable. Blocks. */
  public void requireReadable() throws IOException {
    List.copyOf(failures.keySet()).forEach(this::check);
    Optional<Damage> failure = failed().stream().findAny();
    if (failure.isPresent()) {
      throw new IOException(failure.get().what());
    }
  }

  private long check(Segment segment) {
    try {
      if (!JournalCheck.isWhole(folder, segment)) {
        mendNow(segment);
      }
      failures.remove(segment);
    } catch (IOException failed) {
      noteFailure(segment, failed);
    }
    return segment.bytes();
  }

  private List<Damage> failed() {
    failures.keySet().retainAll(segments.all());
    return failures.values().stream().map(JournalDamage.Failure::damage).toList();
  }

  /** Returns whether the log that a start applies again can still fill a gap. Never blocks. */
  public boolean awaitsReplay(Gap gap) {
    return journal.replay.awaits(gap.from());
  }

  /** Deletes the bytes that repairs have cut, because nobody can tell whose data they hold. */
  public void deleteUnreadable() throws IOException {
    segments.beginCopy();
    try {
      folder.deleteUnused();
    } finally {
      segments.endCopy();
    }
  }

  /** Notes the entries between the end of the journal and a snapshot. */
  void skipped(Gap gap) throws IOException {
    boolean wasOnDisk = gap.from() <= folder.marked();
    // Without marks, the entries may have had no events. A backup can lack the folder of decisions.
    boolean isCertain =
        folder.marks().areIntact()
            || (gap.from() == 1 && journal.partition != SegmentFolder.DECISIONS);
    if (!wasOnDisk && !(alone && isCertain)) {
      segments.expect(gap);
    }
    folder.reportGap(gap, alone || wasOnDisk);
  }

  /** Returns the gaps, and the damaged files. Never blocks. */
  public List<Damage> damage() {
    List<Damage> known = new ArrayList<>(failed());
    List<Gap> gaps = journal.gaps();
    for (Gap gap : gaps) {
      if (isReported(gap)) {
        known.add(folder.damage.ofGap(gap, !segments.expects(gap), alone));
      }
    }
    folder.damage.ofHealed(gaps).ifPresent(known::add);
    return known;
  }

  /** A new member has a gap at the beginning if the first entries have expired on all others. */
  private boolean isReported(Gap gap) {
    return !segments.expects(gap) || alone || gap.from() > 1;
  }

  /** Returns whether records are missing that have not expired. Never blocks. */
  public boolean lacksRecords() {
    return segments.all().stream().anyMatch(this::isUnreadable)
        || journal.gaps().stream().anyMatch(this::isReported);
  }

  boolean isUnreadable(Segment segment) {
    return failures.containsKey(segment);
  }
}
