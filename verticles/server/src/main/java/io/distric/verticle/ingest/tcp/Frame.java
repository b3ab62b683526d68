package io.distric.verticle.ingest.tcp;

import io.distric.verticle.http.Refused;
import io.vertx.core.MultiMap;

/**
 * A frame that a client sent over TCP. {@code docs/reference/tcp.md} describes the format.
 *
 * @param id number of the frame; the answer repeats it
 * @param kind {@link #HELLO}, {@link #MESSAGES} or {@link #PING}
 * @param headers text with a header on each line
 * @param body content, which the frame does not share with others
 */
record Frame(int id, int kind, String headers, byte[] body) {

  /** Identifies the client. */
  static final int HELLO = 1;

  /** Contains one message or several. */
  static final int MESSAGES = 2;

  /** Keeps the connection open. */
  static final int PING = 3;

  private static final MultiMap NO_HEADERS = MultiMap.caseInsensitiveMultiMap();

  /** Reads the headers. The caller must not change them. */
  MultiMap parseHeaders() throws Refused {
    if (headers.isEmpty()) {
      return NO_HEADERS;
    }
    MultiMap parsed = MultiMap.caseInsensitiveMultiMap();
    for (String line : headers.lines().toList()) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        parsed.add(line.substring(0, colon).trim(), line.substring(colon + 1).trim());
      } else if (!line.isBlank()) {
        throw new Refused(
            "the header '"
                + line
                + "' is not valid; write headers as 'name: value', one on each line",
            "");
      }
    }
    return parsed;
  }
}
