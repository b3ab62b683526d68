package io.distric.verticle.ingest.body;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class MediaTypesTest {

  @Test
  void shouldAcceptSupportedTypes() {
    // then
    assertEquals(MediaTypes.JSON, of(null, "{}"));
    assertEquals(MediaTypes.JSON, of("application/json", "{}"));
    assertEquals(MediaTypes.JSON, of("Application/JSON; charset=\"UTF-8\"", "{}"));
    assertEquals(MediaTypes.JSON, of("application/geo+json; charset=utf-8", "{}"));
    assertEquals(MediaTypes.NDJSON, of("application/x-ndjson ;a=b", "{}"));
    assertEquals(MediaTypes.NDJSON, of("application/jsonl", "{}"));
    assertEquals(MediaTypes.CLOUD_EVENT, of("application/cloudevents+json; charset=utf-8", "{}"));
    assertEquals(MediaTypes.CLOUD_EVENTS, of("application/cloudevents-batch+json", "[]"));
    assertEquals(MediaTypes.MESSAGE_PACK, of("application/msgpack", "\u0001"));
    assertEquals(MediaTypes.ENVELOPE, of("application/vnd.distric.message+json", "{}"));
    assertEquals(MediaTypes.PROTOBUF, of("application/x-protobuf; messageType=a.B", ""));
    assertEquals(
        MediaTypes.PROTOBUF_STREAM,
        of("application/vnd.google.protobuf; proto=a.B; encoding=delimited", ""));
    assertEquals(MediaTypes.BYTES, of("application/octet-stream", "{}"));
    assertEquals(MediaTypes.BYTES, of("text/csv; charset=latin1", "a,b"));
  }

  @Test
  void shouldDistinguishBytesFromText() {
    // then
    assertEquals(MediaTypes.BYTES, MediaTypes.binary("application/json-seq"));
    assertNull(MediaTypes.binary("application/json; charset=utf-8"));
    assertNull(MediaTypes.binary("application/jsonl"));
  }

  @Test
  void shouldRefuseOtherTypes() {
    // then
    assertNull(of("", "{}"));
    assertNull(of("multipart/form-data; boundary=x", "{}"));
    assertNull(of("application/cloudevents+avro", "{}"));
  }

  @Test
  void shouldDetectTheFormatForUnspecificTypes() {
    for (String type : List.of("text/plain", "application/x-www-form-urlencoded")) {
      // then
      assertEquals(MediaTypes.JSON, of(type, " {\"a\": {\"b\": 1}\n}\n"));
      assertEquals(MediaTypes.JSON, of(type, "[{},\n{}]"));
      assertEquals(MediaTypes.JSON, of(type, "{\"a\": [{},\n{}]}"));
      assertEquals(MediaTypes.NDJSON, of(type, "{\"a\":1}\r\n\r\n{\"a\":2}"));
      assertEquals(MediaTypes.JSON, of(type, "{\"a\": \"\\\"}\\n{\"}"));
      assertNull(of(type, "{\"a\":1}{\"a\":2}"));
      assertNull(of(type, "amount=5"));
    }
  }

  private static @Nullable MediaTypes of(@Nullable String type, String body) {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return MediaTypes.of(type, bytes, bytes.length);
  }
}
