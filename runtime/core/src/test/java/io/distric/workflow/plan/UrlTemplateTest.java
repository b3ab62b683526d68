package io.distric.workflow.plan;

import static io.distric.workflow.EngineRig.only;
import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.path;
import static io.distric.workflow.TaskSketch.task;
import static io.distric.workflow.TaskSketch.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.TaskOwners;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UrlTemplateTest {

  @ParameterizedTest
  @CsvSource({
    "http://h/u/*/orders, http://h/u/a%26b%3Fc%23d%25e%2Bf%2Fg/orders",
    "http://h/u?id=*, http://h/u?id=a%26b%3Fc%23d%25e%2Bf/g",
    "http://h/u?id=*&x=1, http://h/u?id=a%26b%3Fc%23d%25e%2Bf/g&x=1",
    "http://*/x, http://a%26b%3Fc%23d%25e%2Bf/g/x",
    "http://h/*, http://h/a&b?c#d%e+f/g",
    "http://h/u/id-*, http://h/u/id-a%26b%3Fc%23d%25e%2Bf%2Fg",
    "http://h/u?*, http://h/u?a&b?c#d%e+f/g",
    "*/x, a&b?c#d%e+f/g/x",
    "http://h/u/*?, http://h/u/a%26b%3Fc%23d%25e%2Bf%2Fg?",
    "http://*.example/x, http://a%26b%3Fc%23d%25e%2Bf%2Fg.example/x",
  })
  void shouldEncodeValuesUnlessTheyAreTheStartOrTheEndOfAUrl(String url, String expected) {
    // then
    assertEquals(expected, request("http.get", EngineFeature.LEVEL_MAX, url));
  }

  @Test
  void shouldEncodeValuesInAShortFormUnlessItsNameBelongsToAUser() {
    // given
    Command own = TaskOwners.mark("http.put", true);
    int level = EngineFeature.TASK_OWNERS.level();

    // then
    assertEquals("http://h/a%3F/x", url(start("http.put", level, "http://h/*/x", "a?")));
    assertEquals("http://h/a?/x", url(start("http.put", level, "http://h/*/x", "a?", own)));
    assertEquals("http://h/a?/x", url(start("http.put", level - 1, "http://h/*/x", "a?")));
  }

  @Test
  void shouldNotEncodeValuesInOtherTasksAndAtEarlierLevels() {
    // then
    assertEquals("http://h/a&b?c#d%e+f/g/x", request("http.get", 2, "http://h/*/x"));
    assertEquals("http://h/id-a&b?c#d%e+f/g", request("http.get", 5, "http://h/id-*"));
    assertEquals("http://h/a&b?c#d%e+f/g/x", request("custom", 3, "http://h/*/x"));
    assertEquals("http://h/a&b?c#d%e+f/g/x", request("http.request", 4, "http://h/*/x"));
    assertEquals("http://h/a%26b%3Fc%23d%25e%2Bf/g/x", request("http.request", 5, "http://h/*/x"));
  }

  @ParameterizedTest
  @CsvSource({
    "http://h/u/*/orders, ..",
    "http://h/u/*/orders, .",
    "http://h/u/.*/orders, .",
    "http://h/u/*?, ..",
    "http://h/u/*, ../admin",
    "http://h/u/*, a/%2E%2e/admin",
    "http://h/u/*, ..;x/admin",
    "http://h/u/*/orders, ''",
    "http://h/u/*?, ''",
    "http://h/u/*, ''",
    "*/orders, http://h/u/..",
  })
  void shouldFailATaskWhoseValueAddsADotSegmentOrAnEmptyOne(String url, String value) {
    // when
    Applied started = start("http.get", EngineFeature.LEVEL_MAX, url, value);

    // then
    assertEquals(List.of(), started.assignments());
    assertEquals("bad_input", Objects.requireNonNull(EngineRig.finished(started).error()).code());
  }

  @ParameterizedTest
  @CsvSource({
    "http://h/u/*/orders, a/..b, http://h/u/a%2F..b/orders",
    "http://h/u/*/orders, a..b, http://h/u/a..b/orders",
    "http://h/u/*, a/b?next=/../c, http://h/u/a/b?next=/../c",
    "http://h/../*, a, http://h/../a",
    "*/../x, http://h/a, http://h/a/../x",
    "http://h/id-*, /a, http://h/id-%2Fa",
    "http://h/api*, /a/b?c=1, http://h/api/a/b?c=1",
    "http://h/api*, ?c=1, http://h/api?c=1",
    "http://h*, /a/b?c=1, http://h/a/b?c=1",
    "http://h/id-*/x, '', http://h/id-/x",
    "http://h/u?next=/*, '', http://h/u?next=/",
    "http://h*?page=1, /a/b, http://h/a/b?page=1",
  })
  void shouldKeepDotsAndSlashesThatDoNotChangeThePath(String url, String value, String expected) {
    // then
    assertEquals(expected, url(start("http.get", EngineFeature.LEVEL_MAX, url, value)));
  }

  @ParameterizedTest
  @CsvSource({
    "http://h/u/*/orders, ../admin, http://h/u/..%2Fadmin/orders",
    "http://h/u/..*, /admin, http://h/u/..%2Fadmin",
    "http://h/u/*/orders, x/../../admin, http://h/u/x%2F..%2F..%2Fadmin/orders",
    "http://h/u/*/orders, %2e%2e, http://h/u/%252e%252e/orders",
    "http://h/u/*/orders, ..?, http://h/u/..%3F/orders",
    "http://h/u/*, x%5C..%5Cadmin, http://h/u/x%5C..%5Cadmin",
    "http://h/u/*, '.. ', 'http://h/u/.. '",
  })
  void shouldFailATaskWhoseValueIsADotSegmentAfterDecoding(String url, String value, String sent) {
    // given
    int level = EngineFeature.DECODED_PATH_PROTECTION.level();

    // when
    Applied started = start("http.get", level, url, value);

    // then
    assertEquals("bad_input", Objects.requireNonNull(EngineRig.finished(started).error()).code());
    assertEquals(sent, url(start("http.get", level - 1, url, value)));
  }

  /** Returns the URL that a task gets if an expression with a fixed value replaces each star. */
  private static String request(String type, int level, String url) {
    return url(start(type, level, url, "a&b?c#d%e+f/g"));
  }

  private static Applied start(
      String type, int level, String url, String value, Command... before) {
    List<Expr> parts = new ArrayList<>();
    for (String part : url.split("(?=\\*)|(?<=\\*)", 0)) {
      parts.add(part.equals("*") ? path("input.value") : text(part));
    }
    Expr template = new Expr.Template(parts, Span.NONE);
    EngineRig rig = new EngineRig(flow("f", task("a").type(type).param("url", template)));
    rig.engine = new PartitionEngine(0, rig.language());
    rig.engine.apply(
        0, new Entry(0, 0, List.of(), List.of(), List.of(new Command.RaiseLevel(level))));
    Arrays.stream(before).forEach(rig::apply);
    return rig.start("f", "{\"value\":\"" + value + "\"}");
  }

  private static String url(Applied started) {
    byte[] input = only(started).input();
    return new String(input, StandardCharsets.UTF_8).replaceAll("^\\{\"url\":\"|\"}$", "");
  }
}
