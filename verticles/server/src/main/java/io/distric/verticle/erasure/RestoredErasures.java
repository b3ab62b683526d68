package io.distric.verticle.erasure;

import io.distric.access.TokenChange;
import io.distric.backup.RestoreStep;
import io.distric.backup.RestoredState;
import io.distric.backup.store.BackupTarget;
import io.distric.backup.store.ErasureList;
import io.distric.backup.store.UnusableObjectException;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.StoredCatalog;
import io.distric.catalog.log.CatalogEntry;
import io.distric.catalog.log.CatalogEntryCodec;
import io.distric.command.Command;
import io.distric.command.Erasure;
import io.distric.dsl.window.WindowShape;
import io.distric.erasure.Eraser;
import io.distric.erasure.ErasureSearch;
import io.distric.erasure.Findings;
import io.distric.erasure.FoundIds;
import io.distric.erasure.SearchedData;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Erased;
import io.distric.erasure.copies.FactsErasure;
import io.distric.erasure.copies.Mentions;
import io.distric.erasure.copies.SubjectSearch;
import io.distric.facts.FactsCodec;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsMachine;
import io.distric.partition.PartitionQueries;
import io.distric.storage.journal.FileHistory;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.Erasures;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Applies the erasures of a target to restored data that lacks them. It ends their open instances
 * without undos. Confined to one thread.
 *
 * @param output gets a line for the operator
 */
