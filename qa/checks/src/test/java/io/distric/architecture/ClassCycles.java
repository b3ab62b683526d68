package io.distric.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.distric.architecture.PackageLimit.Size;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Limits the number of classes in each main package that all depend on each other, directly or
 * through others. A reader can understand such classes only together. A nested class counts as a
 * part of its top-level class.
 */
final class ClassCycles {

  private static final int CLASSES_MAX = 30;

  /** The largest cycle there consists of the values of an instance, which contain each other. */
  private static final int STATE_CLASSES_MAX = 15;

  private static final String STATE = "io.distric.workflow.state";

  private ClassCycles() {}

  static int limitOf(String name) {
    if (name.startsWith("io.distric.workflow.") && name.endsWith(".ending")) {
      // A single class is the smallest cycle.
      return 1;
    }
    return (name + ".").startsWith(STATE + ".") ? STATE_CLASSES_MAX : CLASSES_MAX;
  }

  static List<String> check(JavaClasses classes, Map<String, Integer> files) {
    return check(classes, files, new PackageLimit(ClassCycles::limitOf, Map.of()));
  }

  /**
   * Checks the packages that have source files, which leaves generated ones out. The classes of a
   * package may be missing only if it has too few files for a large cycle.
   *
   * @param files the number of source files in each package
   */
  static List<String> check(JavaClasses classes, Map<String, Integer> files, PackageLimit limit) {
    Map<String, List<JavaClass>> packages =
        classes.stream().collect(Collectors.groupingBy(JavaClass::getPackageName));
    List<String> problems = new ArrayList<>();
    Map<String, Size> sizes = new TreeMap<>();
    files.forEach(
        (name, count) -> {
          if (packages.containsKey(name)) {
            sizes.put(name, largestCycle(packages.get(name)));
          } else if (count > limit.limits().applyAsInt(name)) {
            problems.add(
                "%s has %d files, but its cycles are unknown; let qa/checks depend on its module"
                    .formatted(name, count));
          }
        });
    problems.addAll(limit.check(sizes));
    return problems;
  }

  private static Size largestCycle(List<JavaClass> classes) {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClass type : classes) {
      Set<String> targets = uses.computeIfAbsent(topLevel(type), _ -> new TreeSet<>());
      type.getDirectDependenciesFromSelf()
          .forEach(use -> targets.add(topLevel(use.getTargetClass().getBaseComponentType())));
    }
    Map<String, Set<String>> reached = new TreeMap<>();
    uses.keySet().forEach(name -> reached.put(name, reachedFrom(name, uses)));
    List<String> cycle =
        uses.keySet().stream()
            .map(name -> cycleOf(name, reached))
            .max(Comparator.comparingInt(List::size))
            .orElseThrow();
    return new Size(cycle.size(), "has a cycle of %d classes %s".formatted(cycle.size(), cycle));
  }

  private static String topLevel(JavaClass type) {
    return type.getName().replaceFirst("\\$.*", "");
  }

  private static Set<String> reachedFrom(String start, Map<String, Set<String>> uses) {
    Set<String> found = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String name = open.pop();
      if (uses.containsKey(name) && found.add(name)) {
        open.addAll(uses.get(name));
      }
    }
    return found;
  }

  /** Returns the simple names of the classes that a class reaches, and that reach it. */
  private static List<String> cycleOf(String name, Map<String, Set<String>> reached) {
    return reached.get(name).stream()
        .filter(other -> reached.get(other).contains(name))
        .map(other -> other.substring(other.lastIndexOf('.') + 1))
        .toList();
  }
}
