package io.distric.verticle.data;

import io.distric.replica.IdentityFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the files in a data folder from other users, and out of git. */
final class FolderPrivacy {

  private static final Logger LOG = LoggerFactory.getLogger(FolderPrivacy.class);

  private static final Set<String> OF_A_NODE =
      Set.of("lock", IdentityFile.NAME, "key", "raft", "journal");
  private static final int STICKY_BIT = 1 << 9;

  private FolderPrivacy() {}

  /**
   * Gives the folder the mode 700, which also covers the files that libraries create in it.
   *
   * @throws IOException if other users may need the folder for other files
   */
  static void close(Path dir) throws IOException {
    if (isOpen(dir) && isOfOtherUse(dir)) {
      throw new IOException(
          ("the data folder %s has other files, and other users of this machine could read the"
                  + " messages in it; choose an empty folder with --data, or run chmod 700 %1$s")
              .formatted(dir));
    }
    try {
      // All users need a folder such as /tmp.
      if (((int) Files.getAttribute(dir, "unix:mode") & STICKY_BIT) == 0) {
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwx------"));
      }
    } catch (FileSystemException notTheOwner) {
      LOG.debug("The mode of the data folder was not changed", notTheOwner);
    }
    if (isOpen(dir)) {
      LOG.warn(
          "Other users of this machine can read the messages in the data folder {}, and the node"
              + " cannot close it. Let its owner run chmod 700, or move the data",
          dir);
    }
  }

  /** Lets git ignore the folder, unless it is also the folder of a project. */
  static void hideFromGit(Path dir) throws IOException {
    Path file = dir.resolve(".gitignore");
    boolean isProject =
        Files.exists(dir.resolve(".git")) || Path.of("").toAbsolutePath().startsWith(dir);
    if (!isProject && !Files.exists(file)) {
      Files.writeString(file, "*\n");
    }
  }

  private static boolean isOpen(Path dir) throws IOException {
    for (Path each = dir.toRealPath(); each != null; each = each.getParent()) {
      if (!Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isOfOtherUse(Path dir) throws IOException {
    if (OF_A_NODE.stream().map(dir::resolve).anyMatch(Files::exists)) {
      return false;
    }
    try (Stream<Path> files = Files.list(dir)) {
      return files
          .map(file -> file.getFileName().toString())
          .anyMatch(name -> !name.startsWith(".") && !name.equals("lost+found"));
    }
  }
}
