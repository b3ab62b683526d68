package io.distric.verticle.cli.author;

import io.distric.api.ProblemCode;
import io.distric.catalog.folder.TableFiles;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads files of rules and workflows. */
public final class RuleFiles {

  /** The default of {@code catalog.sourceBytesMax}, which limits the files of a watched folder. */
  private static final long TABLE_BYTES_MAX = 128 << 20;

  private RuleFiles() {}

  /** Reads one file, or all files of a folder in the order of their paths. */
  public static List<SourceText> under(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      Path parent = path.toAbsolutePath().getParent();
      return List.of(read(path, parent == null ? path : parent));
    }
    List<SourceText> sources = new ArrayList<>();
    for (Path file : TableFiles.sources(path)) {
      sources.add(read(file, path));
    }
    return sources;
  }

  /** Reads several files and folders in their order. A file that is named twice is read once. */
  public static List<SourceText> under(List<Path> paths) throws IOException {
    Map<Path, SourceText> sources = new LinkedHashMap<>();
    for (Path path : paths) {
      for (SourceText source : under(path)) {
        sources.putIfAbsent(Path.of(source.name()).toAbsolutePath().normalize(), source);
      }
    }
    return List.copyOf(sources.values());
  }

  /** Names the files that {@link #under} skips because of their names. Returns their number. */
  public static int warnOfSkipped(Path path, Terminal terminal) throws IOException {
    List<String> warnings = Files.isDirectory(path) ? TableFiles.skipped(path) : List.of();
    warnings.forEach(warning -> terminal.err().println(path + ": warning: " + warning));
    return warnings.size();
  }

  /** Throws if the folders have no rule file, which usually means that a path is wrong. */
  public static void requireAny(Collection<SourceText> sources, List<Path> paths)
      throws CliException {
    if (sources.isEmpty()) {
      throw CliException.of(
          ProblemCode.USAGE,
          paths.stream().map(Path::toString).collect(Collectors.joining(" with "))
              + " contains no rule file; check the path",
          ExitCode.NOT_FOUND);
    }
  }

  /** Reads a file. Its tables can have their rows in CSV files below the root folder. */
  private static SourceText read(Path file, Path root) throws IOException {
    return TableFiles.read(file, file.toString(), root, TABLE_BYTES_MAX);
  }
}
