package io.distric.workflow.state;

import io.distric.api.InstanceRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A read-only view of the state after one log entry. Immutable, so that any thread can use it. It
 * shares data with the engine instead of copying it: objects are immutable, and logs are only
 * appended to. To read it after later entries, take an {@link InstanceFiles.Hold} together with it.
 */
public final class StateView {

  final EngineGauges gauges;
  private final List<SnapshotSection.Unknown> unknownSections;
  private final SortedMap<SnapshotSection, StatePart.Copy> parts = new TreeMap<>();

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
    this.unknownSections = state.unknownSections;
    this.limits = state.limitReasons();
    this.open = state.instances.copy();
    this.failed = state.deadLetters.table();
  }

  /** Returns the content of a section. It is empty if the engine level has no such section. */
  StatePart.Copy part(SnapshotSection section) {
    return parts.getOrDefault(section, StatePart.Copy.of(List.of()));
  }

  /** Writes a snapshot of the state, without a checksum. */
  public void writeTo(OutputStream out) throws IOException {
    try {
      SnapshotFormat.write(new SnapshotWriter(out, gauges.level()), this::part, unknownSections);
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
