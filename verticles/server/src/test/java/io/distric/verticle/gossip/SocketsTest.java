package io.distric.verticle.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.GossipConfig;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class SocketsTest {

  @Test
  void shouldReadSeveralWaitingDatagramsInOneTurnOfTheEventLoop(Vertx vertx) throws Exception {
    // given: the first datagram keeps the loop busy until all are sent
    GossipConfig config = ConfigLoader.with(Map.of()).gossip();
    Sockets sockets = Sockets.open(vertx, config, 0, _ -> {}).await(60, TimeUnit.SECONDS);
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    CompletableFuture<Integer> readInFirstTurn = new CompletableFuture<>();
    AtomicInteger read = new AtomicInteger();
    sockets
        .udp()
        .handler(
            _ -> {
              sent.join();
              read.incrementAndGet();
              vertx.runOnContext(_ -> readInFirstTurn.complete(read.get()));
            });

    // when
    try (DatagramSocket sender = new DatagramSocket()) {
      for (int i = 0; i < 50; i++) {
        sender.send(
            new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), sockets.port()));
      }
    } finally {
      sent.complete(true);
    }

    // then
    assertTrue(readInFirstTurn.get(60, TimeUnit.SECONDS) > 1);
  }
}
