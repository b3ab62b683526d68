package io.distric.verticle.coordinate;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.ActiveConnections;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.command.TaskLimit;
import io.distric.protocol.CatalogValues;
import io.distric.protocol.PartnerValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Compares the limits of connections and the {@link CatalogValues} in the state with those of the
 * catalog, and the {@link PartnerValues} also with the workers. Confined to the partition's
 * context.
 */
final class ConnectionLimits {

  private final CatalogReference catalogs;
  private final Supplier<Map<String, TaskLimit>> stored;
  private final Supplier<SortedMap<String, byte[]>> values;
  private final Supplier<Map<String, Long>> slots;
  private final int partitions;
  private Map<String, Long> comparedSlots = Map.of();
  private String hosts = "";
  private Map<String, byte[]> catalogValues = Map.of();
  private Map<String, TaskLimit> wanted = Map.of();
  private long version = -1;

  /** Whether changes of values wait until the catalog of this node has caught up. */
  private boolean postponed;

  ConnectionLimits(
      CatalogReference catalogs,
      Supplier<Map<String, TaskLimit>> stored,
      Supplier<SortedMap<String, byte[]>> values,
      Supplier<Map<String, Long>> slots,
      int partitions) {
    this.slots = slots;
    this.values = values;
    this.catalogs = catalogs;
    this.stored = stored;
    this.partitions = partitions;
  }

  /** Returns whether the slots or the catalog have changed since the last {@link #changes}. */
  boolean isOutdated() {
    return hasNewCatalog() || !slots.get().equals(comparedSlots);
  }

  List<Command> changesIfOutdated() {
    return isOutdated() ? changes() : List.of();
  }

  private boolean hasNewCatalog() {
    return catalogs.isLoaded()
        && (catalogs.get().version() != version || (postponed && !catalogs.isBehind()));
  }

  /** Returns the commands that bring the state in line with the catalog. */
  List<Command> changes() {
    // Read before the catalog, which can catch up at any time.
    boolean behind = catalogs.isBehind();
    comparedSlots = slots.get();
    if (hasNewCatalog()) {
      ActiveCatalog active = catalogs.get();
      wanted = ActiveConnections.limits(active.model());
      catalogValues = CatalogValues.of(active.model());
      hosts = PartnerValues.hosts(active.model());
      version = active.version();
    }
    if (version < 0) {
      return List.of();
    }
    List<Command> changes = changedValues(behind);
    changes.addAll(changedLimits());
    changes.addAll(PartnerValues.changes(comparedSlots, partitions, hosts, values.get()));
    return changes;
  }

  /** A lagging catalog only adds values: the stored ones can be from a newer version. */
  private List<Command> changedValues(boolean behind) {
    SortedMap<String, byte[]> current = values.get();
    List<Command> changes = new ArrayList<>(CatalogValues.changes(catalogValues, current));
    postponed =
        behind
            && changes.removeIf(
                it -> it instanceof Command.SetValue set && current.containsKey(set.key()));
    return changes;
  }

  private List<Command> changedLimits() {
    Map<String, TaskLimit> current = stored.get();
    Set<String> names = new TreeSet<>(current.keySet());
    names.addAll(wanted.keySet());
    return names.stream()
        .filter(name -> !Objects.equals(current.get(name), wanted.get(name)))
        .<Command>map(
            name ->
                new Command.LimitConnection(
                    name, wanted.getOrDefault(name, TaskLimit.NONE), partitions))
        .toList();
  }
}
