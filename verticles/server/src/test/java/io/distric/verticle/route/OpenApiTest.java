package io.distric.verticle.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Role;
import io.distric.api.EventTypes;
import io.distric.api.ProblemCode;
import io.distric.verticle.access.AccessFixture;
import io.distric.verticle.backup.BackupFixture;
import io.distric.verticle.catalog.CatalogFixture;
import io.distric.verticle.catalog.CatalogServer;
import io.distric.verticle.facts.FactsFixture;
import io.distric.verticle.gateway.PartitionGateway;
import io.distric.verticle.messages.MessageFixture;
import io.distric.verticle.monitoring.CountFixture;
import io.distric.verticle.requests.RequestActions;
import io.distric.verticle.requests.RequestRoutes;
import io.distric.verticle.secrets.SecretFixture;
import io.distric.verticle.sources.SourceFixture;
import io.distric.verticle.stream.StreamFixture;
import io.distric.verticle.webhooks.WebhookFixture;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the OpenAPI document with the routes of a node. */
final class OpenApiTest {

  @Test
  void shouldNotStartIfHandlersAndOperationsDiffer() {
    // given
    Routes backup = handlers -> handlers.on("backup", call -> {});
    Routes misspelt = handlers -> handlers.on("bakcup", call -> {});

    // when
    String missing = failureOf(backup);
    String unknown = failureOf(misspelt, AdminServer::bindTheRest);
    String twice = failureOf(backup, backup, AdminServer::bindTheRest);

    // then
    assertTrue(missing.contains("listRules") && !missing.contains("backup"), missing);
    assertEquals(
        "there is a handler for 'bakcup', but openapi.json has no such operationId", unknown);
    assertEquals("the operation 'backup' has two handlers", twice);
  }

  private static String failureOf(Routes... routes) {
    RequestGate gate =
        new RequestGate(
            request -> null,
            _ -> ProblemCode.UNAUTHORIZED.problem("no key"),
            (author, what) -> Optional.empty(),
            position -> CompletableFuture.completedFuture(Optional.empty()),
            ApiDocuments.operations());
    ApiRouter api = new ApiRouter(gate, List.of(routes));
    Vertx vertx = Vertx.vertx();
    try {
      return String.valueOf(
          assertThrows(IllegalStateException.class, () -> api.create(vertx)).getMessage());
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void shouldHideUnknownPathsAndMethodsFromClientsWithoutAKey() throws Exception {
    try (AdminServer server = AdminServer.start(1)) {
      // when
      int unknownPath = server.send("GET", "/api/v1/nothing", "wrong").statusCode();
      int unknownMethod = server.send("PATCH", "/api/v1/rules/a", "wrong").statusCode();
      HttpResponse<String> withKey = server.send("PATCH", "/api/v1/rules/a", "client");

      // then
      assertEquals(
          List.of(401, 401, 405), List.of(unknownPath, unknownMethod, withKey.statusCode()));
      assertEquals(Optional.of("DELETE, GET, HEAD, PUT"), withKey.headers().firstValue("Allow"));
    }
  }

  @Test
  void shouldDescribeTheParametersOfQueries() throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(otherRoutes(catalog))) {
      Operations operations = ApiDocuments.operations();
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
            .matcher(ApiDocuments.asyncApi().toString())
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
    String compact = new JsonObject(ApiDocuments.resource("openapi.json")).encode();

    // then: generators for TypeScript would allow only the empty object
    assertFalse(compact.contains("{\"type\":\"object\"}"));
  }

  @Test
  void shouldDescribeNullsLikeJsonSchema() {
    // OpenAPI 3.1 replaced "nullable", which generators of clients ignore.
    assertFalse(ApiDocuments.resource("openapi.json").toString().contains("\"nullable\""));
  }

  @Test
  @Tag("slow")
  void shouldAllowRoutesOnlyToTheirRoles() throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(otherRoutes(catalog))) {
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
          boolean reads =
              method.equals("get") || path.equals("/api/v1/tickets") || path.endsWith("/trial");
          assertTrue(reads || !path.startsWith("/api/") || !roles.contains("viewer"), path);
          assertTrue(!path.startsWith("/api/") || readersAreComplete(roles), path);
        }
      }
    }
  }

  @Test
  void shouldTellAClientWhatItMayDo() throws Exception {
    try (CatalogServer catalog = new CatalogServer(Map.of());
        AdminServer server = AdminServer.start(otherRoutes(catalog))) {
      // when
      JsonObject identity = new JsonObject(server.send("GET", "/api/v1/identity", "author").body());

      // then
      assertEquals("tester", identity.getString("client"));
      assertEquals(JsonArray.of("author"), identity.getJsonArray("roles"));
      assertTrue(identity.getJsonArray("operations").contains("putRule"));
      assertFalse(identity.getJsonArray("operations").contains("cancelInstance"));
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
        AdminServer server = AdminServer.start(otherRoutes(catalog))) {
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

  private static List<Routes> otherRoutes(CatalogServer catalog) {
    PartitionGateway gateway = AdminServer.gateway(catalog.vertx);
    List<Routes> routes = new ArrayList<>(CatalogFixture.routes(catalog));
    routes.addAll(FactsFixture.routes(catalog.service.reference()));
    routes.addAll(MessageFixture.routes(gateway, catalog.service));
    routes.add(SecretFixture.routes(catalog.service.reference()));
    routes.add(AccessFixture.routes(catalog.service));
    routes.add(StreamFixture.tickets());
    routes.add(WebhookFixture.routes(gateway));
    routes.add(SourceFixture.routes());
    routes.add(
        new RequestRoutes(List::of, new BlockingReads(1), new RequestActions(gateway, null, null)));
    routes.add(CountFixture.routes());
    routes.add(BackupFixture.emptyBackup());
    // These need the other parts of a node, and OpenApiAnswersTest calls them.
    routes.add(
        handlers ->
            Stream.of(
                    "replayMessages",
                    "replayProposal",
                    "resetWindowKey",
                    "fillWindow",
                    "finishFill",
                    "assistEditor",
                    "runSchedule",
                    "runCommand",
                    "advanceClock",
                    "getClock",
                    "previewClock",
                    "confirmClock",
                    "giveUpHistory",
                    "getActivity",
                    "listFindings",
                    "getChecklist")
                .forEach(id -> handlers.on(id, call -> call.response().end())));
    return routes;
  }
}
