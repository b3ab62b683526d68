package io.distric.verticle.ingest.http;

import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.MessageContext;
import io.distric.config.IngestConfig;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.explain.ExplanationJson;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.dsl.window.Facts;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.refusal.RefusedException;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Explains why rules match a message. Runs on separate threads, because explaining all rules takes
 * long. If too many clients ask, the response contains an error instead of the explanation.
 */
public final class Explanations {

  private static final Logger LOG = LoggerFactory.getLogger(Explanations.class);
  private static final int INFLIGHT_MAX = 16;
  private static final int NEAR_MISSES_MAX = 20;

  private final CatalogReference catalogs;
  private final FactsReads facts;
  private final IngestConfig config;
  private final Dialects dialects;
  private final Context context;
  private final InstantSource clock;
  private final Semaphore room = new Semaphore(INFLIGHT_MAX);

  /** Held while the explainer is used, because it is not thread-safe. */
  private final ReentrantLock lock = new ReentrantLock();

  /** The explainer that was used last. */
  private @Nullable CachedExplainer cached;

  private record CachedExplainer(ActiveCatalog catalog, Explainer explainer) {}

  private interface Work {
    byte[] run() throws MalformedMessage;
  }

  public Explanations(
      CatalogReference catalogs, FactsReads facts, NodeConfig config, Context context) {
    this.catalogs = catalogs;
    this.facts = facts;
    this.clock = config.scope().clock();
    this.config = config.ingest();
    this.dialects = new Dialects(config.catalog().mvel());
    this.context = context;
  }

  /** Returns an answer with the receipt of a message and its explanation. */
  PendingTable.Answer answer(
      HttpServerRequest request,
      String client,
      MessageHeaders headers,
      byte[] message,
      ReceiptResponses responses) {
    long now = clock.millis();
    return (item, reply) -> {
      switch (reply) {
        case Problem problem -> HttpResponses.problem(request, problem);
        case Receipt receipt ->
            explain(
                () -> explain(headers.message(message), client, receipt.messageId(), now),
                explained -> responses.explained(request, receipt, explained));
      }
    };
  }

  /**
   * Computes an explanation on another thread.
   *
   * @param then gets a JSON object, on the context
   */
  private void explain(Work work, Consumer<byte[]> then) {
    if (!room.tryAcquire()) {
      then.accept(fault("too many requests for explanations; try again"));
      return;
    }
    Thread.startVirtualThread(
        () -> {
          byte[] explained;
          try {
            explained = work.run();
          } catch (MalformedMessage e) {
            explained = fault("the message is invalid");
          } catch (ValueTooLargeException e) {
            explained = fault("the rules compute values that are too large");
          } catch (RefusedException e) {
            explained = fault("this node lacks the values of the windows; try again");
          } catch (RuntimeException bug) {
            LOG.error("A message cannot be explained because of a bug", bug);
            explained = fault("internal error; the log of the node has the cause");
          } finally {
            room.release();
          }
          byte[] answer = explained;
          context.runOnContext(done -> then.accept(answer));
        });
  }

  /** Explains a message with the current catalog, and the values that its windows returned. */
  private byte[] explain(InboundMessage message, String client, String id, long receivedAt)
      throws MalformedMessage {
    facts.awaitAnswered();
    long now = facts.firstTime(client, id, receivedAt);
    ActiveCatalog catalog = catalogs.get();
    InboundMessage read = catalog.decoder(config).read(message);
    MessageContext context = read.context();
    byte[] json =
        context == null
            ? Arrays.copyOf(read.bytes(), read.length())
            : context.addTo(read.bytes(), 0, read.length());
    Facts seen = Facts.NONE;
    if (!catalog.matcher().windows().isEmpty()
        || !catalog.matcher().windows().liveTables().isEmpty()) {
      MessageView view = catalog.matcher().newView();
      view.readData(json, 0, json.length, now, read.type());
      seen = facts.received(catalog.matcher(), view, client, id, now);
    }
    lock.lock();
    try {
      List<Explanation> all = explainer(catalog).all(json, now, read.type(), seen);
      String text = ExplanationJson.brief(all, NEAR_MISSES_MAX);
      return text.getBytes(StandardCharsets.UTF_8);
    } finally {
      lock.unlock();
    }
  }

  @SuppressWarnings("ReferenceEquality") // comparing the content would take longer
  private Explainer explainer(ActiveCatalog catalog) {
    CachedExplainer known = cached;
    if (known == null || known.catalog() != catalog) {
      known =
          new CachedExplainer(catalog, new Explainer(catalog.model(), catalog.matcher(), dialects));
      cached = known;
    }
    return known.explainer();
  }

  private static byte[] fault(String sentence) {
    return ("{\"error\":\"" + sentence + "\"}").getBytes(StandardCharsets.UTF_8);
  }
}
