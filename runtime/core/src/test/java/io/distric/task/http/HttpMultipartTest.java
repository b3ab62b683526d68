package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.task.PlainJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the bytes of the parameter {@code multipart}. */
final class HttpMultipartTest {
  @Test
  void shouldSendFieldsAndFilesWithTheSameBytesInEachAttempt() throws IOException {
    // given
    String input =
        """
        "headers": {"content-type": "application/json"},
        "multipart": {"a": ["ä", 2], "none": null, "j": {"body": {"b": 1}},
          "f": {"bytes": "aGk=", "filename": "x\\"\\r\\n.txt"}}
        """;

    // when
    HttpContent content = content(input);

    // then
    String expected =
        """
        --%1$s
        Content-Disposition: form-data; name="a"

        ä
        --%1$s
        Content-Disposition: form-data; name="a"

        2
        --%1$s
        Content-Disposition: form-data; name="j"
        Content-Type: application/json

        {"b":1}
        --%1$s
        Content-Disposition: form-data; name="f"; filename="x%%22%%0D%%0A.txt"
        Content-Type: application/octet-stream

        hi
        --%1$s--
        """
            .formatted(content.type().replace("multipart/form-data; boundary=", ""));
    assertEquals(
        expected.replace("\n", "\r\n"), new String(content.body(), StandardCharsets.UTF_8));
    assertEquals(Map.of(), content.headers());
    assertEquals(content.type(), content(input).type());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [1] | must be a map
          {}, "body": 1 | cannot have body
          {"a": [[1]]} | a list in a list
          {"a": {"filename": "f"}} | needs either body or bytes
          {"a": {"body": 1, "name": "f"}} | only filename and content_type
          {"a": {"bytes": "?"}} | Base64
          {"a": {"body": 1, "content_type": "a\\r\\nb: c"}} | printable
          """)
  void shouldRefuseInvalidParts(String parts, String message) {
    var refusal =
        assertThrows(IllegalArgumentException.class, () -> content("\"multipart\": " + parts));
    assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
  }

  private static HttpContent content(String members) throws IOException {
    byte[] input = ("{" + members + "}").getBytes(StandardCharsets.UTF_8);
    return HttpContent.of(HttpTask.Kind.POST, PlainJson.readObject(input), "key");
  }
}
