package io.distric.verticle.members;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The AsyncAPI document, which describes the streams. */
public final class AsyncApi {

  private static final Pattern REFERENCE = Pattern.compile("#/components/schemas/(\\w+)");

  private AsyncApi() {}

  /** Returns the document, with the schemas that it shares with the OpenAPI document. */
  public static Buffer document() {
    JsonObject document = new JsonObject(NodeRoutes.resource("asyncapi.json"));
    JsonObject schemas = schemas(document);
    JsonObject shared = schemas(new JsonObject(NodeRoutes.resource("openapi.json")));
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
}
