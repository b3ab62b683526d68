package io.distric.architecture;

import static java.util.Map.entry;

import io.distric.architecture.PackageLimit.Size;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Limits the number of Java files in each main package of all modules. */
final class PackageSizes {

  private static final int FILES_MAX = 35;

  /** Do not add an entry, and do not raise a number. */
  private static final Map<String, Integer> EXCEPTIONS =
      Map.ofEntries(
          entry("io.distric.api", 38),
          entry("io.distric.client", 51),
          entry("io.distric.client.model", 85),
          entry("io.distric.command", 46),
          entry("io.distric.config", 52),
          entry("io.distric.dsl.ast", 54),
          entry("io.distric.dsl.expand", 42),
          entry("io.distric.dsl.read.mapping", 37),
          entry("io.distric.dsl.value", 43),
          entry("io.distric.facts", 38),
          entry("io.distric.verticle.cli.client", 41));

  private static final String MAIN = "src/main/java/";

  private PackageSizes() {}

  static List<String> check(Collection<String> paths) {
    return check(paths, EXCEPTIONS);
  }

  static List<String> check(Collection<String> paths, Map<String, Integer> exceptions) {
    Map<String, Size> sizes = new TreeMap<>();
    count(paths)
        .forEach((name, files) -> sizes.put(name, new Size(files, "has " + files + " files")));
    return new PackageLimit(_ -> FILES_MAX, exceptions).check(sizes);
  }

  /** Returns the number of files of each main package, including its {@code package-info}. */
  static Map<String, Integer> count(Collection<String> paths) {
    Map<String, Integer> files = new TreeMap<>();
    for (String path : paths) {
      if (path.contains(MAIN)) {
        String file = path.substring(path.lastIndexOf(MAIN) + MAIN.length());
        String folder = file.substring(0, Math.max(0, file.lastIndexOf('/')));
        files.merge(folder.replace('/', '.'), 1, Integer::sum);
      }
    }
    return files;
  }
}
