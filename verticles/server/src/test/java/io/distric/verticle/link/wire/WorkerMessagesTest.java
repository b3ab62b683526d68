package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.grpc.v1.Hello;
import org.junit.jupiter.api.Test;

/** Tests how the heartbeat of a worker is decoded. */
final class WorkerMessagesTest {

  @Test
  void shouldCutALongVersion() {
    assertEquals("1.2.3", decodedVersion("1.2.3"));
    assertEquals("9".repeat(64), decodedVersion("9".repeat(100_000)));
  }

  @Test
  void shouldMakeControlCharactersInAVersionVisible() {
    assertEquals("1\\u000a2", decodedVersion("1\n2"));
  }

  private static String decodedVersion(String version) {
    Hello hello = Hello.newBuilder().setVersion(version).build();
    return WorkerMessages.decode(hello, "address", "", 0, new StreamSignatures())
        .origin()
        .version();
  }
}
