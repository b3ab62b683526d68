package io.distric.architecture;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Limits the number of files in each package of the server. */
final class PackageSizes {

  private static final int FILES_MAX = 35;

  private PackageSizes() {}

  static List<Finding> check(Collection<String> paths) {
    Map<String, Long> sizes =
        paths.stream()
            .filter(path -> path.startsWith("verticles/server/src/main/java/"))
            .map(path -> path.substring(0, path.lastIndexOf('/')))
            .collect(Collectors.groupingBy(folder -> folder, TreeMap::new, Collectors.counting()));
    return sizes.entrySet().stream()
        .filter(size -> size.getValue() > FILES_MAX)
        .map(
            size ->
                new Finding(
                    size.getKey(),
                    1,
                    "the package has %d files, %d are allowed: split it by subject"
                        .formatted(size.getValue(), FILES_MAX)))
        .toList();
  }
}
