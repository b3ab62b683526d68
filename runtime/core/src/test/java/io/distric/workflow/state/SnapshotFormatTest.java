package io.distric.workflow.state;

import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.instance.InstanceHeader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests content of snapshots that depends on the engine level, or comes from newer releases. */
final class SnapshotFormatTest {

  /** The last block of a snapshot without sections: its length and a zero. */
  private static final int END_BYTES = Integer.BYTES + 1;

  private final EngineRig rig = new EngineRig(flow("f", task("a")));

  @Test
  void shouldKeepTheFieldsOfInstances() throws IOException {
    // given
    start();

    // when
    InstanceHeader header = onlyInstance(EngineRig.snapshot(rig.engine));

    // then
    assertEquals("10.0.0.1", header.fields.text(Field.SENDER));
    assertEquals("user-7", header.fields.text(Field.AFFINITY));
  }

  @Test
  void shouldHaveNoFieldsBelowLevel4() throws IOException {
    // given
    rig.engine = new PartitionEngine(0, rig.language());
    rig.apply(new Command.RaiseLevel(EngineFeature.TAGGED_FIELDS.level() - 1));
    start();

    // when
    InstanceHeader header = onlyInstance(EngineRig.snapshot(rig.engine));

    // then
    assertEquals(TaggedFields.NONE, header.fields);
  }

  @Test
  void shouldKeepUnknownSectionsThatAreOptional() throws IOException {
    // given
    start();
    byte[] snapshot = withSection(2 * 77);

    // when
    rig.engine.restore(new ByteArrayInputStream(snapshot));

    // then
    assertArrayEquals(snapshot, EngineRig.snapshot(rig.engine));
  }

  @Test
  void shouldRefuseUnknownSectionsThatAreRequired() {
    // given
    start();
    byte[] snapshot = withSection(2 * 77 + 1);

    // when
    DamagedBytesException refused =
        assertThrows(
            DamagedBytesException.class,
            () -> rig.engine.restore(new ByteArrayInputStream(snapshot)));

    // then
    assertTrue(
        String.valueOf(refused.getMessage()).contains("does not know section 77"),
        refused::getMessage);
  }

  private void start() {
    Command.Run run =
        new Command.Run(
            "rule",
            "f",
            1,
            EngineRig.bytes("{}"),
            Options.NONE,
            TaggedFields.NONE.with(Field.AFFINITY, "user-7"));
    rig.apply(
        new Command.AcceptMessage(
            "client",
            "m",
            1,
            null,
            null,
            1,
            1,
            List.of("rule"),
            EngineRig.bytes("{}"),
            FieldChanges.NONE,
            List.of(run),
            List.of(),
            TaggedFields.NONE.with(Field.SENDER, "10.0.0.1")));
  }

  private InstanceHeader onlyInstance(byte[] snapshot) throws IOException {
    EngineState state = new EngineState(rig.language());
    SnapshotFormat.read(
        List.of(new ByteArrayInputStream(snapshot)), state, PartitionEngine.LEVEL_MAX);
    return state.instances.inHeap().getFirst().header;
  }

  /** Returns a snapshot with a section that has two records. */
  private byte[] withSection(long key) {
    WireWriter section = new WireWriter(64);
    section.varint(key);
    section.varint(2);
    section.text("one");
    section.text("two");
    section.varint(0);
    byte[] snapshot = EngineRig.snapshot(rig.engine);
    WireWriter out = new WireWriter(snapshot.length + 64);
    out.raw(snapshot, 0, snapshot.length - END_BYTES);
    out.i32(section.size());
    out.raw(section.buffer(), 0, section.size());
    return out.toByteArray();
  }
}
