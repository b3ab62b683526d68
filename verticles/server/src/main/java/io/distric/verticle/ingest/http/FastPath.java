package io.distric.verticle.ingest.http;

import io.distric.api.Reply;
import io.distric.codec.GrowingBytes;
import io.distric.dsl.ast.Sender;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.http.HalfClose;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.vertx.Connections;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpConnection;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles plain requests with one message before Vert.x creates its request objects, which saves
 * about a quarter of the CPU time. Passes all other requests, and those that will be refused, on to
 * Vert.x. Handles one request of a connection at a time and stops reading while further ones wait.
 * While the node is overloaded, a client that ignores {@code Retry-After} can also wait. Confined
 * to the event loop of its connection.
 */
public final class FastPath extends ChannelDuplexHandler implements PendingTable.Answer {

  private static final String NAME = "messages";
  private static final byte[] NONE = {};

  /** Vert.x gets the rest of a longer body, and closes the connection if it does not end. */
  private static final long DROPPED_BYTES_MAX = 4 << 20;

  private final MessageResource messages;
  private final MemoryBudget memory;
  private final int connection;
  private final RetryWatch retries = new RetryWatch();

  /**
   * Parts of requests that wait: for the response to the current one, until the client reads its
   * responses, or for the end of a delay.
   */
  private final Deque<Object> held = new ArrayDeque<>();

  private @Nullable ChannelHandlerContext context;
  private @Nullable ChannelHandlerContext encoder;
  private @Nullable HalfClose halfClose;
  private @Nullable PlainRequest collecting;

  /** IP address of the client, or null if it is unknown. */
  private @Nullable String sender;

  /** Client of the last complete request. */
  private String client = "";

  private byte[] body = NONE;
  private int size;
  private boolean answering;

  /** Whether the last request was refused because of a limit. */
  private boolean refused;

  /** The address of the last request that Vert.x got. */
  private String passedUri = "";

  /** Bytes that can be dropped here, because their request was refused before its body arrived. */
  private long droppable;

  /** Number of requests that Vert.x handles and has not answered yet. */
  private int passed;

  FastPath(MessageResource messages, MemoryBudget memory, int connection) {
    this.connection = connection;
    this.messages = messages;
    this.memory = memory;
  }

  /** Adds the fast path to an HTTP/1.1 connection. */
  public static void open(
      HttpConnection connection, MessageResource messages, MemoryBudget memory) {
    ChannelPipeline pipeline = Connections.handlerOf(connection).pipeline();
    if (pipeline.get(HalfClose.ENCODER) != null && pipeline.get(HalfClose.IDLE) != null) {
      pipeline.addAfter(
          HalfClose.IDLE,
          NAME,
          new FastPath(messages, memory, InboundMessage.numberOf(connection)));
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    encoder = added.pipeline().context(HalfClose.ENCODER);
    halfClose = added.pipeline().get(HalfClose.class);
    sender =
        added.channel().remoteAddress() instanceof InetSocketAddress remote
            ? remote.getAddress().getHostAddress()
            : null;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    held.forEach(removed::fireChannelRead);
    held.clear();
    collecting = null;
    release();
  }

  @Override
  public void channelInactive(ChannelHandlerContext in) {
    held.forEach(ReferenceCountUtil::release);
    held.clear();
    collecting = null;
    release();
    in.fireChannelInactive();
  }

  @Override
  public void channelRead(ChannelHandlerContext in, Object part) {
    boolean full = part instanceof HttpRequest && !in.channel().isWritable();
    if (answering || full || !held.isEmpty()) {
      hold(in, part);
      return;
    }
    long delay = part instanceof HttpRequest request ? delayNanos(in, request) : 0;
    if (delay > 0) {
      hold(in, part);
      var _ =
          in.executor()
              .schedule(
                  () -> {
                    messages.delayEnded();
                    resume(in);
                  },
                  delay,
                  TimeUnit.NANOSECONDS);
      return;
    }
    take(in, part);
  }

  private void hold(ChannelHandlerContext in, Object part) {
    held.add(part);
    in.channel().config().setAutoRead(false);
  }

  /** Returns for how long a request has to wait, because the one before it was refused. */
  private long delayNanos(ChannelHandlerContext in, HttpRequest request) {
    boolean early = refused && retries.earlyNanos(in.executor().ticker().nanoTime()) > 0;
    refused = false;
    return early && sendsAgain(request) ? messages.beginDelay() : 0;
  }

  /** Endpoints and runs of workflows have many addresses, so their repetition is recognized. */
  private boolean sendsAgain(HttpRequest request) {
    return request.uri().startsWith(MessageResource.PATH) || request.uri().equals(passedUri);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext in) {
    if (in.channel().isWritable() && !answering) {
      resume(in);
    }
    in.fireChannelWritabilityChanged();
  }

  /**
   * Counts responses of Vert.x, because responses must keep the order of the requests. Notices
   * refusals.
   */
  @Override
  public void write(ChannelHandlerContext out, Object part, ChannelPromise promise) {
    boolean interim = part instanceof HttpResponse head && head.status().code() < 200;
    if (passed > 0 && part instanceof LastHttpContent && !interim) {
      passed--;
    }
    if (part instanceof HttpResponse head) {
      refused = isRefusal(head.status());
      if (refused) {
        retries.refused(out.executor().ticker().nanoTime());
      }
    }
    var _ = out.write(part, promise);
  }

  /** Some endpoints answer with status 503 in place of 429. */
  private boolean isRefusal(HttpResponseStatus status) {
    return status.equals(HttpResponseStatus.TOO_MANY_REQUESTS)
        || (status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE)
            && passedUri.startsWith(Sender.ENDPOINT_PREFIX));
  }

