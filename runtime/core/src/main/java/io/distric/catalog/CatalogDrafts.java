package io.distric.catalog;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.RefusedException;
import io.distric.config.IngestConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks and compiles rules together with a catalog, without storing them. Thread-safe. It has its
 * own checker, so that drafts do not replace the results that speed up the next real change.
 */
public final class CatalogDrafts {

  private final CatalogLanguage language;

  public CatalogDrafts(IngestConfig config, Dialects dialects) {
    this.language = new DslLanguage(config, dialects);
  }

  /** Compiles a text. Its items replace those of the catalog with the same id, from any origin. */
  public CatalogDraft over(ActiveCatalog base, SourceText source) {
    return over(base, source, Set.of(), base.meanings().get(), base.upgraded());
  }

  /** Compiles the catalog that a proposal would make, also without the items that it deletes. */
  public CatalogDraft over(ActiveCatalog base, ProposalDifference proposal) {
    SourceText before = new SourceText("catalog.json", proposal.before());
    Set<ItemKey> replaced = DeclaredItems.read(List.of(before), language).declarations().keySet();
    return over(
        base,
        new SourceText("proposal.json", proposal.after()),
        replaced,
        key -> proposal.meanings().getOrDefault(key, Meaning.CURRENT),
        false);
  }

  /**
   * Removes those items of {@code replaced} that the text does not declare.
   *
   * @param refusesMistakes whether the mistakes of edited items are errors, as in a change
   */
  private CatalogDraft over(
      ActiveCatalog base,
      SourceText source,
      Set<ItemKey> replaced,
      Function<ItemKey, Meaning> meanings,
      boolean refusesMistakes) {
    try {
      DeclaredItems declared = DeclaredItems.read(List.of(source), language).with(meanings);
      List<Diagnostic> diagnostics = new ArrayList<>(declared.diagnostics());
      RefusedException.ifErrors(diagnostics);
      Set<ItemKey> removed = new HashSet<>(replaced);
      removed.removeAll(declared.declarations().keySet());
      Model model = Declaration.patched(base.model(), declared.declarations(), removed);
      diagnostics.addAll(check(model, declared, base.model()));
      if (refusesMistakes && !CatalogFault.anyError(diagnostics)) {
        language.lint(model, declared.rules(), declared.files()).stream()
            .filter(Mistakes::isMistake)
            .forEach(diagnostics::add);
        escalate(diagnostics, declared, base.model());
      }
      RefusedException.ifErrors(diagnostics);
      Matcher matcher =
          language.at(base.upgraded()).compile(model, base.version(), base.model(), base.matcher());
      return new CatalogDraft.Compiled(
          catalog(model, matcher).with(matcher, base.upgraded()), diagnostics);
    } catch (RefusedException e) {
      return new CatalogDraft.Invalid(e.problem());
    }
  }

  /** Compiles a text without any other items. The result has the catalog version 0. */
  public CatalogDraft alone(SourceText source) {
    return over(catalog(Model.EMPTY, language.compile(Model.EMPTY, 0)), source);
  }

  /** Leaves out the errors of items that an older release has accepted. */
  private List<Diagnostic> check(Model model, DeclaredItems declared, Model base) {
    List<Diagnostic> found = new ArrayList<>(language.check(model, declared.files()));
    if (CatalogFault.anyError(found)) {
      found.removeAll(new HashSet<>(language.check(base, Map.of())));
    }
    return found;
  }

  private void escalate(List<Diagnostic> diagnostics, DeclaredItems declared, Model base) {
    if (diagnostics.stream().noneMatch(Mistakes::isMistake)) {
      return;
    }
    Set<ItemKey> edited = new HashSet<>(declared.declarations().keySet());
    Declaration.each(
        base,
        (key, old) -> {
          Declaration sent = declared.declarations().get(key);
          if (sent != null && language.printsAlike(old.bare(), sent.bare())) {
            edited.remove(key);
          }
        });
    diagnostics.replaceAll(
        it -> declared.at(it).filter(edited::contains).isPresent() ? Mistakes.asError(it) : it);
  }

  private static ActiveCatalog catalog(Model model, Matcher matcher) {
    return new ActiveCatalog(matcher.catalogVersion(), matcher, model, Map.of(), 0, List.of());
  }
}
