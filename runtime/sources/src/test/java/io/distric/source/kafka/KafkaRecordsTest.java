package io.distric.source.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.source.SourceRecord;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KafkaRecordsTest {

  @ParameterizedTest
  @CsvSource({
    "'', 00000000077b7d, 7b7d",
    "application/json, 00000186a17b7d, 7b7d",
    "application/x-protobuf, 0000000007000801, 0801",
    "application/x-protobuf, 0000000007040280010801, 0801",
    "application/x-protobuf, 000000000700, ''",
    "application/x-protobuf, 080110021803, 080110021803",
    "application/avro, 000000000702, 000000000702",
    // JSON in UTF-16
    "'', 0020000a007b007d, 0020000a007b007d"
  })
  void shouldRemoveThePrefixOfASchemaRegistry(String type, String value, String expected) {
    // when
    SourceRecord converted = message(record(value), type);

    // then
    assertEquals(expected, HexFormat.of().formatHex(converted.content()));
  }

  @ParameterizedTest
  @CsvSource({"'', 000000000702", "application/x-protobuf, 00000000070402"})
  void shouldNameThePrefixIfTheRestHasAnotherFormat(String type, String value) {
    // when
    KafkaRecords.Converted converted = KafkaRecords.convert(record(value), "part", 0, type);

    // then
    String detail =
        Objects.requireNonNull(
                assertInstanceOf(KafkaRecords.Message.class, converted).record().fault())
            .detail();
    assertTrue(detail.contains("schema registry (schema id 7)"), detail);
  }

  @Test
  void shouldPreferTheContentTypeOfTheRecord() {
    // given
    ConsumerRecord<byte[], byte[]> typed = record("7b7d");
    typed.headers().add("Content-Type", "application/json".getBytes(StandardCharsets.UTF_8));

    // then
    assertEquals("application/json", message(typed, "application/msgpack").contentType());
    assertEquals("application/msgpack", message(record("80"), "application/msgpack").contentType());
  }

  private static ConsumerRecord<byte[], byte[]> record(String hex) {
    return new ConsumerRecord<>("topic", 0, 0, null, HexFormat.of().parseHex(hex));
  }

  private static SourceRecord message(ConsumerRecord<byte[], byte[]> record, String type) {
    return assertInstanceOf(
            KafkaRecords.Message.class, KafkaRecords.convert(record, "part", 0, type))
        .record();
  }
}
