package io.distric.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.Cursor.Position;
import io.distric.qa.random.Seed;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CursorTest {

  @Test
  void shouldParseItsOwnText() {
    // given
    Cursor cursor = Cursor.of(new Position(0, 7, 3), new Position(255, Long.MAX_VALUE >> 1, 0));

    // when
    Optional<Cursor> read = Cursor.parse(cursor.text());

    // then
    assertEquals(Optional.of(cursor), read);
    assertEquals(Optional.of(new Position(0, 7, 3)), cursor.position(0));
    assertEquals(Optional.empty(), cursor.position(1));
    assertEquals(cursor.hashCode(), read.orElseThrow().hashCode());
  }

  @Test
  void shouldNameTheCluster() {
    // given
    ClusterCursors own = new ClusterCursors("a");
    ClusterCursors other = new ClusterCursors("b");

    // when
    Cursor named = Cursor.parse(own.after(0, 8, 0)).orElseThrow();

    // then
    assertEquals(named.text(), own.stored("AQEACAE"));
    assertEquals(Cursor.after(0, 8, 0).positions(), named.positions());
    assertFalse(own.isForeign(named));
    assertTrue(other.isForeign(named));
    assertFalse(other.isForeign(Cursor.parse("AQEACAE").orElseThrow()));
  }

  @Test
  void shouldPointToThePositionAfterAnEvent() {
    assertEquals(Optional.of(new Position(2, 9, 5)), Cursor.after(2, 9, 4).position(2));
  }

  @Test
  void shouldRefuseInvalidTexts() {
    assertTrue(Cursor.parse("").isEmpty());
    assertTrue(Cursor.parse("now!").isEmpty());
    assertTrue(Cursor.parse("AQ").isEmpty());
    assertTrue(Cursor.parse(Cursor.after(0, 1, 1).text() + "AAAA").isEmpty());
  }

  @Test
  void shouldNotThrowForRandomBytes() {
    // given
    Random random = new Random(Seed.get());
    for (int round = 0; round < 20_000; round++) {
      byte[] noise = new byte[random.nextInt(20)];
      random.nextBytes(noise);
      if (noise.length > 0) {
        noise[0] = (byte) (1 + round % 2);
      }

      // when
      Optional<Cursor> read = Cursor.parse(Base64.getUrlEncoder().encodeToString(noise));

      // then
      read.ifPresent(cursor -> assertEquals(read, Cursor.parse(cursor.text())));
    }
  }
}
