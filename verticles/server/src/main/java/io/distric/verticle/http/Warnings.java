package io.distric.verticle.http;

import io.distric.codec.JsonText;
import io.distric.verticle.refusal.HeaderText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Tells a client which parts of its request had no effect. Each warning is a header of the
 * response. A body that is a JSON object also lists them in its field {@code warnings}. Used by the
 * thread that runs the action of the request, before the response is sent.
 */
public final class Warnings {

  private static final CharSequence HEADER = HttpHeaders.createOptimized("distric-warning");

  /** Together, these limits keep the headers below the 8 KiB that many proxies allow. */
  private static final int COUNT_MAX = 4;

  private static final int CHARS_MAX = 400;

  private static final String HIDDEN =
      "the text of a warning is hidden, because you may not read data";

  private final HttpServerResponse response;
  private final boolean hidden;

  public Warnings(HttpServerResponse response) {
    this(response, false);
  }

  private Warnings(HttpServerResponse response, boolean hidden) {
    this.response = response;
    this.hidden = hidden;
  }

  /** Returns warnings of which the client learns only that they exist. */
  public static Warnings hidden(HttpServerResponse response) {
    return new Warnings(response, true);
  }

  /** Adds a warning, unless there are too many. */
  public void add(String warning) {
    if (response.headers().getAll(HEADER).size() < COUNT_MAX) {
      response.headers().add(HEADER, HeaderText.encode(hidden ? HIDDEN : warning, CHARS_MAX));
    }
  }

  /** Returns a JSON body with the warnings, if there are any and it is an object. */
  static Buffer addTo(Buffer body, HttpServerResponse response) {
    if (!response.headers().contains(HEADER) || body.length() <= 2 || body.getByte(0) != '{') {
      return body;
    }
    List<String> warnings =
        response.headers().getAll(HEADER).stream()
            .map(text -> URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8))
            .toList();
    JsonText field = new JsonText(CHARS_MAX).object().name("warnings").texts(warnings).endObject();
    Buffer joined = Buffer.buffer(field.toBytes());
    // The closing brace of the field becomes a comma.
    return joined.setByte(joined.length() - 1, (byte) ',').appendBuffer(body, 1, body.length() - 1);
  }
}
