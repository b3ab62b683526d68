package io.distric.verticle.coordinate;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.ActiveConnections;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaskLimit;
import io.distric.protocol.ConnectionConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Compares the limits and {@code fail_if} of connections in the replicated state with those of the
 * catalog. Confined to the partition's context.
 */
final class ConnectionLimits {

  private final CatalogReference catalogs;
  private final Supplier<Map<String, TaskLimit>> stored;
  private final Supplier<SortedMap<String, byte[]>> values;
  private final int partitions;
  private Map<String, byte[]> conditions = Map.of();
  private Map<String, TaskLimit> wanted = Map.of();
  private long version = -1;

  /** Whether changes of {@code fail_if} wait until the catalog of this node has caught up. */
  private boolean postponed;

  ConnectionLimits(
      CatalogReference catalogs,
      Supplier<Map<String, TaskLimit>> stored,
      Supplier<SortedMap<String, byte[]>> values,
      int partitions) {
    this.values = values;
    this.catalogs = catalogs;
    this.stored = stored;
    this.partitions = partitions;
  }

  /**
   * Returns whether the catalog has changed or caught up since the last call of {@link #changes}.
   */
  boolean isOutdated() {
    return catalogs.isLoaded()
        && (catalogs.get().version() != version || (postponed && !catalogs.isBehind()));
  }

  /** Returns the commands that bring the state in line with the catalog. */
  List<Command> changes(int level) {
    // Read before the catalog, which can catch up at any time.
    boolean behind = catalogs.isBehind();
    if (isOutdated()) {
      ActiveCatalog active = catalogs.get();
      wanted = ActiveConnections.limits(active.model());
      conditions = ConnectionConditions.of(active.model());
      version = active.version();
    }
    if (version < 0) {
      return List.of();
    }
    // The command that raises the level can still be on its way, and the first result can follow
    // it at once. Only the catalog of an upgraded cluster has conditions.
    List<Command> ofResults = changedConditions(behind);
    return EngineFeature.CONNECTION_LIMITS.isIn(level)
        ? Stream.concat(ofResults.stream(), changedLimits().stream()).toList()
        : ofResults;
  }

  /** A lagging catalog only adds conditions: the stored ones can be from a newer version. */
  private List<Command> changedConditions(boolean behind) {
    SortedMap<String, byte[]> current = values.get();
    List<Command> changes = new ArrayList<>(ConnectionConditions.changes(conditions, current));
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
