package io.distric.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.config.CoordinateConfig;
import io.distric.workflow.state.messages.HomePartition;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PartitionFieldsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"id": 17}                                            | 17
          { "id" : 1.70e1 }                                     | 17
          {"data": {"id": "b"}, "id": "a"}                      | a
          {"id": "", "data": {"n": 1, "id": "größe"}}           | größe
          {"id": null, "data": {"id": -100}}                    | -100
          {"a": [{"id": 1}, "]\\"},"], "b": {} , "\\u0069d": 2} | 2
          {"id": true, "data": [{"id": 1}]}                     |
          {"id": {"id": 1}, "data": {}}                         |
          """)
  void shouldFindTheFirstFieldWithATextOrNumber(String message, @Nullable String expected) {
    // given
    byte[] json = ("[[" + message + "]]").getBytes(UTF_8);

    // when
    String found = new PartitionFields(List.of("id", "data.id")).valueIn(json, 2, json.length - 4);

    // then
    assertEquals(expected, found);
  }

  @ParameterizedTest
  @ValueSource(strings = {"17.0", "017", "1.7e1"})
  void shouldSelectOnePartitionForAllSpellings(String number) {
    // when, then
    assertEquals(HomePartition.ofKey("17", 256), HomePartition.ofKey(number, 256));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a..b", "a.", "a,b", "items[0]", "id"})
  void shouldRefuseInvalidAndRepeatedNames(String name) {
    // when, then
    assertFalse(CoordinateConfig.areFields(List.of("id", name)));
  }
}
