package io.distric.verticle.cli.lsp;

import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The files with rules that one search of a folder has found. Confined to one thread. */
final class FolderFiles {

  /** Maximum number of files to read. Files that are open in the editor are always read. */
  static final int FILES_MAX = 5_000;

  /** Maximum size of a file. */
  static final long FILE_BYTES_MAX = 4L << 20;

  /** Maximum size of a file with table rows or a model. */
  static final long TABLE_BYTES_MAX = 16L << 20;

  /** Maximum depth of folders. */
  static final int DEPTH_MAX = 16;

  private static final Set<String> FOLDERS_SKIPPED =
      Set.of("node_modules", "target", "build", "dist");

  private final SearchedFolders folders;
  private final Map<Path, String> texts = new TreeMap<>();
  private final Map<Path, String> unread = new TreeMap<>();

  private FolderFiles(SearchedFolders folders) {
    this.folders = folders;
  }

  /** Reads a file, or the files of a folder, as far as the search covers them. */
  static FolderFiles under(Path start, SearchedFolders folders) {
    FolderFiles found = new FolderFiles(folders);
    try {
      Files.walkFileTree(
          start,
          Set.of(FileVisitOption.FOLLOW_LINKS),
          DEPTH_MAX,
          found.visitor(start, folders::covers));
    } catch (IOException unreadable) {
      found.unread.put(start, "cannot be read");
    }
    return found;
  }

  Map<Path, String> texts() {
    return texts;
  }

  /** The files and folders that may have further rules, each with the reason for leaving it out. */
  Map<Path, String> unread() {
    return unread;
  }

  /** Whether a path below a folder is hidden, or is the output of a build. */
  static boolean isSkipped(Path folder, Path path) {
    boolean inPart = false;
    for (Path step : folder.relativize(path)) {
      String name = step.toString();
      boolean hidden = name.startsWith(".") || name.startsWith("#") || name.startsWith("~");
      if (hidden || name.equals("lost+found") || (!inPart && FOLDERS_SKIPPED.contains(name))) {
        return true;
      }
      inPart = ProjectLayout.isPart(step);
    }
    return false;
  }

  /** Whether the text of a YAML or JSON file belongs to a project. */
  static boolean hasRules(Path file, String text, SearchedFolders folders) {
    return RuleShapes.mayContainRules(text)
        && (folders.isInPart(file) || RuleShapes.hasUsualKeys(text));
  }

  private void read(Path file, long bytes) {
    boolean language = file.toString().endsWith(".distric");
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes((int) FILE_BYTES_MAX);
      if (bytes <= FILE_BYTES_MAX) {
        String text = new SourceText("file", TextFiles.decode(content, file.toString())).text();
        if (language || hasRules(file, text, folders)) {
          texts.put(file, text);
        }
      } else if (language || hasRules(file, new String(content, StandardCharsets.UTF_8), folders)) {
        unread.put(file, "is larger than " + (FILE_BYTES_MAX >> 20) + " MB");
      }
    } catch (IOException unreadable) {
      if (language || folders.isInPart(file)) {
        unread.put(file, "cannot be read (" + unreadable.getMessage() + ")");
      }
    }
  }

  private SimpleFileVisitor<Path> visitor(Path start, Predicate<Path> wanted) {
    return new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes unused) {
        return wanted.test(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile()
            && FileFormat.ofFile(file.toString()).isPresent()
            && wanted.test(file)) {
          read(file, attributes.size());
        }
        if (texts.size() <= FILES_MAX) {
          return FileVisitResult.CONTINUE;
        }
        unread.put(start, "has more than " + FILES_MAX + " rule files");
        return FileVisitResult.TERMINATE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException cause) {
        boolean inPart =
            ProjectLayout.isPart(file) || ProjectLayout.isPart(ProjectLayout.parent(file));
        if (cause instanceof AccessDeniedException && inPart && wanted.test(file)) {
          unread.put(file, "cannot be read");
        }
        return FileVisitResult.CONTINUE;
      }
    };
  }
}
