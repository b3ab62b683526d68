package io.distric.catalog.tasks;

import io.distric.dsl.task.TaskDescription;
import io.distric.task.api.TaskPlugin;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The task types that are known to the catalog. Thread-safe. */
@FunctionalInterface
public interface TaskTypes {

  /** Returns the plugin of a type, or null if it is unknown. */
  @Nullable TaskPlugin find(String type);

  /** Returns whether a connected worker offers a type, for which this node may have no plugin. */
  default boolean isOffered(String type) {
    return false;
  }

  /** Returns whether connected workers offer a user's type, but none can isolate its tasks. */
  default boolean lacksIsolation(String type) {
    return false;
  }

  /**
   * Returns the sorted nodes that will isolate a type after the upgrade, by the line that trusts
   * it.
   */
  default Map<String, List<String>> trustingSettings(String type) {
    return Map.of();
  }

  /** Returns the sessions of the connected workers, on which the other answers depend. */
  default Set<String> sessions() {
    return Set.of();
  }

  /** Returns the types that workers offer or have offered recently, sorted by name. */
  default List<KnownType> known() {
    return List.of();
  }

  /** Returns the descriptions of the known types of users. */
  default List<TaskDescription> described() {
    return List.of();
  }
}
