package io.distric.verticle.messages;

import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogDraft;
import io.distric.catalog.CatalogDrafts;
import io.distric.catalog.CatalogReference;
import io.distric.catalog.ProposalDifference;
import io.distric.client.json.Json;
import io.distric.client.model.StoredPage;
import io.distric.config.HeapBudget;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.authoring.Replay;
import io.distric.verticle.authoring.ReplayReport;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.refusal.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates stored messages with the active catalog and with changed rules, without any effect.
 * Thread-safe. A replay blocks, and a node runs only one at a time.
 */
final class Replays {

  private static final long BYTES_MAX = 64L << 20;

  private static final int EXAMPLES = 20;

  private final CatalogReference catalogs;
  private final CatalogDrafts drafts;
  private final StoredMessages messages;
  private final FactsReads facts;
  private final Semaphore room = new Semaphore(1);

  Replays(
      CatalogReference catalogs, CatalogDrafts drafts, StoredMessages messages, FactsReads facts) {
    this.catalogs = catalogs;
    this.drafts = drafts;
    this.messages = messages;
    this.facts = facts;
  }

  /**
   * Replays the messages since a time. Throws a {@link RefusedException} if it cannot.
   *
   * @param rules are added to the active catalog, and replace items with the same id
   */
  ReplayReport run(SourceText rules, Instant since) {
    return run(active -> drafts.over(active, rules), since, List.of());
  }

  /** Does the same with the catalog that a proposal would make. */
  ReplayReport run(ProposalDifference proposal, Instant since) {
    List<String> notes = new ArrayList<>();
    if (!proposal.descriptors().isEmpty()) {
      notes.add(
          "the changes of these descriptor sets are not replayed: "
              + String.join(", ", proposal.descriptors().keySet()));
    }
    if (!proposal.outdated().isEmpty()) {
      notes.add(
          "the proposal cannot be approved, because %s has changed since it was made"
              .formatted(proposal.outdated().getFirst()));
    }
    return run(active -> drafts.over(active, proposal), since, notes);
  }

  private ReplayReport run(
      Function<ActiveCatalog, CatalogDraft> change, Instant since, List<String> notes) {
    if (!catalogs.isLoaded()) {
      throw new RefusedException(
          ProblemCode.CATALOG_UNAVAILABLE.retry(
              "this node is still loading the catalog; try again", 1));
    }
    if (!room.tryAcquire()) {
      throw new RefusedException(
          ProblemCode.OVERLOADED.retry("this node already runs a replay; try again", 1));
    }
    try {
      ActiveCatalog active = catalogs.get();
      return switch (change.apply(active)) {
        case CatalogDraft.Compiled draft -> compare(active, draft.catalog(), period(since), notes);
        case CatalogDraft.Invalid invalid -> throw new RefusedException(invalid.problem());
      };
    } finally {
      room.release();
    }
  }

  private ReplayReport compare(
      ActiveCatalog active, ActiveCatalog draft, StoredPeriod period, List<String> firstNotes) {
    Replay replay =
        new Replay(
            new Replay.Rules(active.model(), active.matcher()),
            new Replay.Rules(draft.model(), draft.matcher()),
            facts.rows(),
            EXAMPLES,
            bytesMax());
    period.lines().forEach(line -> replay.add(StoredPeriod.input(line, active.version())));
    List<String> notes = new ArrayList<>(firstNotes);
    notes.addAll(period.notes());
    if (!draft.matcher().windows().liveTables().isEmpty()) {
      notes.add("live tables have their current rows, not those of then");
    }
    return replay.report(notes);
  }

  /** Returns the limit for the messages of a replay, and for the windows of each catalog. */
  private long bytesMax() {
    return Math.min(BYTES_MAX, messages.scope().memory(HeapBudget.replayBytes()));
  }

  private static String size(long bytes) {
    return bytes >= 1 << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
  }

  private StoredPeriod period(Instant since) {
    return StoredPeriod.read(cursor -> page(since, cursor), bytesMax(), _ -> {})
        .orElseThrow(
            () ->
                RefusedException.badParameter(
                    ("the messages since %s have more than %s, the limit of a replay on this"
                            + " node%s; choose a shorter period, or use 'distric replay'")
                        .formatted(since, size(bytesMax()), messages.scope().memoryHint()),
                    "since"));
  }

  private StoredPage page(Instant since, @Nullable String cursor) {
    try {
      return new StoredPage(
          Json.parseObject(messages.page(since.toEpochMilli(), cursor).toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
