package io.distric.architecture;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * A limit for a number that each package has, with a list of exceptions that can only shrink.
 *
 * @param limits returns the limit of a package, by its name
 * @param exceptions the exact number of each package that is above its limit
 */
record PackageLimit(ToIntFunction<String> limits, Map<String, Integer> exceptions) {

  /**
   * The number of a package.
   *
   * @param text states the number, such as {@code has 40 files}
   */
  record Size(int number, String text) {}

  private static final Size MISSING = new Size(0, "does not exist");

  /** Returns one line for each package that is too large, and for each outdated exception. */
  List<String> check(Map<String, Size> sizes) {
    SortedSet<String> names = new TreeSet<>(sizes.keySet());
    names.addAll(exceptions.keySet());
    List<String> problems = new ArrayList<>();
    for (String name : names) {
      Size size = sizes.getOrDefault(name, MISSING);
      advice(name, size.number())
          .ifPresent(advice -> problems.add("%s %s; %s".formatted(name, size.text(), advice)));
    }
    return problems;
  }

  private Optional<String> advice(String name, int number) {
    int limit = limits.applyAsInt(name);
    int allowed = exceptions.getOrDefault(name, limit);
    if (number <= limit) {
      return exceptions.containsKey(name) ? Optional.of("remove its exception") : Optional.empty();
    }
    if (number > allowed) {
      return Optional.of("%d are allowed: split it by subject".formatted(allowed));
    }
    if (number < allowed) {
      return Optional.of("lower its exception from %d to %d".formatted(allowed, number));
    }
    return Optional.empty();
  }
}
