package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeats each start of a workflow with {@code once} through other nodes, routes and partition
 * keys, while each coordinator is killed in turn. The first two copies are sent at the same time.
 */
@Tag("all")
final class OnceFailoverIT {

  private static final int SIZE = 3;
  private static final int SENDERS = 4;

  /** The orders for each kill. It comes after a third of them. */
  private static final int ORDERS_PER_KILL = 24;

  private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
  private static final Pattern INSTANCE = Pattern.compile("\"instances\":\\[\"([^\"]+)\"");
  private static final Pattern PARTITION = Pattern.compile("\"partition\":(\\d+)");
  private static final String RULES =
      """
      rules:
        - {id: placed, when: id is present, actions: [{workflow: order, params: {id: {ref: id}}}]}
      workflows:
        - id: order
          key: {ref: input.id}
          once: 30d
          tasks:
            - {id: charge, task: http.post, params: {url: "http://127.0.0.1:PORT/", body: {ref: input}}}
      """;

  private enum Route {
    MESSAGE,
    DIRECT,
    BATCH,
    SOCKET
  }

  private record Receipt(String instance, String partition) {}

  /** The partner's book: the idempotency keys of the charges of each order. */
  private final Map<String, Set<String>> book = new ConcurrentHashMap<>();

  private final Map<Integer, Receipt> firsts = new ConcurrentHashMap<>();
  private final AtomicInteger orders = new AtomicInteger();
  private final AtomicInteger skippedElsewhere = new AtomicInteger();

  @TempDir private Path dir;

  @Test
  @Timeout(value = 6, unit = TimeUnit.MINUTES)
  void shouldChargeEachKeyOnce() throws Exception {
    // given
    HttpServer bank =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext("/", this::charge);
    bank.start();
    String rules = RULES.replace("PORT", Integer.toString(bank.getAddress().getPort()));
    try (ClusterProcesses cluster =
            ClusterProcesses.start(dir, rules, new ClusterShape(SIZE, 3, 0, false), List.of());
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
      int leader = cluster.leader();

      // when
      for (int i = 0; i < SIZE; i++) {
        killDuringOrders(cluster, (leader + i) % SIZE, senders);
      }
      List<Future<?>> late = new ArrayList<>();
      firsts.keySet().forEach(order -> late.add(senders.submit(() -> repeat(cluster, order, 4))));
      awaitAll(late);

      // then
      LocalCluster.await("a charge for each order", () -> book.size() == orders.get());
      book.forEach((order, charges) -> assertEquals(1, charges.size(), order));
      assertTrue(skippedElsewhere.get() > orders.get(), skippedElsewhere + " of " + orders);
      System.out.printf(
          "%s orders, %s repetitions in other partitions%n", orders, skippedElsewhere);
    } finally {
      bank.stop(0);
    }
  }

  private void charge(HttpExchange request) throws IOException {
    try (request) {
      JsonObject body = new JsonObject(Buffer.buffer(request.getRequestBody().readAllBytes()));
      book.computeIfAbsent(body.getString("id"), _ -> ConcurrentHashMap.newKeySet())
          .add(request.getRequestHeaders().getFirst("Idempotency-Key"));
      request.sendResponseHeaders(200, -1);
    }
  }

  private void killDuringOrders(ClusterProcesses cluster, int victim, ExecutorService senders)
      throws Exception {
    List<Future<?>> sent = place(cluster, senders);
    awaitAll(sent.subList(0, ORDERS_PER_KILL / 3));
    cluster.kill(List.of(victim));
    awaitAll(sent);
    cluster.restart(victim);
    cluster.awaitReady(victim);
  }

  private List<Future<?>> place(ClusterProcesses cluster, ExecutorService senders) {
    List<Future<?>> sent = new ArrayList<>();
    for (int i = 0; i < ORDERS_PER_KILL; i++) {
      int order = orders.getAndIncrement();
      sent.add(senders.submit(() -> sendCopies(cluster, order)));
    }
    return sent;
  }

