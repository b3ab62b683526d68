package io.distric.workflow;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static io.distric.workflow.TaskSketch.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.protocol.Command;
import io.distric.protocol.EngineFeature;
import io.distric.protocol.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UrlTemplateTest {

  @ParameterizedTest
  @CsvSource({
    "http://h/u/*/orders, http://h/u/a%26b%3Fc%23d%25e%2Bf/g/orders",
    "http://h/u?id=*, http://h/u?id=a%26b%3Fc%23d%25e%2Bf/g",
    "http://h/u?id=*&x=1, http://h/u?id=a%26b%3Fc%23d%25e%2Bf/g&x=1",
    "http://*/x, http://a%26b%3Fc%23d%25e%2Bf/g/x",
    "http://h/*, http://h/a&b?c#d%e+f/g",
    "http://h/u?*, http://h/u?a&b?c#d%e+f/g",
    "*/x, a&b?c#d%e+f/g/x",
  })
  void shouldEncodeValuesUnlessTheyAreTheStartOrTheEndOfAUrl(String url, String expected) {
    // then
    assertEquals(expected, request("http.get", EngineFeature.LEVEL_MAX, url));
  }

  @Test
  void shouldNotEncodeValuesInOtherTasksAndAtEarlierLevels() {
    // then
    assertEquals("http://h/a&b?c#d%e+f/g/x", request("http.get", 2, "http://h/*/x"));
    assertEquals("http://h/a&b?c#d%e+f/g/x", request("custom", 3, "http://h/*/x"));
    assertEquals("http://h/a&b?c#d%e+f/g/x", request("http.request", 4, "http://h/*/x"));
    assertEquals("http://h/a%26b%3Fc%23d%25e%2Bf/g/x", request("http.request", 5, "http://h/*/x"));
  }

  /** Returns the URL that a task gets if an expression with a fixed value replaces each star. */
  private static String request(String type, int level, String url) {
    List<Expr> parts = new ArrayList<>();
    for (String part : url.split("(?=\\*)|(?<=\\*)", 0)) {
      parts.add(part.equals("*") ? path("input.value") : text(part));
    }
    Expr template = new Expr.Template(parts, Span.NONE);
    EngineRig rig = new EngineRig(flow("f", task("a").type(type).param("url", template)));
    rig.engine = new PartitionEngine(0, rig.language());
    rig.engine.apply(
        0, new Entry(0, 0, List.of(), List.of(), List.of(new Command.RaiseLevel(level))));
    byte[] input = only(rig.start("f", "{\"value\":\"a&b?c#d%e+f/g\"}")).input();
    return new String(input, StandardCharsets.UTF_8).replaceAll("^\\{\"url\":\"|\"}$", "");
  }
}
