package io.distric.workflow.state;

import io.distric.api.ErasedIds;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Erasure;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The list of erasures, and the ids that they hide until no coordinator has their data. Only the
 * apply thread changes it; any thread may read it.
 */
public final class Erasures implements StatePart<Erasures.Change> {

  /** Maximum number of hidden ids. Further erasures wait until earlier ones are confirmed. */
  public static final int IDS_MAX = 250_000;

  /** Maximum length of the list. The oldest entries are removed. */
  static final int LISTED_MAX = 100_000;

  private final NavigableSet<Erasure> listed =
      new TreeSet<>(Comparator.comparingLong(Erasure::time).thenComparing(Erasure::id));
  private final SortedMap<String, ErasedIds> byErasure = new ConcurrentSkipListMap<>();
  private volatile ErasedIds hidden = ErasedIds.NONE;

  /** A copy of {@link #listed}; null after a change. */
  private @Nullable List<Erasure> list;

  /** Number of commands that have erased something since the state was created or restored. */
  long commands;

  /** A change of the erasures. */
  sealed interface Change {}

  /** An erasure joins the list, unless it is there. */
  public record Listed(Erasure erasure) implements Change {}

  /** An erasure hides more ids. */
  public record Hidden(String erasure, List<UUID> ids) implements Change {}

  /** No coordinator has data of an erasure any more. */
  public record Forgotten(String erasure) implements Change {}

  /**
   * Returns the list, the oldest entry first, and the same object until it changes. Only the first
   * partition has it.
   */
  public synchronized List<Erasure> list() {
    if (list == null) {
      list = List.copyOf(listed);
    }
    return list;
  }

  private synchronized void add(Erasure erasure) {
    if (listed.add(erasure)) {
      list = null;
      if (listed.size() > LISTED_MAX) {
        listed.removeFirst();
      }
    }
  }

  public ErasedIds hidden() {
    return hidden;
  }

  /** Returns the ids that one erasure hides. */
  public ErasedIds hiddenBy(String erasure) {
    return byErasure.getOrDefault(erasure, ErasedIds.NONE);
  }

  /** Returns the ids of the erasures that hide something. */
  public List<String> hiding() {
    return List.copyOf(byErasure.keySet());
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.ERASURES;
  }

  @Override
  public void apply(Change change) {
    switch (change) {
      case Listed(Erasure erasure) -> add(erasure);
      case Hidden(String erasure, List<UUID> ids) -> {
        commands++;
        // Each id belongs to one erasure, so that no other one ends its hiding.
        List<UUID> added = ids.stream().filter(id -> !hidden.contains(id)).toList();
        if (!added.isEmpty()) {
          byErasure.put(erasure, hiddenBy(erasure).with(added));
          hidden = hidden.with(added);
        }
      }
      case Forgotten(String erasure) -> {
        ErasedIds ids = byErasure.remove(erasure);
        hidden = ids == null ? hidden : hidden.without(ids);
      }
    }
  }

  @Override
  public Copy copy() {
    List<Erasure> entries = list();
    SortedMap<String, ErasedIds> ids = new TreeMap<>(byErasure);
    return new Copy(
        entries.size() + ids.size(), snapshot -> snapshot.records(encode(entries, ids)));
  }

  private static List<byte[]> encode(List<Erasure> entries, SortedMap<String, ErasedIds> ids) {
    List<byte[]> records = new ArrayList<>();
    for (Erasure entry : entries) {
      WireWriter out = new WireWriter(128);
      out.flag(true);
      entry.writeTo(out);
      records.add(out.toByteArray());
    }
    ids.forEach(
        (erasure, all) -> {
          WireWriter out = new WireWriter(128);
          out.flag(false);
          out.text(erasure);
          out.varint(all.size());
          all.all().forEach(out::uuid);
          records.add(out.toByteArray());
        });
    return records;
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    apply(
        in.flag()
            ? new Listed(Erasure.readFrom(in))
            : new Hidden(in.text(), in.list(16, in::uuid)));
    in.expectEnd();
  }
}
