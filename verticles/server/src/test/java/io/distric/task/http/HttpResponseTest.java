package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.command.Command.FailTask;
import io.distric.task.http.ScriptedServer.Answer;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests statuses, headers, the fields of errors, forms and the short forms of HTTP tasks. */
final class HttpResponseTest {

  private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

  @AutoClose private final ScriptedServer server = new ScriptedServer();

  @Test
  void shouldCompleteWithAListedStatus() {
    // given
    server.answer(new Answer(404, JSON, "{\"reason\":\"gone\"}".getBytes(UTF_8)));

    // when
    Map<String, Object> result = server.complete("http.get", Map.of("ok", List.of(200, 404)));

    // then
    assertEquals(BigDecimal.valueOf(404), result.get("status"));
    assertEquals(Map.of("reason", "gone"), result.get("body"));
  }

  @Test
  void shouldFailAndUndoAfterASuccessThatIsNotListed() {
    // when
    FailTask failed = server.fail("http.post", Map.of("ok", List.of(201)));

    // then
    assertEquals("unexpected_status effect_unknown", failed.code() + " " + failed.exactCode());
    assertEquals("{\"status\":204}", failed.details());
    assertFalse(failed.retryable());
  }

  @Test
  void shouldNotFollowAListedRedirect() {
    // given
    server.answer(Answer.redirect(303, "/jobs/7"));

    // when
    Map<String, Object> result = server.complete("http.post", Map.of("ok", List.of(303)));

    // then
    assertEquals("/jobs/7", assertInstanceOf(Map.class, result.get("headers")).get("location"));
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldSendNothingWithInvalidParameters() {
    for (Map<String, Object> wrong :
        List.<Map<String, Object>>of(
            Map.of("ok", 200),
            Map.of("ok", List.of()),
            Map.of("ok", List.of("200")),
            Map.of("ok", List.of(600)),
            Map.of("form", "a=1"),
            Map.of("form", Map.of(), "body", "a"))) {
      // then
      assertEquals("bad_input", server.fail("http.post", wrong).code(), wrong::toString);
    }
    assertEquals(List.of(), server.requests());
  }

  @ParameterizedTest
  @CsvSource({
    "ISO-8859-1, ISO-8859-1, Müller",
    "windows-1251, windows-1251, Аё",
    "ISO-2022-JP, ISO-2022-JP, 王",
    "UTF-16, UTF-16LE, Müller",
    "UTF-16, UTF-16, Müller"
  })
  void shouldReadJsonInItsCharset(String declared, String sent, String name) {
    // given
    byte[] body = ("{\"name\":\"" + name + "\"}").getBytes(Charset.forName(sent));
    server.answer(
        new Answer(200, Map.of("Content-Type", "application/json; charset=" + declared), body));

    // when
    Map<String, Object> result = server.complete("http.post", Map.of());

    // then
    assertEquals(Map.of("name", name), result.get("body"));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, 0", "UTF-8, 50000", "UTF-16, 0"})
  void shouldReplaceHalfASurrogatePair(String charset, int padding) {
    // given
    String json = "{\"a\":[\"~ud83d ~ud83d~ude00 ~uDE00\"]" + " ".repeat(padding) + "}";
    server.answer(
        new Answer(200, JSON, json.replace('~', '\\').getBytes(Charset.forName(charset))));

    // when
    Map<String, Object> result = server.complete("http.post", Map.of());

    // then
    assertEquals(Map.of("a", List.of("\ufffd 😀 \ufffd")), result.get("body"));
  }

  @Test
  void shouldReturnHeadersAndLinksButNoCookies() {
    // given
    String link =
        "<?page=2>; title=\"a, b\"; rel=\"next last\", </orders>;rel=first, <x:y>; rel=up";
    Map<String, String> sent =
        Map.of("Link", link, "X-Total", "7", "Set-Cookie", "id=1", "X-Long", "a".repeat(20_000));
    server.answer(new Answer(200, sent, new byte[0]));
    String orders = server.url() + "orders";

    // when
    Map<String, Object> result = server.complete("http.get", Map.of("url", orders + "?page=1"));

    // then
    Map<?, ?> headers = assertInstanceOf(Map.class, result.get("headers"));
    assertEquals("7", headers.get("x-total"));
    assertFalse(headers.containsKey("set-cookie"));
    assertFalse(headers.containsKey("x-long"));
    assertEquals(
        Map.of("next", orders + "?page=2", "last", orders + "?page=2", "first", orders),
        result.get("links"));
  }

  @Test
  void shouldReportStatusAndBodyOfAnErrorWithoutTheQuery() {
    // given
    server.answer(new Answer(402, JSON, "{\"path\":\"/?key=k7\"}".getBytes(UTF_8)));

    // when
    FailTask failed = server.fail("http.put", Map.of("query", Map.of("key", "k7")));

    // then
    assertEquals("http_4xx", failed.code());
    assertEquals("{\"status\":402,\"body\":{\"path\":\"/\"}}", failed.details());
  }

  @Test
  void shouldKeepTheBeginningOfALongError() {
    // given
    server.answer(Answer.of(500, "x".repeat(100_000)));

    // then
    assertEquals(
        "{\"status\":500,\"body\":\"" + "x".repeat(8192) + "…\"}",
        server.fail("http.get", Map.of()).details());
  }

  @Test
  void shouldEncodeAForm() {
    // given
    Map<String, Object> form =
        new TreeMap<>(
            Map.of("a b", "1&2=ü", "ids", List.of(1, 2), "items", List.of(Map.of("price", 5))));
    String encoded = "a+b=1%262%3D%C3%BC&ids=1&ids=2&items%5B0%5D%5Bprice%5D=5";
    Map<String, String> type = Map.of("content-type", HttpForm.CONTENT_TYPE);

    // when
    server.complete("http.post", Map.of("form", form));
    server.complete("http.post", Map.of("body", form, "headers", type));

    // then
    for (ScriptedServer.Request request : server.requests()) {
      assertEquals(encoded, new String(request.body(), UTF_8));
      assertEquals(List.of(HttpForm.CONTENT_TYPE), request.headers().get("Content-Type"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"})
  void shouldSendTheMethodOfAShortForm(String method) {
    // when
    server.complete("http." + method.toLowerCase(Locale.ROOT), Map.of());

    // then
    assertEquals(method, server.last().method());
    assertEquals(0, server.last().body().length);
  }
}
