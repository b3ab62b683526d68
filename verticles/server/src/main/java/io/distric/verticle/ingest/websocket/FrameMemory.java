package io.distric.verticle.ingest.websocket;

import io.distric.verticle.http.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.util.ReferenceCountUtil;

/**
 * Reserves memory for the WebSocket message that a client is sending. Without it, many clients with
 * incomplete messages could fill the memory. Confined to the event loop of its connection.
 */
final class FrameMemory extends ChannelInboundHandlerAdapter {

  private final MemoryBudget memory;
  private final MessageSocket socket;
  private long held;
  private boolean over;

  FrameMemory(MemoryBudget memory, MessageSocket socket) {
    this.memory = memory;
    this.socket = socket;
  }

  /**
   * Adds the limit to a connection, and lets it receive longer frames than other WebSockets.
   *
   * @param frameBytesMax maximum size of a frame
   */
  void install(ChannelPipeline pipeline, int frameBytesMax) {
    ChannelHandlerContext decoder = pipeline.context(WebSocketFrameDecoder.class);
    pipeline.addBefore(decoder.name(), "frameMemory", this);
    WebSocketDecoderConfig config =
        WebSocketDecoderConfig.newBuilder()
            .expectMaskedFrames(true)
            .allowExtensions(false)
            .maxFramePayloadLength(frameBytesMax)
            // Otherwise the connection ends while the client still sends, and it gets no reason.
            .closeOnProtocolViolation(false)
            .build();
    pipeline.replace(
        decoder.handler(),
        decoder.name(),
        new WebSocket13FrameDecoder(config) {
          @Override
          public void exceptionCaught(ChannelHandlerContext in, Throwable cause) {
            // Vert.x would close the connection at once.
            socket.onBroken(cause);
          }
        });
  }

  /** Releases the memory of a message that is complete. */
  void release() {
    memory.giveBack(held);
    held = 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext in, Object part) {
    int count = part instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
    if (!over && memory.takeMore(count, held)) {
      held += count;
      in.fireChannelRead(part);
      return;
    }
    ReferenceCountUtil.release(part);
    if (!over) {
      over = true;
      socket.onFull();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext in) {
    release();
    in.fireChannelInactive();
  }
}
