package io.distric.verticle.execute;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.TaskReferences;
import io.distric.task.http.HttpCall;
import io.distric.task.http.HttpTasks;
import io.distric.task.run.TaskRegistry;
import io.distric.tracing.Tracing;
import io.distric.verticle.outgoing.VertxTransport;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a worker with one event loop, whose HTTP tasks wait for a server. */
final class WaitingCallsTest {

  private static final int CALLS = 4000;
  private static final int BATCH = 250;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final BlockingQueue<Command> reports = new LinkedBlockingQueue<>();
  private final BlockingQueue<HttpServerRequest> requests = new LinkedBlockingQueue<>();
  private final HttpServer server =
      HttpTasks.VERTX
          .createHttpServer(new HttpServerOptions().setAcceptBacklog(CALLS))
          .requestHandler(requests::add)
          .listen(0, "127.0.0.1")
          .await();

  @BeforeEach
  void start() {
    LocalCodec.register(vertx.eventBus());
    vertx
        .eventBus()
        .<ReportBatch>localConsumer(
            Addresses.coordinate(0),
            batch -> {
              batch.reply(null);
              reports.addAll(batch.body().reports());
            });
    NodeConfig config = NodeConfig.defaults();
    TaskRegistry tasks = TaskRegistry.load(config);
    tasks.http().use(new VertxTransport(vertx));
    vertx
        .deployVerticle(
            new ExecuteVerticle(
                config,
                "w",
                "w/1",
                tasks,
                new SimpleMeterRegistry(),
                InstantSource.system(),
                Tracing.OFF))
        .await();
  }

  @AfterEach
  void stop() {
    vertx.close().await();
    server.close().await();
  }

  @Test
  @Tag("all") // needs 8000 sockets
  void shouldKeepTheEventLoopFreeWhileThousandsOfCallsWait() throws Exception {
    // given
    AtomicLong longestTurn = watchTurns();
    List<HttpServerRequest> waiting = new ArrayList<>();
    while (waiting.size() < CALLS) {
      assign("http.post", waiting.size(), BATCH);
      for (int i = 0; i < BATCH; i++) {
        waiting.add(next(requests));
      }
    }

    // when
    assign("core.noop", CALLS, 1);

    // then
    assertEquals(id(CALLS), assertInstanceOf(Command.CompleteTask.class, next(reports)).task());
    waiting.forEach(request -> request.response().end("done"));
    for (int i = 0; i < CALLS; i++) {
      assertInstanceOf(Command.CompleteTask.class, next(reports));
    }
    assertTrue(
        longestTurn.get() < VertxOptions.DEFAULT_MAX_EVENT_LOOP_EXECUTE_TIME, longestTurn + " ns");
  }

  @Test
  void shouldEndAWaitingCallWhenTheLeaderAsks() throws Exception {
    // given
    assign("http.post", 0, 1);
    next(requests);

    // when
    send(new AssignmentBatch(0, 1, false, List.of(), List.of(), List.of(new AttemptId(id(0), 1))));

    // then
    assertEquals("timeout", assertInstanceOf(Command.FailTask.class, next(reports)).exactCode());
    assertEquals(new Command.ConfirmEnd(id(0), 1), next(reports));
  }

  @Test
  void shouldFollowARedirectWithoutBlockingTheEventLoop() throws Exception {
    // given
    assign("http.post", 0, 1);

    // when
    next(requests).response().setStatusCode(303).putHeader("Location", "/result").end();

    // then
    HttpServerRequest second = next(requests);
    assertEquals("GET /result", second.method() + " " + second.uri());
    second.response().end();
    assertInstanceOf(Command.CompleteTask.class, next(reports));
  }

  @Test
  void shouldReturnALongResponseWithAndWithoutAThread() throws Exception {
    for (int excess = 0; excess <= 1; excess++) {
      // given
      String body = "x".repeat(HttpCall.QUICK_BYTES_MAX + excess);
      assign("http.get", excess, 1);

      // when
      next(requests).response().end(body);

      // then
      byte[] result = assertInstanceOf(Command.CompleteTask.class, next(reports)).result();
      assertTrue(new String(result, UTF_8).contains('"' + body + '"'));
    }
  }

  /** Returns the most CPU time between two timers. Other processes do not lengthen it. */
  private AtomicLong watchTurns() {
    AtomicLong longest = new AtomicLong();
    AtomicLong last = new AtomicLong(Long.MAX_VALUE);
    vertx.setPeriodic(
        1,
        _ -> {
          long now = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
          longest.accumulateAndGet(now - last.getAndSet(now), Math::max);
        });
    return longest;
  }

  private void assign(String type, int first, int count) {
    List<Assignment> tasks =
        IntStream.range(first, first + count).mapToObj(n -> task(type, n)).toList();
    send(new AssignmentBatch(0, 1, false, tasks, List.of()));
  }

  private Assignment task(String type, int n) {
    byte[] input = ("{\"url\":\"http://127.0.0.1:" + server.actualPort() + "\"}").getBytes(UTF_8);
    long deadline = InstantSource.system().millis() + 300_000;
    return new Assignment(
        0,
        id(n),
        id(n),
        "s",
        type,
        1,
        "w",
        "w/1",
        deadline,
        "key",
        input,
        false,
        false,
        null,
        TaskReferences.NONE,
        null,
        false);
  }

  private static UUID id(int n) {
    return new UUID(1, n);
  }

  private void send(AssignmentBatch batch) {
    vertx.eventBus().send(Addresses.worker("w/1"), batch, Delivery.LOCAL);
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return Objects.requireNonNull(queue.poll(60, TimeUnit.SECONDS), "nothing has arrived");
  }
}
