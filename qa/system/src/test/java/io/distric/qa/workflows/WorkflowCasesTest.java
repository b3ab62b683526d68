package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Expectation.Ended;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workflows have the same results on a node as with {@code distric test}. */
final class WorkflowCasesTest {

  private static final Path CASES = Path.of("../fixtures/src/main/resources/workflows.yaml");

  @TempDir private Path dir;

  @Test
  void shouldHaveTheResultsThatTheTestFilesExpect() throws Exception {
    // given
    String text = Files.readString(CASES);
    List<Ended> cases =
        new SourceReader()
            .read(new SourceText("workflows.yaml", text)).model().tests().stream()
                .map(test -> (Ended) test.expectations().getFirst())
                .toList();
    List<String> expected = new ArrayList<>();
    List<String> found = new ArrayList<>();

    // when
    try (LocalNode node = LocalNode.start(dir, text)) {
      for (Ended wanted : cases) {
        JsonObject result = node.result("{\"t\":\"" + wanted.workflow() + "\"}");
        JsonObject instance = node.instance(result.getString("workflow_instance_id"));
        expected.add(expected(wanted));
        found.add(actual(wanted, instance));
      }
    }

    // then
    assertEquals(String.join("\n", expected), String.join("\n", found));
  }

  /** Describes the result that the file expects in one line. */
  private static String expected(Ended wanted) {
    JsonObject output = new JsonObject();
    for (Expr.Entry entry : wanted.expectedOutput()) {
      if (entry.value() instanceof Expr.Literal(var value, _)) {
        output.put(entry.key(), new String(Json.write(value), StandardCharsets.UTF_8));
      }
    }
    return wanted.workflow()
        + " "
        + wanted.ending().word()
        + " "
        + wanted.error().orElse("")
        + " "
        + output
        + " "
        + wanted.ran();
  }

  /**
   * Describes the actual result in the same form. Tasks that started in the same millisecond are in
   * the expected order.
   */
  private static String actual(Ended wanted, JsonObject instance) {
    List<JsonObject> tasks =
        instance.getJsonArray("tasks").stream()
            .map(JsonObject.class::cast)
            .filter(task -> task.getInteger("attempt") > 0)
            .filter(task -> !wanted.ran().isEmpty())
            .sorted(
                Comparator.comparing((JsonObject task) -> task.getString("started_at"))
                    .thenComparingInt(
                        task -> wanted.ran().indexOf(task.getString("task_definition_id"))))
            .toList();
    JsonObject output = new JsonObject();
    for (Expr.Entry entry : wanted.expectedOutput()) {
      output.put(
          entry.key(), String.valueOf(instance.getJsonObject("output").getValue(entry.key())));
    }
    JsonObject error = instance.getJsonObject("error");
    return wanted.workflow()
        + " "
        + instance.getString("status")
        + " "
        + (error == null ? "" : error.getString("code"))
        + " "
        + output
        + " "
        + tasks.stream().map(task -> task.getString("task_definition_id")).toList();
  }
}
