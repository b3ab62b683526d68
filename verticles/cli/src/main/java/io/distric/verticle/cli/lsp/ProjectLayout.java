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
import java.util.Optional;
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

  static Path parent(Path path) {
    return Objects.requireNonNullElse(path.getParent(), path);
  }

  /** Returns the files of each project by its folder. */
  Map<Path, List<Path>> divide(Collection<Path> files) {
    Map<Path, List<Path>> projects = new TreeMap<>();
    Set<Path> withParts = new HashSet<>();
    for (Path file : files) {
      Optional<Path> owner = ownerOfPart(parent(file));
      owner.ifPresent(withParts::add);
      projects.computeIfAbsent(owner.orElse(parent(file)), _ -> new ArrayList<>()).add(file);
    }
    // A folder sorts before its subfolders, so the innermost ones are joined first.
    TreeMap<Path, List<Path>> subfolders = new TreeMap<>();
    for (Path folder : projects.keySet()) {
      if (!withParts.contains(folder)) {
        above(folder).stream()
            .filter(projects::containsKey)
            .findFirst()
            .ifPresent(it -> subfolders.computeIfAbsent(it, _ -> new ArrayList<>()).add(folder));
      }
    }
    subfolders.descendingMap().forEach((outer, inner) -> join(projects, outer, inner));
    return projects;
  }

  /** Returns the folder that contains the nearest {@code catalog}, or else the outermost part. */
  private Optional<Path> ownerOfPart(Path folder) {
    Optional<Path> owner = Optional.empty();
    Path inner = folder;
    for (Path outer : above(folder)) {
      if (inner.endsWith(CATALOG)) {
        return Optional.of(outer);
      }
      if (isPart(inner)) {
        owner = Optional.of(outer);
      }
      inner = outer;
    }
    return owner;
  }

  private List<Path> above(Path folder) {
    List<Path> found = new ArrayList<>();
    for (Path at = folder; at.getParent() != null && !isTop.test(at); at = parent(at)) {
      found.add(parent(at));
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
