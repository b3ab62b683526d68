package io.distric.verticle.cli.load;

import io.distric.client.Messages;
import io.distric.verticle.cli.session.CliException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Request bodies of a load test.
 *
 * @param bodies sent in this order and then repeated
 * @param batch messages per request
 */
public record LoadRequests(List<String> bodies, int batch) {

  /** Maximum size of all bodies. They are prepared in memory to keep the client fast. */
  private static final long BYTES_MAX = 256L << 20;

  /**
   * Creates requests that send all messages equally often.
   *
   * @param lines messages; blank lines are skipped
   * @param batch messages per request
   * @throws CliException if a message is invalid or there are too many
   */
  public static LoadRequests of(List<String> lines, int batch) throws CliException {
    List<String> messages = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank()) {
        messages.add(withoutId(lines.get(i), i + 1));
        bytes += messages.getLast().getBytes(StandardCharsets.UTF_8).length;
      }
    }
    if (messages.isEmpty()) {
      throw CliException.usage(
          "the file in --message contains no message; write one JSON object on each line");
    }
    if (bytes * batch > BYTES_MAX) {
      throw CliException.usage(
          "%d messages in batches of %d take more than %d MiB: use fewer messages or smaller batches"
              .formatted(messages.size(), batch, BYTES_MAX >> 20));
    }
    if (batch <= 1) {
      return new LoadRequests(messages, 1);
    }
    List<String> bodies = new ArrayList<>();
    StringBuilder body = new StringBuilder();
    // This number of repetitions fills all bodies and uses each message equally often.
    for (int i = 0; i < messages.size() * batch; i++) {
      body.append(messages.get(i % messages.size())).append('\n');
      if ((i + 1) % batch == 0) {
        bodies.add(body.toString());
        body.setLength(0);
      }
    }
    return new LoadRequests(bodies, batch);
  }

  /** Returns HTTP requests with these bodies. */
  public HttpRequests encode(URI target, @Nullable String key, boolean wait) {
    return encodeFor(target, new Sender(key, null), wait);
  }

  HttpRequests encodeFor(URI target, Sender sender, boolean wait) {
    String key = sender.key();
    String namespace = sender.namespace();
    String type = batch > 1 ? "application/x-ndjson" : "application/json";
    String head =
        "POST %s%s HTTP/1.1\r\nHost: %s\r\nContent-Type: %s%s%s\r\nContent-Length: "
            .formatted(
                target.getRawPath() + Messages.PATH,
                wait ? "?wait=result" : "",
                target.getRawAuthority(),
                type,
                key == null ? "" : "\r\nX-API-Key: " + key,
                namespace == null ? "" : "\r\nNamespace: " + namespace);
    List<Buffer> requests = new ArrayList<>();
    for (String body : bodies) {
      Buffer bytes = Buffer.buffer(body);
      requests.add(
          Buffer.buffer(head).appendString(bytes.length() + "\r\n\r\n").appendBuffer(bytes));
    }
    return new HttpRequests(requests);
  }

  /** Removes the id, because nodes do not process the same id twice. */
  private static String withoutId(String line, int number) throws CliException {
    if (!line.contains("\"message_id\"")) {
      return line;
    }
    try {
      JsonObject message = new JsonObject(line);
      message.remove("message_id");
      return message.encode();
    } catch (DecodeException e) {
      throw CliException.usage(
          "line %d of the file in --message is not a JSON object; write one on each line"
              .formatted(number));
    }
  }
}
