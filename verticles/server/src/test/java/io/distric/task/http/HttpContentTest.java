package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command.FailTask;
import io.distric.task.http.ScriptedServer.Answer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that HTTP tasks send and return content without changing it. */
final class HttpContentTest {

  private static final byte[] FILE = {'%', 'P', 'D', 'F', (byte) 0xff, 0, (byte) 0x80};
  private static final Map<String, String> PDF = Map.of("Content-Type", "application/pdf");
  private static final byte[] PAID = "{\"paid\":true}".getBytes(UTF_8);

  @AutoClose private final ScriptedServer server = new ScriptedServer();

  @ParameterizedTest
  @CsvSource({"application/pdf, false", "text/csv, true", "application/json, true"})
  void shouldPassOnBytesThatAreNoText(String type, boolean unexpected) {
    // given
    server.answer(new Answer(200, Map.of("Content-Type", type), FILE));

    // when
    Map<String, Object> file = server.complete("http.get", Map.of());
    server.complete("http.post", Map.of("body", file.get("body"), "headers", PDF));

    // then
    assertEquals(
        Map.of("response_bytes", Base64.getEncoder().encodeToString(FILE)), file.get("body"));
    assertEquals(unexpected, file.containsKey("body_error"));
    assertArrayEquals(FILE, server.last().body());
  }

  @ParameterizedTest
  @CsvSource({
    "'', column 4 of the body is not UTF-8: the byte 0xEB",
    "; charset=utf-8, column 4 of the body is not UTF-8: the byte 0xEB",
    "; charset=elvish, the body has the unknown charset 'elvish'"
  })
  void shouldKeepTheStatusOfAnAnswerThatIsNoText(String charset, String cause) {
    // given
    byte[] latin1 = {'"', 'Z', 'o', (byte) 0xeb, '"'};
    Map<String, String> type = Map.of("Content-Type", "application/json" + charset);

    // when
    server.answer(new Answer(201, type, latin1));
    Map<String, Object> result = server.complete("http.post", Map.of());
    server.answer(new Answer(422, type, latin1));
    var failed = server.fail("http.post", Map.of());

    // then
    assertEquals("201", String.valueOf(result.get("status")));
    assertTrue(String.valueOf(result.get("body_error")).contains(cause), result::toString);
    assertEquals("http_4xx", failed.code());
    assertTrue(failed.message().contains("answered 422"), failed.message());
    assertTrue(failed.message().contains(cause), failed.message());
    assertEquals(2, server.requests().size());
  }

  @Test
  void shouldObeyTheDeclaredCharsetWithEachStatus() {
    // given
    Map<String, String> type = Map.of("Content-Type", "application/json; charset=ISO-8859-1");
    byte[] utf8 = "\"Zoë\"".getBytes(UTF_8);

    // when
    server.answer(new Answer(200, type, utf8));
    Object body = server.complete("http.post", Map.of()).get("body");
    server.answer(new Answer(422, type, utf8));
    String error = server.fail("http.post", Map.of()).message();

    // then
    assertEquals("ZoÃ«", body);
    assertTrue(error.endsWith("\"ZoÃ«\""), error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "deflate", "deflate, GZIP", "identity"})
  void shouldUnpackAResponse(String codings) throws IOException {
    // given
    server.answer(packed(codings, PAID));

    // then
    assertEquals(Map.of("paid", true), server.complete("http.get", Map.of()).get("body"));
  }

  @Test
  void shouldLimitTheSizeAfterUnpacking() throws IOException {
    // given
    server.answer(packed("gzip", new byte[20 << 20]));

    // then
    assertEquals("too_large", server.fail("http.get", Map.of()).code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "br"})
  void shouldFailAndUndoIfAResponseCannotBeUnpacked(String coding) {
    // given
    server.answer(new Answer(200, Map.of("Content-Encoding", coding), PAID));

    // when
    FailTask failed = server.fail("http.post", Map.of());

    // then
    assertEquals("io_error effect_unknown", failed.code() + " " + failed.exactCode());
    assertFalse(failed.retryable());
  }

  @Test
  void shouldSendListsAndNumbersInTheirUsualForm() {
    // given
    Map<String, Object> values =
        Map.of("id", List.of(new BigDecimal("1E-7"), new BigDecimal("1E+3"), "a b"));

    // when
    server.complete("http.get", Map.of("query", values, "headers", values));

    // then
    assertEquals("/?id=0.0000001&id=1000&id=a%20b", server.last().target());
    assertEquals("0.0000001, 1000, a b", server.last().headers().getFirst("id"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"query", "headers"})
  void shouldRefuseValuesWithoutAFormAsText(String parameter) {
    for (Object wrong :
        List.of(
            "a=1",
            Map.of("o", Map.of("a", 1)),
            Map.of("o", List.of(List.of(1))),
            Map.of("o", new BigDecimal("1E+999999999")))) {
      // then
      assertEquals("bad_input", server.fail("http.get", Map.of(parameter, wrong)).code());
    }
    assertEquals(List.of(), server.requests());
  }

  @Test
  void shouldRefuseAHeaderThatWouldArriveChanged() {
    // then
    assertEquals(
        "bad_input", server.fail("http.get", Map.of("headers", Map.of("Name", "Zoë"))).code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "OPTIONS"})
  void shouldSendABodyWithEveryMethod(String method) {
    // when
    server.complete("http.request", Map.of("method", method, "body", Map.of("paid", true)));

    // then
    assertEquals(method, server.last().method());
    assertArrayEquals(PAID, server.last().body());
  }

  private static Answer packed(String codings, byte[] content) throws IOException {
    byte[] bytes = content;
    for (String coding : codings.replace("identity", "").split(", ", -1)) {
      if (!coding.isEmpty()) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out =
            coding.equals("deflate")
                ? new DeflaterOutputStream(packed)
                : new GZIPOutputStream(packed)) {
          out.write(bytes);
        }
        bytes = packed.toByteArray();
      }
    }
    return new Answer(
        200, Map.of("Content-Type", "application/json", "Content-Encoding", codings), bytes);
  }
}
