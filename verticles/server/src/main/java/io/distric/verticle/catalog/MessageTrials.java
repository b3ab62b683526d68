package io.distric.verticle.catalog;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogDraft;
import io.distric.catalog.CatalogDrafts;
import io.distric.catalog.CatalogReference;
import io.distric.catalog.runs.InvalidStartException;
import io.distric.catalog.runs.MatchedRuns;
import io.distric.command.Command;
import io.distric.config.IngestConfig;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.Violation;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.window.Facts;
import io.distric.protocol.Refusals;
import io.distric.verticle.authoring.AssumedSender;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.refusal.RefusedException;
import java.lang.ref.SoftReference;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates messages without any effect: nothing is stored, started, published or counted.
 * Thread-safe. Trials block, and run one after the other, so that they use at most one core.
 */
final class MessageTrials {

  /** Maximum number of trials that run or wait. */
  private static final int INFLIGHT_MAX = 8;

  private final CatalogReference catalogs;
  private final FactsReads facts;
  private final IngestConfig config;
  private final Dialects dialects;
  private final CatalogDrafts drafts;
  private final InstantSource clock;
  private final Semaphore room = new Semaphore(INFLIGHT_MAX);
  private final ReentrantLock lock = new ReentrantLock(true);

  /** The explainer of the active catalog. Creating one takes time in proportion to the rules. */
  private SoftReference<@Nullable VersionExplainer> last = new SoftReference<>(null);

  private record VersionExplainer(Model model, Explainer explainer) {}

  /**
   * A request for a trial.
   *
   * @param message a JSON object in UTF-8
   * @param type declared type of the message, or null
   * @param now value of {@code now()} in milliseconds since the epoch. Empty: the current time
   * @param rules rules that are not stored; null: use the active catalog as it is
   * @param explain whether to explain the rules
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Request(
      byte[] message,
      @Nullable String type,
      AssumedSender sender,
      OptionalLong now,
      @Nullable Rules rules,
      boolean explain) {}

  /**
   * The rules of a request.
   *
   * @param alone false: they are added to the active catalog, and replace items with the same id
   */
  record Rules(SourceText source, boolean alone) {}

  MessageTrials(
      CatalogReference catalogs, FactsReads facts, NodeConfig config, InstantSource clock) {
    this.catalogs = catalogs;
    this.facts = facts;
    this.config = config.ingest();
    this.dialects = new Dialects(config.catalog().mvel());
    this.drafts = new CatalogDrafts(config.ingest(), dialects);
    this.clock = clock;
  }

  /** Tries a message. Throws a {@link RefusedException} if it or the rules cannot be read. */
  MessageTrial run(Request request) {
    if (request.message().length > config.messageBytesMax()) {
      throw new RefusedException(
          ProblemCode.MESSAGE_TOO_LARGE.problem(
              "the message has %d bytes, but ingest.messageBytesMax allows %d"
                  .formatted(request.message().length, config.messageBytesMax())));
    }
    if (!room.tryAcquire()) {
      throw new RefusedException(
          ProblemCode.OVERLOADED.retry(
              "this node already has %d trials of messages; try again".formatted(INFLIGHT_MAX), 1));
    }
    lock.lock();
    try {
      return evaluate(request, compile(request.rules()));
    } catch (MalformedMessage e) {
      throw new RefusedException(Refusals.of(e));
    } finally {
      lock.unlock();
      room.release();
    }
  }

  private CatalogDraft.Compiled compile(@Nullable Rules rules) {
    if (rules == null) {
      return new CatalogDraft.Compiled(active(), List.of());
    }
    CatalogDraft draft =
        rules.alone() ? drafts.alone(rules.source()) : drafts.over(active(), rules.source());
    return switch (draft) {
      case CatalogDraft.Compiled compiled -> compiled;
      case CatalogDraft.Invalid invalid -> throw new RefusedException(invalid.problem());
    };
  }

  private ActiveCatalog active() {
    if (!catalogs.isLoaded()) {
      throw new RefusedException(
          ProblemCode.CATALOG_UNAVAILABLE.retry(
              "this node is still loading the catalog; try again", 1));
    }
    return catalogs.get();
  }

  private MessageTrial evaluate(Request request, CatalogDraft.Compiled rules)
      throws MalformedMessage {
    ActiveCatalog catalog = rules.catalog();
    RefusedException.ifPresent(
        request
            .sender()
            .fault(catalog.model())
            .map(ProblemCode.BAD_PARAMETER::problem)
            .orElse(null));
    long now = request.now().orElseGet(clock::millis);
    MessageView view = catalog.matcher().newView();
    view.readJson(request.message(), 0, request.message().length, now, request.type());
    view.setSender(request.sender().in(catalog.model()));
    Facts seen = facts.preview(catalog.matcher(), view, now);
    view.setFacts(seen);
    Matches matches = catalog.matcher().newMatches();
    catalog.matcher().match(view, matches);
    List<Violation> violations = List.copyOf(view.violations());
    List<Command.Run> runs = List.of();
    Problem refusal = null;
    Problem tooLarge = Refusals.ofReply(matches.reply());
    if (view.isRefused() || (config.validation().equals("strict") && !violations.isEmpty())) {
      refusal = Refusals.of(violations);
    } else if (tooLarge != null) {
      refusal = tooLarge;
    } else {
      try {
        runs = MatchedRuns.of(matches, catalog, now);
      } catch (InvalidStartException e) {
        refusal = ProblemCode.BAD_START.problem(String.valueOf(e.getMessage()));
      }
    }
    List<Explanation> explanations =
        request.explain() ? explain(request, catalog, now, seen) : List.of();
    return new MessageTrial(
        catalog, now, rules.warnings(), matches, violations, runs, refusal, explanations);
  }

  private List<Explanation> explain(Request request, ActiveCatalog catalog, long now, Facts seen)
      throws MalformedMessage {
    Explainer explainer = explainer(request, catalog);
    explainer.setSender(request.sender().in(catalog.model()));
    return explainer.all(request.message(), now, request.type(), seen);
  }

  @SuppressWarnings("ReferenceEquality") // an upgrade replaces the model, but keeps its version
  private Explainer explainer(Request request, ActiveCatalog catalog) {
    if (request.rules() != null) {
      return new Explainer(catalog.model(), catalog.matcher(), dialects);
    }
    VersionExplainer known = last.get();
    if (known == null || known.model() != catalog.model()) {
      Explainer explainer = new Explainer(catalog.model(), catalog.matcher(), dialects);
      known = new VersionExplainer(catalog.model(), explainer);
      last = new SoftReference<>(known);
    }
    return known.explainer();
  }
}
