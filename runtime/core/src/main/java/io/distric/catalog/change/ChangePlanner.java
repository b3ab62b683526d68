package io.distric.catalog.change;

import io.distric.access.Approvals;
import io.distric.access.Proposal;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.ChangePlan.Level;
import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.CatalogLanguage;
import io.distric.catalog.item.Declaration;
import io.distric.catalog.item.DeclaredItems;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.ItemLimits;
import io.distric.catalog.item.Origins;
import io.distric.catalog.item.RefusedException;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogVersion;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.ItemNotes;
import io.distric.catalog.tasks.TaskTypes;
import io.distric.dsl.ast.Model;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Determines which items a change creates, updates and deletes, or why it is rejected. Used once.
 */
public final class ChangePlanner {

  private final CatalogView view;
  private final CatalogItems base;
  private final ItemNotes notes;
  private final ItemMeanings meanings;
  private final ItemEdits edits;
  private final Model baseModel;
  private final CatalogLanguage language;
  private final TaskTypes types;
  private final FolderMemory memory;
  private final Approvals approvals;

  private final List<Diagnostic> diagnostics = new ArrayList<>();

  /** Files that declare the items, for diagnostics and {@link FolderMemory}. */
  private final Map<ItemKey, String> files = new HashMap<>();

  private DeclaredItems declared = new DeclaredItems();
  private Level level;

  public ChangePlanner(
      CatalogView view,
      ItemMeanings meanings,
      Model baseModel,
      CatalogLanguage language,
      TaskTypes types,
      long now,
      FolderMemory memory,
      Approvals approvals,
      boolean upgraded) {
    this.level = upgraded ? Level.REACHED : Level.BELOW;
    this.view = view;
    this.base = meanings.base();
    this.notes = meanings.notes();
    this.meanings = meanings;
    this.edits = new ItemEdits(meanings, now);
    this.baseModel = baseModel;
    this.language = language;
    this.types = types;
    this.memory = memory;
    this.approvals = approvals;
  }

  public ChangePlan plan(CatalogChange change) throws RefusedException {
    add(change);
    RefusedException.ifErrors(diagnostics);
    Model model = edits.isEmpty() ? baseModel : check().checked(change, diagnostics);
    boolean isChecked = isAuthored(change) && !edits.isEmpty();
    lint(change, model, isChecked && level != Level.BELOW);
    MistakeCheck mistakes =
        new MistakeCheck(baseModel, model, declared, edits, meanings, language, types);
    if (isChecked) {
      switch (level) {
        case BELOW -> mistakes.refuseNewForms(diagnostics);
        case RAISED -> mistakes.refuseAddedMistakes(diagnostics);
        case REACHED -> mistakes.refuseMistakes(diagnostics);
      }
      RefusedException.ifErrors(diagnostics);
    }
    List<UpgradeEntry> entries =
        change instanceof CatalogChange.Upgrade
            ? mistakes.entries(level == Level.REACHED)
            : List.of();
    if (change instanceof CatalogChange.Adopt) {
      // The other warnings are as old as the items.
      diagnostics.removeIf(it -> !CatalogFault.isWrongResult(it));
    }
    diagnostics.addAll(EarlierResult.warnings(declared, model, meanings, edits));
    WorkflowDefinitions.renewIfConstantsDiffer(baseModel, model, edits);
    return new ChangePlan(
        edits.byKey(),
        edits.changes(),
        model,
        diagnostics,
        files,
        notes.toStore(!edits.isEmpty()),
        level,
        entries);
  }

  /** Whether a change brings new text. The others restore, switch or delete stored items. */
  private boolean isAuthored(CatalogChange change) {
    return switch (change) {
      case CatalogChange.Put _,
          CatalogChange.Bundle _,
          CatalogChange.Folder _,
          CatalogChange.Upgrade _ ->
          true;
      case CatalogChange.Approve it ->
          level != Level.RAISED
              && approvals.find(it.proposal()).orElseThrow().kind() == Proposal.Kind.EDIT;
      case CatalogChange.Delete _,
          CatalogChange.Adopt _,
          CatalogChange.Reversal _,
          CatalogChange.Emergency _ ->
          false;
    };
  }

