package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.NodeConfig;
import io.distric.folder.DamagedDataException;
import io.distric.verticle.cluster.RemovedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DataFolderTest {

  private static final NodeConfig.Identity ANY = NodeConfig.defaults().node();

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {".gitkeep", "lost+found", "lock"})
  void shouldCloseTheFolderToOtherUsers(String file) throws IOException {
    // given
    openToOthersWith(file);

    // when
    open().close();

    // then
    assertEquals("rwx------", mode());
  }

  @Test
  void shouldRefuseAnOpenFolderWithOtherFiles() throws IOException {
    // given
    openToOthersWith("notes");

    // when
    IOException refused = assertThrows(IOException.class, this::open);

    // then
    assertTrue(refused.getMessage().endsWith("chmod 700 " + dir), refused.getMessage());
    assertEquals("rwxr-xr-x", mode());
  }

  @Test
  void shouldLetGitIgnoreTheDataButNoProject() throws IOException {
    // given
    Files.createDirectories(dir.resolve("project/.git"));

    // when
    for (String name : List.of("project", "project/data")) {
      try (DataFolder folder = DataFolder.open(dir.resolve(name).toString())) {
        folder.key("");
      }
    }

    // then
    assertEquals("*\n", Files.readString(dir.resolve("project/data/.gitignore")));
    assertFalse(Files.exists(dir.resolve("project/.gitignore")));
  }

  private void openToOthersWith(String file) throws IOException {
    Files.createFile(dir.resolve(file));
    Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private String mode() throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(dir));
  }

  @Test
  void shouldKeepIdentityAndKeyOverRestarts() throws IOException {
    // given
    DataFolder.Identity first;
    String key;
    try (DataFolder folder = open()) {
      first = folder.identity(ANY);
      key = folder.key("");
    }

    // then
    try (DataFolder folder = open()) {
      assertEquals(first, folder.identity(ANY));
      assertEquals(key, folder.key(""));
    }
    assertTrue(key.startsWith("dk_"));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("key"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "\0\0\0", "d", "dk_", "dk_5a\0\0"})
  void shouldRefuseAnEmptyOrCutKeyUnlessOneIsConfigured(String content) throws IOException {
    // given
    Path file = Files.writeString(dir.resolve("key"), content);
    try (DataFolder folder = open()) {

      // when
      IOException refusal = assertThrows(DamagedDataException.class, () -> folder.key(""));

      // then
      assertTrue(refusal.getMessage().contains(file.toString()), refusal.getMessage());
      assertEquals("dk_0123456789abcdef", folder.key("dk_0123456789abcdef"));
    }
  }

  @Test
  void shouldDeleteTheNodeFileOfAKilledNode() throws IOException {
    // given
    Path left = Files.writeString(dir.resolve("node.json"), "{}");

    // when
    try (DataFolder folder = open()) {
      // then
      assertEquals(dir, folder.dir());
      assertFalse(Files.exists(left));
    }
  }

  @Test
  void shouldNoticeThatRootUsesTheFolderOfAnotherUser() throws IOException {
    // given
    try (DataFolder folder = open()) {
      folder.identity(ANY);
    }
    if (System.getProperty("user.name").equals("root")) {
      Files.setAttribute(dir.resolve("identity"), "unix:uid", 65_534);
    }
    String owner = Files.getOwner(dir.resolve("identity")).getName();

    // then
    assertEquals(Optional.of(owner), DataFolder.foreignOwner(dir, "root"));
    assertEquals(Optional.empty(), DataFolder.foreignOwner(dir, owner));
  }

  @Test
  void shouldReportThatTheFolderWasMovedOrReplaced() throws IOException {
    // given
    Path data = dir.resolve("data");
    Path away = dir.resolve("away");
    try (DataFolder folder = DataFolder.open(data.toString())) {
      assertEquals("", folder.fault());

      // when, then
      Files.move(data, away);
      assertTrue(folder.fault().contains("' was deleted, moved or unmounted"), folder.fault());

      Files.createDirectory(data);
      assertTrue(folder.fault().contains("data' was replaced"), folder.fault());

      Files.delete(data);
      Files.move(away, data);
      assertEquals("", folder.fault());

      Files.delete(data.resolve("lock"));
      assertTrue(folder.fault().contains("lock' was deleted"), folder.fault());
    }
  }

  @Test
  void shouldNotBeSharedByTwoNodes() throws IOException {
    // given
    try (DataFolder folder = open()) {
      // when
      IOException refusal = assertThrows(IOException.class, this::open);

      // then
      assertTrue(
          refusal.getMessage().contains("in use by another running node"), refusal.getMessage());
      assertEquals(dir, folder.dir());
    }
    open().close();
  }

  @Test
  void shouldRefuseAConfigurationWithOtherIds() throws IOException {
    // given
    try (DataFolder folder = open()) {
      folder.identity(new NodeConfig.Identity("n1", "", "data", "c1", 0));

      // when
      IOException refusal =
          assertThrows(
              IOException.class,
              () -> folder.identity(new NodeConfig.Identity("n2", "", "data", "c1", 0)));

      // then
      assertTrue(refusal.getMessage().startsWith("node.id is 'n2'"), refusal.getMessage());
      assertEquals(
          new DataFolder.Identity("n1", "c1", DataFolder.Membership.FOUNDER), folder.identity(ANY));
    }
  }

  @Test
  void shouldKeepTheDataOfARemovedMemberForASingleNode() throws IOException {
    // given
    Files.createDirectories(dir.resolve("raft"));
    try (DataFolder folder = open()) {
      folder.identity(ANY);
      folder.setCluster("c1", DataFolder.Membership.REMOVED);

      // when
      IOException refusal =
          assertThrows(
              IOException.class, () -> RemovedMember.joinAgain(folder, NodeConfig.defaults()));

      // then
      assertTrue(refusal.getMessage().contains("set cluster.coordinators"), refusal.getMessage());
      assertTrue(Files.exists(dir.resolve("raft")));
    }
  }

  @Test
  void shouldLeaveOtherNamespacesInPlaceWhenItSetsItsDataAside() throws IOException {
    // given
    Files.createDirectories(dir.resolve("raft"));
    Path other = Files.createDirectories(dir.resolve("namespaces/pay/raft"));
    try (DataFolder folder = open()) {
      folder.identity(ANY);

      // when
      Path old = folder.setAside(ANY);

      // then
      assertTrue(Files.exists(old.resolve("raft")));
      assertTrue(Files.exists(other));
    }
  }

  @Test
  void shouldReportADamagedIdentityFile() throws IOException {
    // given
    Files.writeString(dir.resolve("identity"), "half");

    // then
    try (DataFolder folder = open()) {
      assertThrows(IOException.class, () -> folder.identity(ANY));
    }
  }

  @Test
  void shouldWriteAndDeleteTheNodeFile() throws IOException {
    // given
    try (DataFolder folder = open()) {
      // when
      folder.writeNodeFile("{}".getBytes(java.nio.charset.StandardCharsets.UTF_8));

      // then
      assertEquals("{}", Files.readString(dir.resolve("node.json")));
      folder.deleteNodeFile();
      folder.deleteNodeFile();
      assertFalse(Files.exists(dir.resolve("node.json")));
    }
  }

  private DataFolder open() throws IOException {
    return DataFolder.open(dir.toString());
  }
}
