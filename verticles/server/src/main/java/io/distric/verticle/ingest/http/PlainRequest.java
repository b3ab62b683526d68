package io.distric.verticle.ingest.http;

import io.distric.access.Client;
import io.distric.command.TraceContext;
import io.distric.tracing.Tracing;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.NamespaceHeader;
import io.distric.verticle.ingest.body.CloudEvent;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request with one JSON message and without special options. {@link FastPath} handles it.
 *
 * @param request the HTTP request
 * @param length length of its body
 * @param headers headers that describe the message
 * @param client the client, with its roles
 * @param sender IP address of the client, or null if it is unknown
 */
record PlainRequest(
    HttpRequest request,
    int length,
    MessageHeaders headers,
    Client client,
    @Nullable String sender) {

  /** Maximum length for the fast path. */
  static final int LENGTH_MAX = 64 << 10;

  private static final int DIGITS_MAX = 5;

  /** Headers that the fast path reads. The code below uses their positions. */
  private static final List<String> READ =
      List.of(
          "content-length",
          "content-type",
          "connection",
          "authorization",
          "x-api-key",
          "idempotency-key",
          "message-type",
          "message-key",
          "message-source",
          Tracing.HEADER,
          Tracing.STATE_HEADER);

  /** Headers that only the normal path supports. Both ignore all others. */
  private static final List<String> SPECIAL =
      List.of(
          "expect",
          "upgrade",
          "transfer-encoding",
          "content-encoding",
          "origin",
          "message-time",
          NamespaceHeader.NAME,
          CloudEvent.VERSION_HEADER);

  /**
   * Returns the plain request, or null if the request needs the normal path.
   *
   * @param gate identifies the client. Requests without a valid key need the normal path
   */
  static @Nullable PlainRequest of(HttpRequest request, @Nullable String sender, KeyGate gate) {
    if (!MessageResource.PATH.equals(request.uri())
        || !HttpMethod.POST.equals(request.method())
        || !HttpVersion.HTTP_1_1.equals(request.protocolVersion())
        || request.decoderResult().isFailure()) {
      return null;
    }
    @Nullable CharSequence[] values = new CharSequence[READ.size()];
    Iterator<Map.Entry<CharSequence, CharSequence>> headers =
        request.headers().iteratorCharSequence();
    while (headers.hasNext()) {
      Map.Entry<CharSequence, CharSequence> header = headers.next();
      int read = find(READ, header.getKey());
      // The normal path handles repeated headers.
      if (read < 0 ? isSpecial(header.getKey()) : values[read] != null) {
        return null;
      }
      if (read >= 0) {
        values[read] = header.getValue();
      }
    }
    int length = length(values[0]);
    if (length <= 0 || !is(values[1], "application/json") || !is(values[2], "keep-alive")) {
      return null;
    }
    Client client = gate.client(text(values[3]), text(values[4]));
    return client == null ? null : new PlainRequest(request, length, about(values), client, sender);
  }

  private static MessageHeaders about(@Nullable CharSequence[] values) {
    return MessageHeaders.of(text(values[5]), text(values[6]), text(values[7]), text(values[8]))
        .traced(TraceContext.of(text(values[9]), text(values[10])));
  }

  private static boolean isSpecial(CharSequence name) {
    return find(SPECIAL, name) >= 0 || MessageHeaders.isOther(name);
  }

  private static int find(List<String> names, CharSequence name) {
    for (int i = 0; i < names.size(); i++) {
      if (AsciiString.contentEqualsIgnoreCase(name, names.get(i))) {
        return i;
      }
    }
    return -1;
  }

  private static boolean is(@Nullable CharSequence value, String usual) {
    return value == null || AsciiString.contentEqualsIgnoreCase(value, usual);
  }

  private static @Nullable String text(@Nullable CharSequence value) {
    return value == null ? null : value.toString();
  }

  /** Returns the length, or -1 if it is invalid or over the limit. */
  private static int length(@Nullable CharSequence digits) {
    if (digits == null || digits.isEmpty() || digits.length() > DIGITS_MAX) {
      return -1;
    }
    int value = 0;
    for (int i = 0; i < digits.length(); i++) {
      int digit = digits.charAt(i) - '0';
      if (digit < 0 || digit > 9) {
        return -1;
      }
      value = 10 * value + digit;
    }
    return value <= LENGTH_MAX ? value : -1;
  }
}
