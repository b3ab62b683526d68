package io.distric.verticle.vertx;

import io.vertx.core.http.HttpServerOptions;
import java.util.concurrent.TimeUnit;

/** Limits of HTTP/2 connections. */
public final class Http2Limits {

  /** Maximum number of open gRPC calls on a connection. Far more than a node has event streams. */
  public static final int CALLS_MAX = 10_000;

  /** A client can cancel all its calls at once, twice in a second. */
  private static final int CANCELS_PER_SECOND = 2 * CALLS_MAX;

  private Http2Limits() {}

  /**
   * Lets clients cancel many streams, which is the only way to end a subscription. Vert.x closes a
   * connection after 200 of them in 30 seconds.
   */
  public static HttpServerOptions allowCancels(HttpServerOptions options) {
    return options
        .setHttp2RstFloodMaxRstFramePerWindow(CANCELS_PER_SECOND)
        .setHttp2RstFloodWindowDuration(1)
        .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS);
  }
}
