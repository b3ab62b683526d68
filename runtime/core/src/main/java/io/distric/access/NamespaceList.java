package io.distric.access;

import io.distric.access.TokenChange.CreateNamespace;
import io.distric.access.TokenChange.DeleteNamespace;
import io.distric.access.TokenChange.LimitNamespace;
import io.distric.access.TokenChange.OfNamespace;
import io.distric.access.TokenChange.PlaceNamespace;
import io.distric.access.TokenChange.RestoreNamespace;
import io.distric.access.TokenChange.SettleNamespace;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces of a cluster, without {@code default}. Immutable. The limits are constants,
 * because all replicas must behave the same.
 *
 * @param byName sorted by name
 * @param copied how far the audit logs are copied, by the ids of namespaces, the oldest first. It
 *     includes the last deleted ones, whose final records can arrive after the deletion.
 * @param replaced those ids in {@code copied} that were not deleted, but replaced by a restore
 */
public record NamespaceList(
    Map<String, NamespaceInfo> byName, Map<String, CopyPosition> copied, Set<String> replaced) {

  /** The cluster has never had a namespace. */
  public static final NamespaceList NONE = new NamespaceList(Map.of(), Map.of(), Set.of());

  /** Maximum number of namespaces that a node holds besides {@code default}. */
  public static final int OF_NODE_MAX = 20;

  /** Maximum sum of their shares of a node's memory. The rest belongs to {@code default}. */
  public static final int MEMORY_PERCENT_MAX = 80;

  private static final int DELETED_MAX = 64;

  public NamespaceList {
    byName = Collections.unmodifiableMap(new TreeMap<>(byName));
    copied = Collections.unmodifiableMap(new LinkedHashMap<>(copied));
    Set<String> remembered = new TreeSet<>(replaced);
    remembered.retainAll(copied.keySet());
    replaced = Collections.unmodifiableSet(remembered);
  }

  /** Returns whether the cluster has or has had a namespace. */
  public boolean isUsed() {
    return !copied.isEmpty();
  }

  /** Finds a namespace by its id. */
  public Optional<NamespaceInfo> withId(String id) {
    CopyPosition position = copied.get(id);
    return Optional.ofNullable(position == null ? null : byName.get(position.namespace()))
        .filter(info -> info.id().equals(id));
  }

  /** Returns why a change is not possible, or null. */
  @Nullable Problem refusal(OfNamespace change) {
    if (change instanceof CreateNamespace(NamespaceInfo info)) {
      return refusalToCreate(info);
    }
    NamespaceInfo present = withId(change.id()).orElse(null);
    if (present == null) {
      return deleted();
    }
    if (change instanceof SettleNamespace settle
        && !Set.copyOf(settle.coordinators()).equals(Set.copyOf(present.coordinators()))) {
      return refused(present, "was placed on %s meanwhile".formatted(present.coordinators()));
    }
    if (change instanceof RestoreNamespace restore && copied.containsKey(restore.restoredId())) {
      return refused(
          present, "cannot have the id '%s', which is taken".formatted(restore.restoredId()));
    }
    NamespaceInfo changed = changed(change);
    return changed == null ? null : refusalOfValues(changed);
  }

  static Problem deleted() {
    return ProblemCode.NAMESPACE_NOT_FOUND.problem(
        "nothing was changed, because the namespace has been deleted; see distric namespace list");
  }

  private @Nullable Problem refusalToCreate(NamespaceInfo info) {
    if (!NamespaceInfo.isName(info.name())) {
      return refused(info, "cannot be created: " + NamespaceInfo.NAME_FORM);
    }
    if (info.name().equals(NamespaceInfo.DEFAULT) || byName.containsKey(info.name())) {
      return refused(info, "exists already; choose another name");
    }
    if (info.id().isEmpty() || copied.containsKey(info.id())) {
      return refused(info, "cannot have the id '%s', which is taken".formatted(info.id()));
    }
    return refusalOfValues(info);
  }

  private @Nullable Problem refusalOfValues(NamespaceInfo info) {
    if (info.coordinators().isEmpty()
        || Set.copyOf(info.holders()).size() < info.holders().size()) {
      return refused(info, "needs at least one coordinator, and each only once");
    }
    if (info.memoryPercent() < 1
        || info.memoryPercent() > MEMORY_PERCENT_MAX
        || info.ratePerSecond() < 0) {
      return refused(
          info,
          "needs 1 to %d percent of the memory, and a rate of at least 0"
              .formatted(MEMORY_PERCENT_MAX));
    }
    for (String node : info.holders()) {
      Problem refusal = refusalOfNode(info, node);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private @Nullable Problem refusalOfNode(NamespaceInfo info, String node) {
    List<NamespaceInfo> others =
        byName.values().stream()
            .filter(other -> !other.name().equals(info.name()) && other.holders().contains(node))
            .toList();
    if (others.size() >= OF_NODE_MAX) {
      return refused(
          info,
          ("does not fit on the coordinator '%s', which already holds the maximum of %d"
                  + " namespaces; choose other coordinators, or delete a namespace")
              .formatted(node, OF_NODE_MAX));
    }
    int free = MEMORY_PERCENT_MAX - others.stream().mapToInt(NamespaceInfo::memoryPercent).sum();
    if (info.memoryPercent() > free) {
      return refused(
          info,
          ("needs %d percent of the memory of the coordinator '%s', but only %d of %d percent are"
                  + " free there; choose other coordinators, or lower the share of a namespace")
              .formatted(info.memoryPercent(), node, free, MEMORY_PERCENT_MAX));
    }
    return null;
  }

  private static Problem refused(NamespaceInfo info, String why) {
    return ProblemCode.NAMESPACE_REFUSED.problem("the namespace '" + info.name() + "' " + why);
  }

  /** Returns a namespace after a change; null after its deletion. */
  private @Nullable NamespaceInfo changed(OfNamespace change) {
    Optional<NamespaceInfo> present = withId(change.id());
    return switch (change) {
      case CreateNamespace create -> create.info();
      case PlaceNamespace place -> present.orElseThrow().placed(place.coordinators());
      case SettleNamespace _ -> present.orElseThrow().settled();
      case LimitNamespace limit ->
          present.orElseThrow().limited(limit.memoryPercent(), limit.ratePerSecond());
      case RestoreNamespace restore ->
          present.orElseThrow().restored(restore.restoredId(), restore.coordinator());
      case DeleteNamespace _ -> null;
    };
  }

  /** Applies a change that has no {@link #refusal}. */
  NamespaceList with(OfNamespace change) {
    Map<String, NamespaceInfo> all = new TreeMap<>(byName);
    LinkedHashMap<String, CopyPosition> positions = new LinkedHashMap<>(copied);
    NamespaceInfo changed = changed(change);
    if (changed != null) {
      all.put(changed.name(), changed);
      Set<String> old = new TreeSet<>(replaced);
      if (change instanceof RestoreNamespace) {
        old.add(change.id());
        // The restored audit log continues the one that was copied.
        positions.put(changed.id(), Objects.requireNonNull(positions.get(change.id())));
      }
      positions.putIfAbsent(changed.id(), new CopyPosition(changed.name(), 0, "", 0));
      return new NamespaceList(all, positions, old);
    }
    all.values().removeIf(info -> info.id().equals(change.id()));
    // Deleted namespaces are forgotten in the order of their deletion.
    positions.putLast(change.id(), Objects.requireNonNull(copied.get(change.id())));
    List<String> deleted = copied.keySet().stream().filter(id -> withId(id).isEmpty()).toList();
    if (deleted.size() >= DELETED_MAX) {
      positions.remove(deleted.getFirst());
    }
    return new NamespaceList(all, positions, replaced);
  }

  NamespaceList with(String id, CopyPosition position) {
    Map<String, CopyPosition> positions = new LinkedHashMap<>(copied);
    positions.put(id, position);
    return new NamespaceList(byName, positions, replaced);
  }
}
