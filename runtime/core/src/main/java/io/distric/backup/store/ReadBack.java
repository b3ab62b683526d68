package io.distric.backup.store;

import io.distric.backup.store.Manifest.Piece;
import io.distric.backup.store.UnusableObjectException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Reads those objects of a cluster whose turn has come, and notes the damaged ones: pieces,
 * manifests, erasures and their ids. A manifest also counts as damaged if one of its pieces is
 * missing. Confined to one thread.
 */
public final class ReadBack {

  /** Each round reads this many bytes or objects, so that a small target is checked sooner. */
  private static final long BYTES_MIN = 8 << 20;

  private static final int OBJECTS_MIN = 100;

  /** These two limit the memory of a round. */
  private static final int OBJECTS_MAX = 20_000;

  private static final int LISTED_PIECES_MAX = 200_000;

  /** Number of damaged objects that a round reads again, because somebody may have mended them. */
  private static final int RECHECKS_MAX = 8;

  private static final Comparator<Turn> NEAREST_FIRST = Comparator.comparingLong(Turn::distance);

  private final ClusterBackups backups;
  private final Limits limits;

  private final Manifest newest;
  private final Set<String> noted;
  private final Set<String> found = new HashSet<>();

  /** The pieces of each manifest that was read. */
  private final Map<String, List<Piece>> listed = new HashMap<>();

  private int listedPieces;

  /** Why the round has not done all of its work; empty if it has. */
  private String failure = "";

  /**
   * The limits of a round.
   *
   * @param within each object is read at least once in this time
   * @param every time between two rounds
   * @param isLate returns true when the round must end, whatever is due
   */
  public record Limits(
      Duration within, Duration every, BooleanSupplier isLate, Upload.Pause pause) {

    /** Returns how far the rounds can be behind without exceeding {@link #within}. */
    Duration reserve() {
      return within.dividedBy(10);
    }

    /** An object whose turn comes just after a round waits for the next one. */
    Duration period() {
      return Collections.max(List.of(within.minus(reserve()).minus(every), every.dividedBy(2)));
    }
  }

  /**
   * The result of a round.
   *
   * @param hitsNewest whether it has found new damage in the newest backup
   * @param behind for how long the oldest object that it has left out has been due
   * @param isBehind whether damage can stay unknown for longer than the limits allow
   * @param failure why the round has ended early, or has not stored its progress; empty if all is
   *     well
   */
  public record Result(boolean hitsNewest, Duration behind, boolean isBehind, String failure) {}

  private record Turn(String object, long bytes, long distance) {}

  private ReadBack(ClusterBackups backups, Limits limits, Manifest newest) throws IOException {
    this.backups = backups;
    this.limits = limits;

    this.newest = newest;
    this.noted = backups.notes().objects();
    noted.addAll(DamageNotes.ofErasures(backups.target()).objects());
  }

  /** Runs a round. Writes nothing to a target without backups, or with another key. */
  public static Result run(ClusterBackups backups, Instant now, Limits limits) throws IOException {
    List<BackupName> names = backups.names(BackupName.MANIFESTS);
    if (names.isEmpty()) {
      return new Result(false, Duration.ZERO, false, "");
    }
    return new ReadBack(backups, limits, backups.base(names).manifest()).run(names, now);
  }

  /**
   * Returns the names of the objects that were found damaged, and are not mended. Leaves out the
   * erasures of namespaces that the newest backup lacks.
   */
  public static List<String> damaged(ClusterBackups backups) throws IOException {
    List<String> damaged = new ArrayList<>(DamageNotes.ofErasures(backups.target()).objects());
    if (!damaged.isEmpty()) {
      Manifest newest = backups.base(backups.names(BackupName.MANIFESTS)).manifest();
      damaged.removeIf(object -> !BackupName.isOfErasure(object) || !newest.hasErasureList(object));
    }
    damaged.addAll(backups.notes().objects());
    return damaged;
  }

  private Result run(List<BackupName> names, Instant now) throws IOException {
    Duration period = limits.period();
    CheckProgress progress = CheckProgress.read(backups, now, now.minus(limits.every), period);
    try {
      List<Turn> turns = turns(progress);
      recheck();
      long reached = read(turns, progress.due(now, period));
      checkListedPieces();
      CheckProgress next = progress.moved(reached, now, period);
      next.write(backups);
      progress = next;
    } catch (IOException failed) {
      remember(failed);
    }
    boolean hitsNewest =
        found.contains(names.getFirst().manifest())
            || newest.pieces().anyMatch(piece -> found.contains(piece.object()));
    Duration behind = Duration.between(progress.time(), now);
    return new Result(hitsNewest, behind, behind.compareTo(limits.reserve()) > 0, failure);
  }

