package io.distric.workflow.state;

import io.distric.api.InstanceRecord;
import io.distric.command.EngineFeature;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.snapshot.ListCopy;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.SnapshotWriter;
import io.distric.workflow.state.snapshot.StatePart;
import io.distric.workflow.state.tables.InstanceFiles;
import io.distric.workflow.state.tables.InstanceTable;
import io.distric.workflow.state.views.InstanceRecords;
import io.distric.workflow.state.views.LimitReasons;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the state after one log entry. Immutable, so that any thread can use it. It
 * shares data with the engine instead of copying it: objects are immutable, and logs are only
 * appended to. To read it after later entries, take an {@link InstanceFiles.Hold} together with it.
 */
public final class StateView {

  final EngineGauges gauges;
  private final List<SnapshotSection.Unknown> unknownSections;
  private final SortedMap<SnapshotSection, StatePart.Copy> parts = new TreeMap<>();

  private final SortedMap<SnapshotSection, ListCopy> lists = new TreeMap<>();
  private final SnapshotMark.Period period;
  private final LimitReasons limits;

  private final InstanceTable.Copy open;
  private final InstanceTable.Copy failed;

  public StateView(EngineState state, EngineGauges gauges) {
    this.gauges = gauges;
    for (SnapshotSection section : SnapshotSection.values()) {
      if (state.level >= section.levelMin) {
        parts.put(section, state.part(section).copy());
      }
    }
    for (SnapshotSection section : SnapshotSection.LISTS) {
      ListCopy list = part(section).list();
      if (list != null) {
        lists.put(section, list);
      }
    }
    this.period = SnapshotMark.Period.of(state);
    this.unknownSections = state.unknownSections;
    this.limits = state.limitReasons();
    this.open = state.instances.copy();
    this.failed = state.deadLetters.table();
  }

  /** Returns the content of a section. It is empty if the engine level has no such section. */
  StatePart.Copy part(SnapshotSection section) {
    return parts.getOrDefault(section, StatePart.Copy.of(List.of()));
  }

  /** Writes the whole state, without a checksum. Equal states have equal bytes. */
  public void writeTo(OutputStream out) throws IOException {
    write(out, null);
  }

  /** Returns the mark of the file that {@link #store} writes; null if none can continue it. */
  public @Nullable SnapshotMark mark() {
    if (!EngineFeature.INCREMENTAL_SNAPSHOTS.isIn(gauges.level())) {
      return null;
    }
    SortedMap<SnapshotSection, ListCopy.Version> versions = new TreeMap<>();
    lists.forEach((section, list) -> versions.put(section, list.version()));
    return new SnapshotMark(period, gauges, versions);
  }

  /** Returns whether {@link #store} accepts the mark of an earlier view. */
  public boolean knowsChangesSince(SnapshotMark earlier) {
    return earlier.period.equals(period)
        && earlier.lists.entrySet().stream()
            .allMatch(
                it ->
                    Objects.requireNonNull(lists.get(it.getKey()))
                        .knowsChangesSince(it.getValue()));
  }

  /**
   * Writes a snapshot file of the log, without a checksum.
   *
   * @param since the mark of the file that it continues; null: it has the whole state
   */
  public void store(OutputStream out, @Nullable SnapshotMark since) throws IOException {
    if (since != null && !knowsChangesSince(since)) {
      throw new IllegalArgumentException("internal error: the changes since a mark are unknown");
    }
    SnapshotMark mark = mark();
    write(out, mark == null ? null : new SnapshotFormat.Link(mark, since));
  }

  private void write(OutputStream out, SnapshotFormat.@Nullable Link link) throws IOException {
    try {
      SnapshotFormat.write(
          new SnapshotWriter(out, gauges.level()), this::part, unknownSections, link);
    } catch (UncheckedIOException unreadable) {
      throw new IOException(unreadable.getMessage(), unreadable);
    }
  }

  /** Returns the open instance or dead letter with an id, if there is one. */
  public Optional<InstanceRecord> find(UUID instance) {
    return InstanceRecords.found(instance, open::get, failed.get(instance), limits);
  }

  /** Returns the dead letters in the order of their creation. */
  public List<InstanceState> deadLetters() {
    return failed.inOrder().toList();
  }

  /** Returns the open instances in the order of their creation. */
  List<InstanceState> inOrder() {
    return open.inOrder().toList();
  }
}
