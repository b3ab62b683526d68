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

  private static final int DATAGRAMS = 50;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldReadSeveralWaitingDatagramsInOneTurn(boolean nativeTransport) throws Exception {
    // given
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(nativeTransport));
    try {
      // when
      int read = mostDatagramsInOneTurn(vertx);

      // then
      assertTrue(read > 1);
    } finally {
      vertx.close().await(60, TimeUnit.SECONDS);
    }
  }

  /**
   * Sends some datagrams. The first one keeps the loop busy until all are sent. NIO can have read
   * that one alone, so each turn counts.
   */
  private static int mostDatagramsInOneTurn(Vertx vertx) throws Exception {
    GossipConfig config = ConfigLoader.with(Map.of()).gossip();
    Sockets sockets = Sockets.open(vertx, config, 0, _ -> {}).await(60, TimeUnit.SECONDS);
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    CompletableFuture<Integer> result = new CompletableFuture<>();
    AtomicInteger read = new AtomicInteger();
    AtomicInteger inTurn = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    sockets
        .udp()
        .handler(
            _ -> {
              sent.join();
              most.accumulateAndGet(inTurn.incrementAndGet(), Math::max);
              vertx.runOnContext(_ -> inTurn.set(0));
              if (read.incrementAndGet() == DATAGRAMS) {
                result.complete(most.get());
              }
            });
    try (DatagramSocket sender = new DatagramSocket()) {
      for (int i = 0; i < DATAGRAMS; i++) {
        sender.send(
            new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), sockets.port()));
      }
    } finally {
      sent.complete(true);
    }
    return result.get(60, TimeUnit.SECONDS);
  }
}
