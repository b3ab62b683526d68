package io.distric.client.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonTest {

  private enum Size {
    SMALL,
    LARGE
  }

  private record Line(String sku, int count, BigDecimal price) {}

  private record Order(
      UUID id,
      Size size,
      boolean paid,
      Instant at,
      List<Line> lines,
      Map<String, Long> totals,
      Optional<String> note) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9007199254740993",
        "-9223372036854775808",
        "9223372036854775808",
        "0.1000000000000000000000000000001",
        "19.90",
        "1E+400",
        "[true,false,null,[],{}]",
        "\"Zoë \\\" \\\\ \\u000a 😀 \\ud83d\""
      })
  void shouldWriteExactlyWhatItHasRead(String text) {
    assertEquals(text, Json.write(Json.parse(text)));
  }

  @Test
  void shouldReadNumbersAsExactTypes() {
    assertEquals(
        List.of(7L, new BigInteger("9223372036854775808"), new BigDecimal("7.0"), "a/\t\n"),
        Json.parse(" [7, 9223372036854775808, 7.0, \"a\\/\\t\\n\"] "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{",
        "[1,]",
        "{\"a\":1,}",
        "{a:1}",
        "01",
        "1.",
        "+1",
        "tru",
        "\"a",
        "\"\\x\"",
        "\"\\u12g4\"",
        "\"\n\"",
        "1 2",
        "NaN"
      })
  void shouldRefuseTextsThatAreNotJson(String text) {
    Exception refused = assertThrows(IllegalArgumentException.class, () -> Json.parse(text));
    assertTrue(refused.getMessage().contains("at position"), refused.getMessage());
  }

  @Test
  void shouldLimitNesting() {
    List<Object> circle = new ArrayList<>();
    circle.add(circle);
    assertThrows(IllegalArgumentException.class, () -> Json.write(circle));
    assertThrows(IllegalArgumentException.class, () -> Json.parse("[".repeat(100_000)));
  }

  @Test
  void shouldReadValuesOnSeveralLines() {
    assertEquals(List.of(Map.of("a", 1L), Map.of()), Json.parseAll("{\"a\":1}\n\n{}\n"));
  }

  @Test
  void shouldKeepTheTextOfNestedObjects() {
    JsonMap read = Json.parseObject("{\"a\": [{\"new\": 1e3, \"b\": \"\\u00e9\"}]}");
    assertEquals(
        List.of("{\"new\": 1e3, \"b\": \"\\u00e9\"}"), read.objects("a", JsonMap::toString));
  }

  @Test
  void shouldWriteAndReadRecords() {
    // given
    Order order =
        new Order(
            new UUID(1, 2),
            Size.LARGE,
            true,
            Instant.parse("2026-01-31T08:00:00Z"),
            List.of(new Line("a", 2, new BigDecimal("19.90"))),
            Map.of("EUR", 3980L),
            Optional.empty());

    // when
    Order read = Json.convert(Json.parse(Json.write(order)), Order.class);

    // then
    assertEquals(order, read);
    assertEquals(Size.SMALL, Json.convert("small", Size.class));
    assertEquals("[[1,2],{ }]", Json.write(List.of(new int[] {1, 2}, Json.raw("{ }"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.5", "3000000000", "null", "\"2\"", "[]"})
  void shouldNameTheFieldThatDoesNotFit(String count) {
    Object order = Json.parse("{\"paid\":true,\"lines\":[{\"count\":" + count + "}]}");
    Exception refused =
        assertThrows(IllegalArgumentException.class, () -> Json.convert(order, Order.class));
    assertTrue(refused.getMessage().contains("'/lines/0/count'"), refused.getMessage());
  }

  @Test
  void shouldNotConvertAHugeNumberToInfinity() {
    assertThrows(
        IllegalArgumentException.class, () -> Json.convert(Json.parse("1e400"), Double.class));
  }

  @Test
  void shouldRefuseValuesWithoutAFormInJson() {
    for (Object value : List.of(Double.NaN, Float.NEGATIVE_INFINITY, new Object())) {
      assertThrows(IllegalArgumentException.class, () -> Json.write(Map.of("a", value)));
    }
  }

  @Test
  void shouldTellMissingFieldsFromWrongOnes() {
    // given
    JsonMap read =
        Json.parseObject(
            "{\"n\":3,\"none\":null,\"at\":\"2026-01-31T08:00:00Z\",\"l\":[\"x\"],\"o\":{\"b\":true}}");

    // then
    assertEquals(3, read.number("n"));
    assertEquals(Instant.parse("2026-01-31T08:00:00Z"), read.time("at"));
    assertEquals(List.of("x"), read.texts("l"));
    assertTrue(read.object("o").flag("b"));
    assertTrue(read.containsKey("none"));
    assertEquals(Optional.empty(), read.findText("none"));
    assertEquals(List.of(), read.texts("other"));
    assertEquals(Map.of(), read.object("other"));
    assertThrows(IllegalArgumentException.class, () -> read.text("none"));
    assertThrows(IllegalArgumentException.class, () -> read.findText("n"));
    assertThrows(IllegalArgumentException.class, () -> Json.parseObject("[]"));
  }
}
