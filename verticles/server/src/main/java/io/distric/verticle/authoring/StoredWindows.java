package io.distric.verticle.authoring;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WindowRead;
import io.distric.dsl.print.ExpressionPrinter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * Confined to one thread. Finds the windows that a replay must count again, because the values that
 * were stored with a message do not answer its rules.
 */
final class StoredWindows {

  private final List<Model> replayed;
  private final LongFunction<Model> versions;
  private final Set<Long> compared = new HashSet<>();
  private final Set<Use> needed = new HashSet<>();
  private final Map<String, Long> recounted = new HashMap<>();

  /** A part of a catalog on which the stored values of a window depend. */
  private record Use(String window, List<?> detail) {}

  StoredWindows(List<Model> replayed, LongFunction<Model> versions) {
    this.replayed = replayed;
    this.versions = versions;
  }

  boolean hasMet(long version) {
    return compared.contains(version);
  }

  /** Looks at a catalog version, at the time of its first message. */
  void meet(long version, long time) {
    if (compared.isEmpty()) {
      replayed.forEach(model -> needed.addAll(uses(model)));
    }
    compared.add(version);
    Set<Use> stored = needed.isEmpty() ? Set.of() : uses(versions.apply(version));
    needed.stream()
        .filter(use -> !stored.contains(use))
        .forEach(use -> recounted.putIfAbsent(use.window(), time));
  }

  /** Whether any message had stored values. */
  boolean isUsed() {
    return !compared.isEmpty();
  }

  /** Returns the windows that are counted again, with the times from which they are. */
  Map<String, Long> recounted() {
    return recounted;
  }

  private static Set<Use> uses(Model model) {
    if (model.windows().isEmpty()) {
      return Set.of();
    }
    Model expanded = Expansion.of(model);
    Map<String, String> schemas =
        expanded.schemas().stream()
            .collect(
                Collectors.toMap(
                    it -> it.name(), it -> it.match().map(ExpressionPrinter::print).orElse("")));
    FactReads facts = new FactReads(model);
    Set<Use> uses = new HashSet<>();
    for (WindowDefinition it : facts.windows()) {
      uses.add(
          new Use(
              it.name(),
              List.of(it.identity(), it.labels(), it.late(), it.on().map(schemas::get))));
    }
    expanded.rules().stream()
        .filter(Rule::enabled)
        .flatMap(rule -> facts.of(rule).stream())
        .forEach(read -> add(read, schemas, uses));
    return uses;
  }

  private static void add(WindowRead read, Map<String, String> schemas, Set<Use> uses) {
    WindowDefinition window = read.window();
    read.derived().ifPresent(label -> uses.add(new Use(window.name(), List.of(label))));
    // A window stores its values with each message that it counts, even if no rule reads them.
    boolean sameMessages =
        window.on().isEmpty() || !window.keys().isEmpty() || window.on().equals(read.on());
    if (read.key().isPresent() || window.where().isPresent() || !sameMessages) {
      uses.add(
          new Use(window.name(), List.of(read.name(), read.on(), read.on().map(schemas::get))));
    }
  }
}
