package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.route.ApiDocuments;
import io.distric.verticle.route.GrpcScopes;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls each operation of the HTTP API and of gRPC with the key of another namespace. */
final class NamespaceIsolationTest {

  private static final String WRONG = "DC-5461";

  /** They show nothing of a namespace that the client may not use, so they ignore its header. */
  private static final Set<String> FOR_ALL = Set.of("getLiveness", "listNamespaces");

  /** The Protobuf descriptors of a file pay.proto with an empty message Pay. */
  private static final String DESCRIPTORS = "\n\022\n\tpay.proto\"\005\n\003Pay";

  private record Case(String operation, int status, String request) {}

  @Test
  void shouldHaveACaseForEachOperationAndMethod() throws IOException {
    // given
    Set<String> covered = new TreeSet<>(GrpcCases.METHODS);

    // when
    cases().forEach(each -> covered.add(each.operation()));

    // then
    // OperationScopesTest compares these methods with the proto files.
    Set<String> all = new TreeSet<>(GrpcScopes.BY_METHOD.keySet());
    ApiDocuments.operations().all().forEach(operation -> all.add(operation.id()));
    assertEquals(all, covered);
    for (Operation operation : ApiDocuments.operations().all()) {
      String path = operation.path().replaceFirst("^(?!/api/v1)", "/").replace("/api/v1", "");
      String form =
          "(%s) %s([? ].*)?"
              .formatted(
                  operation.method().toUpperCase(Locale.ROOT),
                  path.replaceAll("\\{\\w+}", "[^/ ]+"));
      assertTrue(
          cases().stream()
              .anyMatch(
                  each -> each.operation().equals(operation.id()) && each.request().matches(form)),
          "no case has the method and the path of " + operation.id());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pay", "pay2"})
  void shouldNeitherShowNorChangeOtherNamespaces(String name, @TempDir Path dir) throws Exception {
    try (LocalNode node = LocalNode.start(dir, "", "http.insecure", "false", "catalog.dir", "");
        GrpcClient grpc = new GrpcClient(node.node())) {
      // given
      Team caller = new Team(node, name).fill();
      Team sibling = new Team(node, name.equals("pay") ? "pay2" : "pay").fill().propose();
      Team plain = new Team(node, "default").fill().propose();
      String roles = "[\"client\", \"operator\", \"author\", \"approver\", \"data\", \"worker\"]";
      String ofDefault =
          plain
              .json("POST /tokens {\"client\": \"ci\", \"roles\": " + roles + "}")
              .getString("key");
      new GrpcCases(grpc, caller, sibling).run();
      new GrpcCases(grpc, caller, plain).run();
      List<Map<String, Object>> before = List.of(sibling.state(), plain.state());

      // when
      List<Executable> checks = new ArrayList<>();
      for (Case each : cases()) {
        String request = filled(each, node, sibling);
        checks.add(refused(each, Team.call(node, caller.key, sibling.name, request), sibling));
        checks.add(
            refused(
                each, Team.call(node, caller.key, "default", filled(each, node, plain)), plain));
        checks.add(refused(each, Team.call(node, ofDefault, sibling.name, request), sibling));
        if (!filled(each, node, plain).equals(request)) {
          checks.add(unaware(each, filled(each, node, plain), caller, List.of(sibling, plain)));
        }
        checks.add(unaware(each, request, caller, List.of(sibling, plain)));
      }

      // then
      assertAll(checks);
      assertEquals(before, List.of(sibling.state(), plain.state()));
    }
  }

  private static Executable refused(Case each, HttpResponse<String> answer, Team other) {
    return () -> {
      String shown = each.operation() + " with the header for " + other.name + ": " + answer.body();
      assertFalse(answer.body().contains(other.mark), shown);
      if (each.operation().startsWith("sendTo")) {
        assertTrue(Set.of(403, 404).contains(answer.statusCode()), shown);
      } else if (!FOR_ALL.contains(each.operation())) {
        assertEquals(403, answer.statusCode(), shown);
        assertTrue(answer.body().contains(WRONG), shown);
      }
    };
  }

  /** Sends a request without the header, which the namespace of the caller answers. */
  private static Executable unaware(Case each, String request, Team caller, List<Team> others) {
    HttpResponse<String> answer = caller.call(request);
    String body = answer.body();
    String shown = each.operation() + ": " + body.substring(0, Math.min(body.length(), 500));
    return () -> {
      assertEquals(each.status(), answer.statusCode(), shown);
      for (Team other : others) {
        assertFalse(body.contains(other.mark), shown);
        other
            .ids
            .values()
            .forEach(
                id ->
                    assertEquals(
                        body.contains(id) && request.contains(id), body.contains(id), shown));
        assertFalse(body.contains("namespace=\"" + other.name + "\""), shown);
        assertFalse(body.contains("namespace\":\"" + other.name + "\""), shown);
      }
      if (each.operation().equals("listNamespaces")) {
        JsonArray listed = LocalNode.object(answer).getJsonArray("namespaces");
        assertEquals(
            List.of(caller.name),
            listed.stream().map(it -> ((JsonObject) it).getString("name")).toList());
      }
    };
  }

  private static String filled(Case each, LocalNode node, Team other) {
    String request =
        each.request().replace("OTHER", other.name).replace("SERVER", node.node().url());
    for (Map.Entry<String, String> id : other.ids.entrySet()) {
      request = request.replace(id.getKey(), id.getValue());
    }
    return request.replace("DESCRIPTORS", DESCRIPTORS);
  }

  private static List<Case> cases() throws IOException {
    try (InputStream in = NamespaceIsolationTest.class.getResourceAsStream("namespace-cases.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> line.split(" ", 3))
          .map(parts -> new Case(parts[0], Integer.parseInt(parts[1]), parts[2]))
          .toList();
    }
  }
}