  /** A failure must not hide the damage that the round has found. */
  private void remember(IOException failed) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw failed;
    }
    failure = failure.isEmpty() ? String.valueOf(failed.getMessage()) : failure;
  }

  /** Returns the next objects, and removes the notes of objects that are gone. */
  private List<Turn> turns(CheckProgress progress) throws IOException {
    PriorityQueue<Turn> nearest = new PriorityQueue<>(NEAREST_FIRST.reversed());
    Set<String> gone = new HashSet<>(noted);
    ObjectStore.Listing listing =
        (object, bytes) -> {
          if (isOurs(object)) {
            gone.remove(object);
            nearest.add(new Turn(object, bytes, progress.distanceTo(object)));
          }
          if (nearest.size() > OBJECTS_MAX) {
            nearest.remove();
          }
        };
    backups.listObjects(listing);
    backups.target().list(backups.manifests() + "/", listing);
    // Older backups can have other namespaces than the newest one, so all lists count.
    backups.target().list(BackupName.ERASURES, listing);
    backups.target().list(BackupName.ERASED_IDS, listing);
    for (String object : gone) {
      markIntact(object);
    }
    return nearest.stream().sorted(NEAREST_FIRST).toList();
  }

  private static boolean isOurs(String object) {
    return BackupName.isPiece(object) || isManifest(object) || BackupName.isOfErasure(object);
  }

  private static boolean isManifest(String object) {
    return object.startsWith(BackupName.MANIFESTS) && BackupName.parse(object).isPresent();
  }

  private void recheck() throws IOException {
    List<String> all = new ArrayList<>(noted);
    Collections.shuffle(all);
    for (String object : all.subList(0, Math.min(all.size(), RECHECKS_MAX))) {
      if (limits.isLate.getAsBoolean() || !tryToCheck(object)) {
        return;
      }
    }
  }

  /**
   * Reads at least one object, unless the store fails. Returns the distance of the first one that
   * it leaves out.
   */
  private long read(List<Turn> turns, long due) throws IOException {
    long bytes = 0;
    for (int i = 0; i < turns.size(); i++) {
      Turn turn = turns.get(i);
      boolean enough = turn.distance >= due && (bytes >= BYTES_MIN || i >= OBJECTS_MIN);
      // The hand cannot stop between two objects with the same place.
      boolean canStop = i > 0 && turn.distance > turns.get(i - 1).distance;
      if (canStop && (enough || listedPieces > LISTED_PIECES_MAX || limits.isLate.getAsBoolean())) {
        return turn.distance;
      }
      if (!tryToCheck(turn.object)) {
        return turn.distance;
      }
      bytes += turn.bytes;
    }
    return turns.size() < OBJECTS_MAX ? CheckProgress.CIRCLE : turns.getLast().distance;
  }

  /** Returns false if the store has failed, so that nothing is known about the object. */
  private boolean tryToCheck(String object) throws IOException {
    try {
      check(object);
      return true;
    } catch (IOException failed) {
      remember(failed);
      return false;
    }
  }

  private void check(String object) throws IOException {
    try {
      byte[] content = backups.target().get(object);
      if (isManifest(object)) {
        List<Piece> pieces = Manifest.parse(backups.target(), object, content).pieces().toList();
        listed.put(object, pieces);
        listedPieces += pieces.size();
      } else {
        markIntact(object);
      }
    } catch (UnusableObjectException unusable) {
      // Another node may have deleted the object, and other clusters may have other keys.
      boolean foreign =
          unusable.reason() == Reason.OTHER_KEY
              && BackupName.isOfErasure(object)
              && !newest.hasErasureList(object);
      if (unusable.reason() != Reason.MISSING && !foreign) {
        markDamaged(object);
      }
    }
    limits.pause.afterPiece();
  }

  private void checkListedPieces() throws IOException {
    if (listed.isEmpty()) {
      return;
    }
    Set<Piece> present = backups.present(listed.values().stream().flatMap(List::stream));
    for (Map.Entry<String, List<Piece>> manifest : listed.entrySet()) {
      if (present.containsAll(manifest.getValue())) {
        markIntact(manifest.getKey());
      } else {
        markDamaged(manifest.getKey());
      }
    }
  }

  private void markDamaged(String object) throws IOException {
    if (!noted.contains(object)) {
      notesOn(object).add(object);
      noted.add(object);
      found.add(object);
    }
  }

  private void markIntact(String object) {
    if (noted.remove(object)) {
      notesOn(object).tryToRemove(object);
    }
  }

  private DamageNotes notesOn(String object) {
    return BackupName.isOfErasure(object)
        ? DamageNotes.ofErasures(backups.target())
        : backups.notes();
  }
}
