package io.distric.qa.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A line of {@code qa/released/releases.txt}. */
record Release(String name, String commit, int level) {

  private static final Path RELEASED = Path.of("../released");

  /** Returns all releases, the oldest first. */
  static List<Release> all() {
    try {
      return Files.readAllLines(RELEASED.resolve("releases.txt")).stream()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.strip().split("\\s+", -1))
          .map(words -> new Release(words[0], words[1], Integer.parseInt(words[2])))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the table of releases", e);
    }
  }

  static Release last() {
    return all().getLast();
  }

  static Release of(String commit) {
    return all().stream().filter(it -> it.commit.equals(commit)).findFirst().orElseThrow();
  }

  /** Returns the releases that have a file. {@code test_releases.py} finds a missing one. */
  static List<String> commitsWith(String file) {
    return all().stream()
        .filter(release -> Files.exists(release.file(file)))
        .map(Release::commit)
        .toList();
  }

  Path file(String path) {
    return RELEASED.resolve(commit).resolve(path);
  }
}
