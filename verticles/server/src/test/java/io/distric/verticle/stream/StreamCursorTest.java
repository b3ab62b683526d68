package io.distric.verticle.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.api.Status;
import io.distric.verticle.route.AdminServer;
import io.distric.verticle.route.Samples;
import io.vertx.core.http.WebSocket;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests cursors after the end of the log, and too long frames. */
final class StreamCursorTest {

  @Test
  void shouldSendAGapForACursorAfterTheEndOfTheLog() throws Exception {
    try (AdminServer server = AdminServer.start(2);
        StreamReader reader = server.stream()) {
      // given
      server.publish(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));
      server.publish(Samples.batch(1, 7, Samples.changed(7, Status.COMPLETED)));
      String cursor = cursor(new Position(0, 500, 2), new Position(1, 8, 0));

      // when
      subscribe(reader, cursor);

      // then
      assertEquals(cursor, reader.next().getString("cursor"));
      JsonObject gap = reader.next();
      assertEquals("gap", gap.getString("op"), gap::encode);
      assertEquals("s", gap.getString("id"));
      assertEquals(cursor, gap.getString("from"));
      assertEquals(cursor(new Position(0, 4, 0), new Position(1, 8, 0)), gap.getString("to"));
      server.publish(Samples.batch(0, 4, Samples.changed(4, Status.COMPLETED)));
      JsonObject event = reader.next();
      assertEquals("m4", event.getJsonObject("data").getString("message_id"));
      assertNotEquals(cursor, event.getString("cursor"));
    }
  }

  @Test
  void shouldSendAGapOnlyForACursorOfAnotherCluster() throws Exception {
    try (AdminServer server = AdminServer.start(2);
        StreamReader foreign = server.stream();
        StreamReader released = server.stream();
        StreamReader own = server.stream()) {
      // given
      server.publish(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));
      server.publish(Samples.batch(0, 4, Samples.changed(4, Status.COMPLETED)));
      String cursor = new ClusterCursors("other").after(0, 3, 0);

      // when
      subscribe(foreign, cursor);
      subscribe(released, Cursor.after(0, 3, 0).text());

      // then
      assertEquals(cursor, foreign.next().getString("cursor"));
      JsonObject gap = foreign.next();
      assertEquals("gap", gap.getString("op"), gap::encode);
      assertEquals(cursor, gap.getString("from"));
      subscribe(own, released.next().getString("cursor"));
      assertEquals("subscribed", own.next().getString("op"));
      assertEquals("m4", own.next().getJsonObject("data").getString("message_id"));
      assertEquals("m4", released.next().getJsonObject("data").getString("message_id"));
      server.publish(Samples.batch(0, 5, Samples.changed(5, Status.COMPLETED)));
      assertEquals("m5", foreign.next().getJsonObject("data").getString("message_id"));
    }
  }

  @Test
  void shouldSendAGapForACursorAfterAMissingEvent() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.publish(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));

      // when
      subscribe(reader, Cursor.after(0, 4, 0).text());

      // then
      assertEquals("subscribed", reader.next().getString("op"));
      assertEquals("gap", reader.next().getString("op"));
      server.publish(Samples.batch(0, 4, Samples.changed(4, Status.COMPLETED)));
      assertEquals("event", reader.next().getString("op"));
    }
  }

  @Test
  void shouldWaitUntilTheEndOfTheLogIsKnown() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.confirmed = false;
      subscribe(reader, Cursor.of(new Position(0, 5, 0)).text());
      assertEquals("subscribed", reader.next().getString("op"));

      // when
      server.replay(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));
      server.replay(Samples.batch(0, 6, Samples.changed(6, Status.COMPLETED)));
      server.confirmed = true;
      server.replayed(0, 6);

      // then
      assertEquals("m6", reader.next().getJsonObject("data").getString("message_id"));
    }
  }

  @Test
  void shouldSendAGapOnceTheEndOfTheLogIsKnown() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.confirmed = false;
      subscribe(reader, Cursor.of(new Position(0, 50, 0)).text());
      assertEquals("subscribed", reader.next().getString("op"));

      // when
      server.replay(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));
      server.confirmed = true;
      server.replayed(0, 6);

      // then
      assertEquals("gap", reader.next().getString("op"));
      server.publish(Samples.batch(0, 7, Samples.changed(7, Status.COMPLETED)));
      assertEquals("m7", reader.next().getJsonObject("data").getString("message_id"));
    }
  }

  @Test
  void shouldContinueAtTheCursorWhenAFollowerHasCaughtUp() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.confirmed = false;
      subscribe(reader, Cursor.of(new Position(0, 5, 0)).text());
      assertEquals("subscribed", reader.next().getString("op"));

      // when
      server.replay(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));
      server.replayed(0, 3);
      server.publish(Samples.batch(0, 4, Samples.changed(4, Status.COMPLETED)));
      server.publish(Samples.batch(0, 5, Samples.changed(5, Status.COMPLETED)));

      // then
      assertEquals("m5", reader.next().getJsonObject("data").getString("message_id"));
    }
  }

  @Test
  void shouldSendAGapIfTheLeaderConfirmsAnEndBeforeTheCursor() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.publish(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));

      // when
      subscribe(reader, Cursor.of(new Position(0, 50, 0)).text());

      // then
      assertEquals("subscribed", reader.next().getString("op"));
      assertEquals("gap", reader.next().getString("op"));
      server.publish(Samples.batch(0, 4, Samples.changed(4, Status.COMPLETED)));
      assertEquals("m4", reader.next().getJsonObject("data").getString("message_id"));
    }
  }

  @Test
  void shouldSendAGapForEventsBeforeASnapshotOfAnotherNode() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // given
      server.publish(Samples.batch(0, 3, Samples.changed(3, Status.COMPLETED)));
      subscribe(reader, Cursor.of(new Position(0, 3, 0)).text());
      assertEquals("subscribed", reader.next().getString("op"));
      assertEquals("m3", reader.next().getJsonObject("data").getString("message_id"));

      // when
      server.journals.getFirst().restored(50);
      server.replayed(0, 50);
      server.publish(Samples.batch(0, 51, Samples.changed(51, Status.COMPLETED)));

      // then
      JsonObject gap = reader.next();
      assertEquals("gap", gap.getString("op"), gap::encode);
      assertEquals(cursor(new Position(0, 51, 0)), gap.getString("to"));
      assertEquals("m51", reader.next().getJsonObject("data").getString("message_id"));
    }
  }

  @Test
  void shouldCloseAStreamAfterATooLongMessage() throws Exception {
    try (AdminServer server = AdminServer.start(1);
        StreamReader reader = server.stream()) {
      // when
      reader.send("x".repeat(200_000));

      // then
      assertTrue(reader.awaitClose().startsWith("1009 "), reader.closed::toString);
    }
  }

  @Test
  void shouldCloseAStreamAfterATooLongFrame() throws Exception {
    try (AdminServer server = AdminServer.start(1)) {
      // given
      CompletableFuture<Short> closed = new CompletableFuture<>();
      WebSocket socket = server.rawStream();
      socket.closeHandler(over -> closed.complete(socket.closeStatusCode()));

      // when
      socket.writeFinalTextFrame("x".repeat(200_000));

      // then
      assertEquals((short) 1009, closed.get(20, TimeUnit.SECONDS));
    }
  }

  private static String cursor(Position... positions) {
    return new ClusterCursors("c1").text(List.of(positions));
  }

  private static void subscribe(StreamReader reader, String cursor) {
    reader.send(
        new JsonObject().put("op", "subscribe").put("id", "s").put("from", cursor).encode());
  }
}
