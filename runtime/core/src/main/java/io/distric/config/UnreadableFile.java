package io.distric.config;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** Explains to operators why a file cannot be read or written. Its methods look at the disk. */
public final class UnreadableFile {

  private static final int CAUSES_MAX = 10;

  private UnreadableFile() {}

  /** Returns the reason, for a sentence that begins with the file: {@code does not exist}. */
  public static String reason(Exception failed) {
    return switch (failed) {
      case NoSuchFileException _ -> "does not exist";
      case AccessDeniedException denied ->
          "cannot be read, because this user has no permission: " + ownership(denied);
      case CharacterCodingException _ -> "must be UTF-8";
      default -> "cannot be read: " + failed.getMessage();
    };
  }

  /**
   * Returns the message of a failure, with the explanation of a file error among its causes. The
   * JDK's own message is often only a path.
   */
  public static String describe(Throwable failed) {
    String message = String.valueOf(failed.getMessage());
    Throwable cause = failed;
    for (int i = 0; cause != null && i < CAUSES_MAX; i++, cause = cause.getCause()) {
      if (cause instanceof FileSystemException error && error.getFile() != null) {
        return message.equals(error.getMessage()) ? sentence(error) : within(message, error);
      }
    }
    return message;
  }

  private static String within(String message, FileSystemException error) {
    String text = message.replace(error.toString(), sentence(error));
    return error instanceof AccessDeniedException denied && !text.contains(ownership(denied))
        ? text + ": " + sentence(error)
        : text;
  }

  private static String sentence(FileSystemException error) {
    String file = error.getFile();
    return switch (error) {
      case AccessDeniedException denied ->
          "no permission to read or write " + file + ": " + ownership(denied);
      case NoSuchFileException _ -> "there is no file or folder " + file;
      case NotDirectoryException _ -> file + " is no folder; correct the path";
      case FileAlreadyExistsException _ -> file + " exists already; move it, or use another path";
      default ->
          switch (Objects.requireNonNullElse(error.getReason(), "")) {
            case "" -> error.getClass().getSimpleName() + ": " + error.getMessage();
            case "Read-only file system" ->
                error.getMessage() + "; mount a writable volume there, or use another path";
            case "Operation not permitted" -> error.getMessage() + ": " + ownership(error);
            default -> String.valueOf(error.getMessage());
          };
    };
  }

  /**
   * Names the user, the owner and the cure. If the file is missing or hidden, the nearest visible
   * folder has refused the access.
   */
  public static String ownership(FileSystemException denied) {
    String user = user();
    Path file = Path.of(String.valueOf(denied.getFile())).toAbsolutePath();
    for (Path path = file; path != null; path = path.getParent()) {
      try {
        PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class);
        return "the process runs as the user %s, and %s belongs to %s:%s with the mode %s; %s"
            .formatted(
                user,
                path,
                found.owner().getName(),
                found.group().getName(),
                PosixFilePermissions.toString(found.permissions()),
                cure(user, found, path.equals(file), file));
      } catch (IOException | UnsupportedOperationException hidden) {
        // The next round looks at its folder.
      }
    }
    return "check the permissions of the file and its folder for the user " + user;
  }

  /** Returns a colon and the {@link #ownership} of a refused file; empty if it does not exist. */
  public static String ownershipSuffix(Path file) {
    return file.toString().isEmpty() || Files.notExists(file)
        ? ""
        : ": " + ownership(new AccessDeniedException(file.toString()));
  }

  /** Gives no command for a folder above the file, which could be one of the system. */
  private static String cure(String user, PosixFileAttributes found, boolean visible, Path file) {
    if (found.owner().getName().equals(user)) {
      return "correct this mode or that of its folder with chmod";
    }
    String change =
        visible
            ? "run '%s'".formatted(chown(user, file))
            : "give the folder to this user with 'chown -R %s FOLDER' if only DistriC uses it"
                .formatted(user);
    return change + ", or give a group of the user access (in Kubernetes: fsGroup)";
  }

  /** The lock is only the first file of a data folder that a node opens. */
  static String chown(String user, Path file) {
    return file.endsWith("lock") && Files.exists(file.resolveSibling("identity"))
        ? "chown -R %s %s".formatted(user, file.getParent())
        : "chown %s %s".formatted(user, file);
  }

  /** Returns the user of this process. In a container, it often has only a number. */
  public static String user() {
    String name = System.getProperty("user.name");
    try {
      return name.equals("?") ? Files.getOwner(Path.of("/proc/self")).getName() : name;
    } catch (IOException withoutProc) {
      return name;
    }
  }
}
