package io.distric.verticle.cli;

import static io.distric.verticle.cli.GeneratedPage.escape;
import static io.distric.verticle.cli.GeneratedPage.row;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Generates {@code docs/lists/routes.md} from {@code openapi.json}. */
final class RouteReferenceTest {

  private static final Path OPENAPI =
      Path.of("../server/src/main/resources/io/distric/verticle/route/openapi.json");
  private static final List<String> READERS = List.of("viewer", "operator", "author", "approver");
  private static final String HEAD =
      """
      # Routes of the HTTP API

      `GET /api/v1/openapi.json` has the meaning of each parameter, and the fields of bodies and answers. For examples, see
      [Send messages over HTTP](../connect/http-api.md) and [lists, changes and limits](../reference/http.md).

      A client needs one of the listed [roles](../operate/access.md), or `admin`. "Readers" are `viewer`, `operator`, `author` and
      `approver`. Parameters with a capital letter are headers, and the others belong to the query.

      `RouteReferenceTest` generates this page.
      """;

  private final JsonObject api;

  RouteReferenceTest() throws IOException {
    api = new JsonObject(Files.readString(OPENAPI));
  }

  @Test
  void shouldKeepTheReferenceUpToDate() throws IOException {
    // given
    Map<String, StringBuilder> sections = new LinkedHashMap<>();
    for (JsonObject tag : objects(api.getJsonArray("tags"))) {
      sections.put(tag.getString("name"), new StringBuilder(heading(tag)));
    }

    // when
    JsonObject paths = api.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      for (String method : paths.getJsonObject(path).fieldNames()) {
        JsonObject operation = paths.getJsonObject(path).getJsonObject(method);
        String route = method.toUpperCase(Locale.ROOT) + " " + path;
        StringBuilder section = sections.get(operation.getJsonArray("tags").getString(0));
        assertTrue(section != null, route + " has a tag that the document does not declare");
        section.append(
            row(code(route), purpose(operation), roles(operation), parameters(operation)));
      }
    }

    // then
    GeneratedPage.assertUpToDate("routes.md", HEAD + String.join("", sections.values()));
  }

  private static String heading(JsonObject tag) {
    return "\n## %s\n\n%s.\n\n| route | purpose | roles | parameters |\n|---|---|---|---|\n"
        .formatted(capital(tag.getString("name")), capital(tag.getString("description")));
  }

  private static String purpose(JsonObject operation) {
    return escape(operation.getString("summary") + ". " + operation.getString("description", ""))
        .strip();
  }

  private static String roles(JsonObject operation) {
    if (!operation.containsKey("x-roles")) {
      return "needs no role";
    }
    List<String> roles = new ArrayList<>();
    operation.getJsonArray("x-roles").forEach(role -> roles.add((String) role));
    assertTrue(roles.remove("admin"), "the page says that admin may use each route");
    if (roles.isEmpty()) {
      return code("admin");
    }
    boolean readers = roles.containsAll(READERS) && roles.removeAll(READERS);
    roles.replaceAll(RouteReferenceTest::code);
    if (readers) {
      roles.addFirst("readers");
    }
    return String.join(", ", roles);
  }

  private String parameters(JsonObject operation) {
    return objects(operation.getJsonArray("parameters", new JsonArray())).stream()
        .map(this::resolved)
        .filter(parameter -> !parameter.getString("in").equals("path"))
        .map(
            it ->
                code(it.getString("name"))
                    + (it.getBoolean("required", false) ? " (required)" : ""))
        .collect(joining(", "));
  }

  private JsonObject resolved(JsonObject parameter) {
    String reference = parameter.getString("$ref");
    if (reference == null) {
      return parameter;
    }
    String name = reference.substring(reference.lastIndexOf('/') + 1);
    return api.getJsonObject("components").getJsonObject("parameters").getJsonObject(name);
  }

  private static List<JsonObject> objects(JsonArray array) {
    return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String capital(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
