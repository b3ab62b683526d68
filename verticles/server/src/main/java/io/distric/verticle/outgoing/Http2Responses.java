package io.distric.verticle.outgoing;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.function.IntConsumer;

/**
 * Confined to the event loop of its connection. Filters the frames of HTTP/2 on their way to
 * Vert.x, which would take {@code 102 Processing} for the answer and reports only the first GOAWAY.
 */
final class Http2Responses extends Http2FrameListenerDecorator {

  private final Http2Connection streams;
  private final TolerantHeaders tolerant = new TolerantHeaders();
  private final Runnable onFrame;
  private final IntConsumer onGoAway;

  private Http2Responses(Http2ConnectionDecoder decoder, Runnable onFrame, IntConsumer onGoAway) {
    super(decoder.frameListener());
    this.streams = decoder.connection();
    this.onFrame = onFrame;
    this.onGoAway = onGoAway;
  }

  /**
   * Adds the filter to a connection that has had no request.
   *
   * @param onFrame runs for each part of a response
   * @param onGoAway gets the last stream that the server processes
   */
  static void install(ChannelPipeline pipeline, Runnable onFrame, IntConsumer onGoAway) {
    Http2ConnectionDecoder decoder = pipeline.get(Http2ConnectionHandler.class).decoder();
    Http2Responses responses = new Http2Responses(decoder, onFrame, onGoAway);
    responses.tolerant.install(decoder).frameListener(responses);
  }

  /** Netty's decoder calls this variant also for frames without a priority. */
  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int stream,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean last)
      throws Http2Exception {
    onFrame.run();
    if (!streams.stream(stream).isTrailersReceived()) {
      int status = status(headers);
      if (status < 100 || status > 999 || (status < 200 && last)) {
        throw Http2Exception.streamError(stream, Http2Error.PROTOCOL_ERROR, "no final status");
      }
      if (status < 200) {
        return;
      }
      tolerant.restoreLength(headers);
    }
    super.onHeadersRead(context, stream, headers, dependency, weight, exclusive, padding, last);
  }

  private static int status(Http2Headers headers) {
    try {
      return Integer.parseInt(String.valueOf(headers.status()));
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean last)
      throws Http2Exception {
    onFrame.run();
    return super.onDataRead(context, stream, data, padding, last);
  }

  @Override
  public void onGoAwayRead(ChannelHandlerContext context, int lastStream, long code, ByteBuf debug)
      throws Http2Exception {
    onGoAway.accept(lastStream);
    super.onGoAwayRead(context, lastStream, code, debug);
  }
}
