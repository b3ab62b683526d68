package io.distric.verticle.outgoing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RoutePoolTest {

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldLeaveTheFirstTimerOfVertxRunningWhenItCloses() {
    // given: in a node, this timer shows that the event loop works
    long first = vertx.setPeriodic(60_000, _ -> {});
    InetSocketAddress server = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    Route unused = new Route("127.0.0.1", server, null, null);

    // when
    new RoutePool(vertx, unused).close();

    // then
    assertTrue(vertx.cancelTimer(first));
  }
}
