package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WorkerClientsTest {

  private static final WorkerHello HELLO =
      new WorkerHello("w", "w/1", "address", List.of(), 1, 1, Map.of(), null);
  private static final int UNUSED_PORT = 1;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldTellTheWorkerWhenNoLeaderWasReachedForALease() throws Exception {
    // given
    BlockingQueue<Object> isolated = new LinkedBlockingQueue<>();
    vertx.eventBus().localConsumer(Addresses.ISOLATED, message -> isolated.add(message.body()));
    Duration lease = Duration.ofSeconds(10);
    WorkerClients clients =
        new WorkerClients(vertx, InstantSource.system(), "w", null, List.of("a:1", "b:1"), lease);
    clients.heartbeat(HELLO, this::unopened);
    long now = System.nanoTime();

    // when
    clients.checkLeases(now + lease.toNanos() / 2);
    clients.checkLeases(now + 2 * lease.toNanos());

    // then
    assertEquals(0, isolated.poll(60, TimeUnit.SECONDS));
    assertTrue(isolated.isEmpty());
  }

  @Test
  void shouldEndTheLeaseWhenNothingWasHeardFromTheLeader() throws Exception {
    // given
    BlockingQueue<Object> ended = new LinkedBlockingQueue<>();
    vertx.eventBus().localConsumer(Addresses.LEASE_ENDED, message -> ended.add(message.body()));
    Duration lease = Duration.ofSeconds(10);
    WorkerClients clients =
        new WorkerClients(vertx, InstantSource.system(), "w", null, List.of("a:1"), lease);
    clients.heartbeat(HELLO, this::unopened);
    long now = System.nanoTime();

    // when
    clients.checkLeases(now + lease.toNanos() / 2);
    clients.checkLeases(now + 2 * lease.toNanos());

    // then
    assertEquals(0, ended.poll(60, TimeUnit.SECONDS));
    assertTrue(ended.isEmpty());
  }

  @Test
  void shouldRecogniseACoordinatorThatIsStopped() throws Exception {
    // when
    WorkerClient client =
        new WorkerClient(
            vertx.eventBus(),
            InstantSource.system(),
            HELLO,
            (any, last) -> {},
            listener -> {
              var stream = unopened("", listener);
              vertx.runOnContext(event -> stream.open());
              return stream;
            });

    // then
    BlockingQueue<Object> refused = new LinkedBlockingQueue<>();
    vertx.setPeriodic(
        10,
        timer -> {
          if (client.isRefused()) {
            refused.add(true);
          }
        });
    assertEquals(true, refused.poll(60, TimeUnit.SECONDS));
  }

  private ClientStream<WorkerMessage, CoordinatorMessage> unopened(
      String address, WorkerClient client) {
    return new ClientStream<>(
        vertx,
        null,
        SocketAddress.inetSocketAddress(UNUSED_PORT, "127.0.0.1"),
        Methods.CALL_AS_WORKER,
        "",
        client);
  }
}
