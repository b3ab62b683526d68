package io.distric.verticle.stream;

import io.distric.access.Client;
import io.distric.access.Tickets;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.http.Warnings;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Handles {@code POST /api/v1/tickets}. Browsers open streams with a ticket in the URL, because
 * they cannot send a key, see {@link Tickets}.
 */
final class TicketRoute implements Routes {

  private static final int BODY_BYTES_MAX = 4 << 10;
  private static final Set<String> BODY_KEYS = Set.of("path", "filter");
  private static final int INFLIGHT_MAX = 64;

  private final Tickets tickets;
  private final Function<HttpServerRequest, Optional<String>> keys;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);
  private final InstantSource clock = InstantSource.system();

  /**
   * Creates the route.
   *
   * @param keys returns the valid key of a request; empty if its client has a certificate instead
   */
  TicketRoute(Tickets tickets, Function<HttpServerRequest, Optional<String>> keys) {
    this.tickets = tickets;
    this.keys = keys;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("createTicket", this::create);
  }

  private void create(Call call) {
    Client client = call.client();
    Warnings warnings = call.warnings();
    Optional<String> key = keys.apply(call.request());
    JsonBody.read(
        call, BODY_BYTES_MAX, BODY_KEYS, threads, body -> create(client, key, body, warnings));
  }

  private JsonText create(Client client, Optional<String> key, JsonBody body, Warnings warnings) {
    Tickets.Stream stream =
        Tickets.Stream.find(body.text("path"))
            .filter(found -> found != Tickets.Stream.BACKUP)
            .orElseThrow(
                () ->
                    RefusedException.badParameter(
                        "'path' must be /api/v1/stream or /api/v1/messages", "path"));
    RefusedException.ifPresent(client.refusal(stream.roles()));
    Map<String, String> events = events(body);
    if (!events.isEmpty() && stream != Tickets.Stream.EVENTS) {
      throw RefusedException.badParameter(
          "only tickets for /api/v1/stream can have a filter", "filter");
    }
    boolean ambiguous = events.containsKey("message_id") && !events.containsKey(Tickets.CLIENT);
    if (ambiguous && tickets.sends(client)) {
      events.put(Tickets.CLIENT, client.name());
    }
    long expiresAt = clock.millis() + Tickets.LIFETIME.toMillis();
    String ticket =
        key.flatMap(known -> tickets.create(known, client.namespace(), stream, events, expiresAt))
            .orElseThrow(
                () ->
                    new RefusedException(
                        ProblemCode.UNAUTHORIZED.problem(
                            "only clients with an API key can get tickets; send the key with the"
                                + " request")));
    JsonText out = new JsonText(512).object().name("ticket").text(ticket);
    out.name("path").text(stream.path()).name("expires_at").time(expiresAt);
    if (ambiguous && !events.containsKey(Tickets.CLIENT)) {
      warnings.add(
          "the ticket shows the messages of all clients that use this message_id; add 'client' to"
              + " the filter");
    }
    return out.endObject();
  }

  /** Returns the filter for the events that the ticket shows; empty: all. */
  private Map<String, String> events(JsonBody body) {
    Value filter = body.fields().fields().get("filter");
    Map<String, String> events = new HashMap<>();
    if (filter != null) {
      Object json = filter instanceof Value.Fields ? new JsonObject(Json.text(filter)) : "";
      // Throws if the filter is invalid.
      var _ = StreamRequest.filter(json);
      ((JsonObject) json).forEach(entry -> events.put(entry.getKey(), entry.getValue().toString()));
    }
    return events;
  }
}
