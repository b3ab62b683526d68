package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.compile.ExpressionCompiler;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.value.Value;
import io.distric.qa.random.Seed;
import io.distric.task.PlainJson;
import io.distric.workflow.plan.text.EscapingPlan;
import io.distric.workflow.plan.text.JoinedUrl;
import io.distric.workflow.plan.text.TextPlan;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server gets the same path and fields, whatever text stands at their positions. */
final class HostileValuesTest {

  private static final List<String> HOSTILE =
      List.of(
          "/", "..", "?", "#", "&", "=", "+", ";", ",", "%", "%2F", "\\", "\"", "'", "<b>", " ",
          "\r\n", "[", "@", ":", "a", "ü", "😀");

  private static final List<String> URLS =
      List.of(
          "\"@a/${v}/${v}?${v}=1&q=${v}\"",
          "\"@a/\" + v + \"/\" + v + \"?\" + v + \"=1&q=\" + v",
          "\"@${join([\"a\", v, none ?? v], \"/\")}${v is present ? \"?${v}=1&q=${v}\" : \"\"}\"");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http.get",
        "http.head",
        "http.options",
        "http.delete",
        "http.post",
        "http.put",
        "http.patch",
        "http.request",
        "notify.webhook"
      })
  void shouldSendAHostileTextAsOneValue(String type) throws IOException {
    Random random = new Random(Seed.get() + type.hashCode());
    try (ScriptedServer server = new ScriptedServer()) {
      for (String url : URLS) {
        TextPlan plan = plan(type, url.replace("@", server.url()));
        for (int run = 0; run < 10; run++) {
          String value =
              Stream.generate(() -> HOSTILE.get(random.nextInt(HOSTILE.size())))
                  .limit(1 + random.nextInt(5))
                  .collect(Collectors.joining());
          send(server, type, plan, value);
        }
      }
    }
  }

  private static void send(ScriptedServer server, String type, TextPlan plan, String value)
      throws IOException {
    Value url =
        plan.evaluate(
            name -> name.equals("v") ? new Value.Text(value) : Value.Missing.MISSING,
            JoinedUrl.Protection.DECODED);
    if (!(url instanceof Value.Text(String text))) {
      assertTrue(value.contains(".."), value);
      return;
    }
    Map<String, Object> parameters = new HashMap<>(Map.of("url", text));
    switch (type) {
      case "http.request" -> parameters.putAll(Map.of("method", "PUT", "form", Map.of("f", value)));
      case "notify.webhook" -> parameters.put("f", value);
      case "http.post", "http.put", "http.patch" -> parameters.put("body", Map.of("f", value));
      default -> {}
    }

    server.complete(type, parameters);

    String[] target = server.last().target().split("\\?", -1);
    byte[] body = server.last().body();
    assertEquals(List.of("", "a", value, value), decoded(target[0], "[/;]"));
    assertEquals(List.of(List.of(value, "1"), List.of("q", value)), fields(target[1]));
    if (parameters.containsKey("form")) {
      assertEquals(List.of(List.of("f", value)), fields(new String(body, UTF_8)));
    } else if (parameters.size() > 1) {
      assertEquals(Map.of("f", value), PlainJson.readObject(body));
    }
  }

  private static List<List<String>> fields(String query) {
    return Stream.of(query.split("[&;]", -1))
        .map(field -> Stream.of(field.split("=", 2)).map(HostileValuesTest::decoded).toList())
        .toList();
  }

  private static List<String> decoded(String text, String separator) {
    return Stream.of(text.split(separator, -1)).map(HostileValuesTest::decoded).toList();
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, UTF_8);
  }

  private static TextPlan plan(String type, String url) {
    String source = "workflow w { task t: %s { url: %s } }".formatted(type, url);
    Step.Task task =
        (Step.Task)
            new SourceReader()
                .read(new SourceText("a.distric", source))
                .model()
                .workflows()
                .getFirst()
                .steps()
                .getFirst();
    TaskText text = TaskText.of(type, task.params()).getFirst();
    return EscapingPlan.add(text, TextReader.of(List.of()), HostileValuesTest::compiled)
        .orElseThrow()
        .get();
  }

  private static Supplier<CompiledExpression> compiled(Expr expr) {
    return () -> ExpressionCompiler.compile(List.of(expr)).getFirst();
  }
}
