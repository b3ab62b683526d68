package io.distric.verticle.admin;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.EventTypes;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.command.Command.SetValue;
import io.distric.config.WebhookConfig;
import io.distric.dsl.value.Value;
import io.distric.storage.EventJournal;
import io.distric.task.api.TaskPlugin;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.AuditedActions;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.Call;
import io.distric.verticle.http.Handlers;
import io.distric.verticle.http.JsonBody;
import io.distric.verticle.http.Routes;
import io.distric.webhook.Webhook;
import io.distric.webhook.WebhookSecret;
import io.distric.webhook.WebhookStatus;
import io.vertx.core.eventbus.EventBus;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Routes for webhooks. */
public final class WebhookRoutes implements Routes {

  private static final int BODY_BYTES_MAX = 8 << 10;
  private static final Set<String> BODY_KEYS = Set.of("url", "types", "from");
  private static final int ID_BYTES = 4;
  private static final int INFLIGHT_MAX = 8;

  /** The partition that stores values of the whole cluster, such as webhooks. */
  private static final int VALUES_PARTITION = 0;

  private final WebhookConfig config;
  private final Supplier<SortedMap<String, byte[]>> values;
  private final List<EventJournal> journals;
  private final ClusterCursors cursors;
  private final TaskPlugin http;
  private final BlockingReads threads = new BlockingReads(INFLIGHT_MAX);
  private final SecureRandom random = new SecureRandom();
  private final InstantSource clock = InstantSource.system();

  /**
   * Creates the routes of a node.
   *
   * @param values returns the values of the cluster, which include the webhooks
   * @param journals event journal of each partition
   * @param cursors writes cursors for clients
   * @param http the task for HTTP requests, which checks URLs
   */
  public WebhookRoutes(
      WebhookConfig config,
      Supplier<SortedMap<String, byte[]>> values,
      List<EventJournal> journals,
      ClusterCursors cursors,
      TaskPlugin http) {
    this.config = config;
    this.values = values;
    this.journals = List.copyOf(journals);
    this.cursors = cursors;
    this.http = http;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listWebhooks", call -> threads.json(call, this::list));
    handlers.on("createWebhook", this::create);
    handlers.on("deleteWebhook", this::delete);
  }

  private JsonText list() {
    SortedMap<String, byte[]> all = values.get();
    JsonText out = new JsonText(1024).object().name("webhooks").list();
    for (Webhook webhook : Webhook.all(all).values()) {
      write(out, webhook, WebhookStatus.of(webhook, all)).endObject();
    }
    return out.endList().endObject();
  }

  private void create(Call call) {
    String author = call.client().name();
    EventBus bus = call.vertx().eventBus();
    JsonBody.read(
        call, BODY_BYTES_MAX, BODY_KEYS, threads, body -> create(call, bus, author, body));
  }

  private JsonText create(Call call, EventBus bus, String author, JsonBody body) throws Exception {
    if (Webhook.all(values.get()).size() >= config.countMax()) {
      throw new RefusedException(
          ProblemCode.NOT_POSSIBLE.problem(
              "there are already %d webhooks, the maximum (webhook.countMax); delete unused ones"
                  .formatted(config.countMax())));
    }
    byte[] id = new byte[ID_BYTES];
    random.nextBytes(id);
    Webhook webhook =
        new Webhook(
            HexFormat.of().formatHex(id),
            url(body),
            types(body),
            WebhookSecret.create(random),
            from(body),
            clock.millis(),
            author);
    String key = Webhook.key(webhook.id());
    OperatorRequests.submit(bus, VALUES_PARTITION, new SetValue(key, webhook.toBytes(), null));
    describe(call, "create", webhook);
    OperatorRequests.awaitApplied(() -> values.get().containsKey(key));
    JsonText out = new JsonText(512);
    write(out, webhook, WebhookStatus.of(webhook, values.get()));
    return out.name("secret").text(webhook.secret().text()).endObject();
  }

