package io.distric.verticle.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.config.OidcConfig;
import io.distric.config.ProxyConfig;
import io.distric.security.ClientTls;
import io.distric.security.HostAuthorities;
import io.distric.security.JdkProxy;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Sends requests to the provider, with limits for time and size. Blocks. Thread-safe. */
final class ProviderHttp implements AutoCloseable {

  private static final int SECONDS_MAX = 10;
  private static final int BODY_BYTES_MAX = 1 << 20;

  private final HttpClient client;
  private final JdkProxy proxy;

  ProviderHttp(OidcConfig config, ProxyConfig through) throws IOException {
    HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (config.authoritiesFile().isEmpty()) {
      // The keys of the provider admit people, which no authority of the host may do.
      builder.sslContext(HostAuthorities.excluded());
    } else {
      builder.sslContext(
          ClientTls.trusting("oidc.authoritiesFile", Path.of(config.authoritiesFile())));
    }
    proxy = new JdkProxy(through);
    client = proxy.build(builder);
  }

  /** Returns the JSON object in a response with status 200. */
  JsonObject send(HttpRequest.Builder builder) throws SsoException {
    return json(exchange(builder));
  }

  /** Returns the response to a request, with any status. */
  HttpResponse<String> exchange(HttpRequest.Builder builder) throws SsoException {
    return await(proxy.withLogin(builder).header("Accept", "application/json").build());
  }

  /** Returns the JSON object in a response. Throws unless it has status 200. */
  static JsonObject json(HttpResponse<String> response) throws SsoException {
    JsonObject body = object(response.body());
    if (response.statusCode() != 200 || body.isEmpty()) {
      String error =
          body.containsKey("error")
              ? error(body.getValue("error"), body.getMap().getOrDefault("error_description", ""))
              : "no usable JSON";
      throw new SsoException(
          "%s answered with status %d and %s"
              .formatted(response.uri(), response.statusCode(), error));
    }
    return body;
  }

  /** Describes an error of OAuth 2. */
  static String error(Object code, Object description) {
    return "the error '" + code + "'" + ("".equals(description) ? "" : " (" + description + ")");
  }

  /** Encodes the fields of a query or a form. */
  static String form(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + "=" + encode(field.getValue()))
        .collect(Collectors.joining("&"));
  }

  static String encode(String value) {
    return URLEncoder.encode(value, UTF_8).replace("+", "%20");
  }

  @Override
  public void close() {
    client.shutdownNow();
  }

  private HttpResponse<String> await(HttpRequest request) throws SsoException {
    CompletableFuture<HttpResponse<String>> response =
        client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), BODY_BYTES_MAX));
    try {
      return response.get(SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      boolean refused = e.getCause() instanceof ConnectException;
      throw failed(request.uri(), refused ? "no connection" : String.valueOf(e.getCause()));
    } catch (TimeoutException e) {
      throw failed(request.uri(), "no answer within " + SECONDS_MAX + " seconds");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed(request.uri(), "the node is stopping");
    } finally {
      response.cancel(true);
    }
  }

  private static SsoException failed(URI url, String why) {
    return new SsoException("the provider cannot be reached at " + url + ": " + why);
  }

  private static JsonObject object(String text) {
    try {
      return Json.decodeValue(text) instanceof JsonObject object ? object : new JsonObject();
    } catch (DecodeException e) {
      return new JsonObject();
    }
  }
}
