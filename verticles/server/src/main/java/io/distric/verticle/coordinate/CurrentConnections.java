package io.distric.verticle.coordinate;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.ActiveConnections;
import io.distric.catalog.CatalogReference;
import io.distric.protocol.TaskReferences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the connections and servers of the active catalog for assignments, and remembers the
 * worker sessions whose assignments wait for the catalog. Confined to the partition's context.
 */
final class CurrentConnections {

  /** Another node can activate a new connection, and start a workflow, before this node has it. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final CatalogReference catalogs;
  private Map<String, TaskReferences.Connection> byName = Map.of();
  private long version = -1;
  private final Map<String, Wait> waiting = new LinkedHashMap<>();

  CurrentConnections(CatalogReference catalogs) {
    this.catalogs = catalogs;
  }

  /** Begins at a time, and with a version of the catalog; -1 if none was loaded. */
  private record Wait(long nanos, long version) {}

  /** Returns a connection with its settings, or null if this node does not have it. */
  TaskReferences.@Nullable Connection find(String name) {
    if (!catalogs.isLoaded()) {
      return null;
    }
    ActiveCatalog active = catalogs.get();
    if (active.version() != version) {
      byName = ActiveConnections.of(active.model());
      version = active.version();
    }
    return byName.get(name);
  }

  /** Returns the origins that authors pass on to a task, or null if this node does not have it. */
  @Nullable List<String> writtenServers(String task) {
    return catalogs.isLoaded() ? catalogs.get().servers().get(task) : null;
  }

  /** Whether a newer catalog is on its way. */
  boolean isBehind() {
    return catalogs.isBehind();
  }

  /** Notes that an assignment for a session was not sent, because the catalog lacks something. */
  void await(String session, long nanos) {
    waiting.putIfAbsent(
        session, new Wait(nanos, catalogs.isLoaded() ? catalogs.get().version() : -1));
  }

  /** Removes and returns the sessions whose assignments can be sent, with or without settings. */
  List<String> due(long nanos) {
    if (waiting.isEmpty() || !catalogs.isLoaded()) {
      return List.of();
    }
    long active = catalogs.get().version();
    List<String> due = new ArrayList<>();
    waiting.forEach(
        (session, wait) -> {
          if (wait.version != active || nanos - wait.nanos > CATCH_UP_NANOS) {
            due.add(session);
          }
        });
    due.forEach(waiting::remove);
    return due;
  }
}