  private String url(JsonBody body) {
    String url = body.text("url").strip();
    if (url.matches("https?://[^/?#]*@.*")) {
      throw RefusedException.badParameter(
          "'url' must not contain a user name or password; the receiver can check the header"
              + " webhook-signature instead",
          "url");
    }
    List<String> faults = http.validate(Map.of("url", url));
    if (!faults.isEmpty()) {
      throw RefusedException.badParameter(faults.getFirst(), "url");
    }
    return url;
  }

  private static EventTypes types(JsonBody body) {
    if (!(body.fields().fields().get("types") instanceof Value.Items(var words))
        || words.isEmpty()) {
      throw RefusedException.badParameter(
          "the body needs \"types\", a list such as [\"task.failed\", \"node.*\"]", "types");
    }
    String text =
        words.stream()
            .map(word -> word instanceof Value.Text(String type) ? type : "")
            .collect(Collectors.joining(","));
    try {
      return EventTypes.parse(text);
    } catch (IllegalArgumentException unknown) {
      throw RefusedException.badParameter(String.valueOf(unknown.getMessage()), "types");
    }
  }

  /** Returns the cursor of the first event. */
  private String from(JsonBody body) {
    String from = body.fields().fields().containsKey("from") ? body.text("from") : "now";
    Optional<Cursor> cursor = Cursor.parse(from);
    if (cursor.isEmpty() && !from.equals("now") && !from.equals("start")) {
      throw RefusedException.badParameter(
          "'from' must be now, start or the cursor of an event", "from");
    }
    if (cursor.filter(cursors::isForeign).isPresent()) {
      throw RefusedException.badParameter(
          "'from' is a cursor of another cluster, for example of the one whose backup was restored"
              + " here; use now or start",
          "from");
    }
    Position[] first =
        IntStream.range(0, journals.size())
            .mapToObj(
                p -> {
                  EventJournal journal = journals.get(p);
                  long index =
                      from.equals("start")
                          ? Math.max(1, journal.firstIndex())
                          : journal.lastIndex() + 1;
                  // The cursor of an event contains only the partition of the event.
                  return cursor
                      .flatMap(known -> known.position(p))
                      .orElse(new Position(p, index, 0));
                })
            .toArray(Position[]::new);
    return Cursor.of(first).text();
  }

  private void delete(Call call) {
    String id = call.pathParam("id");
    EventBus bus = call.vertx().eventBus();
    threads.json(
        call,
        () -> {
          SortedMap<String, byte[]> before = values.get();
          Webhook webhook = Webhook.all(before).get(id);
          if (webhook == null) {
            throw new RefusedException(
                ProblemCode.WEBHOOK_NOT_FOUND.problem("there is no webhook with the id " + id));
          }
          JsonText out = new JsonText(512);
          write(out, webhook, WebhookStatus.of(webhook, before)).endObject();
          String key = Webhook.key(id);
          OperatorRequests.submit(bus, VALUES_PARTITION, new SetValue(key, null, null));
          describe(call, "delete", webhook);
          OperatorRequests.awaitApplied(() -> !values.get().containsKey(key));
          return out;
        });
  }

  private static void describe(Call call, String action, Webhook webhook) {
    String record =
        "done: %s webhook %s to %s for %s"
            .formatted(action, webhook.id(), webhook.shownUrl(), webhook.types());
    AuditedActions.describe(call, List.of(record));
  }

  /** Writes a webhook without the end of its object. */
  private JsonText write(JsonText out, Webhook webhook, WebhookStatus status) {
    out.object().name("webhook_id").text(webhook.id());
    out.name("url").text(webhook.shownUrl());
    out.name("types").texts(webhook.types().words());
    out.name("created_at").time(webhook.createdAt());
    out.name("created_by").text(webhook.createdBy());
    out.name("status").text(status.word());
    out.name("delivered_at").timeOrNothing(status.deliveredAt());
    out.name("failures").number(status.failures());
    out.name("failing_since").timeOrNothing(status.failingSince());
    out.name("error").text(status.error().isEmpty() ? null : status.error());
    return out.name("cursor").text(cursors.stored(status.cursor()));
  }
}
