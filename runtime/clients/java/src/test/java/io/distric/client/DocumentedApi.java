package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Answers requests as the OpenAPI file describes them, with a value in each field. */
final class DocumentedApi implements ScriptedNode.Answer {

  private static final List<String> HEADERS =
      List.of(
          "If-Match",
          "If-None-Match",
          "Idempotency-Key",
          "Message-Type",
          "Message-Key",
          "Message-Source",
          "Message-Time");

  private final JsonMap document;

  DocumentedApi() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../../../verticles/server/src/main/resources"))) {
      Path file = files.filter(it -> it.endsWith("openapi.json")).findFirst().orElseThrow();
      document = Json.parseObject(Files.readString(file));
    }
  }

  @Override
  public void send(HttpExchange exchange, ScriptedNode.Seen request) throws IOException {
    try {
      JsonMap operation = operation(request);
      checkParameters(operation, request);
      checkBody(operation, request);
      JsonMap responses = operation.object("responses");
      // A change that waits for approval has another answer.
      boolean waits = request.header("If-None-Match") != null;
      String status =
          waits
              ? "202"
              : Stream.of("200", "202", "201")
                  .filter(responses::containsKey)
                  .findFirst()
                  .orElse("");
      JsonMap content = resolve(responses.object(status)).object("content");
      JsonMap schema = content.object("application/json").object("schema");
      Object answer = sample(schema, request.body().startsWith("["));
      if (answer instanceof Map<?, ?> page && request.uri().toString().contains("cursor=")) {
        // Each list has two pages.
        page.remove("next");
      }
      ScriptedNode.send(exchange, 200, Json.write(answer));
    } catch (AssertionError wrong) {
      String detail = request.method() + " " + request.uri() + ": " + wrong.getMessage();
      ScriptedNode.send(exchange, 400, Json.write(Map.of("code", "DC-0", "detail", detail)));
    }
  }

  private JsonMap operation(ScriptedNode.Seen request) {
    JsonMap paths = document.object("paths");
    String method = request.method().toLowerCase(Locale.ROOT);
    return paths.keySet().stream()
        .filter(path -> request.uri().getRawPath().matches(path.replaceAll("\\{\\w+}", "[^/]+")))
        .flatMap(path -> paths.object(path).findObject(method).stream())
        .findFirst()
        .orElseThrow(() -> new AssertionError("no such operation"));
  }

  private void checkParameters(JsonMap operation, ScriptedNode.Seen request) {
    List<String> known = operation.objects("parameters", it -> resolve(it).text("name"));
    String query = request.uri().getRawQuery();
    Stream.concat(
            Stream.ofNullable(query)
                .flatMap(it -> Stream.of(it.replaceAll("=[^&]*", "").split("&"))),
            HEADERS.stream().filter(name -> request.header(name) != null))
        .forEach(name -> assertTrue(known.contains(name), "no parameter " + name));
  }

  private void checkBody(JsonMap operation, ScriptedNode.Seen request) {
    String type = request.header("Content-Type");
    JsonMap content = resolve(operation.object("requestBody")).object("content");
    assertTrue(type == null ? content.isEmpty() : content.containsKey(type), "no body " + type);
    JsonMap schema = resolve(content.object(String.valueOf(type)).object("schema"));
    if (schema.containsKey("properties")) {
      Set<String> sent = Json.parseObject(request.body()).keySet();
      assertTrue(schema.object("properties").keySet().containsAll(sent), "fields " + sent);
      assertTrue(sent.containsAll(schema.texts("required")), "fields " + sent);
    }
  }

  /**
   * Returns a value for a schema.
   *
   * @param batch whether to take the last alternative, which is the answer to a batch
   */
  private Object sample(JsonMap reference, boolean batch) {
    JsonMap schema = resolve(reference);
    List<JsonMap> alternatives = schema.objects("oneOf", it -> it);
    if (!alternatives.isEmpty()) {
      return sample(batch ? alternatives.getLast() : alternatives.getFirst(), false);
    }
    if (schema.getOrDefault("enum", schema.get("examples")) instanceof List<?> values) {
      return values.getFirst();
    }
    Object type =
        schema.get("type") instanceof List<?> types ? types.getFirst() : schema.get("type");
    return switch (String.valueOf(type)) {
      case "array" -> List.of(sample(schema.object("items"), false));
      case "integer" -> 1;
      case "boolean" -> true;
      // "unknown" is the only value of the field "outcome" in problems.
      case "string" -> schema.containsKey("format") ? "2026-01-31T08:00:00Z" : "unknown";
      default ->
          schema.get("additionalProperties") instanceof JsonMap values
              ? Map.of("any", sample(values, false))
              : object(schema.object("properties"));
    };
  }

  private Map<String, Object> object(JsonMap properties) {
    Map<String, Object> fields = new LinkedHashMap<>(Map.of("added_later", 1));
    properties.keySet().forEach(name -> fields.put(name, sample(properties.object(name), false)));
    return fields;
  }

  private JsonMap resolve(JsonMap reference) {
    return reference
        .findText("$ref")
        .map(path -> path.split("/", -1))
        .map(path -> resolve(document.object(path[1]).object(path[2]).object(path[3])))
        .orElse(reference);
  }
}
