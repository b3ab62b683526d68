package io.distric.verticle.vertx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.http.HttpServer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Clients that connect and never finish their handshake must not use up the memory of a node. */
final class HandshakesTest {

  private static final int READ_MILLIS_MAX = 30_000;
  private static final String REQUEST = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

  @Test
  void shouldCloseConnectionsThatNeverFinishTheirHandshake() {
    // given: a server has the first connection
    EmbeddedChannel socket = new EmbeddedChannel(new Handshakes(10));
    EmbeddedChannel quiet = new EmbeddedChannel();
    quiet.pipeline().addLast("handler", new ChannelInboundHandlerAdapter());
    EmbeddedChannel silent = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    socket.writeInbound(quiet, silent);

    // when
    run(socket, Handshakes.SECONDS_MAX);
    boolean early = silent.isOpen();
    run(socket, 2);

    // then
    assertTrue(early);
    assertFalse(silent.isOpen());
    assertTrue(quiet.isOpen());
  }

  private static void run(EmbeddedChannel socket, int seconds) {
    for (int i = 0; i < seconds; i++) {
      socket.advanceTimeBy(1, TimeUnit.SECONDS);
      socket.runScheduledPendingTasks();
    }
  }

  @Test
  void shouldCloseFurtherConnectionsWhileTooManyHandshakesAreOpen() throws Exception {
    // given
    EventLoops loops = EventLoops.start(1, 1);
    try {
      HttpServer server =
          loops
              .vertx()
              .createHttpServer()
              .requestHandler(request -> request.response().end())
              .listen(0, "127.0.0.1")
              .await();
      try (Socket served = connect(server)) {
        assertEquals('H', ask(served));
        try (Socket silent = connect(server);
            Socket refused = connect(server)) {

          // when
          int end = refused.getInputStream().read();

          // then
          assertEquals(-1, end);
          assertEquals('H', ask(silent));
        }
        try (Socket next = connect(server)) {
          assertEquals('H', ask(next));
        }
      }
    } finally {
      loops.close();
    }
  }

  private static Socket connect(HttpServer server) throws Exception {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.actualPort());
    socket.setSoTimeout(READ_MILLIS_MAX);
    return socket;
  }

  private static int ask(Socket socket) throws Exception {
    socket.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
    return socket.getInputStream().read();
  }
}