  /** Adds all findings of the linter to a bundle, and its mistakes to other changes if wanted. */
  private void lint(CatalogChange change, Model model, boolean needsMistakes) {
    boolean all = change instanceof CatalogChange.Bundle;
    if (!files.isEmpty() && (all || needsMistakes)) {
      // The stored items have no positions in the files.
      Model placed = edits.isEmpty() ? check().patched(declared.declarations()) : model;
      language.lint(placed.withTests(declared.tests()), declared.rules(), files).stream()
          .filter(found -> all || Mistakes.isMistake(found))
          .forEach(diagnostics::add);
    }
  }

  private void add(CatalogChange change) throws RefusedException {
    switch (change) {
      case CatalogChange.Put put -> put(put);
      case CatalogChange.Delete delete -> delete(delete);
      case CatalogChange.Bundle bundle -> bundle(bundle);
      case CatalogChange.Folder folder -> folder(folder);
      case CatalogChange.Rollback rollback -> rollback(rollback);
      case CatalogChange.RollbackItems rollback -> rollback(rollback);
      case CatalogChange.Disable disable ->
          restore(DisabledRules.of(disable.rules(), base, baseModel, language));
      case CatalogChange.Adopt adopt -> adopt(adopt);
      case CatalogChange.Upgrade upgrade -> upgrade(upgrade);
      case CatalogChange.Emergency emergency -> add(emergency.change());
      case CatalogChange.Approve approve -> approve(approve.proposal());
    }
  }

  private void put(CatalogChange.Put put) throws RefusedException {
    // A descriptor set is no declaration in the rule language.
    if (put.key().kind() == ItemKind.DESCRIPTOR) {
      expect(put, put.key());
      store(put.key(), Origins.API, put.source().text());
      return;
    }
    declared = DeclaredItems.read(List.of(put.source()), language).with(meanings::of);
    requireReadable();
    expect(put, onlyItem(put.key()));
    store();
  }

  private void expect(CatalogChange.Put put, ItemKey key) throws RefusedException {
    Optional<CatalogItem> existing = base.find(key);
    if (put.create()) {
      Preconditions.missing(existing);
    }
    Preconditions.expect(key, existing, put.expected());
  }

  private ItemKey onlyItem(ItemKey wanted) throws RefusedException {
    List<ItemKey> found = List.copyOf(declared.declarations().keySet());
    if (found.size() != 1 || found.getFirst().kind() != wanted.kind()) {
      throw new RefusedException(
          ProblemCode.NOT_ONE_ITEM,
          ("expected exactly one %s, but found %s; to apply several items or another kind, use"
                  + " POST /api/v1/catalog")
              .formatted(
                  wanted.kind().word(),
                  found.size() == 1 ? found.getFirst() : found.size() + " items"));
    }
    ItemKey key = found.getFirst();
    if (!wanted.id().isEmpty() && !wanted.equals(key)) {
      throw new RefusedException(
          ProblemCode.ID_MISMATCH,
          "the path names %s, but the body declares %s; use the same id in both"
              .formatted(wanted, key));
    }
    return key;
  }

  private void delete(CatalogChange.Delete delete) throws RefusedException {
    ItemKey key = delete.key();
    Optional<CatalogItem> existing = base.find(key);
    if (existing.isEmpty()) {
      throw new RefusedException(ProblemCode.ITEM_NOT_FOUND, "there is no %s".formatted(key));
    }
    Preconditions.expect(key, existing, delete.expected());
    Preconditions.owned(existing.get());
    Preconditions.unused(key, baseModel);
    edits.remove(existing.get());
  }

  private void bundle(CatalogChange.Bundle bundle) throws RefusedException {
    Preconditions.expect(view.current(), bundle.expected());
    declared = DeclaredItems.read(bundle.sources(), language).with(meanings::of);
    requireReadable();
    store();
    if (bundle.prune()) {
      base.each(
          item -> {
            if (item.origin().equals(Origins.API)
                && item.key().kind() != ItemKind.DESCRIPTOR
                && !files.containsKey(item.key())) {
              edits.remove(item);
            }
          });
    }
  }

  /** Stores the items of a request. */
  private void store() throws RefusedException {
    for (ItemKey key : declared.declarations().keySet()) {
      Optional<CatalogItem> existing = base.find(key);
      if (existing.isPresent()) {
        Preconditions.owned(existing.get());
      } else if (key.isUnreachable()) {
        diagnostics.add(unreachable(key));
      }
    }
    language
        .print(declared.model())
        .forEach(
            (key, content) -> {
              if (level != Level.BELOW || !corrected().addsOnlyIntentions(key)) {
                store(key, Origins.API, content);
              }
            });
  }

