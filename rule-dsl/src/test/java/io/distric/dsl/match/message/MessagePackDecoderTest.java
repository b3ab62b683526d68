package io.distric.dsl.match.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.MalformedMessage.Kind;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MessagePackDecoderTest {

  private final MessagePackDecoder decoder = new MessagePackDecoder();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // The example of the specification.
        "82 a7 636f6d70616374 c3 a6 736368656d61 00 | {\"compact\":true,\"schema\":0}",
        "80 | {}",
        "93 7f e0 ff | [127,-32,-1]",
        "92 c0 c2 | [null,false]",
        "94 cc ff cd ffff ce ffffffff cf ffffffffffffffff"
            + " | [255,65535,4294967295,18446744073709551615]",
        "94 d0 80 d1 8000 d2 80000000 d3 8000000000000000"
            + " | [-128,-32768,-2147483648,-9223372036854775808]",
        "93 ca 3dcccccd cb 3fb999999999999a cb 4097700000000000 | [0.1,0.1,1500]",
        "a6 22 5c c3a9 0a 41 | \"\\\"\\\\é\\nA\"",
        "93 ca 4f000000 ca 51ba43b7 cb 43e0000000000000 |"
            + " [2147483648,100000000000,9223372036854775808]",
        "c4 03 010203 | \"AQID\"",
        "d6 ff 65920080 | \"2024-01-01T00:00:00Z\"",
        "d7 ff 773594006592 0080 | \"2024-01-01T00:00:00.500Z\"",
        "c7 0c ff 00000000 ffffffffffffffff | \"1969-12-31T23:59:59Z\"",
      })
  void shouldConvertEachType(String hexadecimal, String json) throws MalformedMessage {
    // given
    byte[] bytes = bytes(hexadecimal);

    // when
    int size = decoder.read(bytes, 0, bytes.length);

    // then
    assertEquals(json, new String(decoder.json(), 0, size, StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "81 a1 61 92 01 c1 | SYNTAX | 5 | /a/1",
        "81 01 01 | SYNTAX | 1 | ''",
        "81 a1 61 | SYNTAX | 3 | /a",
        "82 a1 61 01 | SYNTAX | 4 | ''",
        "80 80 | SYNTAX | 1 | ''",
        "81 a1 61 cb 7ff8000000000000 | NUMBER_RANGE | 3 | /a",
        "81 a1 61 d7 ff ee6b280000000000 | NUMBER_RANGE | 3 | /a",
        "81 a1 61 c7 0c ff 3b9aca00 0000000000000000 | NUMBER_RANGE | 3 | /a",
        "81 a1 61 d4 05 00 | SYNTAX | 3 | /a",
        "df ffffffff 00 | SYNTAX | 6 | ''",
      })
  void shouldRefuseOtherValuesWithTheirPosition(
      String hexadecimal, Kind kind, int position, String pointer) {
    // given
    byte[] bytes = bytes(hexadecimal);

    // when
    MalformedMessage refusal =
        assertThrows(MalformedMessage.class, () -> decoder.read(bytes, 0, bytes.length));

    // then
    assertEquals(kind, refusal.kind());
    assertEquals(position, refusal.position());
    assertEquals(pointer, refusal.pointer());
  }

  private static byte[] bytes(String hexadecimal) {
    return HexFormat.of().parseHex(hexadecimal.replace(" ", ""));
  }
}
