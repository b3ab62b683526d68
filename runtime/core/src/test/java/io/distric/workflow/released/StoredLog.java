package io.distric.workflow.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Reads the files that {@link LogReplay#main} has printed. */
final class StoredLog {

  private static final Path FOLDER = Path.of("../../qa/released/logs");
  private static final String SUFFIX = ".txt.gz";

  /** A log entry, and the lines that its release has computed for it. */
  record Logged(long index, byte[] bytes, List<String> results) {}

  private StoredLog() {}

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> name.replace(SUFFIX, ""))
          .sorted()
          .toList();
    }
  }

  static List<Logged> read(String name) throws IOException {
    List<Logged> log = new ArrayList<>();
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(FOLDER.resolve(name + SUFFIX)))) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        String[] words = line.split(" ", 3);
        if (words[0].equals("entry")) {
          byte[] bytes = Base64.getDecoder().decode(words[2]);
          log.add(new Logged(Long.parseLong(words[1]), bytes, new ArrayList<>()));
        } else {
          log.getLast().results().add(line);
        }
      }
    }
    return log;
  }
}
