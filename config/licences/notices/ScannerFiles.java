package notices;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes an archive with a {@code pom.properties} for each library. It becomes a part of the jar.
 */
final class ScannerFiles {

  static final String FILE = "versions.zip";

  /** The same sources must give the same jar. */
  private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private ScannerFiles() {}

  static void write(Path folder, LibraryTable table, List<Jar> jars) throws IOException {
    Map<String, Artifact> files = new TreeMap<>();
    for (Jar jar : jars) {
      Artifact own = Artifact.parse(jar.id() + ":" + jar.version());
      files.put(path("maven", own), own);
      // In one folder, two versions of a library would hide each other.
      table.embedded(jar).forEach(it -> files.put(path("maven/inside-" + own.name(), it), it));
    }
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(FILE)))) {
      for (Map.Entry<String, Artifact> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(TIME);
        zip.putNextEntry(entry);
        zip.write(file.getValue().properties().getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static String path(String folder, Artifact library) {
    return String.join("/", "META-INF", folder, library.group(), library.name(), "pom.properties");
  }
}