  /** An item of a watched folder stays corrected until its file changes, as after a rollback. */
  private void upgrade(CatalogChange.Upgrade upgrade) throws RefusedException {
    if (level == Level.BELOW) {
      level = view.current() == 0 ? Level.REACHED : Level.RAISED;
    }
    declared = DeclaredItems.read(upgrade.sources(), language).with(meanings::of);
    requireReadable();
    String ownerOfNew = corrected().ownerOfNewItems();
    language
        .print(declared.model())
        .forEach(
            (key, content) -> {
              Optional<CatalogItem> existing = base.find(key);
              String origin = existing.map(CatalogItem::origin).orElse(ownerOfNew);
              if (existing.isEmpty() && key.isUnreachable()) {
                diagnostics.add(unreachable(key));
              } else if (origin.equals(Origins.API) || !corrected().lacksOnlyComments(key)) {
                store(key, origin, content);
                edits
                    .stored(key)
                    .ifPresent(item -> notes.rolledBack(key, existing, Optional.of(item)));
              }
            });
  }

  private CorrectedItems corrected() {
    return new CorrectedItems(declared, meanings, language);
  }

  private Diagnostic unreachable(ItemKey key) {
    return CatalogFault.UNREACHABLE.at(
        declared.file(key),
        declared.span(key),
        "the id of %s cannot be used in a path of the API".formatted(key),
        "use letters, digits and hyphens");
  }

  private void store(ItemKey key, String origin, String content) {
    ItemLimits.check(key, content, declared.file(key), declared.span(key))
        .ifPresentOrElse(diagnostics::add, () -> edits.store(key, origin, content));
  }

  private void folder(CatalogChange.Folder folder) throws RefusedException {
    Map<ItemKey, String> kept = memory.kept(folder);
    declared = DeclaredItems.read(memory.changed(folder), kept, language).with(meanings::of);
    files.putAll(kept);
    requireReadable();
    String origin = Origins.folder(folder.name());
    Map<ItemKey, String> contents = language.print(declared.model());
    leaveRolledBack(origin, contents);
    declared.declarations().forEach((key, declaration) -> checkOwner(key, declaration, origin));
    RefusedException.ifErrors(diagnostics);
    contents.forEach((key, content) -> store(key, origin, content));
    removeUndeclared(folder, origin);
    folder.emptyFiles().forEach(this::warnOfEmptyFile);
  }

  /** Skips items that a rollback restored, until their content in the folder changes. */
  private void leaveRolledBack(String origin, Map<ItemKey, String> contents) {
    for (ItemKey key : notes.overruled(origin)) {
      Optional<String> content = Optional.ofNullable(contents.get(key));
      if (content.isEmpty() && files.containsKey(key)) {
        continue; // Its file has not changed.
      }
      if (!notes.isOverruled(key, origin, content)) {
        notes.release(key, origin);
      } else if (content.isPresent()) {
        diagnostics.add(
            CatalogFault.ROLLED_BACK.at(
                declared.file(key),
                declared.span(key),
                "%s in this file is not applied, because a rollback has undone it, or finish-upgrade has corrected it"
                    .formatted(key),
                "change the item in this file to apply it again"));
        contents.remove(key);
        declared.declarations().remove(key);
      }
    }
  }

  private void removeUndeclared(CatalogChange.Folder folder, String origin) {
    List<CatalogItem> undeclared = new ArrayList<>();
    Consumer<CatalogItem> look =
        item -> {
          if (item.origin().equals(origin)
              && !files.containsKey(item.key())
              && !notes.isOverruled(item.key(), origin, Optional.empty())) {
            undeclared.add(item);
          }
        };
    if (memory.knows(folder)) {
      memory.items().stream().sorted().forEach(key -> base.find(key).ifPresent(look));
    } else {
      base.each(look);
    }
    if (memory.knows(folder) || folder.emptyFiles().isEmpty()) {
      undeclared.forEach(edits::remove);
    } else {
      // The items of the empty file are unknown, and the file may be about to be written. Keep all
      // items.
      undeclared.forEach(item -> files.put(item.key(), folder.emptyFiles().getFirst()));
    }
  }

  private void warnOfEmptyFile(String file) {
    long items = files.values().stream().filter(file::equals).count();
    if (items > 0) {
      diagnostics.add(
          CatalogFault.EMPTY_FILE.at(
              file,
              Span.NONE,
              "the file is empty; the %d items that it declared stay active".formatted(items),
              "delete the file to delete them"));
    }
  }