  private static void awaitAll(List<Future<?>> all) throws Exception {
    for (Future<?> one : all) {
      one.get();
    }
  }

  private void sendCopies(ClusterProcesses cluster, int order) {
    CompletableFuture<Receipt> twin =
        CompletableFuture.supplyAsync(() -> start(cluster, order, 1), Thread::startVirtualThread);
    firsts.put(order, start(cluster, order, 0));
    compare(order, 1, twin.join());
    for (int copy = 2; copy < Route.values().length; copy++) {
      repeat(cluster, order, copy);
    }
  }

  private void repeat(ClusterProcesses cluster, int order, int copy) {
    compare(order, copy, start(cluster, order, copy));
  }

  private void compare(int order, int copy, Receipt again) {
    Receipt first = Objects.requireNonNull(firsts.get(order));
    assertEquals(first.instance, again.instance, "copy " + copy + " of order " + order);
    if (!again.partition.equals(first.partition)) {
      skippedElsewhere.incrementAndGet();
    }
  }

  /** Sends a copy until a node acknowledges it. Its attempts keep their partition key. */
  private static Receipt start(ClusterProcesses cluster, int order, int copy) {
    Route route = Route.values()[(order + copy) % Route.values().length];
    AtomicInteger node = new AtomicInteger(order + copy);
    List<Receipt> receipts = new ArrayList<>();
    LocalCluster.await(
        "a receipt for order " + order + " by " + route,
        () -> {
          String url = cluster.url(node.getAndIncrement() % SIZE) + "/api/v1/";
          String body = "{\"id\":\"o" + order + "\"}";
          receipt(send(cluster, url, route, "k" + order + "-" + copy, body))
              .ifPresent(receipts::add);
          return !receipts.isEmpty();
        });
    return receipts.getFirst();
  }

  private static Optional<Receipt> receipt(String answer) {
    Matcher instance = INSTANCE.matcher(answer);
    Matcher partition = PARTITION.matcher(answer);
    return instance.find() && partition.find()
        ? Optional.of(new Receipt(instance.group(1), partition.group(1)))
        : Optional.empty();
  }

  /** Returns the answer, or an empty text if the node gives none. */
  private static String send(
      ClusterProcesses cluster, String url, Route route, String key, String body)
      throws InterruptedException {
    try {
      return switch (route) {
        case MESSAGE -> post(cluster, url + "messages", key, body);
        case DIRECT -> post(cluster, url + "workflows/order/run", key, body);
        case BATCH -> post(cluster, url + "messages", key, "[" + body + "]");
        case SOCKET -> overSocket(cluster, url.replace("http", "ws") + "messages", key, body);
      };
    } catch (IOException | ExecutionException | TimeoutException _) {
      return "";
    }
  }

  private static String post(ClusterProcesses cluster, String url, String key, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(ANSWER_MAX)
            .headers("Content-Type", "application/json", "Message-Key", key)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return cluster.client().send(request, BodyHandlers.ofString()).body();
  }

  private static String overSocket(ClusterProcesses cluster, String url, String key, String body)
      throws InterruptedException, ExecutionException, TimeoutException {
    FirstAnswer answer = new FirstAnswer();
    WebSocket socket =
        cluster
            .client()
            .newWebSocketBuilder()
            .connectTimeout(ANSWER_MAX)
            .header("Message-Key", key)
            .buildAsync(URI.create(url), answer)
            .get();
    try {
      socket.sendText(body, true).get();
      return answer.text.get(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS);
    } finally {
      socket.abort();
    }
  }

  /** Gives an empty text if the node dies. */
  private static final class FirstAnswer implements WebSocket.Listener {
    private final CompletableFuture<String> text = new CompletableFuture<>();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
      text.complete(data.toString());
      return text;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      text.complete("");
      return text;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      text.complete("");
    }
  }
}
