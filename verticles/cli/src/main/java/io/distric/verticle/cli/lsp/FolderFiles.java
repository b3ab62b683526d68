package io.distric.verticle.cli.lsp;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.print.FileFormat;
import io.distric.dsl.source.TextFiles;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds files with rules in the folders of an editor. */
final class FolderFiles {

  /** Maximum number of files to read. Files that are open in the editor are always read. */
  static final int FILES_MAX = 5_000;

  /** Maximum size of a file. */
  static final long FILE_BYTES_MAX = 4L << 20;

  /** Maximum size of a file with table rows or a model. */
  static final long TABLE_BYTES_MAX = 16L << 20;

  /** Maximum depth of folders. */
  static final int DEPTH_MAX = 12;

  private static final Set<String> FOLDERS_SKIPPED =
      Set.of("node_modules", "target", "build", "dist");

  private static final String SECTIONS =
      DeclarationKind.ALL.stream()
          .map(DeclarationKind::section)
          .collect(Collectors.joining("|", "(?:", ")"));

  /** Folders inside of a catalog. */
  private static final Pattern KIND = Pattern.compile("/" + SECTIONS + "/");

  private static final Pattern SECTION = Pattern.compile("(?m)^\"?" + SECTIONS + "\"?\\s*:");

  /** A section in a file whose outermost keys are indented, as in JSON. */
  private static final Pattern INDENTED_SECTION =
      Pattern.compile("(?m)^\\s{1,2}\"?" + SECTIONS + "\"?\\s*:");

  private static final Pattern UNINDENTED_KEY = Pattern.compile("(?m)^\"?\\w+\"?\\s*:");

  /** Keys of a file that contains a single rule or workflow, without a section. */
  private static final Pattern ITEM =
      Pattern.compile("(?m)^\\s{0,2}\"?(?:conditions|actions|when|tasks|on_failure)\"?\\s*:");

  private static final Pattern ID = Pattern.compile("(?m)^\\s{0,2}\"?id\"?\\s*:");

  private FolderFiles() {}

  /** Returns the texts of a folder by their URIs. Skips unreadable files. */
  static Map<String, String> under(Path folder) {
    Map<String, String> texts = new TreeMap<>();
    try {
      Files.walkFileTree(folder, Set.of(), DEPTH_MAX, visitor(texts));
    } catch (IOException unreadable) {
      // Uses the files that were found before.
    }
    return texts;
  }

  /** Returns the text of a file if its extension and size allow it to contain rules. */
  static Optional<String> read(Path file) {
    try {
      boolean fits =
          FileFormat.ofFile(file.toString()).isPresent()
              && Files.isRegularFile(file)
              && Files.size(file) <= FILE_BYTES_MAX;
      return fits
          ? Optional.of(TextFiles.decode(Files.readAllBytes(file), file.toString()))
          : Optional.empty();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns true if a text in YAML or JSON seems to contain rules or workflows. */
  static boolean mayContainRules(String text) {
    // Files of other tools have keys such as 'endpoints' below their own keys.
    Pattern section = UNINDENTED_KEY.matcher(text).find() ? SECTION : INDENTED_SECTION;
    return section.matcher(text).find() || (ID.matcher(text).find() && ITEM.matcher(text).find());
  }

  /** Returns the catalog folder of a file: the parent of folders such as {@code rules}. */
  static String catalog(String uri) {
    Matcher kind = KIND.matcher(uri);
    return uri.substring(0, kind.find() ? kind.start() : Math.max(0, uri.lastIndexOf('/')));
  }

  private static SimpleFileVisitor<Path> visitor(Map<String, String> texts) {
    return new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes unused) {
        Path name = folder.getFileName();
        boolean skipped =
            name != null
                && (name.toString().startsWith(".") || FOLDERS_SKIPPED.contains(name.toString()));
        return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes unused) {
        read(file)
            .filter(text -> file.toString().endsWith(".distric") || mayContainRules(text))
            .ifPresent(text -> texts.put(file.toUri().toString(), text));
        return texts.size() < FILES_MAX ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException unused) {
        return FileVisitResult.CONTINUE;
      }
    };
  }
}
