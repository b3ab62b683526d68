package io.distric.backup;

import io.distric.access.NamespaceInfo;
import io.distric.command.EngineFeature;
import io.distric.replica.IdentityFile;
import io.distric.replica.folder.StoredLogs;
import io.distric.replica.supervision.Replicas;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The restored or recovered data of a namespace. It waits in a folder {@code namespaces/restored-*}
 * until its coordinator has entered it into the list of the cluster. It has a new id, so that no
 * earlier holder and no cursor takes it for the original.
 *
 * @param id its new id
 * @param replaces id of the namespace in the list whose place it takes; empty if it is added
 * @param name the name with which it is added; empty if it replaces a namespace
 * @param budget the limits with which it is added; empty for the defaults
 */
public record RestoredNamespace(
    Path folder, String id, String replaces, String name, Optional<NamespaceBudget> budget) {

  /** The folder of the namespaces in a data folder. */
  static final String NAMESPACES = "namespaces";

  private static final String PREFIX = "restored-";
  private static final String MARK = "restored";
  private static final String BUDGET = "budget";
  private static final String REPLACES = "replaces ";
  private static final String ADDS = "adds ";

  /**
   * Restores one namespace into the data folder of a coordinator, which may run. It adds the
   * namespace to its cluster as soon as the name is free.
   *
   * @param backup of this namespace, or of its cluster
   * @param namespace its name in the backup
   * @param name its name in the cluster
   * @param memoryPercent replaces the share in the backup
   * @return the description of its data
   * @throws IOException if this is not possible; the message is for the operator
   */
  public static BackupInfo create(
      BackupSource backup,
      String namespace,
      Path dataFolder,
      String name,
      OptionalInt memoryPercent)
      throws IOException {
    Path data = dataFolder.toAbsolutePath().normalize();
    requireFree(data, name);
    Path all = Files.createDirectories(data.resolve(NAMESPACES));
    RestoredFolder.copyOwnerOnly(data, all);
    Path part = Files.createTempDirectory(all, "part-");
    try {
      String node = IdentityFile.read(data).nodeId();
      BackupInfo info = fill(backup, namespace, new RestoredData(part, node));
      requireLevel(part, data);
      Optional<NamespaceBudget> budget = budget(info, memoryPercent);
      if (budget.isPresent()) {
        DurableFile.replace(part.resolve(BUDGET), budget.get().text());
      }
      DurableFile.replace(part.resolve(MARK), ADDS + name + "\n");
      RestoredFolder.copyOwner(data, part);
      DurableFile.force(part);
      RestoredFolder.rename(part, folderOf(data, name));
      DurableFile.force(all);
      return info;
    } finally {
      DurableFile.deleteAll(part);
    }
  }

  private static void requireFree(Path data, String name) throws IOException {
    if (!NamespaceInfo.isName(name) || name.equals(NamespaceInfo.DEFAULT)) {
      throw new IOException(
          "a restored namespace cannot have the name '%s': %s, and is not 'default'"
              .formatted(name, NamespaceInfo.NAME_FORM));
    }
    if (!Files.exists(data.resolve(IdentityFile.NAME)) || !Replicas.exist(data.resolve("raft"))) {
      throw new IOException(
          "'%s' is not the data folder of a coordinator; name one with --data".formatted(data));
    }
    if (Files.exists(folderOf(data, name))) {
      throw new IOException(
          "restored data already waits in '%s'; see the log of the node, or delete this folder"
              .formatted(folderOf(data, name)));
    }
  }

  private static BackupInfo fill(BackupSource backup, String namespace, RestoredData target)
      throws IOException {
    BackupInfo whole =
        backup.read(
            (of, file, changed, content) -> {
              if (of.namespace().equals(namespace)) {
                target.restore(of, file, changed, content);
              }
            });
    if (whole.skipped().containsKey(namespace)) {
      throw new IOException(
          "'%s' lacks the namespace '%s', which could not be saved: %s. Use another backup"
              .formatted(backup, namespace, whole.skipped().get(namespace)));
    }
    List<String> found =
        whole.namespace().isEmpty()
            ? List.copyOf(whole.namespaces().keySet())
            : List.of(whole.namespace());
    if (!found.contains(namespace)) {
      throw new IOException(
          "'%s' has no namespace '%s' that can be restored alone, only %s"
              .formatted(backup, namespace, found));
    }
    return target.finish(backup);
  }

  /** Returns the number of partitions in its data. */
  public int partitions() throws IOException {
    return (int) RestoredData.partitions(StoredLogs.names(folder.resolve("raft")));
  }

  /** Older coordinators could not open the namespace, and the cluster could not return to them. */
  private static void requireLevel(Path restored, Path data) throws IOException {
    int present = StoredLogs.level(data.resolve("raft"));
    // Without a note, or at the lowest level, the cluster is new and raises its level by itself.
    if (present <= EngineFeature.LEVEL_MIN || present >= EngineFeature.LEVEL_MAX) {
      return;
    }
    try (RestoredState state = new RestoredState(restored)) {
      int needed =
          present < EngineFeature.LEVEL_WORKING
              ? EngineFeature.LEVEL_WORKING
              : state.openFirst().gauges().level();
      if (needed > present) {
        throw new IOException(
            ("the namespace needs engine level %d, but the cluster of '%s' has level %d. Nothing"
                 + " was restored. Finish the upgrade of the cluster, and repeat the restore; see"
                 + " docs/operate/upgrade.md")
                .formatted(needed, data, present));
      }
    }
  }

  private static Optional<NamespaceBudget> budget(BackupInfo info, OptionalInt memoryPercent) {
    int rate = info.budget().map(NamespaceBudget::ratePerSecond).orElse(0);
    return memoryPercent.isEmpty()
        ? info.budget()
        : Optional.of(new NamespaceBudget(memoryPercent.getAsInt(), rate));
  }

  /** Returns the folder in which data waits. The label is a name or an id. */
  static Path folderOf(Path data, String label) {
    return data.resolve(NAMESPACES).resolve(PREFIX + label);
  }

  /** Notes that the data in a folder takes the place of the namespace with an id. */
  static void markAsReplacing(Path folder, String id) throws IOException {
    DurableFile.replace(folder.resolve(MARK), REPLACES + id + "\n");
  }

  /** Returns the namespaces that wait in a data folder. */
  public static List<RestoredNamespace> in(Path data) throws IOException {
    List<RestoredNamespace> waiting = new ArrayList<>();
    if (!Files.isDirectory(data.resolve(NAMESPACES))) {
      return waiting;
    }
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(data.resolve(NAMESPACES), PREFIX + "*")) {
      for (Path folder : folders) {
        try {
          waiting.add(read(folder));
        } catch (NoSuchFileException moved) {
          // The node has moved the folder into place, or the operator is deleting it.
        }
      }
    }
    waiting.sort(Comparator.comparing(RestoredNamespace::folder));
    return waiting;
  }

  private static RestoredNamespace read(Path folder) throws IOException {
    String mark = Files.readString(folder.resolve(MARK)).strip();
    IdentityFile identity = IdentityFile.read(folder);
    if (!identity.hasIds() || !(mark.startsWith(ADDS) || mark.startsWith(REPLACES))) {
      throw damaged(folder, null);
    }
    return mark.startsWith(ADDS)
        ? new RestoredNamespace(
            folder, identity.clusterId(), "", mark.substring(ADDS.length()), readBudget(folder))
        : new RestoredNamespace(
            folder, identity.clusterId(), mark.substring(REPLACES.length()), "", Optional.empty());
  }

  private static Optional<NamespaceBudget> readBudget(Path folder) throws IOException {
    Properties values = new Properties();
    try (InputStream in = Files.newInputStream(folder.resolve(BUDGET))) {
      values.load(in);
      return NamespaceBudget.read(values);
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IllegalArgumentException invalid) {
      throw damaged(folder, invalid);
    }
  }

  private static IOException damaged(Path folder, @Nullable Exception cause) {
    return new IOException("'" + folder + "' is damaged; delete it, and restore it again", cause);
  }

  /**
   * Makes the data that waits with an id the folder of its namespace. Call it when the list has the
   * id. Does nothing if the namespace has a folder.
   */
  public static void moveIntoPlace(Path data, String id) throws IOException {
    Path target = data.resolve(NAMESPACES).resolve(id);
    if (Files.exists(target)) {
      return;
    }
    for (RestoredNamespace waiting : in(data)) {
      if (waiting.id().equals(id)) {
        RestoredFolder.rename(waiting.folder(), target);
        DurableFile.force(data.resolve(NAMESPACES));
        Files.deleteIfExists(target.resolve(BUDGET));
        Files.delete(target.resolve(MARK));
      }
    }
  }
}
