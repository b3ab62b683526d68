package io.distric.workflow.state;

import io.distric.codec.DamagedBytesException;
import io.distric.codec.WireReader;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.codec.InstanceReader;
import io.distric.workflow.state.codec.NestedCodec;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.snapshot.ListCopy;
import io.distric.workflow.state.snapshot.ListWriter;
import io.distric.workflow.state.snapshot.MergedList;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.SnapshotWriter;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.steps.StoppedRuns;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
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
 *
 * <p>From level 8 on, the files of a log have another form than a backup. Their header ends with a
 * flag, and is followed by the names of the file and of the one that it continues, see {@link
 * SnapshotMark}. The {@link SnapshotSection#LISTS} are written by a {@link ListWriter}, also if
 * they are empty. All other sections are complete in each file, and are read from the newest one.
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

  /** All files, the newest first. */
  private final List<SnapshotReader> files;

  private boolean hasLists;

  /** Set while the list of open instances is read. */
  private @Nullable RestoredInstances restoring;

  /**
   * The place of a file among those of its log.
   *
   * @param since the mark of the file that it continues; null: it is complete
   */
  record Link(SnapshotMark mark, @Nullable SnapshotMark since) {}

  private SnapshotFormat(List<InputStream> files, EngineState empty, int levelMax) {
    this.state = empty;
    this.files = files.stream().map(it -> new SnapshotReader(it, levelMax, this::origin)).toList();
    this.in = this.files.getFirst();
  }

  /** Writes a snapshot. Without a link, it has the form of a backup. */
  static void write(
      SnapshotWriter out,
      Function<SnapshotSection, StatePart.Copy> parts,
      List<SnapshotSection.Unknown> unknown,
      @Nullable Link link)
      throws IOException {
    out.block.i64(MAGIC);
    out.block.u8(FORMAT);
    parts.apply(SnapshotSection.HEADER).content().write(out);
    SnapshotSection.COUNTED.forEach(section -> out.block.varint(parts.apply(section).size()));
    if (link != null) {
      out.block.flag(true);
      out.divide();
      out.block.bytes(link.mark.name);
      out.block.bytesOrNull(link.since == null ? null : link.since.name);
    }
    out.flush();
    for (SnapshotSection section : SnapshotSection.COUNTED) {
      writeContent(out, section, parts.apply(section), link);
    }
    if (!EngineFeature.TAGGED_FIELDS.isIn(out.level)) {
      return;
    }
    for (SnapshotSection section : SnapshotSection.KEYED) {
      StatePart.Copy part = parts.apply(section);
      if (part.size() > 0 || (link != null && part.list() != null)) {
        out.block.varint(section.key);
        out.block.varint(part.size());
        writeContent(out, section, part, link);
      }
    }
    for (SnapshotSection.Unknown section : unknown) {
      out.block.varint(section.key());
      out.block.varint(section.records().size());
      out.records(section.records());
    }
    out.block.varint(0);
    out.flush();
  }

  private static void writeContent(
      SnapshotWriter out, SnapshotSection section, StatePart.Copy part, @Nullable Link link)
      throws IOException {
    ListCopy list = part.list();
    if (link == null || list == null) {
      part.content().write(out);
    } else {
      list.write(out, link.since == null ? null : link.since.lists.get(section));
    }
    out.flush();
  }

  /**
   * Fills an empty state.
   *
   * @param files a snapshot and those that it continues, the newest first
   * @param levelMax the highest supported engine level
   */
  public static void read(List<InputStream> files, EngineState empty, int levelMax)
      throws IOException {
    try {
      new SnapshotFormat(files, empty, levelMax).readState();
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
    hasLists =
        state.has(EngineFeature.INCREMENTAL_SNAPSHOTS) && header.remaining() > 0 && header.flag();
    header.expectEnd();
    requireLinks();
    for (int i = 0; i < counts.length; i++) {
      restore(SnapshotSection.COUNTED.get(i), counts[i]);
    }
    if (state.has(EngineFeature.TAGGED_FIELDS)) {
      readKeyedSections();
    }
    in.block.expectEnd();
    state.dedup.indexRestored();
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

  /** Checks that each file continues the next one, and that the last one is complete. */
  private void requireLinks() throws IOException {
    if (!hasLists && files.size() == 1) {
      return;
    }
    byte[] continued = null;
    for (int i = 0; i < files.size(); i++) {
      WireReader link = files.get(i).afterDivider();
      if (!Arrays.equals(link.bytes(), continued) && i > 0) {
        throw link.damaged("a file of the snapshot belongs to another one");
      }
      continued = link.bytesOrNull();
      link.expectEnd();
    }
    if (continued != null) {
      throw in.block.damaged("the first file of the snapshot is missing");
    }
  }

  private void restore(SnapshotSection section, int count) throws IOException {
    StatePart<?> part = state.part(section);
    if (hasLists && SnapshotSection.LISTS.contains(section)) {
      restoreList(part, count);
      return;
    }
    for (int i = 0; i < count; i++) {
      part.restore(in);
    }
  }

  private void restoreList(StatePart<?> part, int count) throws IOException {
    MergedList list = new MergedList(files);
    RestoredInstances instances =
        part.section() == SnapshotSection.INSTANCES
            ? new RestoredInstances(state, count, in::instance)
            : null;
    restoring = instances;
    long found = 0;
    for (in.element = list.next(); in.element != null; in.element = list.next()) {
      if (instances == null) {
        part.restore(in);
      } else {
        instances.add(in.element);
      }
      found++;
    }
    if (found != count) {
      throw in.block.damaged("expected " + count + " elements in a list, but found " + found);
    }
    if (instances != null) {
      instances.flush();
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
      UUID id,
      String workflow,
      long version,
      TaggedFields fields,
      NestedCodec.@Nullable Place place) {
    if (place == null) {
      return new InstanceReader.Origin(plan(workflow, version, fields), null);
    }
    if (restoring != null && state.instances.slot(place.outer()) == null) {
      restoring.flush();
    }
    InstanceState outer = state.instances.get(place.outer());
    if (outer == null || place.ordinal() >= outer.tasks.size()) {
      throw in.block.damaged("the outer instance of '" + id + "' is missing");
    }
    Nesting nesting = Nesting.of(outer.header, place.ordinal(), place.number(), id);
    WorkflowPlan declared = plan(workflow, version, fields);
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

  private WorkflowPlan plan(String workflow, long version, TaggedFields fields) {
    DefinitionTable.Use use = state.definitions.get(workflow, version);
    WorkflowPlan plan = use == null ? null : use.at(fields).plan;
    if (plan == null) {
      throw in.block.damaged(
          "workflow '" + workflow + "' version " + version + " has no valid definition");
    }
    return plan;
  }
}
