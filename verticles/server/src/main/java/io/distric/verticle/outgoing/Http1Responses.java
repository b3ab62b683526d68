package io.distric.verticle.outgoing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.net.ProtocolException;
import java.util.List;

/**
 * Confined to the event loop of its connection. Filters the input and the output of Netty's decoder
 * for HTTP/1: it tidies heads and chunk sizes, and drops interim responses, trailers and the bytes
 * that no request awaits.
 *
 * <p>Its errors quote no bytes, because these can belong to the previous response.
 */
final class Http1Responses extends HttpResponseDecoder {

  private static final int CHUNK_BYTES_MAX = 64 << 10;
  private static final int HEAD_BYTES_MAX = 3 * RouteOptions.HEADER_BYTES_MAX;
  private static final String VERSION = "HTTP/1.";
  private static final String LINE_END = "\r\n";

  /** The part of a response that comes next. */
  private enum Part {
    NONE,
    HEAD,
    BODY,
    CHUNKS,
    TRAILERS
  }

  private final Runnable onDoubt;
  private Part part = Part.NONE;
  private boolean bodiless;

  /** Number of bytes of the head that contain no empty line. */
  private int searched;

  /** Number of bytes before the size of the next chunk. */
  private long chunkBytes;

  private Http1Responses(Runnable onDoubt) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(RouteOptions.HEADER_BYTES_MAX)
            .setMaxHeaderSize(RouteOptions.HEADER_BYTES_MAX)
            .setMaxChunkSize(CHUNK_BYTES_MAX)
            .setStrictLineParsing(false)
            .setUseRfc9112TransferEncoding(true)
            .setAllowDuplicateContentLengths(true));
    this.onDoubt = onDoubt;
  }

  /**
   * Replaces the codec of Vert.x.
   *
   * @param onDoubt runs if the beginning of the next response cannot be known for certain
   */
  static Http1Responses install(ChannelPipeline pipeline, Runnable onDoubt) {
    Http1Responses responses = new Http1Responses(onDoubt);
    pipeline.replace(
        HttpClientCodec.class,
        "codec",
        new CombinedChannelDuplexHandler<>(responses, new HttpRequestEncoder()));
    return responses;
  }

  /** Awaits the response to a request that is about to be written. */
  void expect(String method) {
    part = Part.HEAD;
    bodiless = method.equals("HEAD");
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    switch (part) {
      case NONE -> {}
      case HEAD -> decodeHead(context, in, out);
      case BODY -> super.decode(context, in, out);
      case CHUNKS -> decodeChunk(context, in, out);
      case TRAILERS -> skipTrailers(context, in, out);
    }
    if (!out.isEmpty() && out.getLast() instanceof LastHttpContent last) {
      if (part != Part.NONE && last.decoderResult().isFailure()) {
        refuse("a chunk of its body has no size, or a wrong one", in, out);
      }
      part = Part.NONE;
    }
    if (part == Part.NONE && in.isReadable()) {
      in.skipBytes(in.readableBytes());
      onDoubt.run();
    }
  }

  private void decodeHead(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    while (in.isReadable() && in.getUnsignedByte(in.readerIndex()) <= ' ') {
      in.skipBytes(1);
    }
    if (!beginsWithVersion(in)) {
      refuse("it does not begin with a status line of HTTP/1", in, out);
      return;
    }
    int length = lengthOfHead(in);
    if (length < 0) {
      if (in.readableBytes() > HEAD_BYTES_MAX) {
        refuse("its headers are too long", in, out);
      }
      return;
    }
    super.decode(context, in.slice(in.readerIndex(), length), out);
    if (!hasHead(out) && !decodeUntidyHead(context, in, length, out)) {
      return;
    }
    in.skipBytes(length);
    searched = 0;
    onHead((HttpResponse) out.getFirst(), out);
  }

  private static boolean beginsWithVersion(ByteBuf in) {
    for (int i = 0; i < Math.min(VERSION.length(), in.readableBytes()); i++) {
      if (in.getByte(in.readerIndex() + i) != VERSION.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the number of bytes up to the end of the first empty line, or -1. */
  private int lengthOfHead(ByteBuf in) {
    int start = in.readerIndex();
    int end = in.indexOf(start + searched, in.writerIndex(), (byte) '\n');
    for (; end >= 0; end = in.indexOf(end + 1, in.writerIndex(), (byte) '\n')) {
      if (in.getByte(in.getByte(end - 1) == '\r' ? end - 2 : end - 1) == '\n') {
        return end + 1 - start;
      }
    }
    searched = in.readableBytes();
    return -1;
  }

  private static boolean hasHead(List<Object> out) {
    return !out.isEmpty()
        && out.getFirst() instanceof HttpResponse head
        && head.decoderResult().isSuccess();
  }

  /** Returns false if the head is invalid, or needs more of its body. */
  private boolean decodeUntidyHead(
      ChannelHandlerContext context, ByteBuf in, int length, List<Object> out) throws Exception {
    drop(out);
    reset();
    onDoubt.run();
    UntidyHead head = UntidyHead.parse(in.toString(in.readerIndex(), length, ISO_8859_1));
    if (head != null) {
      int sample = Math.min(in.readableBytes() - length, UntidyHead.SAMPLE_BYTES_MAX);
      String tidy = head.tidy(in.toString(in.readerIndex() + length, sample, ISO_8859_1), bodiless);
      if (tidy == null) {
        return false;
      }
      super.decode(context, bytes(tidy), out);
    }
    if (!hasHead(out)) {
      String fault = head == null ? "its status or its Content-Length" : "one of its headers";
      refuse(fault + " cannot be read", in, out);
    }
    return hasHead(out);
  }

  private void onHead(HttpResponse head, List<Object> out) {
    int status = head.status().code();
    if (status < 200 && status != 101) {
      // Vert.x would take 102 for the answer, and give the real answer to the next request.
      drop(out);
      return;
    }
    boolean chunked = HttpUtil.isTransferEncodingChunked(head);
    part = chunked ? Part.CHUNKS : Part.BODY;
    chunkBytes = 0;
    if (!chunked && head.headers().contains(HttpHeaderNames.TRANSFER_ENCODING)) {
      onDoubt.run();
    }
  }

  @Override
  protected HttpMessage createMessage(String[] line) {
    if (!line[0].equals("HTTP/1.1") && !line[0].equals("HTTP/1.0")) {
      throw new IllegalArgumentException("Vert.x knows no other version");
    }
    HttpResponse head = (HttpResponse) super.createMessage(line);
    if (head.status().code() < 100 || head.status().code() > 999) {
      throw new IllegalArgumentException("a status has three digits");
    }
    return head;
  }

  @Override
  protected boolean isContentAlwaysEmpty(HttpMessage head) {
    if (((HttpResponse) head).status().code() == 204
        && (HttpUtil.getContentLength(head, 0L) > 0 || HttpUtil.isTransferEncodingChunked(head))) {
      onDoubt.run();
    }
    return bodiless || super.isContentAlwaysEmpty(head);
  }

  /** Gives Netty the size of a chunk without the text around it. */
  private void decodeChunk(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    int start = in.readerIndex();
    int end = chunkBytes > 0 ? -1 : in.bytesBefore((byte) '\n');
    if (end < 0) {
      super.decode(context, in, out);
      chunkBytes -= in.readerIndex() - start;
      return;
    }
    ByteBuf line = in.readSlice(end + 1);
    int padding = line.forEachByte(c -> c != '\r' && c != '\n' && (c & 0xff) <= ' ');
    long size = 0;
    int behind = padding;
    for (; size <= Integer.MAX_VALUE && digit(line, behind) >= 0; behind++) {
      size = size * 16 + digit(line, behind);
    }
    byte next = line.getByte(behind);
    // The size 0x10 must not end the body.
    boolean hasSize = behind > padding && (size > 0 || next != 'x');
    if (hasSize && (padding > 0 || next != '\r') && line.getByte(end - 1) == '\r') {
      line = bytes(Long.toHexString(size) + LINE_END);
      if (padding > 0 || next != ';') {
        onDoubt.run();
      }
    }
    super.decode(context, line, out);
    chunkBytes = size + LINE_END.length();
    part = size == 0 ? Part.TRAILERS : Part.CHUNKS;
  }

  private static int digit(ByteBuf line, int index) {
    return Character.digit(line.getUnsignedByte(index), 16);
  }

  /** No task reads trailers, so faulty or unfinished ones do not fail a complete body. */
  private void skipTrailers(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws Exception {
    int lineBytes = in.bytesBefore((byte) '\n');
    if (lineBytes == 0 || (lineBytes == 1 && in.getByte(in.readerIndex()) == '\r')) {
      super.decode(context, in, out);
    } else if (in.readableBytes() >= LINE_END.length()) {
      int end = ByteBufUtil.indexOf(bytes(LINE_END + LINE_END), in);
      in.readerIndex(end < 0 ? in.writerIndex() : end + 2 * LINE_END.length());
      if (end < 0) {
        onDoubt.run();
      }
      super.decode(context, bytes(LINE_END), out);
    }
  }

  private void refuse(String fault, ByteBuf in, List<Object> out) {
    drop(out);
    in.skipBytes(in.readableBytes());
    part = Part.NONE;
    HttpObject invalid = createInvalidMessage();
    invalid.setDecoderResult(DecoderResult.failure(new ProtocolException(fault)));
    out.add(invalid);
  }

  private static void drop(List<Object> out) {
    out.forEach(ReferenceCountUtil::release);
    out.clear();
  }

  private static ByteBuf bytes(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1));
  }
}