  private void checkOwner(ItemKey key, Declaration declaration, String origin) {
    Optional<CatalogItem> existing = base.find(key);
    if (existing.isPresent() && !existing.get().origin().equals(origin)) {
      String message = "%s belongs to %s".formatted(key, Origins.words(existing.get().origin()));
      diagnostics.add(
          CatalogFault.OWNED.at(
              declared.file(key),
              declaration.span(),
              message,
              "delete it there, or give this one another id"));
    }
  }

  private void rollback(CatalogChange.Rollback rollback) throws RefusedException {
    Preconditions.expect(view.current(), rollback.expected());
    List<CatalogItem> wanted = new ArrayList<>();
    itemsOf(rollback.to()).each(wanted::add);
    restore(wanted);
    Set<ItemKey> kept = new HashSet<>();
    wanted.forEach(item -> kept.add(item.key()));
    base.each(
        item -> {
          if (!kept.contains(item.key())) {
            edits.remove(item);
            notes.rolledBack(item.key(), Optional.of(item), Optional.empty());
          }
        });
  }

  private void rollback(CatalogChange.RollbackItems rollback) throws RefusedException {
    Preconditions.expect(view.current(), rollback.expected());
    CatalogItems target = itemsOf(rollback.to());
    List<CatalogItem> wanted = new ArrayList<>();
    List<CatalogItem> added = new ArrayList<>();
    for (ItemKey key : rollback.items()) {
      if (!target.contains(key) && !base.contains(key)) {
        throw new RefusedException(
            ProblemCode.ITEM_NOT_FOUND,
            "neither catalog version %d nor the active one has the %s, so nothing was changed"
                .formatted(rollback.to(), key));
      }
      target.find(key).ifPresentOrElse(wanted::add, () -> added.add(base.find(key).orElseThrow()));
    }
    restore(wanted);
    requireReadable();
    for (CatalogItem item : added) {
      edits.remove(item);
      notes.rolledBack(item.key(), Optional.of(item), Optional.empty());
    }
    Model remaining = check().patched(declared.declarations());
    for (CatalogItem item : added) {
      Preconditions.unused(item.key(), remaining);
    }
  }

  private CatalogItems itemsOf(long to) throws RefusedException {
    Optional<CatalogVersion> target = view.version(to);
    if (target.isEmpty()) {
      String kept =
          view.versions().isEmpty()
              ? "there are no versions yet"
              : "%d to %d are stored"
                  .formatted(view.versions().getFirst().version(), view.current());
      throw new RefusedException(
          ProblemCode.VERSION_NOT_FOUND, "there is no catalog version %d; %s".formatted(to, kept));
    }
    return new CatalogItems(view, view.manifest(target.get()));
  }

  private void restore(List<CatalogItem> items) {
    declared = reread(items);
    items.forEach(edits::restore);
  }

  private void adopt(CatalogChange.Adopt adopt) throws RefusedException {
    Preconditions.expect(view.current(), adopt.expected());
    List<CatalogItem> items = Adoption.items(adopt, meanings);
    declared = reread(items);
    items.forEach(edits::replace);
    if (adopt.items().isEmpty()) {
      notes.endInheritance();
    }
  }

  private void approve(long id) throws RefusedException {
    Proposal proposal = approvals.find(id).orElseThrow();
    ProposedEdits proposed = ProposedEdits.decode(proposal.content());
    Preconditions.current(id, proposed.outdated(base));
    if (proposed.upgrades() && level == Level.BELOW) {
      Preconditions.sameVersion(proposal, view.current());
      level = Level.RAISED;
    }
    // A request to delete a single item has the same condition.
    if (proposed.items().isEmpty() && proposed.edits().size() == 1) {
      Preconditions.unused(proposed.edits().getFirst().key(), baseModel);
    }
    declared = reread(proposed.items());
    requireReadable();
    edits.apply(proposed, proposal.kind() == Proposal.Kind.ROLLBACK || proposed.upgrades());
  }

  private DeclaredItems reread(List<CatalogItem> items) {
    return DeclaredItems.reread(items, meanings.inherited(), language);
  }

  /** Adds the files and diagnostics of the declared items. Throws if there are errors. */
  private void requireReadable() throws RefusedException {
    files.putAll(declared.files());
    diagnostics.addAll(declared.diagnostics());
    RefusedException.ifErrors(diagnostics);
  }

  private ChangeCheck check() {
    return new ChangeCheck(baseModel, declared, edits, files, language, types);
  }
}
