package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.expand.Connections;
import io.distric.task.PlainJson;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The request for an access token with the client credentials grant of OAuth 2 (RFC 6749). */
record TokenRequest(ConnectionSettings connection, AttemptSecrets used) {

  /** For a token without {@code expires_in}. */
  private static final Duration LIFETIME = Duration.ofMinutes(5);

  /** Returns everything on which the token depends. A changed secret gives another key. */
  List<Object> key() {
    return List.of(
        connection.values().getOrDefault("auth", ""),
        connection.text("authorities"),
        connection.text("certificate"),
        connection.text("private_key"));
  }

  /** Returns the input of {@code http.post}. */
  Map<String, Object> input() {
    Map<String, String> form = new LinkedHashMap<>();
    form.put("grant_type", "client_credentials");
    form.put("scope", connection.auth("scope"));
    form.put("audience", connection.auth("audience"));
    if (connection.values().get("auth") instanceof Map<?, ?> auth
        && auth.get(Connections.OAUTH2_PARAMETERS) instanceof Map<?, ?> parameters) {
      parameters.forEach((name, value) -> form.put(name.toString(), String.valueOf(value)));
    }
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Accept", "application/json");
    String id = connection.auth("client_id");
    String secret = connection.auth("client_secret");
    if (connection.auth("credentials_in").equals("body")) {
      form.put("client_id", id);
      form.put("client_secret", secret);
    } else {
      headers.put(
          "Authorization",
          ConnectionCalls.basic(
              URLEncoder.encode(id, UTF_8), URLEncoder.encode(secret, UTF_8), used));
    }
    form.values().removeIf(String::isEmpty);
    return Map.of("url", connection.auth("token_url"), "headers", headers, "form", form);
  }

  /**
   * Returns the token in the report of the request.
   *
   * @throws UnresolvedException with {@code connect_failed} if the cause can pass
   */
  AccessTokens.Token read(Command report) throws UnresolvedException {
    if (report instanceof Command.FailTask failed) {
      boolean canPass = failed.retryable() && failed.delivery() != Delivery.BLOCKED;
      throw failure(
          canPass ? TaskError.CONNECT_FAILED : TaskError.AUTH_FAILED,
          used.mask().inMessage(failed.message()));
    }
    Map<?, ?> body = body(report);
    if (!(body.get("access_token") instanceof String token) || token.isBlank()) {
      // The answer is not quoted, because it can have a token under another name.
      throw failure(
          TaskError.AUTH_FAILED,
          "the answer of its token_url is no JSON object with the field access_token");
    }
    String seconds = String.valueOf(body.get("expires_in")).replaceFirst("\\.\\d*$", "");
    return new AccessTokens.Token(
        token,
        seconds.matches("\\d{1,9}") ? Duration.ofSeconds(Long.parseLong(seconds)) : LIFETIME);
  }

  private static Map<?, ?> body(Command report) {
    try {
      return report instanceof Command.CompleteTask completed
              && PlainJson.readObject(completed.result()).get("body") instanceof Map<?, ?> body
          ? body
          : Map.of();
    } catch (IOException e) {
      return Map.of();
    }
  }

  /** Returns the failure of an attempt that has waited too long for the request of another one. */
  UnresolvedException late() {
    return failure(TaskError.CONNECT_FAILED, "its token_url did not answer in time");
  }

  private UnresolvedException failure(TaskError error, String reason) {
    return new UnresolvedException(
        error, "connection '" + connection.name() + "' got no access token: " + reason);
  }
}
