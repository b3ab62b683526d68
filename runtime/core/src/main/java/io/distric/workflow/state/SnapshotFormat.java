package io.distric.workflow.state;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads a whole snapshot: the {@link SnapshotSection}s in their order. The ready queue
 * and the timers are computed from the instances.
 *
 * <p>From engine level 4 on, instances have {@code TaggedFields}, and after the dedup window follow
 * the sections that have a key, and a zero. From level 5 on, instances also have the data of {@link
 * NestedCodec}, and from level 6 on their {@link KeyHistory} and {@link StoppedRuns}.
 */
public final class SnapshotFormat {

  /** The first bytes of a snapshot: "DistriC" and a zero. */
  private static final long MAGIC = 0x4469_7374_7269_4300L;

  /**
   * The same for all engine levels, so that a release that does not support the level of a snapshot
   * can read the level, and name it in its error message.
   */
  private static final int FORMAT = 1;

  private final EngineState state;
  private final SnapshotReader in;

  private SnapshotFormat(InputStream bytes, EngineState empty, int levelMax) {
    this.state = empty;
    this.in = new SnapshotReader(bytes, levelMax, this::origin);
  }

  static void write(
      SnapshotWriter out,
      Function<SnapshotSection, StatePart.Copy> parts,
      List<SnapshotSection.Unknown> unknown)
      throws IOException {
    out.block.i64(MAGIC);
    out.block.u8(FORMAT);
    parts.apply(SnapshotSection.HEADER).content().write(out);
    SnapshotSection.COUNTED.forEach(section -> out.block.varint(parts.apply(section).size()));
    out.flush();
    for (SnapshotSection section : SnapshotSection.COUNTED) {
      parts.apply(section).content().write(out);
      out.flush();
    }
    if (!EngineFeature.TAGGED_FIELDS.isIn(out.level)) {
      return;
    }
    for (SnapshotSection section : SnapshotSection.KEYED) {
      StatePart.Copy part = parts.apply(section);
      if (part.size() > 0) {
        writeSection(out, section.key, part);
        out.flush();
      }
    }
    for (SnapshotSection.Unknown section : unknown) {
      writeSection(out, section.key(), StatePart.Copy.of(section.records()));
    }
    out.block.varint(0);
    out.flush();
  }

  private static void writeSection(SnapshotWriter out, long key, StatePart.Copy part)
      throws IOException {
    out.block.varint(key);
    out.block.varint(part.size());
    part.content().write(out);
  }

  /** Fills an empty state. {@code levelMax} is the highest supported engine level. */
  public static void read(InputStream bytes, EngineState empty, int levelMax) throws IOException {
    try {
      new SnapshotFormat(bytes, empty, levelMax).readState();
    } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new DamagedBytesException(
          "the snapshot is damaged, because its parts contradict each other: " + e);
    }
  }

  private void readState() throws IOException {
    WireReader header = in.next();
    requireKnownFormat(header);
    state.part(SnapshotSection.HEADER).restore(in);
    int[] counts = new int[SnapshotSection.COUNTED.size()];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = header.varintIn(0, Integer.MAX_VALUE);
    }
    header.expectEnd();
    for (int i = 0; i < counts.length; i++) {
      restore(SnapshotSection.COUNTED.get(i), counts[i]);
    }
    if (state.has(EngineFeature.TAGGED_FIELDS)) {
      readKeyedSections();
    }
    in.block.expectEnd();
  }

  private static void requireKnownFormat(WireReader header) {
    if (header.i64() != MAGIC) {
      throw header.damaged("the first bytes are not those of a snapshot");
    }
    int format = header.u8();
    if (format != FORMAT) {
      throw header.unknown("snapshot format " + format);
    }
  }

  private void restore(SnapshotSection section, int count) throws IOException {
    StatePart<?> part = state.part(section);
    for (int i = 0; i < count; i++) {
      part.restore(in);
    }
  }

  private void readKeyedSections() throws IOException {
    List<SnapshotSection.Unknown> unknown = new ArrayList<>();
    for (long key = in.next().varint(); key != 0; key = in.next().varint()) {
      Optional<SnapshotSection> known = withKey(key);
      if (known.isPresent()) {
        restore(known.get(), in.block.varintIn(0, Integer.MAX_VALUE));
      } else {
        unknown.add(readUnknown(key));
      }
    }
    state.unknownSections = List.copyOf(unknown);
  }

  private static Optional<SnapshotSection> withKey(long key) {
    return SnapshotSection.KEYED.stream().filter(section -> section.key == key).findFirst();
  }

  private SnapshotSection.Unknown readUnknown(long key) throws IOException {
    // Only sections with an even key are optional.
    if ((key & 1) == 1) {
      throw in.block.unknown("section " + (key >>> 1));
    }
    int count = in.block.varintIn(0, Integer.MAX_VALUE);
    List<byte[]> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      records.add(in.record());
    }
    return new SnapshotSection.Unknown(key, records);
  }

  /** Finds the plan of an instance. Its definition and its outer instance were read before. */
  private InstanceReader.Origin origin(
      UUID id, String workflow, long version, NestedCodec.@Nullable Place place) {
    if (place == null) {
      return new InstanceReader.Origin(plan(workflow, version), null);
    }
    InstanceState outer = state.instances.get(place.outer());
    if (outer == null || place.ordinal() >= outer.tasks.length) {
      throw in.block.damaged("the outer instance of '" + id + "' is missing");
    }
    Nesting nesting = Nesting.of(outer.header, place.ordinal(), place.number(), id);
    WorkflowPlan declared = plan(workflow, version);
    WorkflowPlan plan =
        switch (outer.header.plan.node(place.ordinal()).work()) {
          case PlanNode.Foreach loop -> loop.body();
          case PlanNode.Repeat loop -> loop.body();
          case PlanNode.Block block -> block.body();
          case PlanNode.RunWorkflow _,
              PlanNode.RunTask _,
              PlanNode.Wait _,
              PlanNode.Fail _,
              PlanNode.Finish _,
              PlanNode.Detach _,
              PlanNode.Choose _ ->
              declared;
        };
    return new InstanceReader.Origin(
        plan, new StoredInstance.Nested(nesting, outer.header.history));
  }

  private WorkflowPlan plan(String workflow, long version) {
    DefinitionTable.Use use = state.definitions.get(workflow, version);
    WorkflowPlan plan = use == null ? null : use.plan;
    if (plan == null) {
      throw in.block.damaged(
          "workflow '" + workflow + "' version " + version + " has no valid definition");
    }
    return plan;
  }
}
