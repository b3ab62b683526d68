package io.distric.verticle.ingest.batch;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.IngestConfig;
import io.distric.config.NodeConfig;
import io.distric.qa.random.Seed;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.body.CloudEvent;
import io.distric.verticle.ingest.body.EnvelopedMessage;
import io.distric.verticle.ingest.body.MediaTypes;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Reads damaged bodies of all formats, among them CloudEvents. */
final class MessageBodyFuzzTest {

  private static final String EVENT =
      """
      {"specversion": "1.0", "id": "é", "source": "/a", "type": "t", "time": "2026-01-15T12:00:00Z",
       "subject": null, "data": {"a": [1, {}], "b": "\\u0041"}, "more": 5}
      """;

  /** Content types with valid bodies. */
  private static final List<Body> BODIES =
      List.of(
          new Body("application/json", "[{\"a\": \"]\"}, {\"b\": [1, 2]}]".getBytes(UTF_8)),
          new Body("text/plain", "{\"a\": 1}\n{\"b\": \"}\"}\n".getBytes(UTF_8)),
          new Body("application/x-ndjson", "{\"a\": 1}\r\n\n{}".getBytes(UTF_8)),
          new Body("application/json", "\uFEFF[{\"a\": 1}, {}]".getBytes(UTF_16LE)),
          new Body("application/cloudevents+json", EVENT.getBytes(UTF_8)),
          new Body(
              "application/cloudevents+json",
              EVENT
                  .replace(
                      "\"data\": {",
                      "\"datacontenttype\": \"a/b\", \"data_base64\": \"QUI=\", \"x\": {")
                  .getBytes(UTF_8)),
          new Body(
              "application/cloudevents-batch+json",
              ("[" + EVENT + "," + EVENT + "]").getBytes(UTF_8)),
          new Body(
              "application/vnd.distric.message+json",
              "{\"source\": \"a\", \"headers\": {\"h\": \"1\"}, \"payload\": {\"a\": 1}}"
                  .getBytes(UTF_8)),
          new Body(
              "application/msgpack",
              hex("92 81a161 93c0c3cb3ff0000000000000 82a162d6ff00000000a163da0001 78")),
          new Body("application/msgpack", hex("81a16101 dd00000000 df00000001a16101")),
          new Body("application/x-protobuf; encoding=delimited", hex("02 0801 00 03 120161")));

  private static final int BODIES_MIN = 30_000;

  private final long nanos = TimeUnit.SECONDS.toNanos(Long.getLong("distric.fuzz.seconds", 0));
  private final long seed = Seed.get();
  private final Random random = new Random(seed);
  private final IngestConfig config = NodeConfig.defaults().ingest();

  private record Body(String type, byte[] bytes) {}

  @Test
  void shouldReadOrRefuseAnyBody() {
    int read = 0;
    int refused = 0;
    long start = System.nanoTime();
    while (read + refused < BODIES_MIN || System.nanoTime() - start < nanos) {
      Body body = BODIES.get(random.nextInt(BODIES.size()));
      byte[] damaged = damaged(body.bytes);
      if (reads(body.type, damaged)) {
        read++;
      } else {
        refused++;
      }
    }
    assertTrue(read > 0 && refused > 0, () -> "seed " + seed);
  }

  private boolean reads(String type, byte[] bytes) {
    try {
      MessageHeaders headers = MessageHeaders.of(null, null, null, null);
      MessageBody body = MessageBody.read(type, null, headers, bytes, bytes.length, config);
      assertWithin(body.bytes(), body.offset(), body.length());
      MessageSplitter items = body.items();
      for (int i = 0; items != null && i < items.size(); i++) {
        assertWithin(body.bytes(), items.offset(i), items.length(i));
        if (body.type() == MediaTypes.CLOUD_EVENTS) {
          EnvelopedMessage event = CloudEvent.read(body.bytes(), items.offset(i), items.length(i));
          assertWithin(event.bytes(), event.offset(), event.length());
        }
      }
      return true;
    } catch (Refused | IOException e) {
      return false;
    }
  }

  private void assertWithin(byte[] bytes, int offset, int length) {
    assertTrue(offset >= 0 && length >= 0 && offset + length <= bytes.length, () -> "seed " + seed);
  }

  /** Repeats, removes or replaces some bytes. */
  private byte[] damaged(byte[] bytes) {
    int from = random.nextInt(bytes.length);
    int to = random.nextInt(from, bytes.length + 1);
    int rest = random.nextInt(3) == 0 ? from : to;
    byte[] damaged = Arrays.copyOf(bytes, to + bytes.length - rest);
    System.arraycopy(bytes, rest, damaged, to, bytes.length - rest);
    for (int changes = random.nextInt(3); changes > 0 && damaged.length > 0; changes--) {
      damaged[random.nextInt(damaged.length)] =
          random.nextBoolean() ? bytes[random.nextInt(bytes.length)] : (byte) random.nextInt(256);
    }
    return damaged;
  }

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }
}
