package io.distric.verticle.outgoing;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DecoratingHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to the event loop of its connection. Netty's decoder for the headers of HTTP/2, without
 * the checks that would fail a readable response. Control characters in values become spaces.
 */
final class TolerantHeaders extends DefaultHttp2HeadersDecoder {

  private static final Logger LOG = LoggerFactory.getLogger(TolerantHeaders.class);
  private static final AtomicBoolean WARNED = new AtomicBoolean();

  /** Netty would refuse a body that is longer than it declares. */
  private List<CharSequence> hiddenLengths = List.of();

  TolerantHeaders() {
    super(false, false, RouteOptions.HEADER_BYTES_MAX);
  }

  /**
   * Replaces the decoder for headers. Vert.x passes on none of Netty's options for it, so this
   * needs reflection.
   *
   * @return the decoder for frames, without the decorator that refuses a third empty DATA frame
   */
  Http2ConnectionDecoder install(Http2ConnectionDecoder decorated) {
    try {
      Object frames = decorated;
      while (frames instanceof DecoratingHttp2ConnectionDecoder) {
        frames = field(DecoratingHttp2ConnectionDecoder.class, "delegate").get(frames);
      }
      Object reader = field(DefaultHttp2ConnectionDecoder.class, "frameReader").get(frames);
      field(DefaultHttp2FrameReader.class, "headersDecoder").set(reader, this);
      return (Http2ConnectionDecoder) frames;
    } catch (ReflectiveOperationException | RuntimeException e) {
      // An application that embeds a node can have another release of Netty.
      if (!WARNED.getAndSet(true)) {
        LOG.warn("With this Netty, HTTP tasks refuse untidy headers in HTTP/2: {}", e.toString());
      }
      return decorated;
    }
  }

  private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Override
  protected Http2Headers newHeaders() {
    return new DefaultHttp2Headers(true, false, numberOfHeadersGuess());
  }

  @Override
  public Http2Headers decodeHeaders(int stream, ByteBuf block) throws Http2Exception {
    Http2Headers headers = super.decodeHeaders(stream, block);
    for (Map.Entry<CharSequence, CharSequence> header : headers) {
      header.setValue(tidy(AsciiString.of(header.getValue())));
    }
    hiddenLengths = headers.getAllAndRemove(HttpHeaderNames.CONTENT_LENGTH);
    return headers;
  }

  private static AsciiString tidy(AsciiString value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c < ' ' || c == 0x7f || (c == ' ' && (i == 0 || i == value.length() - 1))) {
        return AsciiString.of(value.toString().replaceAll("[\\p{Cntrl}&&[^\t]]", " ").strip());
      }
    }
    return value;
  }

  /** Gives the most recently decoded headers their {@code content-length} back. */
  void restoreLength(Http2Headers headers) {
    headers.add(HttpHeaderNames.CONTENT_LENGTH, hiddenLengths);
  }
}
