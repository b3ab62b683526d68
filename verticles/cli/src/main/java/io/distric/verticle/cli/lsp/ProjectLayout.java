package io.distric.verticle.cli.lsp;

import io.distric.dsl.ast.DeclarationKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Divides rule files into projects. A <i>part</i> is a folder with a name such as {@code catalog},
 * {@code rules} or {@code tests}. It belongs to the project of the folder that contains it.
 *
 * @param isTop whether the name and the surroundings of a folder say nothing about its files
 * @param names returns the names that a file declares, each with its kind
 */
record ProjectLayout(Predicate<Path> isTop, Function<Path, Set<String>> names) {

  private static final String CATALOG = "catalog";

  private static final Set<String> SECTIONS =
      DeclarationKind.ALL.stream().map(DeclarationKind::section).collect(Collectors.toSet());

  static boolean isPart(Path folder) {
    return folder.endsWith(CATALOG) || SECTIONS.contains(String.valueOf(folder.getFileName()));
  }

  /** Whether the way from a folder down to another one enters a part. */
  static boolean isInPart(Path outer, Path inner) {
    for (Path at = inner; at.startsWith(outer) && !at.equals(outer); at = parent(at)) {
      if (isPart(at)) {
        return true;
      }
    }
    return false;
  }

  static Path parent(Path path) {
    return Objects.requireNonNullElse(path.getParent(), path);
  }

  /** Returns the files of each project by its folder. */
  Map<Path, List<Path>> divide(Collection<Path> files) {
    Map<Path, List<Path>> projects = new TreeMap<>();
    Set<Path> withParts = withParts(files);
    for (Path file : files) {
      projects.computeIfAbsent(owner(parent(file), withParts), _ -> new ArrayList<>()).add(file);
    }
    // A folder sorts before its subfolders, so the innermost ones are joined first.
    TreeMap<Path, List<Path>> subfolders = new TreeMap<>();
    for (Path folder : projects.keySet()) {
      if (!withParts.contains(folder)) {
        belowTop(folder).stream()
            .map(ProjectLayout::parent)
            .filter(projects::containsKey)
            .findFirst()
            .ifPresent(it -> subfolders.computeIfAbsent(it, _ -> new ArrayList<>()).add(folder));
      }
    }
    subfolders.descendingMap().forEach((outer, inner) -> join(projects, outer, inner));
    return projects;
  }

  /**
   * Returns one file of each project that may be meant as one with the project of a file. Only a
   * repeated name sets them apart, or one lies in a part of the other.
   */
  List<Path> setApart(Collection<Path> files, Path file) {
    Map<Path, List<Path>> projects = divide(files);
    Map<Path, List<Path>> joined = new ProjectLayout(isTop, _ -> Set.of()).divide(files);
    Set<Path> together = new HashSet<>(joined.getOrDefault(rootOf(joined, file), List.of()));
    Path own = rootOf(projects, file);
    projects.remove(own);
    return projects.entrySet().stream()
        .filter(
            it ->
                together.contains(it.getValue().getFirst())
                    || isInPart(own, it.getKey())
                    || isInPart(it.getKey(), own))
        .map(it -> it.getValue().getFirst())
        .toList();
  }

  private static Path rootOf(Map<Path, List<Path>> projects, Path file) {
    return projects.entrySet().stream()
        .filter(it -> it.getValue().contains(file))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(file);
  }

  /** Returns the folders that contain a part. Tests beside rules outside of parts do not count. */
  private Set<Path> withParts(Collection<Path> files) {
    Set<Path> found = new HashSet<>();
    Set<Path> withTests = new HashSet<>();
    Set<Path> withOthers = new HashSet<>();
    for (Path file : files) {
      boolean inTests = false;
      for (Path folder : belowTop(parent(file))) {
        if (folder.endsWith(DeclarationKind.TEST.section())) {
          inTests = true;
          withTests.add(parent(folder));
        } else if (isPart(folder)) {
          found.add(parent(folder));
        } else if (!inTests) {
          withOthers.add(folder);
        }
      }
    }
    withTests.removeAll(withOthers);
    found.addAll(withTests);
    return found;
  }

  /** Climbs to the first folder that contains a part and is none. A catalog is never divided. */
  private Path owner(Path folder, Set<Path> withParts) {
    Path owner =
        belowTop(folder).stream().filter(it -> it.endsWith(CATALOG)).findFirst().orElse(folder);
    for (Path at : belowTop(owner)) {
      if (isPart(at)) {
        owner = parent(at);
      } else if (withParts.contains(at)) {
        break;
      }
    }
    return owner;
  }

  /** Returns a folder and those around it, without the top. */
  private List<Path> belowTop(Path folder) {
    List<Path> found = new ArrayList<>();
    for (Path at = folder; at.getParent() != null && !isTop.test(at); at = parent(at)) {
      found.add(at);
    }
    return found;
  }

  /** A subfolder that repeats a name, such as a copy, cannot be loaded together with the others. */
  private void join(Map<Path, List<Path>> projects, Path outer, List<Path> subfolders) {
    List<Path> joined = Objects.requireNonNull(projects.get(outer));
    Map<String, Path> declaredIn = new HashMap<>();
    joined.forEach(file -> names.apply(file).forEach(name -> declaredIn.put(name, outer)));
    Set<Path> apart = new HashSet<>();
    for (Path folder : subfolders) {
      for (Path file : projects.getOrDefault(folder, List.of())) {
        for (String name : names.apply(file)) {
          Path first = declaredIn.computeIfAbsent(name, _ -> folder);
          if (!first.equals(folder)) {
            apart.addAll(List.of(first, folder));
          }
        }
      }
    }
    for (Path folder : subfolders) {
      if (!apart.contains(folder)) {
        joined.addAll(Objects.requireNonNull(projects.remove(folder)));
      }
    }
  }
}
