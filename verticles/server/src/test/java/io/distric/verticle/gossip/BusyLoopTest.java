package io.distric.verticle.gossip;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.config.GossipConfig;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the UDP socket of a member keeps up on a busy event loop. */
final class BusyLoopTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldReadSeveralWaitingDatagramsInOneTurn(boolean nativeTransport) throws Exception {
    // given
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(nativeTransport));
    try {
      // when
      int read = datagramsInFirstTurn(vertx);

      // then
      assertTrue(read > 1);
    } finally {
      vertx.close().await(60, TimeUnit.SECONDS);
    }
  }

  /** Sends some datagrams. The first one keeps the loop busy until all are sent. */
  private static int datagramsInFirstTurn(Vertx vertx) throws Exception {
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
    try (DatagramSocket sender = new DatagramSocket()) {
      for (int i = 0; i < 50; i++) {
        sender.send(
            new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), sockets.port()));
      }
    } finally {
      sent.complete(true);
    }
    return readInFirstTurn.get(60, TimeUnit.SECONDS);
  }
}
