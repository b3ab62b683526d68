package io.distric.workflow.plan.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.TaskOwners;
import io.distric.protocol.SecretText;
import io.distric.qa.random.Seed;
import io.distric.task.PlainJson;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EscapingPlanTest {

  private static final String REFUSED = "refused";
  private static final List<String> HOSTILE =
      List.of(
          "/", "..", "?", "#", "&", "=", "+", ";", ",", "%2F", "\\", "\"", "'", "<b>", "&amp;", " ",
          "\r\n", ".", "a", "ü", "--");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "https://h/u/${input.v}" | 7/a?b=1 | https://h/u/7%2Fa%3Fb=1
          "https://h/u/" + input.v + "/b" | 7/a?x= | https://h/u/7%2Fa%3Fx=/b
          BASE + "/u/" + input.v | a/b | https://h/v1/u/a%2Fb
          "${BASE}${PATHS[input.k]}/${input.v}" | a/b | https://h/v1/x/y/a%2Fb
          "${configuration.base}/${"u/${input.v}"}" | a/b | https://c/u/a%2Fb
          "https://h/u${input.n > 1 ? "?q=${input.v}" : ""}" | a&b/c | https://h/u?q=a%26b/c
          "https://h/u/${input.n > 9 ? "x" : ""}" | a | https://h/u/
          input.none ?? "https://h/${input.v}" | a/b | https://h/a%2Fb
          input.v ?? "https://h/${input.k}" | https://o/a?b | https://o/a?b
          "https://h/${input.none ?? "a/b"}/${input.n + 1}" | a | https://h/a/b/3
          "https://h/${join([input.v, "c"], "/")}" | a/b | https://h/a%2Fb/c
          "https://h/?i=${join(input.list, ",")}" | a,b | https://h/?i=a%2Cb,z
          "https://h/?${join(map(input.list, e => "i=${e}"), "&")}" | a&b | https://h/?i=a%26b&i=z
          "https://h/?${input.v}=1#${input.v}" | a=b#c | https://h/?a%3Db%23c=1#a%3Db%23c
          "https://h/${input.v}" | 7;x | https://h/7%3Bx
          "https://h/${raw(input.v)}" | a/b?c=d | https://h/a/b?c=d
          "${raw(input.v)}/${input.v}" | https://o | https://o/https:%2F%2Fo
          "${input.v}/a" | https://o/b | https://o/b/a
          "https://h${input.v}?p=1" | /a/b | https://h/a/b?p=1
          input.v | https://o/a?b | https://o/a?b
          "${input.v}" | https://o/a?b | https://o/a?b
          "https://${input.v}.h/" | o/ | refused
          "https://h/u/" + input.v | .. | refused
          "https://h/u/" + input.v | `` | refused
          "https://h/u/${raw(input.v)}" | a/../b | refused
          "https://h/u/${input.none ?? ""}" | a | refused
          "https://h/u/${join(filter(input.list, e => false), ",")}" | a | refused
          """)
  void shouldEncodeAValueInAUrl(String url, String value, String sent) throws IOException {
    assertEquals(sent, sent("http.delete { url: " + url + " }", "url", value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "<p>${input.v}</p>" | <b>& | <p>&lt;b&gt;&amp;</p>
          "<p>" + escape_xml(input.v) + "</p>" | <b>& | <p>&lt;b&gt;&amp;</p>
          "<p>${replace(escape_xml(input.v), "x", "<br>")}</p>" | <x | <p>&lt;<br></p>
          "<p>${raw(input.v)}</p>" | <b> | <p><b></p>
          join(input.list, "<br>") | <b> | &lt;b&gt;<br>z
          "<i title='${input.v}'>" | ' x=' | <i title='&apos; x=&apos;'>
          "<a href='https://h/${escape_xml(input.v)}'>" | a/&' | <a href='https://h/a%2F%26&apos;'>
          "<a href='${input.v}'>" | https://o/?a&b | <a href='https://o/?a&amp;b'>
          "<a href='mailto:${input.v}'>" | a@b?cc=c | <a href='mailto:a@b%3Fcc=c'>
          "<style>a>b{}</style><!-- it's -->${input.v}" | a b | <style>a>b{}</style><!-- it's -->a b
          "<a href='${input.v}'>" | JavaScript:x | refused
          "<td width=${input.v}>" | 1 onclick=x | refused
          """)
  void shouldEscapeAValueInHtml(String html, String value, String sent) throws IOException {
    assertEquals(sent, sent("smtp.send { html: " + html + " }", "html", value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          mqtt.send { topic: "lamps/${input.v}/set" } | topic | a.b | lamps/a.b/set
          mqtt.send { topic: "lamps/${input.v}/set" } | topic | a/b | refused
          mqtt.send { topic: "lamps/${raw(input.v)}/set" } | topic | a/b | lamps/a/b/set
          mqtt.send { topic: input.v } | topic | a/b | a/b
          kafka.send { topic: "orders." + input.v } | topic | eu.secret | refused
          kafka.send { topic: "orders-" + input.v } | topic | `` | refused
          http.get { headers: { Cookie: "id=${input.v}" } } | headers | 1; admin=1 | refused
          http.get { headers: { A: "Bearer ${input.v}" } } | headers | a,b | {A=Bearer a,b}
          http.get { connection: "c", path: "/u/${input.v}" } | path | 7/a | /u/7%2Fa
          own.task { url: "https://h/${input.v}" } | url | a/b | https://h/a/b
          """)
  void shouldKeepAValueInOtherTexts(String task, String parameter, String value, String sent)
      throws IOException {
    assertEquals(sent, sent(task, parameter, value));
  }

  @Test
  void shouldTakeTheElementsOfAWrittenListAsWritten() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            """
            workflow main {
              foreach all: base in ["https://h/a"] { task t: http.get { url: "${base}/${input.v}" } }
            }
            """);

    // when
    world.start("{'v':'b/c'}");

    // then
    assertEquals(List.of("t https://h/a/b%2Fc"), world.requests);
  }

  @Test
  void shouldEncodeAValueBehindASecretAddress() {
    // given
    TestWorld world = TestWorld.upgraded(flow("http.get { url: \"${secret(\"s\")}/${input.v}\" }"));

    // when
    List<SecretText> texts = EngineRig.only(start(world, "a/b")).references().secrets();

    // then
    assertEquals(
        List.of(new SecretText.Part("s", true), new SecretText.Part("/a%2Fb", false)),
        texts.getFirst().parts());
  }

  @Test
  void shouldKeepTheRequestOfAnUnmarkedInstance() {
    TestWorld world = new TestWorld(flow("http.get { url: \"https://h/${input.v}\" }"));

    byte[] input = EngineRig.only(start(world, "a/b?c")).input();

    assertEquals("{\"url\":\"https://h/a/b?c\"}", EngineRig.text(input));
  }

  @Test
  void shouldKeepHostileTextsInMailsTopicsAndStatements() throws IOException {
    Random random = new Random(Seed.get());
    for (int run = 0; run < 30; run++) {
      String value =
          Stream.generate(() -> HOSTILE.get(random.nextInt(HOSTILE.size())))
              .limit(1 + random.nextInt(4))
              .collect(Collectors.joining());

      String[] html =
          sent("smtp.send { html: \"<a href='/?q=${input.v}'>${input.v}</a>\" }", "html", value)
              .split("[<>'\"]", -1);
      String levels = sent("mqtt.send { topic: \"a/${input.v}/b\" }", "topic", value);
      String names = sent("kafka.send { topic: \"a.${input.v}.b\" }", "topic", value);
      String query = "sql.query { sql: \"select ?\", values: [input.v] }";

      assertEquals(7, html.length, value);
      assertFalse(unescaped(html[2]).substring(4).matches("(?s).*[&#?].*"), value);
      assertEquals("/?q=" + value, URLDecoder.decode(unescaped(html[2]), StandardCharsets.UTF_8));
      assertEquals(value, unescaped(html[4]));
      assertEquals(value.matches("(?s).*[/+#].*") ? REFUSED : "a/" + value + "/b", levels);
      assertEquals(value.contains(".") ? REFUSED : "a." + value + ".b", names);
      assertEquals("select ?", sent(query, "sql", value));
      assertEquals("[" + value + "]", sent(query, "values", value));
    }
  }

  private static String unescaped(String html) {
    return html.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&apos;", "'")
        .replace("&#13;", "\r")
        .replace("&#10;", "\n")
        .replace("&amp;", "&");
  }

  private static String flow(String task) {
    return """
    const HOST = "https://h"
    const BASE = "${HOST}/v1"
    const PATHS = { a: "/x/y" }
    workflow main { configuration { base: "https://c" } task t: %s }
    """
        .formatted(task);
  }

  private static Applied start(TestWorld world, String value) {
    TaskOwners.ALL.forEach(type -> world.rig.apply(TaskOwners.mark(type, false)));
    TaskOwners.decided(world.rig.engine.values()).forEach(world.rig::apply);
    Map<String, Object> input = Map.of("v", value, "n", 2, "k", "a", "list", List.of(value, "z"));
    return world.rig.start("main", EngineRig.text(PlainJson.write(input)));
  }

  private static String sent(String task, String parameter, String value) throws IOException {
    Applied started = start(TestWorld.upgraded(flow(task)), value);
    if (EngineRig.steps(started).isEmpty()) {
      var error = Objects.requireNonNull(EngineRig.finished(started).error());
      assertEquals("bad_input", error.code(), error.message());
      assertTrue(error.message().contains("a value in '"), error.message());
      return REFUSED;
    }
    return String.valueOf(PlainJson.readObject(EngineRig.only(started).input()).get(parameter));
  }
}
