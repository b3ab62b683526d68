package io.distric.verticle.cli.hosts;

import io.distric.config.UnreadableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes files to a temporary folder, and moves them to their places when all are complete. Only
 * their owner can read them. Confined to the thread of the command.
 */
final class Draft implements AutoCloseable {

  private final Path temporary;
  private final Map<Path, Path> targets = new LinkedHashMap<>();

  /**
   * Creates the temporary folder.
   *
   * @param parent folder on the file system of the targets
   */
  Draft(Path parent) throws IOException {
    temporary = Files.createTempDirectory(parent, ".distric-");
  }

  /**
   * Prepares a new folder.
   *
   * @param files texts by their paths in the folder
   */
  void create(Path folder, Map<String, String> files) throws IOException {
    Path draft = next(folder);
    for (Map.Entry<String, String> file : files.entrySet()) {
      write(draft.resolve(file.getKey()), file.getValue());
    }
  }

  /** Prepares a new text for a file. */
  void replace(Path file, String text) throws IOException {
    Path folder = Objects.requireNonNull(file.getParent());
    if (!Files.isWritable(folder)) {
      throw new IOException(
          "no permission to replace '%s'%s"
              .formatted(file, UnreadableFile.ownershipSuffix(folder)));
    }
    write(next(file), text);
  }

  /** Moves the files to their places. A rename never replaces a folder that has files. */
  void publish() throws IOException {
    for (Map.Entry<Path, Path> move : targets.entrySet()) {
      Files.move(move.getKey(), move.getValue(), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  @Override
  public void close() throws IOException {
    try (Stream<Path> left = Files.walk(temporary)) {
      for (Path path : left.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  private Path next(Path target) {
    Path draft = temporary.resolve(Integer.toString(targets.size()));
    targets.put(draft, target);
    return draft;
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(
        Objects.requireNonNull(file.getParent()),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, text);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }
}
