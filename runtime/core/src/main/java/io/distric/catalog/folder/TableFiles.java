package io.distric.catalog.folder;

import io.distric.dsl.read.CsvTables;
import io.distric.dsl.read.ModelFiles;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads rule files together with the files of their tables and models. */
public final class TableFiles {

  private TableFiles() {}

  /** Returns the files that a watched folder would apply, in the order of their paths. */
  public static List<Path> sources(Path folder) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String name : FolderScan.of(folder).with(Collections.emptySortedSet()).keySet()) {
      if (!isModel(folder.resolve(name))) {
        sources.add(folder.resolve(name));
      }
    }
    return sources;
  }

  /** Whether a file has the extension of rules in JSON, but contains a trained model. */
  public static boolean isModel(Path file) throws IOException {
    if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".json")) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(ModelFiles.START_CHARS);
      return ModelFiles.isModel(new String(start, StandardCharsets.UTF_8));
    }
  }

  /** Returns a warning for each rule file that {@link #sources} skips because of its name. */
  public static List<String> skipped(Path folder) throws IOException {
    return FolderScan.of(folder).warnings();
  }

  /**
   * Reads a rule file.
   *
   * @param file path of the rule file
   * @param root folder that contains all allowed files
   * @param bytesMax maximum size of a CSV file in bytes
   * @throws IOException if a file cannot be read; the message names the file and the reason
   */
  public static SourceText read(Path file, String name, Path root, long bytesMax)
      throws IOException {
    String text = text(file);
    return new SourceText(name, text, beside(file, text, root, bytesMax));
  }

  /**
   * Reads the CSV files to which a text refers, by their names in the text.
   *
   * @param file path of the rule file
   * @param text content of the rule file
   * @param root folder that contains all allowed files
   * @param bytesMax maximum size of a CSV file in bytes
   * @throws IOException if a file cannot be read; the message names the file and the reason
   */
  public static Map<String, String> beside(Path file, String text, Path root, long bytesMax)
      throws IOException {
    Map<String, String> beside = new HashMap<>();
    for (String mention : CsvTables.mentioned(text)) {
      Path csv = beside(file, mention, root);
      if (csv != null) {
        if (Files.size(csv) > bytesMax) {
          throw new IOException(
              "%s has more than %d bytes; split the table, or increase catalog.sourceBytesMax"
                  .formatted(csv, bytesMax));
        }
        beside.put(mention, content(csv, mention));
      }
    }
    return beside;
  }

  /** Reads the file of a table for {@link SourceText#beside}, in which it has the given name. */
  public static String content(Path file, String name) throws IOException {
    return CsvTables.isWorkbook(name) || ModelFiles.isBinary(name)
        ? Base64.getEncoder().encodeToString(Files.readAllBytes(file))
        : text(file);
  }

  private static @Nullable Path beside(Path file, String mention, Path root) throws IOException {
    try {
      Path csv = file.toAbsolutePath().resolveSibling(mention).normalize();
      boolean inside = Files.isRegularFile(csv) && csv.toRealPath().startsWith(root.toRealPath());
      return inside ? csv : null;
    } catch (InvalidPathException e) {
      return null;
    }
  }

  /** Reads a text file without its byte-order mark. */
  public static String text(Path file) throws IOException {
    return TextFiles.decode(Files.readAllBytes(file), file.toString());
  }
}
