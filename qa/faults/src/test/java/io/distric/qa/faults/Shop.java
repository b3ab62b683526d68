package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Sends numbered orders to an installation, about one each second. It repeats an order until a node
 * acknowledges it. An order is charged at once, and shipped after a signal. One thread calls the
 * methods.
 */
final class Shop implements AutoCloseable {

  private static final String RULES =
      """
      message Order match kind == "order" {
        id: string
      }

      rule order {
        on Order
        run order { id: id }
      }

      workflow order {
        input {
          id: string
        }
        key input.id with { once: 30d }
        steps {
          task charge: http.post { url: "BANK/charge", body: input } with { retry: 5 }
          wait packed: signal("packed")
          task ship: http.post { url: "BANK/ship", body: input } with { retry: 5 }
        }
      }
      """;
  private static final long PAUSE_MILLIS = 700;

  /** This many orders stay open from one stage to the next. */
  private static final int OPEN = 3;

  private final Installation nodes;
  private final Bank bank = new Bank();
  private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger turn = new AtomicInteger();

  /** The orders below this number are acknowledged. */
  private final AtomicInteger acknowledged = new AtomicInteger();

  /** The orders from this number on are not sent yet. */
  private volatile int limit = Integer.MAX_VALUE;

  /** The orders from this number on go to the second namespace. */
  private volatile int boundary = Integer.MAX_VALUE;

  private volatile String oldKey = "";
  private volatile String newKey = "";
  private int packed;

  Shop(Installation nodes) throws IOException {
    this.nodes = nodes;
  }

  String rules() {
    return RULES.replace("BANK", bank.url());
  }

  /** Begins to send orders with an access key. */
  void open(String key) {
    oldKey = key;
    var _ = sender.scheduleWithFixedDelay(this::sendNext, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Sends the orders that have not begun with the access key of another namespace. */
  void moveTo(String key) {
    newKey = key;
    boundary = acknowledged.get() + 2;
  }

  private void sendNext() {
    int order = acknowledged.get();
    try {
      if (order < limit && send(order).statusCode() == 202) {
        acknowledged.incrementAndGet();
      }
    } catch (IOException outage) {
      // The next round repeats the order.
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Each attempt has a message id of its own, so that only the business key shows a repetition. */
  private HttpResponse<String> send(int order) throws IOException, InterruptedException {
    JsonObject message =
        JsonObject.of("kind", "order", "id", id(order), "message_id", UUID.randomUUID().toString());
    return post(order, "messages", message);
  }

  private HttpResponse<String> post(int order, String path, JsonObject body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        request(order < boundary ? oldKey : newKey, path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.encode()));
    if (body.containsKey("name")) {
      request.header("Idempotency-Key", "packed-" + id(order));
    }
    return nodes.send(request);
  }

  private HttpRequest.Builder request(String key, String path) throws IOException {
    List<String> urls = nodes.urls();
    if (urls.isEmpty()) {
      throw new IOException("no node runs");
    }
    String url = urls.get(turn.getAndIncrement() % urls.size());
    return HttpRequest.newBuilder(URI.create(url + "/api/v1/" + path))
        .header("Authorization", "Bearer " + key);
  }

  private static String id(int order) {
    return "o-" + order;
  }

  /** Waits until further orders are acknowledged. */
  void awaitOrders() {
    int wanted = acknowledged.get() + OPEN + 1;
    nodes.await("new orders", () -> acknowledged.get() >= wanted);
  }

  /** Sends some orders again: ended ones, open ones of the last stage, and the newest ones. */
  void repeatOrders() {
    int end = acknowledged.get();
    IntStream.concat(
            IntStream.of(0),
            IntStream.range(Math.max(0, packed - 1), end)
                .filter(order -> order <= packed + OPEN || order >= end - OPEN))
        .forEach(order -> nodes.await("a repetition", () -> send(order).statusCode() == 202));
  }

  /**
   * Ends the load, lets all but the newest orders ship, and checks the ledger and the instances.
   */
  void pauseAndCheck() throws IOException, InterruptedException {
    limit = acknowledged.get() + 2;
    nodes.await("the last orders", () -> acknowledged.get() == limit);
    for (; packed < limit - OPEN; packed++) {
      String path = "workflows/order/signals?business_key=" + id(packed);
      JsonObject signal = JsonObject.of("name", "packed");
      nodes.await("a signal: " + path, () -> post(packed, path, signal).statusCode() / 100 == 2);
    }
    Map<String, List<String>> expected = new TreeMap<>();
    for (int order = 0; order < limit; order++) {
      expected.put(id(order), order < packed ? List.of("charge", "ship") : List.of("charge"));
    }
    nodes.await(
        "the bookings of " + limit + " orders", () -> size(bank.ledger()) >= size(expected));
    assertEquals(expected, bank.ledger());
    // Two instances of one order could have the same idempotency keys.
    checkInstances(oldKey, 0, Math.min(boundary, limit));
    if (boundary < limit) {
      checkInstances(newKey, boundary, limit);
    }
  }

  private static int size(Map<String, List<String>> ledger) {
    return ledger.values().stream().mapToInt(List::size).sum();
  }

  private void checkInstances(String key, int from, int to)
      throws IOException, InterruptedException {
    List<String> expected =
        IntStream.range(from, to)
            .mapToObj(order -> id(order) + (order < packed ? " completed" : " running"))
            .sorted()
            .toList();
    try {
      nodes.await("one instance for each order", () -> instances(key).equals(expected));
    } catch (AssertionError late) {
      assertEquals(expected, instances(key), late.getMessage());
    }
  }

  private List<String> instances(String key) throws IOException, InterruptedException {
    List<String> found = new ArrayList<>();
    for (String next = ""; next != null; ) {
      String path = "instances?limit=1000" + (next.isEmpty() ? "" : "&cursor=" + next);
      JsonObject page = new JsonObject(nodes.send(request(key, path)).body());
      page.getJsonArray("instances").stream()
          .map(JsonObject.class::cast)
          .forEach(it -> found.add(it.getString("business_key") + " " + it.getString("status")));
      next = page.getString("next");
    }
    return found.stream().sorted().toList();
  }

  void resume() {
    limit = Integer.MAX_VALUE;
  }

  int orders() {
    return acknowledged.get();
  }

  @Override
  public void close() {
    sender.shutdownNow();
    bank.close();
  }
}
