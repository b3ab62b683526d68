package io.distric.verticle.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.AccessState;
import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.access.Tickets;
import io.distric.api.ClusterCursors;
import io.distric.api.ClusterStatus;
import io.distric.api.EventTypes;
import io.distric.catalog.runs.UnmatchedMessages;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.storage.FileHistory;
import io.distric.task.TaskRegistry;
import io.distric.verticle.http.Operations;
import io.distric.verticle.stream.TicketRoute;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the OpenAPI document with the routes of a node. */
final class OpenApiTest {

  @Test
  void shouldDescribeAllRoutes() throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(router -> mount(catalog, router))) {
      // given
      JsonObject paths =
          new JsonObject(server.get("/api/v1/openapi.json").body()).getJsonObject("paths");
      Set<String> described = new TreeSet<>();
      for (String path : paths.fieldNames()) {
        for (String method : paths.getJsonObject(path).fieldNames()) {
          described.add(path + " " + method.toUpperCase(Locale.ROOT));
        }
      }

      // when
      Set<String> routes = new TreeSet<>();
      for (Route route : server.router.get().getRoutes()) {
        if (route.methods() != null) {
          String path = route.getPath().replaceAll(":(\\w+)", "{$1}");
          // HEAD answers like GET, without a body.
          route.methods().stream()
              .filter(method -> !method.equals(HttpMethod.HEAD))
              .forEach(method -> routes.add(path + " " + method));
        }
      }

      // then
      assertEquals(routes, described);
    }
  }

  @Test
  void shouldDescribeTheParametersOfQueries() throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(router -> mount(catalog, router))) {
      Operations operations = new Operations(new JsonObject(NodeRoutes.resource("openapi.json")));
      for (Operations.Operation operation : operations.all()) {
        // The stream refuses all parameters that it does not know.
        if (operation.reads() && !operation.path().equals("/api/v1/stream")) {
          // given
          server.parametersRead.clear();

          // when
          server.get(operation.path().replaceAll("\\{\\w+}", "1"));

          // then
          assertEquals(
              operation.parameters(), new TreeSet<>(server.parametersRead), operation.path());
        }
      }
    }
  }

  @Test
  void shouldDescribeAllTypesOfEvents() {
    // given
    Pattern types = Pattern.compile("\"type\":\\{\"enum\":\\[([^]]*)");

    // when
    Set<String> described =
        types
            .matcher(AsyncApi.document().toString())
            .results()
            .flatMap(found -> Stream.of(found.group(1).replace("\"", "").split(",", -1)))
            .collect(Collectors.toSet());

    // then
    for (String type : EventTypes.KNOWN) {
      assertTrue(described.contains(type), "asyncapi.json does not describe " + type);
    }
  }

  @Test
  void shouldAllowAnyFieldsInObjectsWithoutProperties() {
    // given
    String compact = new JsonObject(NodeRoutes.resource("openapi.json")).encode();

    // then: generators for TypeScript would allow only the empty object
    assertFalse(compact.contains("{\"type\":\"object\"}"));
  }

  @Test
  void shouldDescribeNullsLikeJsonSchema() {
    // OpenAPI 3.1 replaced "nullable", which generators of clients ignore.
    assertFalse(NodeRoutes.resource("openapi.json").toString().contains("\"nullable\""));
  }

  @Test
  void shouldAllowRoutesOnlyToTheirRoles() throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(router -> mount(catalog, router))) {
      // given
      JsonObject paths =
          new JsonObject(server.get("/api/v1/openapi.json").body()).getJsonObject("paths");
      for (String path : paths.fieldNames()) {
        for (String method : paths.getJsonObject(path).fieldNames()) {
          JsonArray roles = paths.getJsonObject(path).getJsonObject(method).getJsonArray("x-roles");
          for (Role role : path.startsWith("/api/") ? Role.all() : Set.<Role>of()) {
            // when: the ingest verticle handles messages and starts, and checks their roles
            String url = path.replaceAll("\\{\\w+}", "1");
            int status =
                server.send(method.toUpperCase(Locale.ROOT), url, role.word()).statusCode();

            // then
            assertEquals(roles.contains(role.word()), status != 403, method + path + role);
          }
          assertTrue(!path.startsWith("/api/") || roles.contains("admin"), path);
          boolean reads = method.equals("get") || path.equals("/api/v1/tickets");
          assertTrue(reads || !path.startsWith("/api/") || !roles.contains("viewer"), path);
          assertTrue(!path.startsWith("/api/") || readersAreComplete(roles), path);
        }
      }
    }
  }

  private static boolean readersAreComplete(JsonArray roles) {
    return !roles.contains("viewer")
        || Role.READERS.stream().map(Role::word).allMatch(roles::contains);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/api/v1/tokens/",
        "/api/v1//tokens",
        "/api/v1/%74okens",
        "/%61pi/v1/tokens",
        "//api/v1/tokens",
        "/api/v1/./tokens",
        "/api/v1/rules/../tokens/"
      })
  void shouldCheckTheRolesForAllFormsOfAPath(String path) throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(router -> mount(catalog, router))) {
      // when
      int client = server.send("GET", path, "client").statusCode();
      int admin = server.send("GET", path, "admin").statusCode();
      int creation = server.send("POST", path, "client").statusCode();

      // then
      assertEquals(403, client);
      assertEquals(200, admin);
      assertEquals(403, creation);
    }
  }

  private static void mount(CatalogServer catalog, Router router) {
    NodeConfig config = NodeConfig.defaults();
    new CatalogRoutes(catalog.service, config, catalog.meters).mount(router);
    new MessageRoutes(
            new FileHistory(List.of(), 1),
            new UnmatchedMessages(0),
            catalog.service.explainer(new Dialects(false)),
            config)
        .mount(router);
    new AccessRoutes(catalog.service.access()).mount(router);
    Client tester = new Client("tester", Role.all());
    Tickets tickets =
        new Tickets("", tester, () -> AccessState.EMPTY, () -> true, InstantSource.system());
    new TicketRoute(tickets, request -> Optional.of("")).mount(router);
    new WebhookRoutes(
            config.webhook(),
            TreeMap::new,
            List.of(),
            new ClusterCursors("c1", () -> 0),
            Objects.requireNonNull(TaskRegistry.load(config.execute()).find("http.post")))
        .mount(router);
    new SourceRoutes(Map.of(), List::of).mount(router);
    new BackupRoutes((out, history) -> {}).mount(router);
    new MemberRoutes(
            (action, node) -> null,
            () -> null,
            () ->
                new ClusterStatus(
                    "c1", 1, List.of(), List.of(), AdminServer.ENGINE_LEVEL, Map.of()))
        .mount(router);
  }
}
