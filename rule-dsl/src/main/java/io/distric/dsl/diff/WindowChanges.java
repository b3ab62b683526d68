package io.distric.dsl.diff;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the windows that lose their state when one catalog replaces another. */
public final class WindowChanges {

  private WindowChanges() {}

  /**
   * A window that loses its state.
   *
   * @param changed the parts that changed, such as {@code 'over'}; empty if the window is removed
   * @param span position in the new model
   */
  public record Emptied(String window, List<String> changed, Span span) {

    public Emptied {
      changed = List.copyOf(changed);
    }

    /** Describes the change for users. */
    public String sentence() {
      return changed.isEmpty()
          ? "window '%s' is removed, with all that it has counted".formatted(window)
          : "window '%s' starts empty, because its %s changed"
              .formatted(window, String.join(" and ", changed));
    }
  }

  /** Compares two models. Finds nothing if their macros have errors. */
  public static List<Emptied> emptied(Model before, Model after) {
    if (before.windows().isEmpty() || !canExpand(before) || !canExpand(after)) {
      return List.of();
    }
    List<Emptied> emptied = new ArrayList<>();
    List<WindowDefinition> now = WindowDefinition.all(after);
    for (WindowDefinition old : WindowDefinition.all(before)) {
      Optional<WindowDefinition> next =
          now.stream().filter(it -> it.name().equals(old.name())).findFirst();
      List<String> changed =
          next.map(it -> changed(old.identity(), it.identity())).orElse(List.of());
      if (next.isEmpty() || !changed.isEmpty()) {
        emptied.add(
            new Emptied(old.name(), changed, next.map(WindowDefinition::span).orElse(Span.NONE)));
      }
    }
    return emptied;
  }

  /** Macros that call each other in a cycle or are too large cannot be expanded. */
  private static boolean canExpand(Model model) {
    Set<String> fatal =
        Set.of(
            DiagnosticCode.MACRO_CYCLE.code(),
            DiagnosticCode.EXPRESSION_TOO_LARGE.code(),
            DiagnosticCode.TOO_DEEP.code());
    return Checker.check(Model.EMPTY.withMacros(model.macros()), Sources.of("")).stream()
        .noneMatch(found -> fatal.contains(found.code()));
  }

  private static List<String> changed(Map<String, String> before, Map<String, String> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .filter(part -> !Objects.equals(before.get(part), after.get(part)))
        .toList();
  }
}
