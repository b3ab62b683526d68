package io.distric.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.partition.DefinitionReader;
import io.distric.replica.LogMachine;
import io.distric.replica.folder.StoredLogs;
import io.distric.workflow.PartitionEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Backup files with namespaces, and the folders that are restored from them. */
class NamespaceBackupTest {

  private static final Instant NOW = Instant.parse("2026-01-31T00:00:00Z");
  private static final Map<String, BackupInfo.Position> LOGS =
      Map.of("tasks-0", new BackupInfo.Position(1, 7));

  @TempDir Path dir;

  @Test
  void shouldUseTheFirstFormatOnlyWithoutNamespaces() throws IOException {
    assertEquals(
        """
        format=1
        release=r
        created=2026-01-31T00:00:00Z
        cluster=c
        node=n
        history=true
        log.tasks-0=1,7
        """,
        text(info("c", "", Map.of())));
    assertTrue(text(info("c", "", Map.of("pay", "a"))).startsWith("format=2\n"));
    assertTrue(text(info("a", "pay", Map.of())).startsWith("format=2\n"));
  }

  @Test
  void shouldRestoreEachNamespaceOfAClusterWithANewId() throws IOException {
    // given
    Path backup =
        cluster(
            Map.of("pay", "a", "pay2", "b"),
            Map.of("pay", alone("pay", "a"), "pay2", alone("pay2", "b")));
    Path data = dir.resolve("data");

    // when
    RestoredFolder.create(BackupFile.at(backup), data, "n1", false);

    // then
    List<RestoredNamespace> waiting = RestoredNamespace.in(data);
    assertEquals(List.of("a", "b"), waiting.stream().map(RestoredNamespace::replaces).toList());
    assertEquals("*\n", Files.readString(data.resolve(".gitignore")));
    assertNotEquals("a", waiting.getFirst().id());
    assertTrue(hasState(waiting.getFirst().folder(), "state of a"));
    assertFalse(hasState(waiting.getFirst().folder(), "state of b"));
    assertFalse(hasState(data.resolve("raft"), "state of a"));
  }

  @Test
  void shouldRefuseABackupThatLacksAPartOfANamespace() throws IOException {
    byte[] pay = alone("pay", "a");
    Path missing = cluster(Map.of("pay", "a", "pay2", "b"), Map.of("pay", pay));
    Path other = cluster(Map.of("pay", "b"), Map.of("pay", pay));
    Path cut = cluster(Map.of("pay", "a"), Map.of("pay", Arrays.copyOf(pay, pay.length / 2)));

    for (Path backup : List.of(missing, other, cut)) {
      assertRefused("is not a complete backup", () -> BackupFile.verify(backup));
    }
  }

  @Test
  void shouldRestoreTheOthersWhereverASkippedNamespaceEnds() throws IOException {
    byte[] broken = alone("pay", "a");
    for (int steps = 0; steps <= 8; steps++) {
      int length = broken.length * steps / 8;
      // given
      Path backup = withSkipped(Arrays.copyOf(broken, length));
      Path data = dir.resolve("data" + length);

      // when
      BackupInfo info = RestoredFolder.create(BackupFile.at(backup), data, "n1", false).info();

      // then
      assertEquals(Map.of("pay", "no leader"), info.skipped());
      assertEquals(Map.of("pay2", "b"), info.namespaces());
      assertEquals(List.of("restored-pay2"), List.of(data.resolve("namespaces").toFile().list()));
      assertTrue(hasState(data, "state of b"));
      assertRefused(
          "could not be saved: no leader",
          () ->
              RestoredNamespace.create(
                  BackupFile.at(backup), "pay", data, "pay", OptionalInt.empty()));
    }
  }

