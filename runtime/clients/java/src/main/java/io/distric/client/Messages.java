package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.model.DecisionPage;
import io.distric.client.model.ExplainedMessage;
import io.distric.client.model.Problem;
import io.distric.client.model.Receipt;
import io.distric.client.model.StoredPage;
import io.distric.client.model.WindowValues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends messages, and explains why rules matched them. */
public final class Messages {

  /** The path that takes messages, for tools with an HTTP client of their own. */
  public static final String PATH = Request.API + "/messages";

  private final Transport transport;

  Messages(Transport transport) {
    this.transport = transport;
  }

  /**
   * Sends one message, and returns when it is stored. All attempts have the same id.
   *
   * @throws IncompleteException if an awaited workflow has not completed, or the awaited signal was
   *     not used
   */
  public Receipt send(Message message) {
    if (message.batchSize() > 0) {
      throw new InvalidRequestException("the message is a batch; use sendAll", null);
    }
    Request request = message.request(transport.idOrNew(message.givenId()));
    return IncompleteException.check(
        transport.call(request, Receipt::new), message.awaitsResults());
  }

  /**
   * Sends a batch, or an encoded body with any number of messages. All attempts have the same ids.
   *
   * <p>If the node refuses a part of a {@link Message#batch} for a temporary reason, these messages
   * are sent again one by one. They are then stored after the others.
   *
   * @throws IncompleteException if a message stays refused, or as in {@link #send}
   */
  public Receipts sendAll(Message batch) {
    String id = transport.idOrNew(batch.givenId());
    Receipts first = transport.read(batch.request(id), Receipts::parse);
    boolean repeatable =
        !transport.retryFor().isZero() && first.items().size() == batch.batchSize();
    Receipts last = id != null && repeatable ? repeatRefused(batch, id, first) : first;
    return IncompleteException.check(last, batch.awaitsResults());
  }

  private Receipts repeatRefused(Message batch, String id, Receipts first) {
    List<Receipt> items = new ArrayList<>(first.items());
    List<Problem> temporary =
        items.stream().flatMap(item -> temporaryError(item).stream()).toList();
    Duration pause =
        temporary.stream()
            .flatMap(problem -> problem.retryAfter().stream())
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    if (temporary.isEmpty() || pause.compareTo(transport.retryFor()) > 0) {
      return first;
    }
    Attempts.pause(pause);
    boolean available = true;
    for (int i = 0; i < items.size() && available; i++) {
      Optional<Problem> earlier = temporaryError(items.get(i));
      if (earlier.isPresent()) {
        try {
          items.set(i, transport.call(batch.item(i).request(id + "#" + i), Receipt::new));
        } catch (ProblemException | UnreachableException e) {
          items.set(i, refused(i, earlier.get(), e));
          available = !Attempts.isTemporary(e);
        }
      }
    }
    return new Receipts(items, Json.write(items.stream().map(Receipt::json).toList()));
  }

  private static Optional<Problem> temporaryError(Receipt item) {
    return item.error().filter(problem -> problem.status() == 429 || problem.status() == 503);
  }

  /** Returns the last answer of a node. Its outcome is unknown if that of any attempt is. */
  private static Receipt refused(int index, Problem earlier, DistricException failure) {
    Problem last = failure instanceof ProblemException answer ? answer.problem() : earlier;
    Map<String, @Nullable Object> error = new LinkedHashMap<>(last.json());
    if (earlier.isOutcomeUnknown() || failure.isOutcomeUnknown()) {
      error.put("outcome", "unknown");
    }
    String item = Json.write(Map.of("index", index, "status", "refused", "error", error));
    return new Receipt(Json.parseObject(item));
  }

  /**
   * Explains why rules matched a message that the node has kept.
   *
   * @param all whether to explain all rules, and not only those that matched or nearly matched
   */
  public ExplainedMessage explain(String messageId, boolean all) {
    return transport.call(explanation(messageId).query("all", all), ExplainedMessage::new);
  }

  /** Explains why one rule matched a message that the node has kept, or did not. */
  public ExplainedMessage explain(String messageId, String rule) {
    return transport.call(explanation(messageId).query("rule", rule), ExplainedMessage::new);
  }

  /**
   * Returns the current values of one key of a time window. Counts nothing.
   *
   * @param key the value of each field of the key
   */
  public WindowValues window(String name, List<String> key) {
    return transport.call(
        Request.get("/windows/{}", name).queryEach("key", key), WindowValues::new);
  }

  /**
   * Returns a page of the stored messages. A message can be in a journal and in the log {@code
   * facts}, and is then listed for both.
   *
   * @param since earliest time of receipt; the same for all pages
   * @param cursor {@link StoredPage#next} of the previous page; null for the first
   */
  public StoredPage stored(Instant since, @Nullable String cursor) {
    return transport.call(
        Request.get("/stored-messages").query("since", since.toString()).query("cursor", cursor),
        StoredPage::new);
  }

  /**
   * Like {@link #stored}, but merges all stores, with the oldest messages first.
   *
   * @param withValues whether the messages have the values of their windows, for replays
   */
  public StoredPage merged(Instant since, boolean withValues, @Nullable String cursor) {
    Request request = Request.get("/stored-messages").query("since", since).query("merged", true);
    return transport.call(
        request.query("window_values", withValues).query("cursor", cursor), StoredPage::new);
  }

  /**
   * Returns a page of past decisions, the newest first.
   *
   * @param limit from 1 to 1000
   * @param cursor {@link DecisionPage#next} of the previous page; null for the first
   */
  public DecisionPage decisions(DecisionQuery query, int limit, @Nullable String cursor) {
    Request request = Request.get("/decisions").query(query.parameters());
    return transport.call(request.query("limit", limit).query("cursor", cursor), DecisionPage::new);
  }

  private static Request explanation(String messageId) {
    return Request.state("/messages/{}/explain", messageId);
  }
}
