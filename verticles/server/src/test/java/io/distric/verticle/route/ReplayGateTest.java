package io.distric.verticle.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands at a node whose replica lacks a result that it has given to a client. */
final class ReplayGateTest {

  private static final String BODY = "{\"name\": \"go\"}";

  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final CompletableFuture<Optional<Problem>> reached = new CompletableFuture<>();
  private final CountDownLatch asked = new CountDownLatch(1);
  private HttpServer server;

  @BeforeEach
  void start() {
    RequestGate gate =
        new RequestGate(
            _ -> new Client("tester", Role.all()),
            _ -> ProblemCode.UNAUTHORIZED.problem("the key is invalid"),
            (_, _) -> Optional.empty(),
            _ -> CompletableFuture.completedFuture(Optional.empty()),
            ApiDocuments.operations());
    ReplayGate replay = new ReplayGate(List.of(), this::answers);
    Routes echo = handlers -> handlers.missing().forEach(it -> handlers.on(it, this::echo));
    server =
        vertx
            .createHttpServer()
            .requestHandler(new ApiRouter(gate, null, replay, List.of(echo)).create(vertx))
            .listen(0, "127.0.0.1")
            .await();
  }

  private CompletableFuture<Optional<Problem>> answers() {
    // A later turn, so that the request is waiting when the test continues.
    vertx.getOrCreateContext().runOnContext(_ -> asked.countDown());
    return reached;
  }

  private void echo(Call call) {
    call.request().body().onSuccess(body -> call.response().end(body));
  }

  @AfterEach
  void stop() {
    client.shutdownNow();
    vertx.close().await();
  }

  @ParameterizedTest
  @ValueSource(strings = {"instances/1/retry/dry-run", "instances/1/cancel", "dead-letters/retry"})
  void shouldLetACommandWaitAndKeepItsBody(String path) throws Exception {
    // given
    CompletableFuture<HttpResponse<String>> answer = post(path);
    assertTrue(asked.await(10, TimeUnit.SECONDS), "the command waits");

    // when
    reached.complete(Optional.empty());

    // then
    assertEquals(BODY, answer.get().body());
  }

  @Test
  void shouldRefuseACommandIfTheReplicaStaysBehind() throws Exception {
    // given
    reached.complete(Optional.of(ProblemCode.NOT_READY.retry("no leader", 1)));

    // when
    HttpResponse<String> answer = post("instances/1/retry").get();

    // then
    assertEquals(503, answer.statusCode());
  }

  @Test
  void shouldNotDelayASignal() throws Exception {
    assertEquals(BODY, post("instances/1/signals").get().body());
  }

  private CompletableFuture<HttpResponse<String>> post(String path) {
    URI uri = URI.create("http://127.0.0.1:" + server.actualPort() + "/api/v1/" + path);
    return client.sendAsync(
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofSeconds(20))
            .POST(BodyPublishers.ofString(BODY))
            .build(),
        BodyHandlers.ofString());
  }
}
