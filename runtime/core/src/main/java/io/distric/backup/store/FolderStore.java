package io.distric.backup.store;

import io.distric.config.UnreadableFile;
import io.distric.storage.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Stores each object as a file. Thread-safe. */
record FolderStore(Path root) implements ObjectStore {

  /** The JDK copies each write to a direct buffer of its size, which the thread then keeps. */
  private static final int WRITE_BYTES_MAX = 1 << 16;

  private static final String TEMPORARY = ".part";

  /** The errors of a network file system. The JDK has only their texts. */
  private static final Pattern NO_ANSWER =
      Pattern.compile(
          "timed out|Host is down|Stale file handle|not connected|temporarily unavailable");

  /** Returns whether a listed name is that of a write that has not ended. */
  static boolean isTemporary(String name) {
    return name.endsWith(TEMPORARY);
  }

  @Override
  public void put(String name, byte[] content, int length) throws IOException {
    Path file = root.resolve(name);
    Path folder = file.resolveSibling("");
    Path part = folder.resolve(file.getFileName() + "." + UUID.randomUUID() + TEMPORARY);
    try {
      create(folder);
      write(part, content, length);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.force(folder);
    } catch (IOException failed) {
      var _ = part.toFile().delete();
      throw explained(failed);
    }
  }

  private static void create(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent != null && !Files.isDirectory(folder)) {
      create(parent);
      Files.createDirectories(folder);
      DurableFile.force(parent);
    }
  }

  private static void write(Path file, byte[] content, int length) throws IOException {
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      var stream = Channels.newOutputStream(out);
      for (int at = 0; at < length; at += WRITE_BYTES_MAX) {
        stream.write(content, at, Math.min(WRITE_BYTES_MAX, length - at));
      }
      out.force(true);
    }
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    try (InputStream in = Files.newInputStream(root.resolve(name))) {
      return Optional.of(in.readNBytes(OBJECT_BYTES_MAX));
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    } catch (IOException failed) {
      throw explained(failed);
    }
  }

  @Override
  public void list(String folder, Listing listing) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(folder))) {
      for (Path file : files) {
        visit(folder + file.getFileName(), listing);
      }
    } catch (NoSuchFileException none) {
      // The first object creates the folder.
    } catch (DirectoryIteratorException failed) {
      throw explained(Objects.requireNonNull(failed.getCause(), "it always has a cause"));
    } catch (FileSystemException failed) {
      throw explained(failed);
    }
  }

  private void visit(String name, Listing listing) throws IOException {
    BasicFileAttributes file;
    try {
      file = Files.readAttributes(root.resolve(name), BasicFileAttributes.class);
    } catch (NoSuchFileException deleted) {
      return;
    }
    if (file.isDirectory()) {
      list(name + "/", listing);
    } else {
      listing.object(name, file.size());
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      Files.deleteIfExists(root.resolve(name));
    } catch (IOException failed) {
      throw explained(failed);
    }
  }

  @Override
  public void close() {
    // No file stays open.
  }

  static IOException explained(IOException failed) {
    String reason = String.valueOf(failed.getMessage());
    if (reason.contains("No space left") || reason.contains("quota exceeded")) {
      return new IOException(
          "its disk is full. Free space, use a larger disk, or lower backup.keep", failed);
    }
    String message =
        "%s: %s. Check that the target is a folder, that it is mounted, and that this user has access"
            .formatted(failed.getClass().getSimpleName(), UnreadableFile.describe(failed));
    return NO_ANSWER.matcher(reason).find()
        ? new NoAnswerException(message, failed)
        : new IOException(message, failed);
  }
}
