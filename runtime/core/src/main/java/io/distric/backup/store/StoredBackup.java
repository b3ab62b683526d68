package io.distric.backup.store;

import io.distric.backup.BackupFile;
import io.distric.backup.BackupInfo;
import io.distric.backup.BackupSource;
import io.distric.backup.HistoryGap;
import io.distric.backup.LostPieceException;
import io.distric.backup.RestoreStep;
import io.distric.backup.VerifiedBackup;
import io.distric.backup.store.Manifest.Piece;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A backup in a target, whose manifest was read. Thread-safe. */
public final class StoredBackup implements BackupSource {

  private final BackupTarget target;
  private final BackupName name;
  private final Manifest manifest;
  private final RestoreStep afterRestore;
  private final Consumer<HistoryGap> gaps;
  private final boolean skipsDamaged;

  StoredBackup(BackupTarget target, BackupName name) throws IOException {
    this(target, name, Manifest.read(target, name.manifest()), RestoreStep.NONE, _ -> {}, false);
  }

  private StoredBackup(
      BackupTarget target,
      BackupName name,
      Manifest manifest,
      RestoreStep afterRestore,
      Consumer<HistoryGap> gaps,
      boolean skipsDamaged) {
    this.target = target;
    this.name = name;
    this.manifest = manifest;
    this.afterRestore = afterRestore;
    this.gaps = gaps;
    this.skipsDamaged = skipsDamaged;
  }

  /** Returns this backup with a step for its restore. */
  public StoredBackup with(RestoreStep step) {
    return new StoredBackup(target, name, manifest, step, gaps, skipsDamaged);
  }

  /**
   * Returns this backup for a restore that reports the history that it leaves out.
   *
   * @param skipDamaged whether it leaves out damaged pieces of the journals, instead of failing
   */
  public StoredBackup reportingGaps(Consumer<HistoryGap> receiver, boolean skipDamaged) {
    return new StoredBackup(target, name, manifest, afterRestore, receiver, skipDamaged);
  }

  @Override
  public void leftOut(HistoryGap gap) {
    gaps.accept(gap);
  }

  @Override
  public RestoreStep afterRestore() {
    return afterRestore;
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

  /** Returns whether its writer lacked a part of the history. */
  public boolean hasGaps() {
    return manifest.hasGaps();
  }

  /** Returns the origins of its namespaces. */
  public Set<String> origins() {
    return manifest.parts().stream().map(part -> part.info().origin()).collect(Collectors.toSet());
  }

  @Override
  public long bytes() {
    return manifest.pieces().distinct().mapToLong(Piece::bytes).sum();
  }

  Manifest manifest() {
    return manifest;
  }

  /** Downloads only the pieces that the reader reads. */
  @Override
  public BackupInfo read(BackupFile.Reader reader) throws IOException {
    for (Manifest.Part part : manifest.parts()) {
      for (Manifest.File file : part.files()) {
        reader.file(part.info(), file.name(), file.changed(), new Joined(file));
      }
    }
    return info();
  }

  /** Reads all pieces, also after a damaged one, and notes in the target which are damaged. */
  @Override
  public VerifiedBackup verify() throws IOException {
    Set<String> noted = notes().objects();
    try {
      VerifiedBackup verified = BackupSource.super.verify();
      manifest.pieces().map(Piece::object).filter(noted::contains).forEach(notes()::tryToRemove);
      return verified;
    } catch (UnusableObjectException first) {
      throw findAllDamage(first, noted);
    }
  }

  private UnusableObjectException findAllDamage(UnusableObjectException first, Set<String> noted)
      throws IOException {
    UnusableObjectException worst = null;
    Set<String> damaged = new HashSet<>();
    for (Manifest.File file : historyLast()) {
      for (Piece piece : file.pieces()) {
        try {
          var _ = download(piece);
          if (noted.remove(piece.object())) {
            notes().tryToRemove(piece.object());
          }
        } catch (UnusableObjectException unusable) {
          damaged.add(piece.object());
          worst = worst == null ? refusal(file, unusable) : worst;
        }
      }
    }
    if (worst == null) {
      return first;
    }
    String more =
        damaged.size() == 1
            ? ""
            : ". In all, %d of its objects are damaged or missing".formatted(damaged.size());
    return new UnusableObjectException(worst.reason(), worst.getMessage() + more, worst);
  }

  private List<Manifest.File> historyLast() {
    return manifest.files().sorted(Comparator.comparing(Manifest.File::isHistory)).toList();
  }

  private byte[] download(Piece piece) throws IOException {
    try {
      return target.get(piece.object());
    } catch (UnusableObjectException unusable) {
      throw notes().tryToAdd(piece.object(), unusable);
    }
  }

  private DamageNotes notes() {
    return new DamageNotes(target, name.cluster());
  }

  private UnusableObjectException refusal(Manifest.File file, UnusableObjectException unusable) {
    String advice =
        file.isHistory()
            ? "The object has only history. 'backup restore --skip-damaged' restores the open"
                + " workflows and the other history, and names the gap. If the cluster still runs"
                + " and has this history, its next backup uploads the object again"
            : "Choose an earlier one with --before or --id";
    return new UnusableObjectException(
        unusable.reason(),
        "the backup %s cannot be used: %s. %s".formatted(name.id(), unusable.getMessage(), advice),
        unusable);
  }

  @Override
  public String toString() {
    return target + " (backup " + name.id() + ")";
  }

  /** The content of a file. */
  private final class Joined extends InputStream {

    private final Manifest.File file;
    private final Iterator<Piece> rest;
    private InputStream current = InputStream.nullInputStream();

    Joined(Manifest.File file) {
      this.file = file;
      this.rest = file.pieces().iterator();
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
        current = new ByteArrayInputStream(content(rest.next()));
      }
      return current;
    }

    private byte[] content(Piece piece) throws IOException {
      try {
        return download(piece);
      } catch (UnusableObjectException unusable) {
        if (skipsDamaged && file.isHistory()) {
          throw new LostPieceException(piece.hash(), unusable);
        }
        throw refusal(file, unusable);
      }
    }
  }
}
