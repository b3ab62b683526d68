package io.distric.backup.store;

import io.distric.backup.store.Manifest.Piece;
import io.distric.backup.store.UnusableObjectException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The backups of one cluster in a target. Several nodes can write and delete them at the same time:
 * no object ever gets another content, and a marker protects the objects of a running backup.
 * Thread-safe; all methods block.
 *
 * @param cluster the folder of the cluster, see {@link #newFolder}
 */
public record ClusterBackups(BackupTarget target, String cluster) {

  private static final int CLUSTER_CHARS_MAX = 40;

  /** Adds the files of a backup. */
  @FunctionalInterface
  public interface Source {
    void writeTo(Upload upload) throws IOException, InterruptedException;
  }

  /**
   * A backup that was written.
   *
   * @param uploadedBytes size of its new objects
   * @param skipped why each namespace is missing that could not be saved, by its name
   * @param mended number of damaged or missing objects of earlier backups that it has replaced
   */
  public record Written(
      BackupName name, long uploadedBytes, Map<String, String> skipped, int mended) {}

  /** Returns a folder name that no other cluster has, even if an operator gives it the same id. */
  public static String newFolder(String clusterId) {
    String plain = clusterId.replaceAll("[^\\w-]", "_");
    return plain.substring(0, Math.min(plain.length(), CLUSTER_CHARS_MAX))
        + "-"
        + UUID.randomUUID().toString().substring(0, 8);
  }

  /** Writes a backup. If this fails, there is no new backup, and all others are unchanged. */
  public Written write(Instant now, Upload.Pause pause, Source source)
      throws IOException, InterruptedException {
    List<BackupName> earlier = names(BackupName.MANIFESTS);
    // The ids keep their order if the clock is set back.
    Instant next = earlier.isEmpty() ? now : earlier.getFirst().began().plusMillis(1);
    Base base = base(earlier);
    BackupName name =
        new BackupName(cluster, BackupName.idAt(next.isAfter(now) ? next : now), base.id, false);
    Upload upload = null;
    Manifest manifest;
    try {
      target.put(name.marker(), base.manifest.toBytes());
      // A node that deletes the base after this check sees the marker.
      boolean hasBase =
          names(BackupName.MANIFESTS).stream().anyMatch(it -> it.id().equals(base.id));
      upload =
          hasBase
              ? new Upload(target, name, base.manifest, usable(base.manifest.pieces()), pause)
              : new Upload(target, name, Manifest.EMPTY, Set.of(), pause);
      source.writeTo(upload);
      manifest = upload.manifest();
      requireComplete(name, manifest);
    } catch (IOException | InterruptedException | RuntimeException failed) {
      discard(name, upload == null ? 0 : upload.objects(), failed);
      throw failed;
    }
    BackupName done = new BackupName(cluster, name.id(), base.id, !manifest.skipped().isEmpty());
    // After a time-out, the manifest can still arrive. So a failure leaves the objects and marker.
    target.put(done.manifest(), manifest.toBytes());
    try {
      target.delete(name.marker());
    } catch (IOException _) {
      // The backup is complete. Expiry deletes the marker, or reports why it cannot.
    }
    return new Written(done, upload.bytes(), manifest.skipped(), upload.mended());
  }

  /** The newest backup with a readable manifest. */
  record Base(String id, Manifest manifest) {}

  /** Returns the newest backup with a readable manifest. Throws if it has another key. */
  Base base(List<BackupName> earlier) throws IOException {
    for (BackupName name : earlier) {
      try {
        return new Base(name.id(), Manifest.read(target, name.manifest()));
      } catch (UnusableObjectException unusable) {
        if (unusable.reason() == Reason.OTHER_KEY) {
          throw unusable;
        }
      }
    }
    return new Base(BackupName.NO_BASE, Manifest.EMPTY);
  }

  /**
   * Throws unless this node sees the place and has the key that the backups of its cluster have.
   */
  public void requireReadable() throws IOException {
    if (!base(names(BackupName.MANIFESTS)).id.equals(BackupName.NO_BASE)) {
      return;
    }
    List<BackupName> running = names(BackupName.RUNNING);
    if (running.isEmpty()) {
      throw new IOException(
          "'%s' has no backup of this cluster. Check that all coordinators reach the same target"
              .formatted(target));
    }
    var _ = target.get(running.getFirst().marker());
  }

  /** Returns the folder of the manifests in the target. */
  public String manifests() {
    return BackupName.MANIFESTS + cluster;
  }

  private void requireComplete(BackupName name, Manifest manifest) throws IOException {
    if (!names(BackupName.RUNNING).contains(name) || !isComplete(manifest)) {
      throw new IOException(
          ("objects of the backup have vanished from '%s' while it was written. Check that no other"
                  + " program and no lifecycle rule deletes them")
              .formatted(target));
    }
  }

  private void discard(BackupName name, int objects, Exception failed) {
    try {
      for (int number = 0; number < objects; number++) {
        target.delete(name.object(number));
      }
      target.delete(name.marker());
    } catch (IOException | RuntimeException left) {
      // Expiry deletes the rest when the marker is old.
      failed.addSuppressed(left);
    }
  }

  /**
   * Deletes the backups that are older than a time, and the objects that only they use. Keeps the
   * newest backup, the newest one that has all namespaces and objects, and the newest one that
   * lacks at most history.
   */
  public void deleteOld(Instant now, Duration keep) throws IOException {
    new Expiry(this, now, new Deletions(target, System::nanoTime)).run(keep);
  }

  /** Returns the manifests or the markers, the newest first. */
  List<BackupName> names(String kind) throws IOException {
    return target.names(kind + cluster + "/").stream()
        .flatMap(name -> BackupName.parse(name).stream())
        .sorted(BackupName.NEWEST_FIRST)
        .toList();
  }

  void listObjects(ObjectStore.Listing listing) throws IOException {
    target.list(BackupName.OBJECTS + cluster + "/", listing);
  }

  private boolean isComplete(Manifest manifest) throws IOException {
    return manifest.pieces().allMatch(present(manifest.pieces())::contains);
  }

  DamageNotes notes() {
    return new DamageNotes(target, cluster);
  }

  /** Returns the pieces that are {@link #present}, and were not found damaged. */
  Set<Piece> usable(Stream<Piece> pieces) throws IOException {
    Set<Piece> usable = present(pieces);
    Set<String> damaged = notes().objects();
    usable.removeIf(piece -> damaged.contains(piece.object()));
    return usable;
  }

  /** Does the same as {@link #usable} for pieces that are not known yet, with more memory. */
  Predicate<Piece> usableNow() throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    listObjects(sizes::put);
    sizes.keySet().removeAll(notes().objects());
    return piece -> sizes.getOrDefault(piece.object(), -1L) == piece.bytes();
  }

  /** Returns the pieces whose objects exist and have the right size. */
  Set<Piece> present(Stream<Piece> pieces) throws IOException {
    Map<String, Piece> wanted = new HashMap<>();
    pieces.forEach(piece -> wanted.put(piece.object(), piece));
    Set<Piece> found = new HashSet<>();
    listObjects(
        (object, bytes) -> {
          Piece piece = wanted.get(object);
          if (piece != null && piece.bytes() == bytes) {
            found.add(piece);
          }
        });
    return found;
  }
}
