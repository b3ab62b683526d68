package io.distric.workflow.state.tables;

import io.distric.command.Labels;
import io.distric.workflow.state.collections.SortedIds;
import io.distric.workflow.state.collections.SortedMerge;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the open instances that have each label. Snapshots do not contain the index, because
 * it is computed from the instances. Its answers depend only on these instances, so decisions can
 * read it. Not thread-safe.
 */
public final class LabelIndex {

  /** For each workflow, the ids by {@link Labels#pairs}. No map or set is empty. */
  private final SortedMap<String, Map<String, SortedIds>> workflows = new TreeMap<>();

  /**
   * Adds, replaces or removes an instance.
   *
   * @param old null if the instance is new
   * @param next null if the instance is removed
   */
  @SuppressWarnings("ReferenceEquality") // a shortcut: most changes keep the header
  public void replace(@Nullable InstanceState old, @Nullable InstanceState next) {
    InstanceHeader from = indexed(old);
    InstanceHeader to = indexed(next);
    if (from == to) {
      return;
    }
    if (from != null) {
      Labels.of(from.fields).pairs().forEach(label -> remove(from, label));
    }
    if (to != null) {
      Labels.of(to.fields).pairs().forEach(label -> add(to, label));
    }
  }

  /** A nested instance that has completed is in the history, although the state still has it. */
  private static @Nullable InstanceHeader indexed(@Nullable InstanceState state) {
    return state == null || state.header.plan.source.labels().isEmpty() || state.phase == Phase.HELD
        ? null
        : state.header;
  }

  private void add(InstanceHeader instance, String label) {
    workflows
        .computeIfAbsent(instance.plan.workflow, _ -> new LinkedHashMap<>())
        .computeIfAbsent(label, _ -> new SortedIds())
        .add(instance.high, instance.low);
  }

  private void remove(InstanceHeader instance, String label) {
    Map<String, SortedIds> labels = Objects.requireNonNull(workflows.get(instance.plan.workflow));
    SortedIds ids = Objects.requireNonNull(labels.get(label));
    ids.remove(instance.high, instance.low);
    if (ids.size() == 0) {
      labels.remove(label);
    }
    if (labels.isEmpty()) {
      workflows.remove(instance.plan.workflow);
    }
  }

  /**
   * Returns the highest ids below one that have the rarest of some labels, the highest first. The
   * caller has to check the other labels. Without labels, the result is empty.
   *
   * @param workflow null: all workflows
   * @param labels the result of {@link Labels#searched}
   */
  public List<UUID> newest(
      @Nullable String workflow, List<List<String>> labels, UUID before, int limit) {
    List<Iterator<UUID>> sequences = new ArrayList<>();
    for (Map<String, SortedIds> known :
        (workflow == null ? workflows : workflows.subMap(workflow, workflow + '\0')).values()) {
      rarest(known, labels).forEach(ids -> sequences.add(ids.before(before)));
    }
    return SortedMerge.highest(sequences, limit);
  }

  /** Returns the ids for each spelling of the rarest label. */
  private static List<SortedIds> rarest(Map<String, SortedIds> known, List<List<String>> labels) {
    List<SortedIds> rarest = List.of();
    long least = Long.MAX_VALUE;
    for (List<String> spellings : labels) {
      List<SortedIds> ids = spellings.stream().map(known::get).filter(Objects::nonNull).toList();
      long size = ids.stream().mapToLong(SortedIds::size).sum();
      if (size < least) {
        rarest = ids;
        least = size;
      }
    }
    return rarest;
  }
}