  private Path withSkipped(byte[] part) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupWriter writer = new BackupWriter(file, info("c", "", Map.of("pay", "a", "pay2", "b")));
    writer.addLog("tasks-0", NOW, state("state of c")::writeTo);
    writer.addNamespace("pay", NOW, out -> out.write(part));
    writer.skipNamespace("pay", NOW, "no leader");
    writer.addNamespace("pay2", NOW, out -> out.write(alone("pay2", "b")));
    writer.finish();
    return Files.write(Files.createTempFile(dir, "", ""), file.toByteArray());
  }

  @Test
  void shouldRestoreOneNamespaceOfAClusterUnderAnotherName() throws IOException {
    // given
    Path data = coordinator();
    Path backup =
        cluster(
            Map.of("pay", "a", "pay2", "b"),
            Map.of("pay", alone("pay", "a"), "pay2", alone("pay2", "b")));

    // when
    RestoredNamespace.create(BackupFile.at(backup), "pay2", data, "copy", OptionalInt.empty());

    // then
    List<RestoredNamespace> waiting = RestoredNamespace.in(data);
    assertEquals(List.of("copy"), waiting.stream().map(RestoredNamespace::name).toList());
    assertTrue(hasState(data, "state of b"));
    assertFalse(hasState(data, "state of a"));
    assertRefused(
        "already waits",
        () ->
            RestoredNamespace.create(
                BackupFile.at(backup), "pay", data, "copy", OptionalInt.empty()));
  }

  @Test
  void shouldLeaveNothingBehindIfANamespaceCannotBeRestored() throws IOException {
    // given
    Path data = coordinator();
    Path pay = Files.write(dir.resolve("pay.backup"), alone("pay", "a"));
    Path empty = dir.resolve("empty");

    // when
    assertRefused(
        "only [pay]",
        () -> RestoredNamespace.create(BackupFile.at(pay), "x", data, "x", OptionalInt.empty()));
    assertRefused(
        "the name",
        () ->
            RestoredNamespace.create(BackupFile.at(pay), "pay", data, "../x", OptionalInt.empty()));
    assertRefused(
        "the name",
        () ->
            RestoredNamespace.create(
                BackupFile.at(pay), "pay", data, "default", OptionalInt.empty()));
    assertRefused(
        "not the data",
        () -> RestoredNamespace.create(BackupFile.at(pay), "pay", empty, "x", OptionalInt.empty()));
    assertRefused(
        "--namespace pay", () -> RestoredFolder.create(BackupFile.at(pay), empty, "", false));
    StoredLogs.noteLevel(data.resolve("raft"), 11);
    assertRefused(
        "has level 11",
        () -> RestoredNamespace.create(BackupFile.at(pay), "pay", data, "x", OptionalInt.empty()));

    // then
    assertFalse(Files.exists(empty));
    assertEquals(0, data.resolve("namespaces").toFile().list().length);
  }

  private static void assertRefused(String why, Executable action) {
    String message = assertThrows(IOException.class, action).getMessage();
    assertTrue(message.contains(why), message);
  }

  private Path coordinator() throws IOException {
    Path data = dir.resolve("data");
    RestoredFolder.create(BackupFile.at(cluster(Map.of(), Map.of())), data, "n1", false);
    return data;
  }

  private static boolean hasState(Path folder, String state) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(state)) {
          return true;
        }
      }
      return false;
    }
  }

  private static BackupInfo info(String id, String namespace, Map<String, String> namespaces) {
    return new BackupInfo("r", NOW, id, "n", true, LOGS, namespace, namespaces, Optional.empty());
  }

  private static String text(BackupInfo info) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    info.writeTo(out);
    return out.toString(StandardCharsets.UTF_8);
  }

  private static byte[] alone(String name, String id) throws IOException {
    return backup(info(id, name, Map.of()), Map.of());
  }

  private Path cluster(Map<String, String> listed, Map<String, byte[]> parts) throws IOException {
    return Files.write(Files.createTempFile(dir, "", ""), backup(info("c", "", listed), parts));
  }

  private static LogMachine.Snapshot state(String mark) {
    PartitionEngine engine = new PartitionEngine(0, DefinitionReader::read);
    List<Command> commands =
        List.of(
            new Command.RaiseLevel(EngineFeature.LEVEL_WORKING),
            new Command.SetValue("mark", mark.getBytes(StandardCharsets.UTF_8), null));
    engine.apply(7, new Entry(0, 1, List.of(), List.of(), commands));
    return engine.view()::writeTo;
  }

  private static byte[] backup(BackupInfo info, Map<String, byte[]> parts) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupWriter writer = new BackupWriter(file, info);
    writer.addLog("tasks-0", NOW, state("state of " + info.cluster())::writeTo);
    for (Map.Entry<String, byte[]> part : parts.entrySet()) {
      writer.addNamespace(part.getKey(), NOW, out -> out.write(part.getValue()));
    }
    writer.finish();
    return file.toByteArray();
  }
}
