package io.distric.verticle.admin;

import io.distric.api.Event;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.MessageExplainer;
import io.distric.catalog.MessageExplainer.Explained;
import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.codec.JsonText;
import io.distric.config.NodeConfig;
import io.distric.dsl.explain.ExplanationJson;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.value.Json;
import io.distric.dsl.window.Facts;
import io.distric.facts.KeptMessage;
import io.distric.protocol.Refusals;
import io.distric.storage.HistoryStore;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.Call;
import io.distric.verticle.http.Handlers;
import io.distric.verticle.http.Routes;
import io.distric.verticle.service.FactsReads;
import io.distric.verticle.service.PartitionGateway;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * HTTP route that explains why rules match a stored message or not. Each event loop adds it to its
 * router.
 */
public final class MessageRoutes implements Routes {

  private static final int NEAR_MISSES_MAX = 20;

  /** After this time, the values of a message are stored if it has any. */
  private static final long KEPT_WITHIN_MILLIS = 2000;

  private final PartitionGateway gateway;
  private final HistoryStore history;
  private final UnmatchedMessages unmatched;
  private final FactsReads facts;
  private final MessageExplainer explainer;
  private final NodeConfig config;
  private final BlockingReads reads;

  /**
   * Creates the routes.
   *
   * @param gateway confirms that a message is missing
   * @param history stored messages
   * @param unmatched last messages without an effect
   * @param facts has the messages that used a window or got a reply
   * @param explainer explains messages with the rules of the catalog
   * @param config configuration of the node
   */
  public MessageRoutes(
      PartitionGateway gateway,
      HistoryStore history,
      UnmatchedMessages unmatched,
      FactsReads facts,
      MessageExplainer explainer,
      NodeConfig config) {
    this.gateway = gateway;
    this.history = history;
    this.unmatched = unmatched;
    this.facts = facts;
    this.explainer = explainer;
    this.config = config;
    this.reads = new BlockingReads(config.http().readsInflightMax());
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("explainMessage", this::explain);
    handlers.onFastPath("sendMessages");
    handlers.onFastPath("runWorkflow");
  }

  private void explain(Call call) {
    String id = call.pathParam("id");
    Optional<String> rule = Optional.ofNullable(call.request().getParam("rule"));
    boolean all = CatalogRequest.flag(call.request(), "all");
    String client = call.request().getParam("client");
    String own = call.client().name();
    reads.json(call, () -> explain(find(id, client, own), rule, all));
  }

  /** Without a client, prefers the message of the client that asks to those of others. */
  private Event.MessageAccepted find(String id, @Nullable String client, String own)
      throws IOException {
    String preferred = client == null ? own : client;
    Optional<Event.MessageAccepted> found = newest(id, preferred);
    if (found.isPresent()) {
      return found.get();
    }
    // Also if another client has used the id, because this node may lack the preferred message.
    Optional<Problem> unconfirmed = gateway.catchUp().join();
    found = newest(id, preferred);
    if (found.isEmpty() && unconfirmed.isEmpty()) {
      found = facts.await(id, preferred).map(MessageRoutes::asEvent);
    }
    if (found.isEmpty() && client == null) {
      found = newest(id, null);
    }
    return found.orElseThrow(() -> new RefusedException(unconfirmed.orElseGet(() -> notKept(id))));
  }

  private Optional<Event.MessageAccepted> newest(String id, @Nullable String client)
      throws IOException {
    return Stream.concat(history.message(id, client).stream(), unmatched.find(id).stream())
        .filter(message -> client == null || client.equals(message.client()))
        .max(Comparator.comparingLong(Event.MessageAccepted::time))
        .or(() -> facts.find(id, client).map(MessageRoutes::asEvent));
  }

  private static Event.MessageAccepted asEvent(KeptMessage message) {
    return new Event.MessageAccepted(
        message.receivedAt(),
        message.id(),
        message.client(),
        message.catalogVersion(),
        message.matched(),
        List.of(),
        new Event.KeptMessage(
            message.type(),
            message.receivedAt(),
            message.payload(),
            message.changes(),
            message.roles()));
  }

  /** Returns the values of windows and the reply of a message. */
  private Optional<KeptMessage> decision(Event.MessageAccepted accepted) {
    return InstantSource.system().millis() - accepted.time() < KEPT_WITHIN_MILLIS
        ? facts.await(accepted.messageId(), accepted.client())
        : facts.find(accepted.messageId(), accepted.client());
  }

  private JsonText explain(Event.MessageAccepted accepted, Optional<String> rule, boolean all)
      throws IOException {
    Event.KeptMessage kept = Objects.requireNonNull(accepted.message(), "history keeps messages");
    try {
      Optional<KeptMessage> decision = decision(accepted);
      Optional<Facts> used = decision.map(facts::used);
      Explained explained = explainer.explain(accepted, kept, used, rule);
      if (explained.rules().isEmpty() && rule.isPresent()) {
        throw new RefusedException(
            ProblemCode.ITEM_NOT_FOUND.problem(
                "catalog version %d has no rule '%s'"
                    .formatted(explained.catalogVersion(), rule.get())));
      }
      JsonText out = json(accepted, kept, explained, all || rule.isPresent());
      decision.ifPresent(it -> add(out, it));
      return out.endObject();
    } catch (MalformedMessage e) {
      throw new RefusedException(Refusals.of(e));
    }
  }

  private static JsonText json(
      Event.MessageAccepted accepted, Event.KeptMessage kept, Explained explained, boolean all) {
    JsonText out = new JsonText(4096).object();
    out.name("message_id").text(accepted.messageId());
    out.name("client").text(accepted.client());
    out.name("type").text(kept.type());
    out.name("received_at").time(kept.receivedAt());
    out.name("accepted_at").time(accepted.time());
    out.name("catalog_version").number(accepted.catalogVersion());
    out.name("matched").texts(accepted.matched());
    out.name("instances").ids(accepted.instances());
    out.name("message").raw(kept.changes().undo(kept.payload()));
    out.name("lost").texts(kept.changes().lost());
    out.name("explained_by").object();
    out.name("catalog_version").number(explained.catalogVersion());
    out.name("as_then").bool(explained.asThen()).endObject();
    out.name("agrees").bool(explained.agrees());
    out.name("notes").texts(explained.notes());
    String explanation =
        all
            ? ExplanationJson.text(explained.rules())
            : ExplanationJson.brief(explained.rules(), NEAR_MISSES_MAX);
    out.name("explain").raw(explanation.getBytes(StandardCharsets.UTF_8));
    return out;
  }

  private static void add(JsonText out, KeptMessage decision) {
    out.name("windows").raw(Json.write(decision.windows()));
    byte[] reply = decision.reply();
    if (reply != null) {
      out.name("reply").raw(reply);
    }
  }

  private Problem notKept(String id) {
    if (!config.journal().messages()) {
      return ProblemCode.MESSAGE_NOT_KEPT.problem(
          "message '%s' is not stored, because journal.messages is false".formatted(id));
    }
    String unmatched =
        config.ingest().journal().equals("all")
            ? ""
            : ", or it had no effect (see ingest.journal, ingest.unmatchedBytesMax and"
                + " facts.keptBytesMax)";
    return ProblemCode.MESSAGE_NOT_KEPT.problem(
        ("message '%s' is not stored: it was not accepted, or it was deleted (see journal.retention"
                + " and journal.retentionBytes)%s")
            .formatted(id, unmatched));
  }
}
