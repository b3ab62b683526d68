package io.distric.verticle.outgoing;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;

/**
 * Drops interim responses. Vert.x would take {@code 102 Processing} for the answer, and give the
 * real answer to the next request. Confined to the event loop of its connection.
 */
final class Http1Responses extends ChannelInboundHandlerAdapter {

  private static final String CODEC = "codec";
  private static final int CHUNK_BYTES_MAX = 64 << 10;

  private boolean interim;

  /** Also accepts the line ends and the repeated lengths of simple servers. */
  static void install(ChannelPipeline pipeline) {
    HttpDecoderConfig tolerant =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(RouteOptions.HEADER_BYTES_MAX)
            .setMaxHeaderSize(RouteOptions.HEADER_BYTES_MAX)
            .setMaxChunkSize(CHUNK_BYTES_MAX)
            .setStrictLineParsing(false)
            .setAllowDuplicateContentLengths(true);
    pipeline.replace(HttpClientCodec.class, CODEC, new HttpClientCodec(tolerant, false, false));
    pipeline.addAfter(CODEC, "interim", new Http1Responses());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpResponse head && head.decoderResult().isSuccess()) {
      int status = head.status().code();
      interim = status / 100 == 1 && status != 101;
    }
    if (interim) {
      interim = !(message instanceof LastHttpContent);
      ReferenceCountUtil.release(message);
    } else {
      context.fireChannelRead(message);
    }
  }
}
