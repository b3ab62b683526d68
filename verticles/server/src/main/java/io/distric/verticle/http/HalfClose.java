package io.distric.verticle.http;

import io.distric.verticle.vertx.Connections;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.vertx.core.http.HttpConnection;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Answers all complete HTTP/1.1 requests of a client that has closed its side of the connection.
 * Such a client cannot be told from one that has gone, so event streams end at once, and other
 * responses have a time limit. Confined to the event loop of the connection.
 */
public final class HalfClose extends ChannelDuplexHandler {

  // ENCODER and IDLE are the names that Vert.x gives to its handlers.
  public static final String ENCODER = "httpEncoder";
  public static final String IDLE = "idle";

  private final long silenceMillisMax;
  private ChannelHandlerContext context;

  /** Complete requests without a complete response. Negative after an early refusal. */
  private int unanswered;

  private boolean streaming;
  private boolean inputEnded;
  private boolean written;

  @SuppressWarnings("NullAway.Init") // the context comes with handlerAdded()
  private HalfClose(Duration silenceMax) {
    this.silenceMillisMax = silenceMax.toMillis();
  }

  /**
   * Adds the handler to an HTTP/1.1 connection.
   *
   * @param silenceMax how long a half-closed connection waits for the next part of a response
   */
  static void allow(HttpConnection connection, Duration silenceMax) {
    ChannelPipeline pipeline = Connections.handlerOf(connection).pipeline();
    if (pipeline.get(ENCODER) != null && pipeline.get(IDLE) != null) {
      pipeline.addBefore(IDLE, "halfClose", new HalfClose(silenceMax));
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    added.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
  }

  @Override
  public void channelRead(ChannelHandlerContext in, Object part) {
    if (part instanceof LastHttpContent) {
      unanswered++;
    }
    in.fireChannelRead(part);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext in, Object event) {
    if (event instanceof ChannelInputShutdownEvent && !inputEnded) {
      inputEnded = true;
      closeIfSilent();
      closeIfDone();
    }
    in.fireUserEventTriggered(event);
  }

  @Override
  public void write(ChannelHandlerContext out, Object part, ChannelPromise promise) {
    HttpResponseStatus status = part instanceof HttpResponse head ? head.status() : null;
    if (part instanceof HttpResponse head) {
      streaming = head.headers().contains(HttpHeaderNames.CONTENT_TYPE, "text/event-stream", true);
    }
    var _ = out.write(part, promise);
    written = true;
    if (HttpResponseStatus.SWITCHING_PROTOCOLS.equals(status)) {
      // A WebSocket has a closing handshake of its own.
      streaming = true;
      closeIfDone();
      out.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
      out.pipeline().remove(this);
    } else if (part instanceof LastHttpContent
        && (status == null || status.codeClass() != HttpStatusClass.INFORMATIONAL)) {
      streaming = false;
      answered();
    } else {
      closeIfDone();
    }
  }

  /**
   * Counts a complete response. The fast path for messages writes its own ones past this handler.
   */
  public void answered() {
    written = true;
    unanswered--;
    closeIfDone();
  }

  private void closeIfDone() {
    if (inputEnded && streaming) {
      closeSoon();
    } else if (inputEnded && unanswered <= 0) {
      var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> closeSoon());
    }
  }

  /** Closes the connection after this turn, in which Vert.x may still be writing. */
  private void closeSoon() {
    context
        .executor()
        .execute(
            () -> {
              var _ = context.close();
            });
  }

  private void closeIfSilent() {
    written = false;
    var timer =
        context
            .executor()
            .schedule(
                () -> {
                  if (written) {
                    closeIfSilent();
                  } else {
                    var _ = context.close();
                  }
                },
                silenceMillisMax,
                TimeUnit.MILLISECONDS);
    var _ = context.channel().closeFuture().addListener(closed -> timer.cancel(false));
  }
}
