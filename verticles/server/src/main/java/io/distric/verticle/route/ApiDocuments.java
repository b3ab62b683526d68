package io.distric.verticle.route;

import io.distric.verticle.http.VisibleFields;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Serves the OpenAPI document, and the AsyncAPI document, which describes the streams. */
public final class ApiDocuments implements Routes {

  private static final Pattern REFERENCE = Pattern.compile("#/components/schemas/(\\w+)");

  private final Buffer openApi = resource("openapi.json");
  private final BlockingReads reads;

  public ApiDocuments(BlockingReads reads) {
    this.reads = reads;
  }

  /** Reads the operations of the OpenAPI document. */
  public static Operations operations() {
    return new Operations(new JsonObject(resource("openapi.json")));
  }

  /** Returns the fields of a schema of the AsyncAPI document that all clients may read. */
  public static VisibleFields visibleInEvent(String schema) {
    JsonObject document = new JsonObject(asyncApi());
    return VisibleFields.of(schemas(document).getJsonObject(schema), document);
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("getOpenApi", call -> send(call, openApi));
    handlers.on(
        "getAsyncApi", call -> reads.run(call, ApiDocuments::asyncApi, text -> send(call, text)));
  }

  private static void send(Call call, Buffer text) {
    call.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/json").end(text);
  }

  /** Returns the AsyncAPI document, with the schemas that it shares with the OpenAPI document. */
  static Buffer asyncApi() {
    JsonObject document = new JsonObject(resource("asyncapi.json"));
    JsonObject schemas = schemas(document);
    JsonObject shared = schemas(new JsonObject(resource("openapi.json")));
    Deque<String> texts = new ArrayDeque<>(List.of(document.encode()));
    while (!texts.isEmpty()) {
      List<MatchResult> references = REFERENCE.matcher(texts.remove()).results().toList();
      for (MatchResult reference : references) {
        String name = reference.group(1);
        if (!schemas.containsKey(name)) {
          JsonObject schema = shared.getJsonObject(name);
          schemas.put(name, schema);
          texts.add(schema.encode());
        }
      }
    }
    return document.toBuffer();
  }

  private static JsonObject schemas(JsonObject document) {
    return document.getJsonObject("components").getJsonObject("schemas");
  }

  /** Reads a file of this package. */
  static Buffer resource(String name) {
    try (InputStream in = ApiDocuments.class.getResourceAsStream(name)) {
      return Buffer.buffer(Objects.requireNonNull(in, name).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
