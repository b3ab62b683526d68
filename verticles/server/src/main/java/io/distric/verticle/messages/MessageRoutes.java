package io.distric.verticle.messages;

import io.distric.api.Event;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.MessageExplainer;
import io.distric.catalog.MessageExplainer.Explained;
import io.distric.codec.JsonText;
import io.distric.config.NodeConfig;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.explain.ExplanationJson;
import io.distric.dsl.explain.RuleDetails;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.value.Json;
import io.distric.dsl.window.Facts;
import io.distric.facts.KeptMessage;
import io.distric.protocol.Refusals;
import io.distric.storage.HistoryStore;
import io.distric.storage.MessageQuery;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * HTTP route that explains why rules match a stored message or not. Each event loop adds it to its
 * router.
 */
final class MessageRoutes implements Routes {

  private static final int NEAR_MISSES_MAX = 20;

  /** After this time, the values of a message are stored if it has any. */
  private static final long KEPT_WITHIN_MILLIS = 2000;

  private final PartitionGateway gateway;
  private final HistoryStore history;
  private final Function<String, Optional<Event.MessageAccepted>> unmatched;
  private final FactsReads facts;
  private final StoredMessages stored;
  private final MessageExplainer explainer;
  private final NodeConfig config;
  private final BlockingReads reads;

  /**
   * Creates the routes.
   *
   * @param gateway confirms that a message is missing
   * @param history stored messages
   * @param unmatched finds one of the last messages without an effect
   * @param facts has the messages that used a window or got a reply
   * @param explainer explains messages with the rules of the catalog
   * @param config configuration of the node
   */
  MessageRoutes(
      PartitionGateway gateway,
      HistoryStore history,
      Function<String, Optional<Event.MessageAccepted>> unmatched,
      FactsReads facts,
      StoredMessages stored,
      MessageExplainer explainer,
      NodeConfig config) {
    this.gateway = gateway;
    this.history = history;
    this.unmatched = unmatched;
    this.facts = facts;
    this.stored = stored;
    this.explainer = explainer;
    this.config = config;
    this.reads = new BlockingReads(config.http().readsInflightMax());
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("explainMessage", this::explain);
    handlers.onFastPath("sendMessages");
    handlers.onFastPath("runWorkflow");
    handlers.onFastPath("runWorkflows");
  }

  private void explain(Call call) {
    String id = call.pathParam("id");
    Optional<String> rule = Optional.ofNullable(call.request().getParam("rule"));
    boolean all = Parameters.flag(call.request(), "all");
    String client = call.request().getParam("client");
    String at = call.request().getParam("at");
    // A time says which message is meant, so that of the client that asks is not preferred.
    MessageQuery wanted =
        at == null
            ? new MessageQuery(id, client)
            : new MessageQuery(id, client, StoredMessageRoute.millis(at, "at"));
    MessageQuery preferred =
        at == null && client == null ? new MessageQuery(id, call.client().name()) : wanted;
    reads.json(call, () -> explain(find(preferred, wanted), rule, all));
  }

  private Event.MessageAccepted find(MessageQuery preferred, MessageQuery wanted)
      throws IOException {
    Optional<Event.MessageAccepted> found = newest(preferred);
    if (found.isPresent()) {
      return found.get();
    }
    // Also if another client has used the id, because this node may lack the preferred message.
    Optional<Problem> unconfirmed = gateway.catchUp().join();
    found = newest(preferred);
    if (found.isEmpty() && unconfirmed.isEmpty()) {
      found =
          facts
              .await(preferred.id(), preferred.client(), time -> time <= preferred.until())
              .map(MessageRoutes::asEvent);
    }
    if (found.isEmpty() && !wanted.equals(preferred)) {
      found = newest(wanted);
    }
    if (found.isEmpty()) {
      throw new RefusedException(
          unconfirmed.isPresent() ? unconfirmed.get() : notKept(wanted.id()));
    }
    return found.get();
  }

