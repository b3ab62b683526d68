package io.distric.backup.store;

import io.distric.backup.store.Manifest.Piece;
import io.distric.backup.store.UnusableObjectException.Reason;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Backups in a target, of any clusters. The messages of exceptions are for the operator.
 *
 * @param names the newest first
 */
public record BackupList(BackupTarget target, List<BackupName> names) {

  /** What a list shows about a backup without downloading its objects. */
  public enum State {
    GOOD,
    /** It lacks a namespace. */
    PARTIAL,
    /** See {@link Damage}. */
    DAMAGED,
    OTHER_KEY
  }

  /** The part of a backup that is missing, has another size, or was found damaged. */
  public enum Damage {
    NONE,
    /** Only pieces of the journals, which a restore can leave out. */
    HISTORY,
    STATE,
    MANIFEST,
    /** An entry in the list of erasures of one of its namespaces. */
    ERASURE
  }

  /**
   * A row of a list.
   *
   * @param backup empty if the manifest cannot be read
   */
  public record Row(BackupName name, State state, Optional<StoredBackup> backup, Damage damage) {}

  /** Lists all backups of a target. */
  public static BackupList of(BackupTarget target) throws IOException {
    return new BackupList(
        target,
        target.names(BackupName.MANIFESTS).stream()
            .flatMap(name -> BackupName.parse(name).stream())
            .sorted(BackupName.NEWEST_FIRST)
            .toList());
  }

  public BackupList only(Predicate<BackupName> wanted) {
    return new BackupList(target, names.stream().filter(wanted).toList());
  }

  /** Returns the folders of the clusters, first that with the newest backup. */
  public List<String> clusters() {
    return names.stream().map(BackupName::cluster).distinct().toList();
  }

  /**
   * Returns the clusters whose newest or oldest backup can have a namespace with an origin. So they
   * are related to this namespace by restores.
   */
  public List<String> clustersWith(String origin) throws IOException {
    List<String> related = new ArrayList<>();
    for (String cluster : clusters()) {
      List<BackupName> own = only(it -> it.cluster().equals(cluster)).names;
      if (mayHave(own.getFirst(), origin) || mayHave(own.getLast(), origin)) {
        related.add(cluster);
      }
    }
    return related;
  }

  private boolean mayHave(BackupName name, String origin) throws IOException {
    try {
      return name.partial() || new StoredBackup(target, name).origins().contains(origin);
    } catch (UnusableObjectException unusable) {
      return unusable.reason() == Reason.DAMAGED;
    }
  }

  /** Returns the backups that began before a time. */
  public BackupList before(Instant time, Instant now) throws IOException {
    List<BackupName> earlier = new ArrayList<>();
    for (BackupName name : names) {
      if (name.began().isBefore(time) || timeOf(target, name, now).isBefore(time)) {
        earlier.add(name);
      }
    }
    return new BackupList(target, earlier);
  }

  /** After a clock was ahead, the ids stay in the future, and only the manifests have the time. */
  static Instant timeOf(BackupTarget target, BackupName name, Instant now) throws IOException {
    try {
      return name.began().isAfter(now) ? new StoredBackup(target, name).time() : name.began();
    } catch (UnusableObjectException _) {
      return name.began();
    }
  }

  /**
   * Returns the newest backup that has nothing from a time on; empty if there is none.
   *
   * @throws IOException if its manifest cannot be read, or if the operator has to choose a cluster
   */
  public Optional<StoredBackup> newestBefore(Instant time) throws IOException {
    requireOneOrigin();
    for (BackupName name : names) {
      requireSuccession(name.cluster());
      StoredBackup backup = open(name);
      if (backup.time().isBefore(time)) {
        return Optional.of(backup);
      }
    }
    return Optional.empty();
  }

  /**
   * A node that starts on an empty disk after a loss writes the newest backup, without the data.
   */
  private void requireOneOrigin() throws IOException {
    List<String> clusters = clusters();
    if (clusters.size() < 2) {
      return;
    }
    Set<String> origins = new HashSet<>();
    List<String> choices = new ArrayList<>();
    for (String cluster : clusters) {
      Row row = only(it -> it.cluster().equals(cluster)).newestUndamaged();
      if (row.state != State.OTHER_KEY) {
        origins.add(row.backup.map(it -> it.info().origin()).orElse(cluster));
        String size =
            row.backup
                .map(it -> "%d bytes at %s".formatted(it.bytes(), it.time()))
                .orElse("damaged");
        choices.add("%s (%s)".formatted(cluster, size));
      }
    }
    if (origins.size() > 1) {
      throw new IOException(
          ("'%s' has backups of clusters with different data: %s. The newest can be that of a node"
                  + " that was started empty. Choose one with --cluster")
              .formatted(target, String.join(", ", choices)));
    }
  }

