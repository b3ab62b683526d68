package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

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
  @CsvSource({"'', ', and no charset is declared'", "; charset=utf-8, ''"})
  void shouldSayThatJsonIsNotUtf8(String charset, String end) {
    // given
    byte[] latin1 = {'"', 'Z', 'o', (byte) 0xeb, '"'};
    server.answer(new Answer(200, Map.of("Content-Type", "application/json" + charset), latin1));

    // then
    assertEquals(
        "the body contains bytes that are not UTF-8" + end,
        server.complete("http.get", Map.of()).get("body_error"));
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
