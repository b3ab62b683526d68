package io.distric.workflow.state;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.codec.Slice;
import io.distric.codec.WireWriter;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.StoredFiles;
import io.distric.workflow.TestWorld;
import io.distric.workflow.state.codec.InstanceWriter;
import io.distric.workflow.state.instance.InstanceActivity;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.tables.InstanceSummary;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the start from records that are copied to the disk. */
final class RestoredInstancesTest {

  /** A file of level 8 with three instances. Released data has this form, so it must not change. */
  private static final String COMPLETE =
      """
      AAABPkRpc3RyaUMAAQgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA4KcS6AdkgIBAgLiZKYCA
      gCCAApBOA4Cgq/75YgMABLjZmHDDC52FAQAAAAAAAAAAAQMDAQAAAAAAAAARDwO42ZhwwwudhQEA
      AwABAAAAAAAKBG1haW4BAnt9AwAAAAAAAAISAAEB0Zm+6pGa6/CKAaIBAYvP5WgAjNGLamM0dU8A
      AAAABG1haW4BAm0wAARydWxlDHsidGV4dCI6IngifQAAAAAAAAAAAACAoKv++WKAoKv++WL+////
      //////8BAAwHBmNsaWVudCICazAAAEAAAAEAAggAAAAAAIDa4oH6YgCAoKv++WIAAAAAAAAAAAAA
      AAAAAAAAAADPrzd8zA90JgAAAfgAAAGL0BxWgDXNWkoBAQGNlNKZm5+O+o4BogEBi8/laACKDY9/
      9xzbNAAAAQAEbWFpbgECbTEABHJ1bGUMeyJ0ZXh0IjoieCJ9AAAAAAAAAAAAAICgq/75YoCgq/75
      Yv7//////////wEADAcGY2xpZW50IgJrMQAAQAAAAQACCAAAAAAAgNrigfpiAICgq/75YgAAAAAA
      AAAAAAAAAAAAAAAAAM+vN3zMD3QmAAAB+AAAAYvQHFaARGRTqgEBAfOU1oGI05/QtQGiAQGLz+Vo
      AIpztCuxfeg1AAACAARtYWluAQJtMgAEcnVsZQx7InRleHQiOiJ4In0AAAAAAAAAAAAAgKCr/vli
      gKCr/vli/v//////////AQAMBwZjbGllbnQiAmsyAABAAAABAAIIAAAAAACA2uKB+mIAgKCr/vli
      AAAAAAAAAAAAAAAAAAAAAAAAz683fMwPdCYAAAH4AAABi9AcVoD93yviAQAAAAAAAAAAwgABAQA8
      WkpSSYpC5X0AAAGLz+VoAAZjbGllbnQCbTAAAAAAAAANYwEBAAEEcnVsZQEBi8/laACM0YtqYzR1
      TwAAAQEAPF7ae3c5ga37AAABi8/laAAGY2xpZW50Am0xAAAAAAAADWQBAgABBHJ1bGUBAYvP5WgA
      ig2Pf/cc2zQAAAEBADxoC6/sovp+6AAAAYvP5WgABmNsaWVudAJtMgAAAAAAAA1lAQMAAQRydWxl
      AQGLz+VoAIpztCuxfeg1AAAAAAAAAgkAAAAAAAAAAAIAAAAAAAEA
      """;

  /** Continues that file: the instance with the key k1 has ended, and one with k3 has started. */
  private static final String CHANGES =
      """
      AAABPkRpc3RyaUMAAQgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA4KcS6AdkgIBAgLiZKYCA
      gCCAApBOBYCgq/75YgQABvNMMQYwqED1AQAAAAAAAAAAAQMEAQAAAAAAAAAgDwXzTDEGMKhA9QMB
      BAADABADuNmYcMMLnYUBAAMAAQAAAAAKBG1haW4BAnt9BQAAAAAAAAC+AAICjZTSmZufjvqOAQEC
      65nmu6yxof2+AaIBAYvP5WgAjOu/cUpvr3kAAAMABG1haW4BAm0zAARydWxlDHsidGV4dCI6Ingi
      fQAAAAAAAAAAAACAoKv++WKAoKv++WL+//////////8BAAwHBmNsaWVudCICazMAAEAAAAEAAggA
      AAAAAIDa4oH6YgCAoKv++WIAAAAAAAAAAAAAAAAAAAAAAADPrzd8zA90JgAAAfgAAAGL0BxWgGfJ
      klIBAAAAAAAAAABCAAEEADyuA4EQ4L77ZAAAAYvP5WgABmNsaWVudAJtMwAAAAAAAA1mAQUAAQRy
      dWxlAQGLz+VoAIzrv3FKb695AAAAAAAAAgkAAAAAAAAAAAIAAAAAAAEA
      """;

  @TempDir private Path dir;

  private final StoredFiles stored = new StoredFiles();

  @Test
  void shouldCountTheRoomOfInstancesThatAreNotDecoded() throws IOException {
    try (DiskRig it = new DiskRig(dir.resolve("old"), 0);
        DiskRig next = new DiskRig(dir.resolve("new"), 0)) {
      // given
      it.start(20);
      stored.add(it.rig.engine);

      // when
      EngineState onDisk = read(new EngineState(it.rig.language(), next.disk));

      // then
      assertEquals(20, onDisk.waiting.memory().instancesOnDisk());
      EngineState inHeap = read(new EngineState(it.rig.language()));
      assertEquals(inHeap.outermost.bytes(), onDisk.outermost.bytes());
    }
  }

