package io.distric.catalog.folder;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.CsvTables;
import io.distric.dsl.read.ModelFiles;
import io.distric.dsl.source.SourceText;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files of a catalog folder at one moment. Hidden files and temporary files of editors are
 * ignored.
 *
 * @param files files by path, relative to the folder
 * @param folders the folder and its subfolders
 * @param skipped rule files whose paths are not UTF-8, so that no text can name them
 */
record FolderScan(TreeMap<String, Stamp> files, List<Path> folders, SortedSet<String> skipped) {

  private static final int DEPTH_MAX = 16;

  /**
   * Properties of a file that show whether it has changed.
   *
   * @param changed time of the last change
   * @param key identity of the file, if the system provides one
   */
  record Stamp(Instant changed, long bytes, String key) {}

  /**
   * The content of a folder.
   *
   * @param sources rule files, each with the tables to which it refers
   * @param tables paths of these tables, whether or not they exist
   */
  record Reading(List<SourceText> sources, SortedSet<String> tables) {}

  /**
   * Lists the files of a folder.
   *
   * @throws IOException if a file or subfolder cannot be read
   */
  static FolderScan of(Path folder) throws IOException {
    FolderScan scan = new FolderScan(new TreeMap<>(), new ArrayList<>(), new TreeSet<>());
    Files.walkFileTree(
        folder, EnumSet.of(FileVisitOption.FOLLOW_LINKS), DEPTH_MAX, scan.visitor(folder));
    return scan;
  }

  private SimpleFileVisitor<Path> visitor(Path root) {
    return new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path dir, BasicFileAttributes attributes) {
        if (!dir.equals(root) && hidden(dir)) {
          return FileVisitResult.SKIP_SUBTREE;
        }
        folders.add(dir);
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (!attributes.isRegularFile()) {
          return FileVisitResult.CONTINUE;
        }
        if (!hasTextName(root.relativize(file))) {
          if (isSource(file)) {
            skipped.add(name(root.relativize(file)));
          }
        } else if (isSource(file) || isTable(file)) {
          files.put(
              name(root.relativize(file)),
              new Stamp(
                  attributes.lastModifiedTime().toInstant(),
                  attributes.size(),
                  String.valueOf(attributes.fileKey())));
        }
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        // The file was deleted in the meantime, or is a link to a folder that was already visited.
        boolean gone = !Files.exists(file) || e instanceof FileSystemLoopException;
        if (!file.equals(root) && (hidden(file) || gone)) {
          return FileVisitResult.CONTINUE;
        }
        throw e;
      }
    };
  }

  /** Whether a path is still the same after its conversion to a text. */
  private static boolean hasTextName(Path path) {
    try {
      return path.getFileSystem().getPath(path.toString()).equals(path);
    } catch (InvalidPathException e) {
      return false;
    }
  }

  private static String name(Path relative) {
    return relative.toString().replace(relative.getFileSystem().getSeparator(), "/");
  }

  /** Returns a warning for each skipped file. */
  List<String> warnings() {
    return skipped.stream()
        .map(
            name ->
                "file '%s' is skipped, because its name is not UTF-8; rename it".formatted(name))
        .toList();
  }

  /**
   * Returns the rule files, and of the tables only the given ones. Other tables have no influence
   * on the catalog.
   */
  SortedMap<String, Stamp> with(SortedSet<String> tables) {
    SortedMap<String, Stamp> concerned = new TreeMap<>(files);
    concerned.keySet().removeIf(name -> isTable(name) && !tables.contains(name));
    return concerned;
  }

  /**
   * Whether a file was changed so recently that its writer may not have finished.
   *
   * @param concerned files to check
   * @param now current time on the clock of the file system
   * @param quiet time without changes after which a file counts as complete
   */
  static boolean isChanging(SortedMap<String, Stamp> concerned, Instant now, Duration quiet) {
    for (Stamp stamp : concerned.values()) {
      // Time stamps in the future come from another clock and have no meaning.
      if (stamp.changed().isAfter(now.minus(quiet)) && !stamp.changed().isAfter(now)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSource(Path file) {
    return FileFormat.ofFile(file.getFileName().toString()).isPresent() && !hidden(file);
  }

  private static boolean isTable(Path file) {
    return isTable(file.getFileName().toString()) && !hidden(file);
  }

  private static boolean isTable(String name) {
    return name.toLowerCase(Locale.ROOT).endsWith(".txt")
        || name.toLowerCase(Locale.ROOT).endsWith(".csv")
        || CsvTables.isWorkbook(name)
        || ModelFiles.isBinary(name)
        || DmnSource.isDmn(name);
  }

  private static boolean hidden(Path file) {
    String name = file.getFileName().toString();
    // Only root can read lost+found, which is at the top of many mounted volumes.
    return name.equals("lost+found")
        || name.startsWith(".")
        || name.startsWith("#")
        || name.startsWith("~");
  }

  /**
   * Reads the rule files and the tables to which they refer.
   *
   * @param bytesMax maximum total size in bytes
   * @throws IOException if a file cannot be read; the message names the file and the reason
   */
  Reading read(Path folder, long bytesMax) throws IOException {
    List<SourceText> sources = new ArrayList<>();
    SortedSet<String> tables = new TreeSet<>();
    long bytes = 0;
    for (String name : files.sequencedKeySet()) {
      if (isTable(name) || TableFiles.isModel(folder.resolve(name))) {
        continue;
      }
      bytes = within(bytesMax, bytes + Files.size(folder.resolve(name)));
      SourceText source = TableFiles.read(folder.resolve(name), name, folder, bytesMax);
      sources.add(source);
      for (String table : tables(folder, name, source.text())) {
        Stamp known = tables.add(table) ? files.get(table) : null;
        bytes = within(bytesMax, bytes + (known == null ? 0 : known.bytes()));
      }
    }
    return new Reading(sources, tables);
  }

  private static long within(long bytesMax, long bytes) throws IOException {
    if (bytes > bytesMax) {
      throw new IOException(
          "the files of the folder have more than %d bytes in total; remove some, or increase catalog.sourceBytesMax"
              .formatted(bytesMax));
    }
    return bytes;
  }

  private static List<String> tables(Path folder, String source, String text) {
    List<String> tables = new ArrayList<>();
    for (String mention : CsvTables.mentioned(text)) {
      try {
        Path table = folder.resolve(source).resolveSibling(mention).normalize();
        tables.add(name(folder.relativize(table)));
      } catch (InvalidPathException e) {
        // No file can have this name.
      }
    }
    return tables;
  }
}