  /** Returns the newest row with an undamaged manifest; if there is none, the oldest. */
  private Row newestUndamaged() throws IOException {
    Row row = read(names.getFirst());
    for (int next = 1; row.state == State.DAMAGED && next < names.size(); next++) {
      row = read(names.get(next));
    }
    return row;
  }

  /** A restored cluster follows its origin. If both went on, the newest may be that of a test. */
  private void requireSuccession(String cluster) throws IOException {
    int first = names.indexOf(only(it -> it.cluster().equals(cluster)).names.getLast());
    Set<String> together = new TreeSet<>();
    names.subList(0, first + 1).forEach(name -> together.add(name.cluster()));
    if (together.size() > 1) {
      throw new IOException(
          ("the clusters %s wrote to '%s' at the same time. See 'distric backup list', and choose"
                  + " one with --cluster")
              .formatted(String.join(" and ", together), target));
    }
  }

  private StoredBackup open(BackupName name) throws IOException {
    try {
      return new StoredBackup(target, name);
    } catch (UnusableObjectException unusable) {
      if (unusable.reason() == Reason.OTHER_KEY) {
        throw unusable;
      }
      throw new IOException(
          "the backup %s cannot be used: %s. Choose an earlier one with --before or --id"
              .formatted(name.id(), unusable.getMessage()),
          unusable);
    }
  }

  /** Reads the manifests, and checks that their objects exist and were not found damaged. */
  public List<Row> rows() throws IOException {
    List<Row> rows = new ArrayList<>();
    for (BackupName name : names) {
      rows.add(read(name));
    }
    Set<Piece> usable = new HashSet<>();
    List<String> erasures = damagedErasures();
    for (String cluster : clusters()) {
      ClusterBackups backups = new ClusterBackups(target, cluster);
      usable.addAll(
          backups.usable(
              rows.stream()
                  .flatMap(it -> it.backup.stream())
                  .flatMap(it -> it.manifest().pieces())));
    }
    rows.replaceAll(
        row ->
            row.backup
                .map(it -> damage(it.manifest(), usable::contains, erasures))
                .filter(damage -> damage != Damage.NONE)
                .map(damage -> new Row(row.name, State.DAMAGED, row.backup, damage))
                .orElse(row));
    return rows;
  }

  /** Operators delete a damaged entry, and without a running cluster its note stays. */
  private List<String> damagedErasures() throws IOException {
    List<String> damaged = new ArrayList<>(DamageNotes.ofErasures(target).objects());
    damaged.removeIf(object -> !BackupName.isErasure(object));
    if (!damaged.isEmpty()) {
      damaged.retainAll(new HashSet<>(target.names(BackupName.ERASURES)));
    }
    return damaged;
  }

  static Damage damage(Manifest manifest, Predicate<Piece> usable, List<String> erasures) {
    List<Manifest.File> files =
        manifest.files().filter(file -> !file.pieces().stream().allMatch(usable)).toList();
    if (!files.stream().allMatch(Manifest.File::isHistory)) {
      return Damage.STATE;
    }
    if (erasures.stream().anyMatch(manifest::hasErasureList)) {
      return Damage.ERASURE;
    }
    return files.isEmpty() ? Damage.NONE : Damage.HISTORY;
  }

  private Row read(BackupName name) throws IOException {
    try {
      State state = name.partial() ? State.PARTIAL : State.GOOD;
      return new Row(name, state, Optional.of(new StoredBackup(target, name)), Damage.NONE);
    } catch (UnusableObjectException unusable) {
      return unusable.reason() == Reason.OTHER_KEY
          ? new Row(name, State.OTHER_KEY, Optional.empty(), Damage.NONE)
          : new Row(name, State.DAMAGED, Optional.empty(), Damage.MANIFEST);
    }
  }
}
