package io.distric.verticle.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.http.OperationScope;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OperationScopesTest {

  private static final Path PROTOS = Path.of("../../runtime/grpc-api/src/main/proto");
  private static final Pattern DECLARATION =
      Pattern.compile("^\\s*(package|service|rpc) +([\\w.]+)", Pattern.MULTILINE);

  @Test
  void shouldSayHowScopesTreatEachMethod() throws IOException {
    // given
    Set<String> entrances = new TreeSet<>();

    try (Stream<Path> files = Files.walk(PROTOS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        addMethods(Files.readString(file), entrances);
      }
    }

    // when
    Set<String> missing = new TreeSet<>(entrances);
    missing.removeAll(GrpcScopes.BY_METHOD.keySet());

    // then
    assertEquals(Set.of(), missing, "add these to GrpcScopes");
    assertEquals(entrances, new TreeSet<>(GrpcScopes.BY_METHOD.keySet()));
  }

  @Test
  void shouldRefuseAnOperationWithoutAScope() {
    // given
    JsonObject document = new JsonObject(ApiDocuments.resource("openapi.json"));
    document
        .getJsonObject("paths")
        .getJsonObject("/api/v1/rules")
        .getJsonObject("get")
        .remove("x-scope");

    // when
    RuntimeException refused = assertThrows(RuntimeException.class, () -> new Operations(document));

    // then
    assertEquals("the operation listRules has no x-scope", refused.getMessage());
  }

  @Test
  void shouldRefuseAnOperationThatDoesNotSayHowItTreatsData() {
    // given
    JsonObject document = new JsonObject(ApiDocuments.resource("openapi.json"));
    JsonObject rules =
        document.getJsonObject("paths").getJsonObject("/api/v1/rules").getJsonObject("get");

    // when
    rules.remove("x-data");
    RuntimeException missing = assertThrows(RuntimeException.class, () -> new Operations(document));
    rules.put("x-data", "filtered");
    RuntimeException unlisted =
        assertThrows(RuntimeException.class, () -> new Operations(document));

    // then
    assertEquals(
        "the operation listRules needs x-data: none, filtered, events or refused",
        missing.getMessage());
    assertEquals(
        "the schema with the fields [catalog_version, rules, next] has no x-visible",
        unlisted.getMessage());
  }

  @Test
  void shouldFindTheCheckedNameInThePath() {
    for (Operation operation : ApiDocuments.operations().all()) {
      OperationScope scope = operation.scope();
      String path = operation.path();

      assertTrue(scope != OperationScope.WORKFLOW_IN_PATH || path.contains("workflows/{id}"), path);
      assertEquals(scope == OperationScope.TABLE_IN_PATH, path.contains("tables/{id}"), path);
    }
  }

  private static void addMethods(String proto, Set<String> methods) {
    String inPackage = "";
    String service = "";
    for (Matcher found = DECLARATION.matcher(proto); found.find(); ) {
      switch (found.group(1)) {
        case "package" -> inPackage = found.group(2);
        case "service" -> service = found.group(2);
        default -> methods.add(inPackage + "." + service + "/" + found.group(2));
      }
    }
  }
}
