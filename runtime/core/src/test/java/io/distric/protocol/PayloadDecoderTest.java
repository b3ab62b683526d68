package io.distric.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.MessageContext;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.message.ProtobufTypes;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PayloadDecoderTest {

  private final PayloadDecoder decoder =
      new PayloadDecoder(
          ProtobufTypes.NONE,
          Set.of(),
          false,
          ConfigLoader.with(Map.of("ingest.messageBytesMax", "160", "ingest.depthMax", "2"))
              .ingest());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          text/plain                | {"a": 1}                                            | 'a '
          Text/Plain; charset=utf-8 | {"a": [1], "b": 2}                                  | 'a b '
          application/octet-stream  | {"a": 1}                                            | ''
          text/plain                | [{"a": 1}]                                          | ''
          text/plain                | {"a": 1} and more                                   | ''
          text/plain                | {"a": 1, "a": 2}                                    | ''
          text/plain                | {"a": [[[1]]]}                                      | ''
          text/plain                | {"a": 1, "message_size": 0}                         | ''
          text/plain                | {"a": "too long together with its copy in Base64."} | ''
          """)
  void shouldAddTheFieldsOfAnObjectInPlainText(String type, String body, String names)
      throws MalformedMessage {
    // given
    byte[] bytes = body.getBytes(UTF_8);
    InboundMessage message =
        new InboundMessage(
            1,
            "shop",
            "id",
            null,
            null,
            null,
            bytes,
            0,
            bytes.length,
            null,
            TaggedFields.NONE,
            InboundMessage.Format.BYTES,
            new MessageContext(null, null, Map.of(), type),
            true,
            null,
            null,
            false,
            InboundMessage.ALONE,
            false,
            null);

    // when
    InboundMessage read = decoder.read(message);

    // then
    Value.Fields json = (Value.Fields) Json.trusted(read.bytes(), 0, read.length());
    assertEquals(names + "message_bytes message_size", String.join(" ", json.fields().keySet()));
  }
}
