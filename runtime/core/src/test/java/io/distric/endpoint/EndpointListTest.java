package io.distric.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Sha256;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.endpoint.EndpointList.Element;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EndpointListTest {

  private static final String BEARER = "verify bearer(secret(\"s\")) ";
  private static final RequestHeaders HEADERS = Map.of("X-Id", "h", "X-GitHub-Delivery", "g")::get;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a        | {"b":{"a":[{"x":0}]}, "c":"]\\"," , "a" : [ {"x": 1.50} , {"y":[{}]} ] } | {"x": 1.50};{"y":[{}]}
          body()   | [{"n":1e3},{}]                            | {"n":1e3};{}
          body     | {"body":[{"n":"ä"}]}                      | {"n":"ä"}
          a.b[1].c | {"a":{"b":[ {"c":[{}]} , {"c":[{"n":2}]}]}} | {"n":2}
          a        | {"\\u0061":[{"n":3}]}                      | {"n":3}
          a        | {"a":[ ]}                                 | ''
          a        | {"a":null}                                | ''
          body()   | []                                        | ''
          """)
  void shouldKeepTheBytesOfEachElement(String each, String body, String payloads) throws Exception {
    List<Element> elements = split(BEARER + "each " + each, " " + body);

    assertEquals(payloads, shown(elements, it -> new String(it.json(), UTF_8)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          verify bearer(secret("s"))                          | null;null
          verify bearer(secret("s")) id id                    | 1;2
          verify bearer(secret("s")) id [id, no ?? s]         | 1,a%2Cb;2,%25
          verify bearer(secret("s")) id [header("X-Id"), id]  | h,1;h,2
          verify bearer(secret("s")) id header("X-Id")        | h#0;h#1
          verify bearer(secret("s")) id own ?? header("X-Id") | h#0;mine
          verify github(secret("s"))                          | g#0;g#1
          verify stripe(secret("s"))                          | evt#0;evt#1
          """)
  void shouldGiveEachElementAnIdOfItsOwn(String settings, String ids) throws Exception {
    String body =
        """
        {"id": "evt", "a": [{"id": 1, "s": "a,b"}, {"id": 2, "s": "%", "own": "mine"}]}\
        """;

    assertEquals(ids, shown(split(settings + " each a", body), it -> String.valueOf(it.id())));
  }

  @Test
  void shouldHashALongIdOfSeveralParts() throws Exception {
    String text = "x".repeat(200);

    List<Element> elements =
        split(BEARER + "each body() id [a, b]", "[{\"a\": \"" + text + "\", \"b\": 1}]");

    assertEquals(Sha256.hex(text + ",1"), shown(elements, it -> String.valueOf(it.id())));
  }

  @Test
  void shouldRefuseOnlyTheInvalidElements() throws Exception {
    // given
    String body =
        """
        {"k": "outer", "a": [7, {"x": 1}, {"x": 1, "y": 2, "k": "inner"}, {"x": 1, "y": 3}]}\
        """;

    // when
    List<Element> elements = split(BEARER + "each a id [x, y] key k", body);

    // then
    assertEquals(
        "the element is not a JSON object, so it cannot be a message;"
            + "the element has no message id: endpoint 'e' needs a text or number in the field y;"
            + "inner;null",
        shown(elements, it -> String.valueOf(it.key())));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a      | {"b":[]}         | 400 | the field a is missing
          a      | [{"a":[]}]       | 400 | the field a is missing
          a      | {"a":{}}         | 400 | the field a is not a list
          body() | {"a":[]}         | 400 | the body is not a list
          body() | [{},{},{},{},{}] | 413 | the body has 5 elements
          """)
  void shouldRefuseABodyWithoutAUsableList(String each, String body, int status, String reason) {
    EndpointRefusal refusal =
        assertThrows(EndpointRefusal.class, () -> split(BEARER + "each " + each, body));

    assertEquals(status, refusal.problem().status());
    assertTrue(refusal.problem().detail().contains(reason), refusal.problem().detail());
  }

  private static String shown(List<Element> elements, Function<EndpointMessage, String> part) {
    return elements.stream()
        .map(
            element ->
                switch (element) {
                  case Element.Valid(var message) -> part.apply(message);
                  case Element.Invalid(_, var problem) -> problem.detail();
                })
        .collect(Collectors.joining(";"));
  }

  private static List<Element> split(String settings, String text) throws EndpointRefusal {
    SourceText source = new SourceText("a.distric", "endpoint e { " + settings + " }");
    Configured declared = new SourceReader().read(source).model().endpoints().getFirst();
    byte[] bytes = text.getBytes(UTF_8);
    EndpointBody body =
        EndpointBody.read(EndpointSettings.of(declared), HEADERS, bytes, bytes.length);
    return EndpointList.of(declared).orElseThrow().split(HEADERS, body, 4);
  }
}