  private Optional<Event.MessageAccepted> newest(MessageQuery query) throws IOException {
    Optional<Event.MessageAccepted> accepted =
        Stream.concat(history.message(query).stream(), unmatched.apply(query.id()).stream())
            .filter(query::selects)
            .max(Comparator.comparingLong(Event.MessageAccepted::time));
    // A later copy in the log facts can be a duplicate, so only a time selects it.
    if (accepted.isPresent() && query.until() == Long.MAX_VALUE) {
      return accepted;
    }
    long earliest = accepted.map(it -> body(it).receivedAt()).orElse(Long.MIN_VALUE);
    return facts
        .find(query.id(), query.client(), time -> time <= query.until())
        .filter(it -> it.receivedAt() > earliest)
        .map(MessageRoutes::asEvent)
        .or(() -> accepted);
  }

  private static Event.KeptMessage body(Event.MessageAccepted accepted) {
    return Objects.requireNonNull(accepted.message(), "history keeps messages");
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
    long receivedAt = body(accepted).receivedAt();
    return config.scope().clock().millis() - accepted.time() < KEPT_WITHIN_MILLIS
        ? facts.await(accepted.messageId(), accepted.client(), time -> time == receivedAt)
        : facts.find(accepted.messageId(), accepted.client(), time -> time == receivedAt);
  }

  private JsonText explain(Event.MessageAccepted accepted, Optional<String> rule, boolean all)
      throws IOException {
    Event.KeptMessage kept = body(accepted);
    try {
      Optional<KeptMessage> decision = decision(accepted);
      Optional<Facts> used = decision.map(facts::used);
      Reach reach = stored.reach();
      List<String> loss =
          decision.isEmpty() ? reach.losses(kept.receivedAt(), kept.receivedAt()) : List.of();
      Explained explained = explainer.explain(accepted, kept, used, !loss.isEmpty(), rule);
      if (explained.rules().isEmpty() && rule.isPresent()) {
        throw new RefusedException(
            ProblemCode.ITEM_NOT_FOUND.problem(
                "catalog version %d has no rule '%s'"
                    .formatted(explained.catalogVersion(), rule.get())));
      }
      Map<String, RuleDetails> details =
          explained.asThen()
              ? explainer.details(accepted, kept, used.orElse(Facts.NONE), explained.rules())
              : Map.of();
      JsonText out = json(accepted, kept, explained, details, all || rule.isPresent());
      out.name("notes").texts(Stream.concat(explained.notes().stream(), loss.stream()).toList());
      out.name("complete_since").timeOrNothing(reach.completeSince());
      decision.ifPresent(it -> add(out, it));
      return out.endObject();
    } catch (MalformedMessage e) {
      throw new RefusedException(Refusals.of(e));
    }
  }

  private static JsonText json(
      Event.MessageAccepted accepted,
      Event.KeptMessage kept,
      Explained explained,
      Map<String, RuleDetails> details,
      boolean all) {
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
    out.name("values_missing").bool(explained.valuesMissing());
    List<Explanation> near =
        Explainer.closest(explained.rules()).stream().limit(NEAR_MISSES_MAX).toList();
    List<Explanation> shown =
        explained.rules().stream().filter(it -> all || it.matched() || near.contains(it)).toList();
    String explanation = ExplanationJson.text(shown, details);
    out.name("rules_omitted").number(explained.rules().size() - shown.size());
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

  private Problem notKept(String id) throws IOException {
    if (!config.journal().messages()) {
      return ProblemCode.MESSAGE_NOT_KEPT.problem(
          "message '%s' is not stored, because journal.messages is false".formatted(id));
    }
    Reach reach = stored.reach();
    List<String> causes = new ArrayList<>();
    reach.lossSince(0).ifPresent(causes::add);
    if (reach.journalsSince() > 0) {
      causes.add(
          "messages with an effect were deleted before %s; see journal.retention and journal.retentionBytes"
              .formatted(Instant.ofEpochMilli(reach.journalsSince())));
    }
    String other =
        config.ingest().journal().equals("all")
            ? ""
            : ", or it had no effect and no reply (see ingest.journal)";
    String old =
        causes.isEmpty()
            ? "No message has reached a limit of the journal"
            : "Or it is too old: " + String.join("; ", causes);
    String gaps =
        reach.gapsIn(0, Long.MAX_VALUE).map(it -> ". Or it is in a gap: " + it).orElse("");
    return ProblemCode.MESSAGE_NOT_KEPT.problem(
        "message '%s' is not stored: it was not accepted, or was erased, or has expired with its workflow%s. %s"
            .formatted(id, other + gaps, old));
  }
}
