package io.distric.catalog.item;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import java.util.List;
import java.util.Map;

/**
 * The functions of the rule language that the catalog uses. Thread-safe. A {@link Matcher} contains
 * the compiled rules in layers: each edit adds one for the changed rules, see {@code LayerMerger}.
 */
public interface CatalogLanguage {

  /** Parses a text. */
  ReadResult read(SourceText source);

  /**
   * Checks all items of a catalog together.
   *
   * @param files for diagnostics, the file of each new or changed item
   * @param tasks the task types that workers have described; they cause only warnings
   */
  List<Diagnostic> check(Model model, Map<ItemKey, String> files, List<TaskDescription> tasks);

  /** Checks all items, without the task types of workers. */
  default List<Diagnostic> check(Model model, Map<ItemKey, String> files) {
    return check(model, files, List.of());
  }

  /**
   * Returns the probable mistakes in some items of a catalog without errors.
   *
   * @param changed the rules among these items
   * @param files the file of each of these items
   */
  List<Diagnostic> lint(Model model, List<Rule> changed, Map<ItemKey, String> files);

  /** Returns the canonical JSON of each item. */
  Map<ItemKey, String> print(Model model);

  /** Whether two items have the same canonical JSON. */
  default boolean printsAlike(Declaration one, Declaration other) {
    return print(Declaration.model(List.of(one))).equals(print(Declaration.model(List.of(other))));
  }

  /** Returns the language that compiles a catalog at engine level 13, or one below it. */
  CatalogLanguage at(boolean upgraded);

  /** Compiles all rules. */
  Matcher compile(Model model, long catalogVersion);

  /**
   * Compiles only the rules that differ from the active catalog and reuses the others.
   *
   * @param from model of the active catalog
   * @param matcher matcher of the active catalog
   */
  Matcher compile(Model model, long catalogVersion, Model from, Matcher matcher);

  /** Whether a matcher has so many layers from edits that {@link #merge} is worthwhile. */
  boolean isMergeDue(Matcher matcher);

  /**
   * Returns an equivalent matcher with fewer layers. May take seconds.
   *
   * @param model model of the matcher
   */
  Matcher merge(Model model, Matcher matcher);

  /** Returns the number of layers of a matcher. */
  int layers(Matcher matcher);

  /** Combines the canonical JSON of some items into one JSON text, without descriptor sets. */
  String join(Iterable<CatalogItem> items);

  /** Returns stored items in the form that {@link #read} takes. */
  default SourceText source(Iterable<CatalogItem> items) {
    return new SourceText("catalog.json", join(items));
  }
}
