package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.FrameClient.Answer;
import io.distric.qa.fixtures.LocalNode;
import java.io.EOFException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the key, the rate limit and the idle time-out of TCP connections. */
final class TcpLimitsTest {

  private static final String KEY = "dk_0123456789abcdef";

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node =
        LocalNode.start(
            dir,
            LocalNode.NO_MATCH,
            "ports.tcp",
            "0",
            "http.insecure",
            "false",
            "http.key",
            KEY,
            "ingest.ratePerSecond",
            "1",
            "ingest.rateBurst",
            "1");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldRefuseAWrongKey() throws Exception {
    try (FrameClient client = FrameClient.connect(node.node())) {
      client.send(1, FrameClient.HELLO, "x-api-key: dk_wrong", "");
      assertUnauthorized(client, 1);
    }
  }

  @Test
  void shouldRefuseMessagesWithoutAKey() throws Exception {
    try (FrameClient client = FrameClient.connect(node.node())) {
      client.send(2, FrameClient.MESSAGES, "", "{}");
      assertUnauthorized(client, 2);
    }
  }

  private static void assertUnauthorized(FrameClient client, int id) throws Exception {
    Answer answer = client.read();
    assertEquals("DC-5003", answer.json().getString("code"), answer::toString);
    assertEquals(id, answer.id());
    assertThrows(EOFException.class, client::read);
  }

  @Test
  void shouldTellWhenToRetry() throws Exception {
    try (FrameClient client = FrameClient.connect(node.node())) {
      // given
      client.send(1, FrameClient.HELLO, "authorization: Bearer " + KEY, "");
      assertEquals(200, client.read().status());

      // when: the frames arrive within less than 1000 seconds
      Answer batch = client.message("[{}" + ",{}".repeat(999) + "]");
      Answer next = client.message("{}");

      // then
      assertEquals(202, batch.status(), batch::toString);
      assertEquals(429, next.status(), next::toString);
      assertTrue(next.json().getInteger("retry_after") > 0, next::toString);
    }
  }

  @Test
  void shouldCloseConnectionsOfSilentClients(@TempDir Path other) throws Exception {
    try (LocalNode impatient =
            LocalNode.start(other, "rules: []", "ports.tcp", "0", "http.idleTimeout", "1s");
        FrameClient client = FrameClient.connect(impatient.node())) {
      // when: half a frame arrives
      client.write(Arrays.copyOf(FrameClient.frame(1, FrameClient.HELLO, "a: b", ""), 14));

      // then
      Answer answer = client.read();
      assertEquals("DC-5007", answer.json().getString("code"), answer::toString);
      assertEquals(0, answer.id());
      assertThrows(EOFException.class, client::read);
    }
  }
}
