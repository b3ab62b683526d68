package io.distric.placement;

import io.distric.api.TaskDemand;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.TaskSignature;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds worker sessions by their labels, and knows the task types about whose parameters they
 * disagree. Confined to its owner's context.
 */
public final class WorkerIndex {

  private final Collection<WorkerSession> sessions;
  private final Map<String, Set<WorkerSession>> byLabel = new HashMap<>();

  /** The workers of coordinators, which run their types with any labels. */
  private final Set<WorkerSession> coordinators = new LinkedHashSet<>();

  /** For each type: the number of sessions with each kind of signature. */
  private final Map<String, Map<Variant, Integer>> variants = new HashMap<>();

  private final Set<String> disputed = new HashSet<>();
  private long version;

  /** The part of a signature that decides which tasks it accepts. */
  private record Variant(Set<TaskSignature.Parameter> parameters, boolean acceptsOthers) {}

  WorkerIndex(Collection<WorkerSession> sessions) {
    this.sessions = sessions;
  }

  /** Returns a number that changes with the labels or the disputed types. */
  public long version() {
    return version;
  }

  public Set<String> labels() {
    return byLabel.keySet();
  }

  public boolean ignoresLabels(String type) {
    return coordinators.stream().anyMatch(session -> session.offers(type));
  }

  /** Returns the types whose tasks get slots by their parameters. */
  public Set<String> disputed() {
    return disputed;
  }

  List<String> undisputed(List<String> types) {
    return disputed().isEmpty()
        ? types
        : types.stream().filter(type -> !disputed.contains(type)).toList();
  }

  /** Returns the sessions that may meet a demand. */
  Collection<WorkerSession> candidates(TaskDemand demand) {
    Collection<WorkerSession> fewest = sessions;
    if (!ignoresLabels(demand.type())) {
      for (String label : demand.requiredLabels()) {
        Set<WorkerSession> with = byLabel.getOrDefault(label, Set.of());
        fewest = with.size() < fewest.size() ? with : fewest;
      }
    }
    return fewest;
  }

  void add(WorkerSession session) {
    if (WorkerHello.isCoordinator(session.worker)) {
      coordinators.add(session);
    }
    version++;
  }

  void setLabels(WorkerSession session, Map<String, String> labels) {
    if (labels.equals(session.labels)) {
      return;
    }
    for (String label : TaskDemand.labels(session.labels)) {
      byLabel.computeIfPresent(
          label, (_, all) -> all.remove(session) && all.isEmpty() ? null : all);
    }
    session.labels = Map.copyOf(labels);
    for (String label : TaskDemand.labels(labels)) {
      byLabel.computeIfAbsent(label, _ -> new LinkedHashSet<>()).add(session);
    }
    version++;
  }

  void setSignature(String name, WorkerSession.Type type, @Nullable TaskSignature signature) {
    if (Objects.equals(signature, type.signature)) {
      return;
    }
    Map<Variant, Integer> counts = variants.computeIfAbsent(name, _ -> new HashMap<>());
    count(counts, type.signature, -1);
    count(counts, signature, 1);
    type.signature = signature;
    if (counts.size() > 1) {
      disputed.add(name);
    } else {
      disputed.remove(name);
    }
    if (counts.isEmpty()) {
      variants.remove(name);
    }
    version++;
  }

  private static void count(
      Map<Variant, Integer> counts, @Nullable TaskSignature signature, int change) {
    if (signature != null) {
      counts.merge(
          new Variant(Set.copyOf(signature.parameters()), signature.acceptsOthers()),
          change,
          (old, more) -> old + more == 0 ? null : old + more);
    }
  }

  void remove(WorkerSession session) {
    coordinators.remove(session);
    setLabels(session, Map.of());
    session.types.forEach((name, type) -> setSignature(name, type, null));
    version++;
  }
}
