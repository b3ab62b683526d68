package io.distric.backup;

import io.distric.storage.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Creates the data folder of a coordinator from a backup. The coordinator is the first member of a
 * new cluster, and gets all namespaces as {@link RestoredNamespace}s.
 */
public final class RestoredFolder {

  private RestoredFolder() {}

  /**
   * The result of a restore.
   *
   * @param info description of the backup
   * @param replaced new path of the previous data folder, if there was one
   */
  public record Result(BackupInfo info, Optional<Path> replaced) {}

  /**
   * Creates the data folder. It appears only when it is complete. Its owner is that of the replaced
   * folder, or else that of the parent folder.
   *
   * @param node id of the coordinator; empty: a random one
   * @param replace whether a folder with data can be replaced; it is renamed, not deleted
   * @throws IOException if this is not possible; the message is for the operator
   */
  public static Result create(BackupSource backup, Path target, String node, boolean replace)
      throws IOException {
    Path data = target.toAbsolutePath().normalize();
    boolean filled = hasFiles(data);
    if (filled && !replace) {
      throw new IOException(
          ("'%s' has data. Choose another folder with --data, or add --replace, which renames the"
                  + " folder")
              .formatted(data));
    }
    requireUnused(data);
    Path parent = Files.createDirectories(Optional.ofNullable(data.getParent()).orElse(data));
    Path part = Files.createTempDirectory(parent, data.getFileName() + ".restore-");
    try {
      Path model = Files.exists(data) ? data : parent;
      String id = node.isEmpty() ? UUID.randomUUID().toString() : node;
      BackupInfo info = fill(backup, part, id);
      Files.writeString(part.resolve(".gitignore"), "*\n");
      Files.setPosixFilePermissions(part, PosixFilePermissions.fromString("rwx------"));
      copyOwner(model, part);
      Optional<Path> replaced = Optional.empty();
      if (filled) {
        Path old = Files.createTempDirectory(parent, data.getFileName() + ".replaced-");
        rename(data, old);
        replaced = Optional.of(old);
      }
      rename(part, data);
      DurableFile.force(parent);
      return new Result(info, replaced);
    } finally {
      DurableFile.deleteAll(part);
    }
  }

  static void rename(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException refused) {
      String reason = refused.getReason();
      String why = reason == null ? refused.getClass().getSimpleName() : reason;
      throw new IOException(
          "'%s' cannot be renamed to '%s' (%s). If the data folder is a mount point, restore to a folder in it"
              .formatted(from, to, why),
          refused);
    }
  }

  private static BackupInfo fill(BackupSource backup, Path folder, String node) throws IOException {
    Map<String, RestoredData> parts = new TreeMap<>();
    BackupInfo info =
        backup.read(
            (of, name, changed, content) ->
                parts
                    .computeIfAbsent(
                        of.namespace(), it -> new RestoredData(folderOf(it, folder), node))
                    .restore(of, name, changed, content));
    if (!info.namespace().isEmpty()) {
      throw new IOException(
          ("'%s' has only the namespace '%s', and no cluster. To add the namespace to a cluster,"
                  + " add --namespace %2$s, and name the data folder of a coordinator with --data")
              .formatted(backup, info.namespace()));
    }
    for (String skipped : info.skipped().keySet()) {
      if (parts.remove(skipped) != null) {
        DurableFile.deleteAll(folderOf(skipped, folder));
      }
    }
    for (Map.Entry<String, String> namespace : info.namespaces().entrySet()) {
      RestoredNamespace.markAsReplacing(folderOf(namespace.getKey(), folder), namespace.getValue());
    }
    for (RestoredData part : parts.values()) {
      var _ = part.finish(backup);
    }
    return info;
  }

  private static Path folderOf(String namespace, Path data) {
    return namespace.isEmpty() ? data : RestoredNamespace.folderOf(data, namespace);
  }

  private static boolean hasFiles(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return false;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      return files.iterator().hasNext();
    }
  }

  /** Fails if a node uses the data folder. */
  static void requireUnused(Path data) throws IOException {
    if (Files.exists(data.resolve("lock"))) {
      lock(data).close();
    }
  }

  /**
   * Keeps nodes from using a data folder until the result is closed.
   *
   * @throws IOException if a node uses the folder
   */
  public static FileChannel lock(Path data) throws IOException {
    FileChannel channel =
        FileChannel.open(data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (isLocked(channel)) {
      channel.close();
      throw new IOException("a running node uses the data folder '" + data + "'; stop it first");
    }
    return channel;
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() == null;
    } catch (OverlappingFileLockException thisProcess) {
      return true;
    }
  }

  /**
   * Gives all files in a folder to the owner of another one. Files that root has created would keep
   * the service user from starting the node.
   */
  public static void copyOwner(Path model, Path folder) throws IOException {
    copyOwner(model, folder, Integer.MAX_VALUE);
  }

  /** Does the same as {@link #copyOwner(Path, Path)}, but not for the files in the folder. */
  static void copyOwnerOnly(Path model, Path folder) throws IOException {
    copyOwner(model, folder, 0);
  }

  private static void copyOwner(Path model, Path folder, int depth) throws IOException {
    PosixFileAttributes wanted = Files.readAttributes(model, PosixFileAttributes.class);
    try (Stream<Path> all = Files.walk(folder, depth)) {
      for (Path path : all.toList()) {
        // Does not follow links, which could give the folder's owner any file of the machine.
        if (!wanted.owner().equals(Files.getOwner(path, LinkOption.NOFOLLOW_LINKS))) {
          PosixFileAttributeView view =
              Files.getFileAttributeView(
                  path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
          view.setGroup(wanted.group());
          view.setOwner(wanted.owner());
        }
      }
    } catch (IOException refused) {
      throw new IOException(
          ("the new files must belong to '%1$s', the owner of '%2$s'; run the command as '%1$s' or"
                  + " as root")
              .formatted(wanted.owner().getName(), model),
          refused);
    }
  }
}
