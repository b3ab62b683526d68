package io.distric.verticle.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.config.StreamConfig;
import io.distric.verticle.route.AdminServer;
import io.distric.verticle.route.Samples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that clients of the event stream do not affect each other. */
final class StreamIsolationTest {

  private static final String ALL = "{\"op\":\"subscribe\",\"id\":\"s\",\"filter\":{}}";
  private static final String OUTPUT = "\"" + "x".repeat(4000) + "\"";
  private static final StreamConfig LIMITS =
      new StreamConfig(100, 4, 8 << 20, 64 << 10, Duration.ofSeconds(8), 64, 2);

  @Test
  @Tag("all")
  void shouldSendAllEventsToOthersWhenAClientClosesAndStopsReading() throws Exception {
    try (AdminServer server = AdminServer.start(1, LIMITS);
        RawStream silent = server.rawSocket();
        StreamReader reader = server.stream()) {
      // given
      silent.send(ALL);
      reader.send(ALL);
      reader.next();
      publish(server, 1, 300);

      // when
      silent.sendClose();
      publish(server, 301, 900);

      // then
      for (int i = 1; i <= 900; i++) {
        assertEquals("m" + i, reader.next().getJsonObject("data").getString("message_id"));
      }
      server.awaitStreams(1);
      silent.awaitEnd();
    }
  }

  @Test
  @Tag("all")
  void shouldEndTheConnectionOfAClientThatNeverReads() throws Exception {
    StreamConfig limits =
        new StreamConfig(100, 4, 64 << 10, 64 << 10, Duration.ofMillis(200), 64, 2);
    try (AdminServer server = AdminServer.start(1, limits);
        RawStream silent = server.rawSocket()) {
      // given
      silent.send(ALL);
      server.awaitStreams(1);

      // when
      publish(server, 1, 900);
      silent.sendClose();

      // then
      server.awaitStreams(0);
      silent.awaitEnd();
    }
  }

  @Test
  void shouldSendAllEventsToOthersWhileClientsDisconnect() throws Exception {
    try (AdminServer server = AdminServer.start(1, LIMITS);
        StreamReader reader = server.stream()) {
      // given
      List<StreamReader> leaving = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        leaving.add(server.stream());
        leaving.getLast().send(ALL).next();
      }
      reader.send(ALL);
      reader.next();

      // when
      for (int i = 0; i < 3000; i++) {
        server.publish(Samples.batch(0, 1 + i, Samples.changed(i, Status.COMPLETED)));
        if (i % 100 == 50) {
          leaving.get(i / 100).leave();
        }
      }

      // then
      for (int i = 0; i < 3000; i++) {
        assertEquals("m" + i, reader.next().getJsonObject("data").getString("message_id"));
      }
      for (StreamReader left : leaving) {
        assertTrue(left.closed.get(20, TimeUnit.SECONDS).startsWith("1000"), left.closed::join);
      }
    }
  }

  private static void publish(AdminServer server, int from, int to) {
    for (int i = from; i <= to; i++) {
      server.publish(Samples.batch(0, i, Samples.changed(i, Status.COMPLETED, OUTPUT)));
    }
  }
}
