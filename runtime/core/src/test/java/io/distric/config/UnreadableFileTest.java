package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreadableFileTest {

  @TempDir Path folder;

  @Test
  void shouldGiveAWholeFolderAwayOnlyIfItHasTheDataOfANode() throws IOException {
    Path lock = folder.resolve("lock");
    assertEquals("chown ann " + lock, UnreadableFile.chown("ann", lock));

    Files.createFile(folder.resolve("identity"));
    assertEquals("chown -R ann " + folder, UnreadableFile.chown("ann", lock));
  }

  @Test
  void shouldAppendTheOwnerOnlyForAFileThatExists() {
    String text = UnreadableFile.ownershipSuffix(folder);

    assertTrue(text.startsWith(": ") && text.contains(folder + " belongs to "), text);
    assertEquals("", UnreadableFile.ownershipSuffix(folder.resolve("missing")));
    assertEquals("", UnreadableFile.ownershipSuffix(Path.of("")));
  }

  @Test
  void shouldNameTheReason() throws IOException {
    // given
    Path binary = Files.write(folder.resolve("binary"), new byte[] {-1});

    // then
    assertEquals("does not exist", reason(folder.resolve("missing")));
    assertEquals("cannot be read: Is a directory", reason(folder));
    assertEquals("must be UTF-8", reason(binary));
  }

  @Test
  void shouldNameTheUserAndTheOwnerOfTheNearestFolder() throws IOException {
    // given
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
    AccessDeniedException denied = new AccessDeniedException(folder + "/data/lock");

    // when
    String text = UnreadableFile.describe(denied);

    // then
    String user = Files.getOwner(folder).getName();
    assertTrue(text.startsWith("no permission to read or write " + denied.getFile()), text);
    assertTrue(text.contains("user %s, and %s belongs to %s:".formatted(user, folder, user)), text);
    assertTrue(text.contains("rwxr-x---; correct this mode"), text);
  }

  @Test
  void shouldExplainACauseOnce() {
    // given
    AccessDeniedException denied = new AccessDeniedException(folder.toString());
    String sentence = UnreadableFile.describe(denied);
    String explained = "the key " + UnreadableFile.reason(denied);

    // then
    assertEquals(sentence, UnreadableFile.describe(new IOException(denied)));
    assertEquals("no log: " + sentence, UnreadableFile.describe(new IOException("no log", denied)));
    assertEquals(explained, UnreadableFile.describe(new IOException(explained, denied)));
  }

  private static String reason(Path file) {
    return UnreadableFile.reason(assertThrows(IOException.class, () -> Files.readString(file)));
  }
}
