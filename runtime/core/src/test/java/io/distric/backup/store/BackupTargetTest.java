package io.distric.backup.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.store.UnusableObjectException.Reason;
import io.distric.config.BackupConfig;
import io.distric.config.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupTargetTest {

  private static final byte[] CONTENT = "DE02 1203 0000".getBytes(UTF_8);

  @TempDir private Path dir;
  private Path key;
  private Path folder;
  private BackupTarget target;

  @BeforeEach
  void createTarget() throws IOException {
    key = dir.resolve("backup.key");
    folder = dir.resolve("new/target");
    BackupKey.create(key);
    target = BackupTarget.open(config(folder.toString()));
    target.put("a/b/c", CONTENT);
  }

  @Test
  void shouldStoreEncryptedObjectsInAFolder() throws IOException {
    target.put("a/d", new byte[0]);
    target.put("ab/e", CONTENT);

    assertArrayEquals(CONTENT, target.get("a/b/c"));
    assertEquals(List.of("a/b/c", "a/d"), target.names("a/"));
    assertEquals(List.of(), target.names("none/"));
    assertFalse(Files.readString(folder.resolve("a/b/c"), ISO_8859_1).contains("1203"));
    target.delete("a/d");
    target.delete("a/d");
    assertEquals(Reason.MISSING, fault("a/d"));
  }

  @Test
  void shouldNoticeEachChangedByteAndEachOtherLength() throws IOException {
    Path file = folder.resolve("a/b/c");
    byte[] stored = Files.readAllBytes(file);
    for (int at = 0; at < stored.length; at++) {
      byte[] changed = stored.clone();
      changed[at] ^= 1;
      for (byte[] damaged :
          List.of(
              changed, Arrays.copyOf(stored, at), Arrays.copyOf(stored, stored.length + at + 1))) {
        Files.write(file, damaged);
        assertEquals(Reason.DAMAGED, fault("a/b/c"));
      }
    }
  }

  @Test
  void shouldBindAnObjectToItsName() throws IOException {
    Files.copy(folder.resolve("a/b/c"), folder.resolve("a/b/d"));

    assertEquals(Reason.DAMAGED, fault("a/b/d"));
  }

  @Test
  void shouldReadAKeyThatAnEditorHasSavedAgain() throws IOException {
    String text = Files.readString(key);
    for (byte[] saved :
        List.of(("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_8), text.getBytes(UTF_16))) {
      Files.write(key, saved);

      assertArrayEquals(CONTENT, BackupTarget.open(config(folder.toString())).get("a/b/c"));
    }
  }

  @Test
  void shouldProtectTheKeyFile() throws IOException {
    String text = Files.readString(key);

    assertThrows(IOException.class, () -> BackupKey.create(key));

    assertEquals(text, Files.readString(key));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));
  }

  @Test
  void shouldRefuseAFileThatIsNoKey() throws IOException {
    for (String text :
        List.of("", "secret", "{}", "[".repeat(9999), Files.readString(key).substring(0, 99))) {
      Files.writeString(key, text);

      IOException refused = assertThrows(IOException.class, () -> BackupKey.read(key));

      assertTrue(refused.getMessage().contains("is not a key"), refused.getMessage());
    }
  }

  @Test
  void shouldNameTheMissingPackageForS3() {
    IOException refused =
        assertThrows(IOException.class, () -> BackupTarget.open(config("s3://bucket/prod")));

    assertTrue(refused.getMessage().contains("backup.packageDir"), refused.getMessage());
  }

  @Test
  void shouldSplitTheAddressOfABucket() {
    assertEquals("bucket", config("s3://bucket/eu/prod").bucket());
    assertEquals("eu/prod/", config("s3://bucket/eu/prod").prefix());
    assertEquals("prod/", config("s3://bucket/prod/").prefix());
    assertEquals("", config("s3://bucket").prefix());
    assertEquals("", config("s3://bucket/").prefix());
    for (String wrong :
        List.of("s3://", "s3:/bucket", "gs://bucket", "s3://a.b/../c", "s3://ABC")) {
      assertThrows(IllegalArgumentException.class, () -> config(wrong), wrong);
    }
  }

  private Reason fault(String name) {
    return assertThrows(UnusableObjectException.class, () -> target.get(name)).reason();
  }

  private BackupConfig config(String address) {
    return ConfigLoader.with(Map.of("backup.target", address, "backup.keyFile", key.toString()))
        .backup();
  }
}
