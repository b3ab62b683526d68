package io.distric.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddressBookTest {

  private static final Member STORED = new Member("n3", "old:7600");
  private static final Member MOVED = new Member("n3", "new:7600");

  @TempDir private Path dir;

  @Test
  void shouldNotReturnToTheOldAddressAfterARestart() throws IOException {
    // given
    open().adopt(MOVED);

    // when
    AddressBook restarted = open();

    // then
    assertEquals(MOVED, restarted.resolve(STORED));
    assertTrue(restarted.isAt(STORED, MOVED.address()));
    assertFalse(restarted.isAt(STORED, STORED.address()));
  }

  @Test
  void shouldAcceptTheNameThatAMemberStatesUntilItMoves() throws IOException {
    // given
    AddressBook addresses = open();
    addresses.noteAnswer("n3", "alias:7600");
    assertTrue(addresses.isAt(STORED, "alias:7600"));

    // when
    addresses.adopt(MOVED);

    // then
    assertFalse(addresses.isAt(STORED, "alias:7600"));
  }

  @Test
  void shouldIgnoreADamagedFile() throws IOException {
    Files.writeString(dir.resolve("addresses"), "new:76");

    assertEquals(STORED, open().resolve(STORED));
  }

  private AddressBook open() throws IOException {
    return new AddressBook(dir, () -> "own:7600");
  }
}
