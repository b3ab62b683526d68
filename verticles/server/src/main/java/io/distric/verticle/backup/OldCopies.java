package io.distric.verticle.backup;

import io.distric.backup.store.BackupList;
import io.distric.backup.store.BackupTarget;
import io.distric.config.Scope;
import io.distric.storage.HistoryTables;
import io.distric.storage.database.DatabaseHistory;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the copies of a namespace's data that no erasure and no retention reaches, such as those
 * that a restore leaves behind. It deletes nothing, because they can belong to another cluster.
 * Thread-safe; the methods block for a few seconds at most.
 */
public final class OldCopies {

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** The result of an erasure names at most this many copies of a kind. */
  private static final int NAMED_MAX = 10;

  private final RunningNamespace namespace;
  private final NamespaceBackups backups;
  private final TimedLookup clusters = new TimedLookup(this::relatedClusters, PATIENCE);
  private final TimedLookup tables = new TimedLookup(this::unusedTables, PATIENCE);

  /**
   * A copy.
   *
   * @param kind its name in the result of an erasure
   * @param place where it is
   * @param advice how to remove it
   */
  public record Copy(String kind, String place, String advice) {}

  OldCopies(RunningNamespace namespace, NamespaceBackups backups) {
    this.namespace = namespace;
    this.backups = backups;
  }

  /** Returns the copies for the result of an erasure, also those that cannot be ruled out. */
  public List<Copy> ofErasure() throws IOException, InterruptedException {
    List<Copy> all =
        new ArrayList<>(
            limited(Stream.concat(ownFolders().stream(), nodeFolders().stream()).toList()));
    all.addAll(waiting());
    try {
      all.addAll(limited(hasTables(false) ? ofTables(tables.get()) : List.of()));
    } catch (IOException _) {
      all.add(unlisted("old_tables", "tables from before a restore", "the history database"));
    }
    List<String> listed = List.of();
    try {
      listed = hasTarget() ? clusters.get() : List.of();
      all.addAll(limited(listed.stream().map(OldCopies::ofCluster).toList()));
    } catch (IOException _) {
      all.add(unlisted("old_backups", "backups from before a restore", "the backup target"));
    }
    List<String> former = new ArrayList<>(FormerTargets.folders(backups.home()));
    former.removeAll(listed);
    all.addAll(limited(former.stream().map(OldCopies::inFormerTarget).toList()));
    return all;
  }

  /**
   * Returns the tables and backups that are known to exist, by the last answer of each store. Other
   * findings report a store that does not answer.
   *
   * @param ofAllNamespaces whether the tables of other namespaces count too
   */
  public List<Copy> inStores(boolean ofAllNamespaces) throws InterruptedException {
    List<Copy> all = new ArrayList<>();
    try {
      all.addAll(hasTables(ofAllNamespaces) ? ofTables(tables.getOrLast()) : List.of());
    } catch (IOException _) {
      // The lag of the history shows this.
    }
    try {
      if (hasTarget()) {
        clusters.getOrLast().forEach(cluster -> all.add(ofCluster(cluster)));
      }
    } catch (IOException _) {
      // The next backup fails, or is late.
    }
    return all;
  }

  /** Returns the folders inside of the namespace's own one on this coordinator. */
  public List<Copy> ownFolders() throws IOException {
    Path own = folderOf(namespace);
    List<Path> found = new ArrayList<>(children(own, name -> name.startsWith("removed-")));
    if (!namespace.config.history().store().equals("rocksdb")) {
      found.addAll(children(own, "history"::equals));
    }
    return found.stream().sorted().map(this::ofFolder).toList();
  }

  /** Returns the other folders on this coordinator, which can have the data of any namespace. */
  public List<Copy> nodeFolders() throws IOException {
    Path data = folderOf(backups.home());
    String ofRestore = Pattern.quote(data.getFileName() + ".") + "(replaced|restore)-\\d+";
    List<Path> found =
        new ArrayList<>(children(data.resolveSibling(""), name -> name.matches(ofRestore)));
    found.addAll(children(data.resolve("namespaces"), name -> name.startsWith("incomplete-")));
    if (!data.equals(folderOf(namespace))) {
      found.addAll(children(data, name -> name.startsWith("removed-")));
    }
    return found.stream().sorted().map(this::ofFolder).toList();
  }