  @Test
  void shouldKeepTheVersionsOfTheChildrenOfEachInstance() throws IOException {
    try (DiskRig it = new DiskRig(dir.resolve("old"), 0);
        DiskRig next = new DiskRig(dir.resolve("new"), 0)) {
      // given
      it.rig.workflows.putAll(new TestWorld("workflow child { task a: mail.send }").rig.workflows);
      for (long version : new long[] {1, 1, 1, 2, 2}) {
        startWithChild(it.rig, version);
      }
      stored.add(it.rig.engine);

      // when
      EngineState state = read(new EngineState(it.rig.language(), next.disk));

      // then
      assertEquals(3, Objects.requireNonNull(state.definitions.get("child", 1)).open);
      assertEquals(2, Objects.requireNonNull(state.definitions.get("child", 2)).open);
    }
  }

  @Test
  void shouldHaveNoSummaryForAnInstanceThatWaitsForAChild() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main { workflow inner: child }
            workflow child { wait a: signal("a") }
            """);

    // when
    world.start("{}");

    // then
    InstanceState parent = world.rig.engine.view().inOrder().getFirst();
    assertTrue(parent.header.nesting == null && InstanceActivity.waits(parent));
    assertNull(InstanceSummary.of(parent));
  }

  @Test
  void shouldTrustAndCopyNoSummaryAfterOneThatDoesNotMatch() throws IOException {
    try (DiskRig it = new DiskRig(dir.resolve("old"), 0);
        DiskRig next = new DiskRig(dir.resolve("new"), 0)) {
      // given
      it.start(5);
      stored.add(it.rig.engine);
      List<InstanceState> all = it.rig.engine.view().inOrder();
      List<String> stale = List.of(changeSummary(all.get(1)), changeSummary(all.get(3)));

      // when
      stored.restore(next.rig.engine);

      // then
      assertEquals(it.rig.engine.gauges(), next.rig.engine.gauges());
      assertEquals(5, next.onDisk());
      StoredFiles again = new StoredFiles();
      again.add(next.rig.engine);
      stale.forEach(record -> assertFalse(text(again.files.getFirst()).contains(record)));
    }
  }

  @Test
  void shouldKeepABatchInTheHeapIfTheDiskFails() throws IOException {
    try (DiskRig it = new DiskRig(dir.resolve("old"), 0)) {
      // given: a chain whose files have several blocks and batches
      List<UUID> ids = it.start(700);
      stored.add(it.rig.engine);
      ids.subList(300, 320).forEach(id -> it.rig.apply(DiskRig.answer(id)));
      it.start(300);
      stored.add(it.rig.engine);
      assertEquals(2, stored.files.size());

      for (int failing = 0; failing < 6; failing++) {
        try (DiskRig next = new DiskRig(dir.resolve("new" + failing), 4 << 20)) {
          Files.createDirectories(next.files.folder.resolve(failing + ".instances/occupied"));

          // when
          stored.restore(next.rig.engine);

          // then
          assertTrue(next.onDisk() < it.onDisk());
          assertEquals(it.rig.engine.gauges(), next.rig.engine.gauges());
          assertArrayEquals(EngineRig.snapshot(it.rig.engine), EngineRig.snapshot(next.rig.engine));
        }
      }
    }
  }

  @Test
  void shouldHaveTheRecordsOfLevel8AtAllLaterLevels() throws IOException {
    try (DiskRig it = new DiskRig(dir, 0)) {
      // given
      Stream.of(CHANGES, COMPLETE).map(Base64.getMimeDecoder()::decode).forEach(stored.files::add);

      // when
      stored.restore(it.rig.engine);

      // then
      List<InstanceState> all = it.rig.engine.view().inOrder();
      assertEquals(
          List.of("k0", "k2", "k3"), all.stream().map(one -> one.header.start.key()).toList());
      String files = text(stored.files.getFirst()) + text(stored.files.getLast());
      for (InstanceState instance : all) {
        byte[] record = record(instance);
        // A release can compute other summaries.
        assertTrue(
            files.contains(text(record).substring(0, InstanceSummary.offset(Slice.of(record)))));
      }
    }
  }

  private static void startWithChild(EngineRig rig, long version) {
    String children = ChildWorkflows.of(Map.of("child", version)).toText();
    TaggedFields fields = TaggedFields.NONE.with(Field.CHILD_WORKFLOWS, children);
    byte[] empty = EngineRig.bytes("{}");
    Command.Run run = new Command.Run("rule", "main", 1, empty, Options.NONE, fields);
    Command message = EngineRig.message("client", "m" + rig.log.size(), List.of(run), List.of());
    List<Entry.Definition> definitions =
        List.of(
            new Entry.Definition("main", 1, empty), new Entry.Definition("child", version, empty));
    Entry entry = new Entry(rig.now, rig.log.size(), List.of(), definitions, List.of(message));
    rig.log.add(empty);
    rig.engine.apply(rig.log.size(), entry);
  }

  /** Changes the size in a summary of the stored file, and returns the new record. */
  private String changeSummary(InstanceState instance) {
    byte[] record = record(instance);
    String before = text(record);
    record[InstanceSummary.offset(Slice.of(record)) + Long.BYTES + 2] ^= 1;
    String file = text(stored.files.getFirst());
    String changed = file.replace(before, text(record));
    assertNotEquals(file, changed);
    stored.files.set(0, changed.getBytes(ISO_8859_1));
    return text(record);
  }

  private static byte[] record(InstanceState instance) {
    WireWriter out = new WireWriter(1024);
    new InstanceWriter(out, EngineFeature.LEVEL_MAX).write(instance);
    InstanceSummary.append(out, instance);
    return out.toByteArray();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }

  private EngineState read(EngineState empty) throws IOException {
    var files = stored.files.stream().<InputStream>map(ByteArrayInputStream::new).toList();
    SnapshotFormat.read(files, empty, PartitionEngine.LEVEL_MAX);
    return empty;
  }
}
