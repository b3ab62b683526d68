package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Signature;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InputTypeTest {

  record Address(String city) {}

  record Order(long count, Set<String> tags, Optional<byte[]> photo, @Nullable Address address) {
    Order {
      if (count < 0) {
        throw new IllegalArgumentException("count is negative");
      }
    }
  }

  record Unreadable(File file) {}

  private final InputType<Order> type = new InputType<>(Order.class);

  @Test
  void shouldDeriveTheSignatureFromTheRecord() {
    // when
    Signature signature = type.signature("Places an order.");

    // then
    assertEquals(
        List.of(
            "count SHAPE_NUMBER true",
            "tags SHAPE_LIST true",
            "photo SHAPE_TEXT false",
            "address SHAPE_MAP false"),
        signature.getParametersList().stream()
            .map(it -> it.getName() + " " + it.getShape() + " " + it.getRequired())
            .toList());
    assertFalse(signature.getAcceptsOthers());
    assertTrue(new InputType<>(JsonMap.class).signature("").getAcceptsOthers());
  }

  @Test
  void shouldReportTheFieldsOfADeclaredResult() {
    // given
    record Placed(long number, Optional<Address> address, Iterable<String> notes) {}
    TaskOptions options = TaskOptions.NONE.result(Placed.class).slots(2).summary("Places it.");

    // when
    Signature signature = new Offer<>(type, options, (order, context) -> null, true).signature();

    // then
    assertEquals(
        List.of("number SHAPE_NUMBER", "address SHAPE_MAP", "notes SHAPE_ANY"),
        signature.getResultsList().stream().map(it -> it.getName() + " " + it.getShape()).toList());
  }

  @Test
  void shouldFillTheRecord() {
    // when
    Order order =
        type.read(Json.parseObject("{\"count\": 2, \"tags\": [\"a\"], \"photo\": \"//4=\"}"));

    // then
    assertEquals(Set.of("a"), order.tags());
    assertArrayEquals(new byte[] {-1, -2}, order.photo().orElseThrow());
    assertEquals("\"//4=\"", Json.write(order.photo()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"count": 1}                          | parameter 'tags' is missing
          {"count": 1, "tags": [], "cont": 2}   | no parameter 'cont'
          {"count": 1, "tags": [3]}             | /tags/0
          {"count": -1, "tags": []}             | count is negative
          """)
  void shouldNameTheParameterThatDoesNotFit(String input, String expected) {
    // when
    TaskException failure =
        assertThrows(TaskException.class, () -> type.read(Json.parseObject(input)));

    // then
    assertEquals("bad_input", failure.code());
    assertFalse(failure.isRetryable());
    assertTrue(failure.getMessage().contains(expected), failure.getMessage());
  }

  @Test
  void shouldRejectTypesThatJsonCannotFill() {
    assertThrows(IllegalArgumentException.class, () -> new InputType<>(String.class));
    assertThrows(IllegalArgumentException.class, () -> new InputType<>(Unreadable.class));
  }
}