public record RestoredErasures(BackupTarget target, Consumer<String> output)
    implements RestoreStep {

  /** At most this many erasures keep their ids, so that the new cluster confirms them. */
  private static final int HIDING_MAX = 20;

  private static final int EXAMPLES_MAX = 20;

  @Override
  public void run(String namespace, Path folder) throws IOException {
    if (!ErasureList.isInUse(target)) {
      return;
    }
    try (RestoredState state = new RestoredState(folder)) {
      PartitionEngine first = state.openFirst();
      Set<String> done = done(first);
      ErasureList list = new ErasureList(target, first.origin());
      List<Erasure> missing = list.read(id -> !done.contains(id));
      if (missing.isEmpty()) {
        return;
      }
      output.accept(
          "Applying %d later %s to the namespace '%s'."
              .formatted(
                  missing.size(),
                  missing.size() == 1 ? "erasure" : "erasures",
                  namespace.isEmpty() ? "default" : namespace));
      applyAll(state, list, missing);
    } catch (UncheckedIOException failed) {
      throw new IOException(failed.getMessage(), failed);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the restore was interrupted");
    }
  }

  /** Returns the erasures whose data a backup lacks. */
  private static Set<String> done(PartitionEngine first) {
    Set<String> unfinished =
        ErasureOrder.all(first.values()).stream()
            .filter(
                it ->
                    it.progress(first.values()).stage().compareTo(ErasureProgress.Stage.PURGING)
                        < 0)
            .map(ErasureOrder::id)
            .collect(Collectors.toSet());
    return first.erasures().list().stream()
        .map(Erasure::id)
        .filter(id -> !unfinished.contains(id))
        .collect(Collectors.toSet());
  }

  private void applyAll(RestoredState state, ErasureList list, List<Erasure> erasures)
      throws IOException, InterruptedException {
    state.openRest();
    ActiveCatalog catalog = StoredCatalog.compile(state.catalog(), state.meaning());
    raiseFacts(state, catalog);
    Map<String, List<String>> names = list.foundNames();
    boolean gaps = state.journals().stream().anyMatch(it -> !it.gaps().isEmpty());
    for (Erasure erasure : erasures) {
      FoundIds earlier = readIds(list, erasure, names.getOrDefault(erasure.id(), List.of()), gaps);
      makeRoom(state);
      try {
        apply(state, catalog, erasure, earlier);
      } catch (IOException failed) {
        throw new IOException(
            "the erasure %s cannot be applied to this backup: %s. Choose a later backup"
                .formatted(erasure.id(), failed.getMessage()),
            failed);
      }
    }
    state.rewriteJournals();
    state.save();
  }

  private static void raiseFacts(RestoredState state, ActiveCatalog catalog) {
    List<Long> windows =
        catalog.matcher().windows().shapes().stream().map(WindowShape::id).toList();
    state
        .facts()
        .flatMap(facts -> facts.commandToRaiseLevel(windows, InstantSource.system().millis()))
        .ifPresent(raise -> state.submit(FactsMachine.LOG, FactsCodec.encode(List.of(raise))));
  }

  /** Joins all versions of the ids. Without them, the selector still finds most of the data. */
  private FoundIds readIds(ErasureList list, Erasure erasure, List<String> names, boolean gaps)
      throws IOException {
    if (names.isEmpty()) {
      warnOfMissingLinks(
          erasure,
          gaps,
          "the target lacks the ids that it has found, as for all erasures below engine level 9");
    }
    FoundIds all = FoundIds.read(erasure, List.of());
    for (String name : names) {
      try {
        all = all.with(FoundIds.read(erasure, List.of(list.readFound(name))));
      } catch (UnusableObjectException unusable) {
        warnOfMissingLinks(erasure, gaps, String.valueOf(unusable.getMessage()));
      }
    }
    return all;
  }

  private void warnOfMissingLinks(Erasure erasure, boolean gaps, String why) {
    String lost = gaps ? ", or whose link to them was in a gap of the history" : "";
    warn(
        erasure,
        ("data that got its label, key or subject after this backup%s, if there is any. Look for it"
                + " before the cluster starts its work, and erase it again. Cause: %s")
            .formatted(lost, why));
  }

  /** The state holds a limited number of ids. They are not needed when no file has their data. */
  private static void makeRoom(RestoredState state) throws IOException {
    Erasures erasures = state.machines().getFirst().engine().erasures();
    if (erasures.hiding().size() < HIDING_MAX && erasures.hidden().size() < Erasures.IDS_MAX / 2) {
      return;
    }
    state.rewriteJournals();
    for (String id : erasures.hiding()) {
      for (int p = 0; p < state.machines().size(); p++) {
        state.submit(p, new Command.ForgetErased(id), 0);
      }
    }
  }

  private void apply(RestoredState state, ActiveCatalog catalog, Erasure erasure, FoundIds earlier)
      throws IOException, InterruptedException {
    // Engine time passes the erasure, so that it does not cover the data of the new cluster.
    long time = erasure.time() + 1;
    SubjectSearch subject = new SubjectSearch(erasure, catalog);
    Eraser eraser =
        new Eraser(
            new SearchedData(
                state.machines(),
                List.copyOf(state.journals()),
                new FileHistory(state.journals(), Integer.MAX_VALUE)),
            erasure,
            new ErasureSearch.Subject(subject::selects, subject::selects, subject::isIn),
            earlier,
            (partition, command) -> state.submit(partition, command, time));
    Findings found = eraser.endOpen();
    CopyReport copies =
        eraseCopies(state, catalog, eraser, ErasureStores.erased(found).with(earlier));
    eraser.erase(found);
    found
        .remainders()
        .forEach(
            (kind, ids) ->
                warn(
                    erasure, kind.description() + " " + ids.stream().limit(EXAMPLES_MAX).toList()));
    found.leftSignals().forEach(note -> warn(erasure, note));
    if (found.delivering()) {
      warn(erasure, "a signal that is on its way to many instances; erase again after the start");
    }
    copies.notErased().forEach(note -> warn(erasure, note));
  }

  private void warn(Erasure erasure, String left) {
    output.accept("not erased by %s: %s".formatted(erasure.id(), left));
  }

  /** Does the same as {@link OtherCopies} in a node. */
  private CopyReport eraseCopies(
      RestoredState state, ActiveCatalog catalog, Eraser eraser, Erased erased) throws IOException {
    Erasure erasure = eraser.erasure();
    CopyReport report = new CopyReport();
    FactsMachine facts = state.facts().orElse(null);
    if (facts != null) {
      for (FactsCommand command : FactsErasure.commands(erasure, erased, catalog, facts, report)) {
        var _ = state.submit(FactsMachine.LOG, FactsCodec.encode(List.of(command)));
      }
    }
    Mentions mentions = new Mentions(erasure, erased);
    PartitionEngine first = state.machines().getFirst().engine();
    PartitionQueries queries = new PartitionQueries(state.machines(), eraser.data().history());
    TextErasure texts = new TextErasure(first, queries, mentions);
    texts.namePauses(report);
    List<Long> records = texts.records(state.catalog().access(), report);
    if (!records.isEmpty()) {
      TokenChange change = new TokenChange.EraseDetails(records);
      CatalogEntry entry = new CatalogEntry.Administer(erasure.time(), "", "", "", change);
      var _ = state.submit(RestoredState.CATALOG, CatalogEntryCodec.encode(entry));
    }
    Consumer<String> stopped =
        id ->
            output.accept(
                "The bulk action %s is stopped, because the erasure %s removes its values."
                    .formatted(id, erasure.id()));
    for (Command change : texts.commandsForRestore(stopped)) {
      state.submit(0, change, 0);
    }
    return report;
  }
}
