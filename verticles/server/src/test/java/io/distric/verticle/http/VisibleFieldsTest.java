package io.distric.verticle.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VisibleFieldsTest {

  private static final VisibleFields FIELDS =
      VisibleFields.of(
          new JsonObject(
              """
              {"x-visible": ["kind", "free", "inner"], "x-visible-if": {"why": {"kind": ["calm"]}},
               "properties": {
                 "kind": {"type": "string"}, "why": {"type": "string"}, "free": {}, "input": {},
                 "state": {"type": "object"}, "sum": {"type": "integer"},
                 "inner": {"items": {"x-visible": ["code"]}}}}
              """),
          new JsonObject());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"input":{"a":[1]},"state":{"a":1},"sum":7} | {"input":"[hidden]","state":{"hidden":true}}
          {"input":null,"unknown":[1]} | {"input":null,"unknown":"[hidden]"}
          {"free":1.50,"kind":"ä\\"😀","input":"é"} | {"free":1.50,"kind":"ä\\"😀","input":"[hidden]"}
          {"free":{"a": [true,-1e3]},"kind":false} | {"free":{"a": [true,-1e3]},"kind":false}
          {"inner":[{"code":1,"text":"a"},"b"]} | {"inner":[{"code":1,"text":"[hidden]"},"[hidden]"]}
          {"kind":"calm","why":"a"} | {"kind":"calm","why":"a"}
          {"kind":"failed","why":"a"} | {"kind":"failed","why":"[hidden]"}
          {"why":"a","kind":"calm"} | {"why":"[hidden]","kind":"calm"}
          """)
  void shouldKeepOnlyTheListedFields(String json, String expected) {
    assertEquals(expected, filter(json));
  }

  @Test
  void shouldSkipValuesOfAnySize() {
    // given
    String deep = "[".repeat(1200) + "9".repeat(2000) + "]".repeat(1200);

    // when
    String shown = filter("{\"input\":{\"" + "k".repeat(100_000) + "\":" + deep + "}}");

    // then
    assertEquals("{\"input\":\"[hidden]\"}", shown);
  }

  @Test
  void shouldFailWithoutQuotingAnInvalidText() {
    RuntimeException failure = assertThrows(RuntimeException.class, () -> filter("{\"a\":maria}"));

    assertFalse(failure.toString().contains("maria"), failure::toString);
  }

  private static String filter(String json) {
    return new String(FIELDS.filter(json.getBytes(UTF_8)), UTF_8);
  }
}
