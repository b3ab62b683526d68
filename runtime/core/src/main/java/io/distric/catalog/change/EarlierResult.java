package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Span;
import io.distric.dsl.stored.MeaningDifferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * An item whose results would differ with today's meaning.
 *
 * @param differences the changes of its results; never empty
 */
public record EarlierResult(ItemKey key, Meaning meaning, List<String> differences) {

  /** The part of the catalog's health check that lists such items. */
  public static final String ITEMS_PART = "earlier_results";

  /** The rest of that health check. */
  public static final String STATE_PART = "state";

  /** The advice that follows a {@link #message}. */
  public static final String HINT =
      "these are the results that you had. 'distric catalog adopt --dry-run' lists all"
          + " such items, and says how to give them today's meaning";

  private static final String ADOPTION_HINT =
      "if you need the old results, first change the item, or name the engine of its DMN file";

  private static final int DIFFERENCES_SHOWN_MAX = 3;

  public EarlierResult {
    differences = List.copyOf(differences);
  }

  /** Finds such items among some declarations of a model. */
  public static List<EarlierResult> among(
      Map<ItemKey, Declaration> declarations, Model model, Function<ItemKey, Meaning> meanings) {
    MeaningDifferences search = new MeaningDifferences(model);
    List<EarlierResult> found = new ArrayList<>();
    declarations.forEach(
        (key, declaration) -> {
          // Only few items can differ, and looking up a meaning takes longer than this test.
          Meaning meaning =
              search.mayDiffer(declaration.tree()) ? meanings.apply(key) : Meaning.CURRENT;
          List<String> differences =
              meaning == Meaning.CURRENT ? List.of() : search.of(declaration.tree(), meaning);
          if (!differences.isEmpty()) {
            found.add(new EarlierResult(key, meaning, differences));
          }
        });
    return found;
  }

  /** Returns a warning for each item of a change that keeps such results, or loses them. */
  static List<Diagnostic> warnings(
      DeclaredItems declared, Model model, ItemMeanings meanings, ItemEdits edits) {
    if (meanings.inherited().isCurrent()) {
      return List.of();
    }
    Function<ItemKey, Meaning> after =
        key -> edits.stored(key).map(meanings.inherited()::of).orElseGet(() -> meanings.of(key));
    // A new item can be a deleted one with another name.
    Map<ItemKind, Meaning> deleted = edits.deletedMeanings();
    Function<ItemKey, Meaning> before =
        key ->
            meanings.base().contains(key)
                ? meanings.of(key)
                : deleted.getOrDefault(key.kind(), Meaning.CURRENT);
    Function<ItemKey, Meaning> earlier =
        key -> after.apply(key) == Meaning.CURRENT ? before.apply(key) : after.apply(key);
    return among(declared.declarations(), model, earlier).stream()
        .map(it -> it.warning(declared, after.apply(it.key) == Meaning.CURRENT))
        .toList();
  }

  private Diagnostic warning(DeclaredItems declared, boolean isAdopted) {
    String file = declared.file(key);
    return isAdopted
        ? CatalogFault.EARLIER_MEANING.at(file, Span.NONE, adopted(), ADOPTION_HINT)
        : CatalogFault.EARLIER_MEANING.at(file, declared.span(key), message(), HINT);
  }

  /** Returns a sentence for an item that keeps its meaning. */
  public String message() {
    return key
        + " keeps the results of release "
        + meaning.release()
        + "; with today's meaning, "
        + change();
  }

  /** Returns a sentence for an item that loses its meaning. */
  private String adopted() {
    return "%s gets other results than with release %s: %s"
        .formatted(key, meaning.release(), change());
  }

  private String change() {
    int shown = Math.min(differences.size(), DIFFERENCES_SHOWN_MAX);
    return String.join(", and ", differences.subList(0, shown))
        + (shown < differences.size()
            ? " (and %d more)".formatted(differences.size() - shown)
            : "");
  }
}
