package io.distric.backup.store;

import io.distric.backup.BackupFile;
import io.distric.backup.BackupInfo;
import io.distric.backup.BackupSource;
import io.distric.backup.RestoreStep;
import io.distric.backup.store.Manifest.Piece;
import io.distric.backup.store.UnusableObjectException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A backup in a target, whose manifest was read. Thread-safe. */
public final class StoredBackup implements BackupSource {

  private final BackupTarget target;
  private final BackupName name;
  private final Manifest manifest;
  private final RestoreStep afterRestore;

  StoredBackup(BackupTarget target, BackupName name) throws IOException {
    this(target, name, Manifest.read(target, name.manifest()), RestoreStep.NONE);
  }

  private StoredBackup(
      BackupTarget target, BackupName name, Manifest manifest, RestoreStep afterRestore) {
    this.target = target;
    this.name = name;
    this.manifest = manifest;
    this.afterRestore = afterRestore;
  }

  /** Returns this backup with a step for its restore. */
  public StoredBackup with(RestoreStep step) {
    return new StoredBackup(target, name, manifest, step);
  }

  @Override
  public RestoreStep afterRestore() {
    return afterRestore;
  }

  public BackupName name() {
    return name;
  }

  public BackupInfo info() {
    return manifest.parts().getFirst().info().without(manifest.skipped());
  }

  /** Returns when its last namespace was copied. The backup has nothing that happened later. */
  public Instant time() {
    return manifest.parts().stream()
        .map(part -> part.info().created())
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Returns the origins of its namespaces. */
  public Set<String> origins() {
    return manifest.parts().stream().map(part -> part.info().origin()).collect(Collectors.toSet());
  }

  @Override
  public long bytes() {
    return manifest.pieces().distinct().mapToLong(Piece::bytes).sum();
  }

  Stream<Piece> pieces() {
    return manifest.pieces();
  }

  /** Downloads only the pieces that the reader reads. */
  @Override
  public BackupInfo read(BackupFile.Reader reader) throws IOException {
    for (Manifest.Part part : manifest.parts()) {
      for (Manifest.File file : part.files()) {
        reader.file(part.info(), file.name(), file.changed(), new Joined(file.pieces().iterator()));
      }
    }
    return info();
  }

  private byte[] download(Piece piece) throws IOException {
    try {
      return target.get(piece.object());
    } catch (UnusableObjectException unusable) {
      throw new UnusableObjectException(
          unusable.reason(),
          "the backup %s cannot be used: %s. Choose an earlier one with --before or --id%s"
              .formatted(
                  name.id(),
                  unusable.getMessage(),
                  unusable.reason() == Reason.MISSING
                      ? ""
                      : ". If the cluster still runs, delete the object, so that its next backup"
                          + " does not use it"),
          unusable);
    }
  }

  @Override
  public String toString() {
    return target + " (backup " + name.id() + ")";
  }

  /** The content of a file. */
  private final class Joined extends InputStream {

    private final Iterator<Piece> rest;
    private InputStream current = InputStream.nullInputStream();

    Joined(Iterator<Piece> rest) {
      this.rest = rest;
    }

    @Override
    public int read() throws IOException {
      return current().read();
    }

    @Override
    public int read(byte[] bytes, int from, int count) throws IOException {
      return count == 0 ? 0 : current().read(bytes, from, count);
    }

    private InputStream current() throws IOException {
      if (current.available() == 0 && rest.hasNext()) {
        current = new ByteArrayInputStream(download(rest.next()));
      }
      return current;
    }
  }
}
