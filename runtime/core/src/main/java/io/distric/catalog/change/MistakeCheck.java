package io.distric.catalog.change;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.Span;
import io.distric.dsl.upgrade.NewForms;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Decides which {@link Mistakes} refuse a change. Those that a stored item already has stay
 * warnings until its author edits it.
 *
 * @param before the items of the active version
 * @param after the items after the change
 */
record MistakeCheck(
    Model before,
    Model after,
    DeclaredItems declared,
    ItemEdits edits,
    ItemMeanings meanings,
    CatalogLanguage language,
    TaskTypes types) {

  /** Adds an error for each form that a catalog below engine level 13 cannot store. */
  void refuseNewForms(List<Diagnostic> diagnostics) {
    declared
        .declarations()
        .forEach(
            (key, declaration) -> {
              if (edits.changesContent(key)) {
                for (String form :
                    NewForms.in(declaration.tree(), after).stream().distinct().toList()) {
                  diagnostics.add(
                      CatalogFault.NEEDS_UPGRADE.at(
                          declared.file(key),
                          declaration.span(),
                          "%s has %s, which works only after the upgrade".formatted(key, form),
                          "apply these files with 'distric cluster finish-upgrade -f DIR'"));
                }
              }
            });
  }

  /** Turns the mistakes of edited items into errors, and those that the change causes in others. */
  void refuseMistakes(List<Diagnostic> diagnostics) {
    escalate(diagnostics, (key, _) -> isEdited(key));
    boolean reachesOthers =
        diagnostics.stream().anyMatch(Mistakes::isMistake)
            || edits.byKey().keySet().stream().anyMatch(key -> key.kind() != ItemKind.RULE);
    if (reachesOthers
        && after.rules().size() <= StoredMistakes.LINTED_RULES_MAX
        && !CatalogFault.anyError(diagnostics)) {
      StoredMistakes all = new StoredMistakes(after, language, types);
      if (!all.isEmpty()) {
        refuseFresh(new StoredMistakes(before, language, types), all, diagnostics);
      }
    }
  }

  /** Turns only those mistakes of edited items into errors that their stored versions lack. */
  void refuseAddedMistakes(List<Diagnostic> diagnostics) {
    StoredMistakes old = new StoredMistakes(before, language, types);
    for (ItemKey key : edits.byKey().keySet()) {
      meanings.base().find(key).ifPresent(item -> old.read(item, meanings.inherited()));
    }
    escalate(diagnostics, (key, found) -> isEdited(key) && !old.has(key, found));
  }

  /** Returns what the change leaves to correct or accept. */
  List<UpgradeEntry> entries(boolean wasUpgraded) {
    return new UpgradeList(language, types, meanings.inherited(), wasUpgraded)
        .entries(
            before,
            after,
            reader ->
                meanings.base().each(item -> reader.accept(edits.stored(item.key()).orElse(item))));
  }

  private void refuseFresh(StoredMistakes old, StoredMistakes all, List<Diagnostic> diagnostics) {
    escalate(diagnostics, (key, found) -> all.has(key, found) && !old.has(key, found));
    all.each(
        (key, found) -> {
          if (!old.has(key, found) && !declared.declarations().containsKey(key)) {
            String message = "after this change, in %s: %s".formatted(key, found.message());
            diagnostics.add(
                new Diagnostic(
                    found.code(), Severity.ERROR, message, "catalog", Span.NONE, "", found.hint()));
          }
        });
  }

  private void escalate(List<Diagnostic> diagnostics, BiPredicate<ItemKey, Diagnostic> refuses) {
    diagnostics.replaceAll(
        found ->
            Mistakes.isMistake(found)
                    && declared.at(found).filter(key -> refuses.test(key, found)).isPresent()
                ? Mistakes.asError(found)
                : found);
  }

  /** Whether the change does more to an item than to enable it, disable it or edit comments. */
  private boolean isEdited(ItemKey key) {
    Declaration sent = declared.declarations().get(key);
    if (sent == null || !edits.changesContent(key)) {
      return false;
    }
    return new CorrectedItems(declared, meanings, language)
        .stored(key)
        .filter(old -> language.printsAlike(old.bare(), sent.bare()))
        .isEmpty();
  }
}
