package io.distric.client;

import io.distric.client.internal.SharedStarts;
import io.distric.client.json.Json;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An HTTP request, which can be sent to any node. Built and sent by one thread. */
final class Request {

  static final String API = "/api/v1";
  static final String JSON = "application/json";
  static final String ID_HEADER = "Idempotency-Key";

  /** The time for which a node waits for results, unless the request names another one. */
  private static final Duration NODE_WAIT = Duration.ofSeconds(30);

  private final String method;
  private final String path;
  private Parameters query = Parameters.NONE;

  /** Encoded parameters of the query that can occur several times, each after an ampersand. */
  private String repeated = "";

  private Parameters headers = Parameters.NONE;
  private byte[] body = new byte[0];
  private boolean repeatable;
  private boolean read;
  private boolean takesPosition;
  private Duration wait = Duration.ZERO;

  Request(String method, String path) {
    this.method = method;
    this.path = path;
    read = method.equals("GET");
  }

  static Request get(String path, Object... ids) {
    return new Request("GET", path(path, ids));
  }

  /** Returns a read of the state of the partitions, which can wait for a position. */
  static Request state(String path, Object... ids) {
    Request request = get(path, ids);
    request.takesPosition = true;
    return request;
  }

  static Request post(String path, Object... ids) {
    return new Request("POST", path(path, ids));
  }

  static Request put(String path, Object... ids) {
    return new Request("PUT", path(path, ids));
  }

  static Request delete(String path, Object... ids) {
    return new Request("DELETE", path(path, ids));
  }

  /** Returns a path of the API, with an id in place of each {@code {}}. */
  private static String path(String pattern, Object... ids) {
    String path = API + pattern;
    for (Object each : ids) {
      String id = each.toString();
      // With these ids, the path would name another resource.
      if (id.isEmpty() || id.equals(".") || id.equals("..")) {
        throw new InvalidRequestException("'" + id + "' is not an id", null);
      }
      int at = path.indexOf("{}");
      if (at >= 0) {
        path = path.substring(0, at) + Parameters.encode(id) + path.substring(at + 2);
      }
    }
    return path;
  }

  /** Adds a query parameter, unless it is null. */
  Request query(String name, @Nullable Object value) {
    query = query.with(name, value);
    return this;
  }

  /** Adds a query parameter once for each value. */
  Request queryEach(String name, List<String> values) {
    values.forEach(value -> repeated += "&" + name + "=" + Parameters.encode(value));
    return this;
  }

  Request query(Parameters parameters) {
    query = query.with(parameters);
    return this;
  }

  Request headers(Parameters parameters) {
    headers = headers.with(parameters);
    return this;
  }

  Request body(String contentType, byte[] bytes) {
    headers = headers.with("Content-Type", contentType);
    body = bytes;
    return this;
  }

  Request json(@Nullable Object value) {
    return body(JSON, jsonText(value).getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a value of the application. */
  static String jsonText(@Nullable Object value) {
    try {
      return Json.write(value);
    } catch (IllegalArgumentException e) {
      throw new InvalidRequestException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Sets the id by which nodes recognize a repeated request, unless it is null. */
  Request id(@Nullable String id) {
    if (id != null) {
      headers = headers.with(ID_HEADER, Parameters.printable("the idempotency key", id));
      repeatable = true;
    }
    return this;
  }

  /** Says that the request has the same effect and answer if a node gets it twice. */
  Request repeatable() {
    repeatable = true;
    return this;
  }

  /** Says that the request changes nothing, although it is not a GET. */
  Request withoutEffect() {
    read = true;
    return this;
  }

  /** Asks the node to answer when workflows have ended, unless the argument is null. */
  Request awaiting(@Nullable ResultWait results) {
    if (results != null) {
      Duration timeout = results.timeout();
      wait = timeout == null ? NODE_WAIT : timeout;
      query("wait", results.target());
      query("timeout", timeout == null ? null : Math.max(1, timeout.toMillis()) + "ms");
    }
    return this;
  }

  /**
   * The wish to wait for results.
   *
   * @param timeout null: the default of the node
   */
  record ResultWait(String target, @Nullable Duration timeout) {
    ResultWait(@Nullable Duration timeout) {
      this("result", timeout);
    }

    static ResultWait forState(Duration timeout) {
      return new ResultWait("state", timeout);
    }
  }

  boolean isRepeatable() {
    return repeatable || read;
  }

  /** Returns false for the health checks and the metrics, which need no key. */
  boolean isForApi() {
    return path.startsWith(API);
  }

  boolean isRead() {
    return read;
  }

  /** Returns how long the node may hold back its answer. */
  Duration nodeWait() {
    return wait;
  }

  /** Returns the start of a workflow as an item of a list; null if it must be sent alone. */
  @Nullable String asStart(String workflow) {
    if (body.length > SharedStarts.ITEM_SIZE_MAX || query.values().containsKey("wait")) {
      return null;
    }
    Map<String, Object> item = new LinkedHashMap<>(query.values());
    item.put("workflow_id", workflow);
    item.put("headers", headers.with("Content-Type", null).values());
    try {
      // Json.raw is unchecked, and could change the other items.
      item.put("input", Json.parseObject(new String(body, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException e) {
      return null;
    }
    String text = Json.write(item);
    return text.length() > SharedStarts.ITEM_SIZE_MAX ? null : text;
  }

  HttpRequest.Builder to(URI node, @Nullable String position) {
    Parameters all = takesPosition ? query.with("position", position) : query;
    String joined = all.query() + repeated;
    String search = joined.startsWith("&") ? "?" + joined.substring(1) : joined;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node + path + search))
            .method(
                method,
                body.length == 0
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofByteArray(body));
    headers.values().forEach(request::header);
    return request;
  }
}
