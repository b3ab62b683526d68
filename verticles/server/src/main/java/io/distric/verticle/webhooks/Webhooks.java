package io.distric.verticle.webhooks;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.EventTypes;
import io.distric.api.ProblemCode;
import io.distric.command.Command.SetValue;
import io.distric.config.WebhookConfig;
import io.distric.storage.EventJournal;
import io.distric.task.api.TaskPlugin;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.gateway.ClusterTable;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.refusal.RefusedException;
import io.distric.webhook.Obstacle;
import io.distric.webhook.Webhook;
import io.distric.webhook.WebhookSecret;
import io.distric.webhook.WebhookStatus;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Lists, creates and deletes webhooks, and skips their events. Thread-safe. */
final class Webhooks {

  private static final int ID_BYTES = 4;

  private final PartitionGateway gateway;
  private final WebhookConfig config;
  private final Supplier<SortedMap<String, byte[]>> values;
  private final List<EventJournal> journals;
  private final ClusterCursors cursors;
  private final TaskPlugin http;
  private final SecureRandom random = new SecureRandom();
  private final InstantSource clock = InstantSource.system();

  /**
   * A webhook and the state of its deliveries.
   *
   * @param cursor the cursor of the status, as clients get it
   * @param gapEnd the same for the end of its gap; empty unless it is suspended
   */
  record State(Webhook webhook, WebhookStatus status, String cursor, String gapEnd) {}

  /**
   * The request for a new webhook.
   *
   * @param from {@code now}, {@code start} or the cursor of an event
   * @param author name of the client
   */
  record Request(String url, EventTypes types, String from, String author) {}

  /**
   * Creates the service.
   *
   * @param values returns the values of the cluster, which include the webhooks
   * @param journals event journal of each partition
   * @param cursors writes cursors for clients
   * @param http the task for HTTP requests, which checks URLs
   */
  Webhooks(
      PartitionGateway gateway,
      WebhookConfig config,
      Supplier<SortedMap<String, byte[]>> values,
      List<EventJournal> journals,
      ClusterCursors cursors,
      TaskPlugin http) {
    this.gateway = gateway;
    this.config = config;
    this.values = values;
    this.journals = List.copyOf(journals);
    this.cursors = cursors;
    this.http = http;
  }

  /** Returns all webhooks. */
  List<State> all() {
    SortedMap<String, byte[]> all = values.get();
    return Webhook.all(all).values().stream().map(webhook -> state(webhook, all)).toList();
  }

  private State state(Webhook webhook, SortedMap<String, byte[]> all) {
    WebhookStatus status = WebhookStatus.of(webhook, all);
    String gapEnd = status.isSuspended() ? cursors.stored(status.gapEnd()) : "";
    return new State(webhook, status, cursors.stored(status.cursor()), gapEnd);
  }

  /** Creates a webhook with a new id and secret. */
  Changed<State> create(Request request) throws IOException {
    return gateway.confirmed(() -> store(request));
  }

  private Changed<State> store(Request request) {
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
            checked(request.url()),
            request.types(),
            WebhookSecret.create(random),
            firstCursor(request.from()),
            clock.millis(),
            request.author());
    SetValue set = new SetValue(Webhook.key(webhook.id()), webhook.toBytes(), null);
    String position = gateway.submit(ClusterTable.PARTITION, set);
    return new Changed<>(state(webhook, values.get()), position);
  }

  private String checked(String url) {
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

  private String firstCursor(String from) {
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
    // The cursor of an event contains only the partition of the event.
    Position[] first =
        IntStream.range(0, journals.size())
            .mapToObj(p -> cursor.flatMap(known -> known.position(p)).orElse(edge(p, from)))
            .toArray(Position[]::new);
    return Cursor.of(first).text();
  }

  private Position edge(int partition, String from) {
    EventJournal journal = journals.get(partition);
    // Releases that do not know START report a gap there.
    long start = journal.firstIndex() > 1 ? EventJournal.START : 1;
    long index = from.equals("start") ? start : journal.lastIndex() + 1;
    return new Position(partition, index, 0);
  }

  /** Lets a webhook pass the event or gap at which it waits, and returns its state before that. */
  Changed<State> skip(String id) throws IOException {
    return gateway.confirmed(
        () -> {
          State state = find(id);
          Obstacle obstacle = state.status().obstacle();
          if (state.status().gone() || obstacle == null) {
            String reason =
                state.status().gone()
                    ? "its receiver has answered 410; create a new webhook"
                    : "it waits at no event or gap; see 'distric webhook list'";
            throw new RefusedException(
                ProblemCode.NOT_POSSIBLE.problem(
                    "webhook %s cannot skip, because %s".formatted(id, reason)));
          }
          return new Changed<>(state, gateway.submit(ClusterTable.PARTITION, obstacle.skipIn(id)));
        });
  }

  /** Deletes a webhook, and returns its last state. */
  Changed<State> delete(String id) throws IOException {
    return gateway.confirmed(
        () -> {
          State last = find(id);
          SetValue delete = new SetValue(Webhook.key(id), null, null);
          return new Changed<>(last, gateway.submit(ClusterTable.PARTITION, delete));
        });
  }

  private State find(String id) {
    SortedMap<String, byte[]> all = values.get();
    Webhook webhook = Webhook.all(all).get(id);
    if (webhook == null) {
      throw new RefusedException(
          ProblemCode.WEBHOOK_NOT_FOUND.problem("there is no webhook with the id " + id));
    }
    return state(webhook, all);
  }
}