  @Override
  public void reply(int item, Reply reply) {
    answering = false;
    messages.fastPathEnded();
    ChannelHandlerContext out = encoder;
    ChannelHandlerContext in = context;
    if (out == null || in == null || !in.channel().isActive()) {
      return;
    }
    ByteBuf answer = messages.encode(out.alloc(), client, reply);
    // Skips the encoder of Vert.x, because the answer is already encoded.
    var _ = out.writeAndFlush(answer, out.voidPromise());
    if (halfClose != null) {
      halfClose.answered();
    }
    if (!held.isEmpty()) {
      in.executor().execute(() -> resume(in));
    }
  }

  private void resume(ChannelHandlerContext in) {
    if (held.isEmpty()) {
      return;
    }
    // Before passing on requests, because Vert.x may then stop reading itself.
    in.channel().config().setAutoRead(true);
    while (!answering && !held.isEmpty()) {
      take(in, held.remove());
    }
    if (!held.isEmpty()) {
      in.channel().config().setAutoRead(false);
    }
    in.fireChannelReadComplete();
  }

  private void take(ChannelHandlerContext in, Object part) {
    if (part instanceof HttpRequest request) {
      begin(in, request);
      return;
    }
    if (part instanceof HttpContent content && drops(content)) {
      content.release();
      if (part instanceof LastHttpContent) {
        in.fireChannelRead(LastHttpContent.EMPTY_LAST_CONTENT);
      }
      return;
    }
    PlainRequest request = collecting;
    if (request == null || !(part instanceof HttpContent content)) {
      in.fireChannelRead(part);
      return;
    }
    ByteBuf bytes = content.content();
    int count = bytes.readableBytes();
    if (content.decoderResult().isFailure() || size + count > request.length()) {
      collecting = null;
      pass(in, request, release(), size);
      in.fireChannelRead(part);
      return;
    }
    if (size + count > body.length) {
      // Grows with the received bytes, not with the announced length.
      int length = GrowingBytes.grown(body.length, size + count, request.length());
      if (!memory.take(length - body.length)) {
        // The normal path refuses it.
        collecting = null;
        pass(in, request, release(), size);
        in.fireChannelRead(part);
        return;
      }
      body = Arrays.copyOf(body, length);
    }
    bytes.readBytes(body, size, count);
    size += count;
    content.release();
    if (part instanceof LastHttpContent) {
      complete(in, request);
    }
  }

  /** Vert.x would copy the body of a refused request before it drops it. */
  private boolean drops(HttpContent content) {
    if (droppable <= 0 || content.decoderResult().isFailure()) {
      return false;
    }
    droppable -= content.content().readableBytes();
    return true;
  }

  private void begin(ChannelHandlerContext in, HttpRequest request) {
    droppable = 0;
    PlainRequest plain = passed == 0 ? messages.plain(request, sender) : null;
    if (plain != null) {
      collecting = plain;
      size = 0;
      return;
    }
    passed++;
    passedUri = request.uri();
    in.fireChannelRead(request);
    droppable = refused && passed == 0 ? DROPPED_BYTES_MAX : 0;
    if (request.headers().contains(HttpHeaderNames.UPGRADE)) {
      // Other protocols can follow.
      in.pipeline().remove(this);
    }
  }

  private void complete(ChannelHandlerContext in, PlainRequest request) {
    collecting = null;
    answering = true;
    client = request.client().name();
    byte[] message = release();
    if (messages.take(this, request, connection, message, size)) {
      return;
    }
    answering = false;
    pass(in, request, message, size);
    in.fireChannelRead(LastHttpContent.EMPTY_LAST_CONTENT);
  }

  /** Passes the received part of a request on to Vert.x. */
  private void pass(ChannelHandlerContext in, PlainRequest request, byte[] bytes, int length) {
    passed++;
    in.fireChannelRead(request.request());
    if (length > 0) {
      in.fireChannelRead(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes, 0, length)));
    }
  }

  /** Returns the body, and releases its memory. Accepted messages reserve their own. */
  private byte[] release() {
    byte[] bytes = body;
    memory.giveBack(bytes.length);
    body = NONE;
    return bytes;
  }
}