  /**
   * Returns restored data that waits for the name of this namespace. It has a finding of its own.
   */
  private List<Copy> waiting() throws IOException {
    String name = "restored-" + namespace.config.scope().name();
    return children(folderOf(backups.home()).resolve("namespaces"), name::equals).stream()
        .map(this::ofFolder)
        .toList();
  }

  private Copy ofFolder(Path folder) {
    String place = folder + " of coordinator " + backups.home().identity.nodeId();
    boolean isReplaced = String.valueOf(folder.getFileName()).matches(".*\\.replaced-\\d+");
    String loss = isReplaced ? ". It can have the only copy of the work after the backup" : "";
    return new Copy("folder", place, "delete the folder" + loss);
  }

  private static Path folderOf(RunningNamespace of) {
    return Path.of(of.config.node().data()).toAbsolutePath().normalize();
  }

  private static List<Path> children(Path folder, Predicate<String> named) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(folder, it -> named.test(String.valueOf(it.getFileName())))) {
      all.forEach(found::add);
    } catch (NoSuchFileException | AccessDeniedException _) {
      // The node needs no right to list the folder around its data.
    }
    return found;
  }

  private boolean hasTables(boolean ofAllNamespaces) {
    // A restored 'default' goes on with its tables.
    return namespace.config.history().enabled()
        && (ofAllNamespaces || !namespace.config.scope().isDefault());
  }

  private List<Copy> ofTables(List<String> prefixes) {
    Scope scope = namespace.config.scope();
    return prefixes.stream()
        .filter(prefix -> scope.isDefault() || HistoryTables.isOfName(prefix, scope.name()))
        .map(
            prefix ->
                new Copy(
                    "old_tables",
                    "the tables %s* of the history database, which no namespace of this cluster uses"
                        .formatted(prefix),
                    "and no other cluster uses the tables, drop them with SQL"))
        .toList();
  }

  private List<String> unusedTables() throws IOException {
    if (!(namespace.partitions.history() instanceof DatabaseHistory database)) {
      return List.of();
    }
    List<String> present = database.namespaceTables();
    String own = HistoryTables.prefix(namespace.config.scope());
    Set<String> used =
        backups.listed().values().stream()
            .map(it -> HistoryTables.prefix(it.name(), it.id()))
            .collect(Collectors.toSet());
    return present.stream()
        .filter(prefix -> !used.contains(prefix) && !prefix.equals(own))
        .toList();
  }

  private boolean hasTarget() {
    return namespace.config.backup().enabled();
  }

  private List<String> relatedClusters() throws IOException {
    BackupTarget target = backups.target().orElseThrow(() -> new IOException("it is not open yet"));
    BackupList all = BackupList.of(target);
    String own = BackupState.ownFolder(backups.home()).orElse("");
    String origin = namespace.partitions.machine(ClusterTable.PARTITION).engine().origin();
    return all.only(it -> !it.cluster().equals(own)).clustersWith(origin);
  }

  private static Copy ofCluster(String cluster) {
    return new Copy(
        "old_backups",
        "the backups of the cluster %s in the backup target, which this cluster never deletes"
            .formatted(cluster),
        "and that cluster is gone for good, delete backups/%1$s, objects/%1$s, running/%1$s and checks/%1$s in the target"
            .formatted(cluster));
  }

  private static Copy inFormerTarget(String cluster) {
    return new Copy(
        "old_backups",
        ("the backups of the cluster %s in a former backup target, unless you have deleted them. A"
                + " restore from there does not apply this erasure")
            .formatted(cluster),
        "delete the former target");
  }

  private static Copy unlisted(String kind, String what, String store) {
    return new Copy(
        kind,
        "%s, if there are any: %s could not be listed".formatted(what, store),
        "see 'distric doctor'");
  }

  private static List<Copy> limited(List<Copy> copies) {
    if (copies.size() <= NAMED_MAX) {
      return copies;
    }
    Copy next = copies.get(NAMED_MAX);
    String rest = "%d further places of this kind".formatted(copies.size() - NAMED_MAX);
    return Stream.concat(
            copies.stream().limit(NAMED_MAX), Stream.of(new Copy(next.kind, rest, next.advice)))
        .toList();
  }
}
