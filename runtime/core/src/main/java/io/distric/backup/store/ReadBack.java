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
 * manifests and erasures. A manifest also counts as damaged if one of its pieces is missing.
 * Confined to one thread.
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
  private final String witness;
  private final Manifest newest;
  private final Set<String> noted;
  private final Set<String> found = new HashSet<>();

  /** The pieces of each manifest that was read. */
  private final Map<String, List<Piece>> listed = new HashMap<>();

  private int listedPieces;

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
   */
  public record Result(boolean hitsNewest, Duration behind, boolean isBehind) {}

  private record Turn(String object, long bytes, long distance) {}

  private ReadBack(ClusterBackups backups, Limits limits, String witness, Manifest newest)
      throws IOException {
    this.backups = backups;
    this.limits = limits;
    this.witness = witness;
    this.newest = newest;
    this.noted = backups.notes().objects();
  }

  /** Runs a round. Writes nothing to a target without backups, or with another key. */
  public static Result run(ClusterBackups backups, Instant now, Limits limits) throws IOException {
    List<BackupName> names = backups.names(BackupName.MANIFESTS);
    if (names.isEmpty()) {
      return new Result(false, Duration.ZERO, false);
    }
    ClusterBackups.Base base = backups.base(names);
    BackupName readable =
        names.stream().filter(it -> it.id().equals(base.id())).findAny().orElse(names.getFirst());
    return new ReadBack(backups, limits, readable.manifest(), base.manifest()).run(names, now);
  }

  /** Returns the names of the objects that were found damaged, and are not mended. */
  public static List<String> damaged(ClusterBackups backups) throws IOException {
    return List.copyOf(backups.notes().objects());
  }

  private Result run(List<BackupName> names, Instant now) throws IOException {
    Duration period = limits.period();
    CheckProgress progress = CheckProgress.read(backups, now, now.minus(limits.every), period);
    List<Turn> turns = turns(progress);
    recheck();
    long reached = read(turns, progress.due(now, period));
    checkListedPieces();
    CheckProgress next = progress.moved(reached, now, period);
    next.write(backups);
    boolean hitsNewest =
        found.contains(names.getFirst().manifest())
            || newest.pieces().anyMatch(piece -> found.contains(piece.object()));
    Duration behind = Duration.between(next.time(), now);
    return new Result(hitsNewest, behind, behind.compareTo(limits.reserve()) > 0);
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
    backups.target().list(BackupName.ERASURES, listing);
    for (String object : gone) {
      markIntact(object);
    }
    return nearest.stream().sorted(NEAREST_FIRST).toList();
  }

  private static boolean isOurs(String object) {
    return BackupName.isPiece(object) || isManifest(object) || BackupName.isErasure(object);
  }

  private static boolean isManifest(String object) {
    return object.startsWith(BackupName.MANIFESTS) && BackupName.parse(object).isPresent();
  }

  private void recheck() throws IOException {
    List<String> all = new ArrayList<>(noted);
    Collections.shuffle(all);
    for (String object : all.subList(0, Math.min(all.size(), RECHECKS_MAX))) {
      if (!limits.isLate.getAsBoolean()) {
        check(object);
      }
    }
  }

  /** Reads at least one object. Returns the distance of the first one that it leaves out. */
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
      check(turn.object);
      bytes += turn.bytes;
    }
    return turns.size() < OBJECTS_MAX ? CheckProgress.CIRCLE : turns.getLast().distance;
  }

  private void check(String object) throws IOException {
    try {
      byte[] content = backups.target().get(object, witness);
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
              && BackupName.isErasure(object)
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
    if (noted.add(object)) {
      found.add(object);
      backups.notes().add(object);
    }
  }

  private void markIntact(String object) {
    if (noted.remove(object)) {
      backups.notes().tryToRemove(object);
    }
  }
}
