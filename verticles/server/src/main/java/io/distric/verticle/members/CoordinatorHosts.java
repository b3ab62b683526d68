package io.distric.verticle.members;

import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the host names of coordinators, so that failed ones keep theirs. Thread-safe. */
final class CoordinatorHosts {

  private final Map<String, String> names = new ConcurrentHashMap<>();

  /**
   * Stores the names of the coordinators that answer, and forgets removed coordinators.
   *
   * @param members node ids of the members of the replicated logs
   */
  void update(Map<String, String> answering, Collection<String> members) {
    names.putAll(answering);
    names.keySet().removeIf(id -> !answering.containsKey(id) && !members.contains(id));
  }

  /** Returns the host name of a coordinator; empty if it is unknown. */
  String of(String nodeId) {
    return names.getOrDefault(nodeId, "");
  }

  /** Returns the known host names by node id. */
  SortedMap<String, String> all() {
    SortedMap<String, String> known = new TreeMap<>(names);
    known.values().removeIf(String::isEmpty);
    return known;
  }
}
