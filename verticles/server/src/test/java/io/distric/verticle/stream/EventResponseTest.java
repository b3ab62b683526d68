package io.distric.verticle.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.LiveEvent;
import io.distric.api.Status;
import io.distric.config.StreamConfig;
import io.distric.verticle.route.AdminServer;
import io.distric.verticle.route.Samples;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests Server-Sent Events. */
final class EventResponseTest {

  @Test
  void shouldSendTheFramesOfTheWebSocket() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        EventReader reader = server.events("")) {
      // given
      EventReader.Received subscribed = next(reader);

      // when
      server.publish(
          Samples.batch(0, 5, Samples.changed(2, Status.COMPLETED, "{\"a\":\n1,\r\n\"b\":2}")));
      server.publish(
          new LiveEvent("leader.changed", 1, "{\"x\":1}".getBytes(StandardCharsets.UTF_8)));

      // then
      JsonObject first = new JsonObject(subscribed.data());
      assertEquals("subscribed", first.getString("op"));
      assertEquals(subscribed.id(), first.getString("cursor"));
      EventReader.Received received = next(reader);
      JsonObject event = new JsonObject(received.data());
      assertEquals("event", event.getString("op"));
      assertEquals("instance.completed", event.getString("type"));
      assertEquals(received.id(), event.getString("cursor"));
      assertEquals(2, event.getJsonObject("data").getJsonObject("output").getInteger("b"));
      EventReader.Received live = next(reader);
      assertNull(live.id());
      assertEquals("leader.changed", new JsonObject(live.data()).getString("type"));
    }
  }

  @Test
  void shouldSendCloudEvents() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        EventReader reader = server.events("?format=cloudevents")) {
      // given
      EventReader.Received subscribed = next(reader);

      // when
      server.publish(Samples.batch(0, 5, Samples.changed(2, Status.COMPLETED)));
      server.publish(
          new LiveEvent("leader.changed", 1, "{\"x\":1}".getBytes(StandardCharsets.UTF_8)));

      // then
      EventReader.Received received = next(reader);
      assertCloudEvent("stream.subscribed", subscribed);
      JsonObject event = assertCloudEvent("instance.completed", received);
      assertEquals(received.id(), event.getString("id"));
      assertEquals("m2", event.getJsonObject("data").getString("message_id"));
      assertCloudEvent("leader.changed", next(reader));
    }
  }

  private static JsonObject assertCloudEvent(String type, EventReader.Received received) {
    JsonObject event = new JsonObject(received.data());
    assertEquals("1.0", event.getString("specversion"), event::encode);
    assertEquals("/distric", event.getString("source"), event::encode);
    assertEquals(type, event.getString("type"), event::encode);
    assertNotNull(event.getString("id"), event::encode);
    return event;
  }

  @Test
  void shouldContinueAfterTheLastEventWithTheSameFilter() throws Exception {
    try (AdminServer server = AdminServer.start(2)) {
      // given
      for (int i = 1; i <= 12; i++) {
        server.publish(Samples.batch(i / 2 % 2, i, Samples.changed(i, Status.COMPLETED)));
      }
      Set<String> messages = new TreeSet<>();
      String last;
      try (EventReader reader = server.events("?workflow_id=even&from=start")) {
        next(reader);
        messages.add(message(next(reader)));
        messages.add(message(next(reader)));
        last = reader.lastId;
      }

      // when
      try (EventReader reader =
          server.events("?workflow_id=even&from=start", "Last-Event-ID: " + last + "\r\n")) {
        // then
        assertEquals(last, next(reader).id());
        for (int i = 0; i < 4; i++) {
          assertTrue(messages.add(message(next(reader))), "repeated");
        }
        assertEquals(Set.of("m2", "m4", "m6", "m8", "m10", "m12"), messages);
      }
      server.awaitStreams(0);
    }
  }

  @Test
  void shouldRefuseWrongParameters() throws Exception {
    try (AdminServer server = AdminServer.start(1)) {
      assertRefused("DC-5006", "did you mean workflow_id?", server.events("?workflow=review"));
      assertRefused("DC-3005", "'7'", server.events("?workflow_instance_id=7"));
      assertRefused("DC-4002", "yesterday", server.events("?from=yesterday"));
      assertRefused("DC-4002", "Last-Event-ID", server.events("", "Last-Event-ID: 7\r\n"));
      server.awaitStreams(0);
    }
  }

  @Test
  void shouldSendHeartbeats() throws Exception {
    try (AdminServer server = AdminServer.start(Duration.ofMillis(150));
        EventReader reader = server.events("")) {
      reader.awaitHeartbeats(3);
    }
  }

  @Test
  void shouldDisconnectASlowClientThatThenContinues() throws Exception {
    StreamConfig limits =
        new StreamConfig(100, 4, 64 << 10, 64 << 10, Duration.ofSeconds(2), 64, 2);
    try (AdminServer server = AdminServer.start(1, limits);
        EventReader slow = server.events("")) {
      // given
      next(slow);
      String output = "\"" + "x".repeat(4000) + "\"";
      for (int i = 1; i <= 900; i++) {
        server.publish(Samples.batch(0, i, Samples.changed(i, Status.COMPLETED, output)));
      }

      // when
      server.awaitStreams(0);
      int received = readAll(slow);

      // then
      assertTrue(received < 900, () -> "received " + received);
      try (EventReader again = server.events("", "Last-Event-ID: " + slow.lastId + "\r\n")) {
        next(again);
        for (int i = received + 1; i <= 900; i++) {
          assertEquals("m" + i, message(next(again)));
        }
      }
    }
  }

  private static int readAll(EventReader reader) throws IOException {
    int received = 0;
    try {
      while (reader.next() != null) {
        received++;
      }
    } catch (SocketException reset) {
      // The server ended the connection while it had unsent data.
    }
    return received;
  }

  private static EventReader.Received next(EventReader reader) throws IOException {
    EventReader.Received received = reader.next();
    assertNotNull(received, "the stream ended");
    return received;
  }

  private static String message(EventReader.Received event) {
    return new JsonObject(event.data()).getJsonObject("data").getString("message_id");
  }

  private static void assertRefused(String code, String detail, EventReader reader)
      throws IOException {
    try (reader) {
      String answer = reader.readAll();
      assertTrue(answer.startsWith("HTTP/1.1 400"), answer);
      assertTrue(answer.contains(code), answer);
      assertTrue(answer.contains(detail), answer);
    }
  }
}
