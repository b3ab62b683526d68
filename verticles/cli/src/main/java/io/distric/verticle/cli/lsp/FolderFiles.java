package io.distric.verticle.cli.lsp;

import io.distric.dsl.ast.DeclarationKind;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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

  private static final String SECTIONS =
      DeclarationKind.ALL.stream()
          .map(DeclarationKind::section)
          .collect(Collectors.joining("|", "(?:", ")"));

  private static final Pattern SECTION = Pattern.compile("(?m)^\"?" + SECTIONS + "\"?\\s*:");

  /** A section in a file whose outermost keys are indented, as in JSON. */
  private static final Pattern INDENTED_SECTION =
      Pattern.compile("(?m)^\\s{1,2}\"?" + SECTIONS + "\"?\\s*:");

  private static final Pattern UNINDENTED_KEY = Pattern.compile("(?m)^\"?\\w+\"?\\s*:");

  /** Keys of a file that contains a single rule or workflow, without a section. */
  private static final Pattern ITEM =
      Pattern.compile("(?m)^\\s{0,2}\"?(?:conditions|actions|when|tasks|on_failure)\"?\\s*:");

  private static final Pattern ID = Pattern.compile("(?m)^\\s{0,2}\"?id\"?\\s*:");

  /** JSON in any layout that begins with a section. */
  private static final Pattern FIRST_SECTION =
      Pattern.compile(
          "\\s*\\{\\s*(?:\"(?:\\$schema|package|version)\"[^,]*,\\s*){0,3}\""
              + SECTIONS
              + "\"\\s*:");

  private final Map<Path, String> texts = new TreeMap<>();
  private final Map<Path, String> unread = new TreeMap<>();

  private FolderFiles() {}

  /** Reads a file, or the files of a folder, as far as their paths are wanted. */
  static FolderFiles under(Path start, Predicate<Path> wanted) {
    FolderFiles found = new FolderFiles();
    try {
      Files.walkFileTree(
          start, Set.of(FileVisitOption.FOLLOW_LINKS), DEPTH_MAX, found.visitor(start, wanted));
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

  /** Returns true if a text in YAML or JSON seems to contain rules or workflows. */
  static boolean mayContainRules(String text) {
    // Files of other tools have keys such as 'endpoints' below their own keys.
    Pattern section = UNINDENTED_KEY.matcher(text).find() ? SECTION : INDENTED_SECTION;
    return section.matcher(text).find()
        || FIRST_SECTION.matcher(text).lookingAt()
        || (ID.matcher(text).find() && ITEM.matcher(text).find());
  }

  private void read(Path file, long bytes) {
    boolean language = file.toString().endsWith(".distric");
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes((int) FILE_BYTES_MAX);
      if (bytes <= FILE_BYTES_MAX) {
        String text = new SourceText("file", TextFiles.decode(content, file.toString())).text();
        if (language || mayContainRules(text)) {
          texts.put(file, text);
        }
      } else if (language || mayContainRules(new String(content, StandardCharsets.UTF_8))) {
        unread.put(file, "is larger than " + (FILE_BYTES_MAX >> 20) + " MB");
      }
    } catch (IOException unreadable) {
      unread.put(file, "cannot be read (" + unreadable.getMessage() + ")");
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
