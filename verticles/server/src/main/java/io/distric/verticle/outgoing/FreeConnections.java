package io.distric.verticle.outgoing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Stream;

/**
 * The connections of a route that have a free place. Confined to the context of the transport. In
 * each set, the most recently used connection is the last.
 */
final class FreeConnections {

  final SequencedSet<PooledConnection> recent = new LinkedHashSet<>();

  /** These were idle for too long to carry a request with an effect. */
  final SequencedSet<PooledConnection> aged = new LinkedHashSet<>();

  /** These carry only HEAD, because some servers send a body a moment behind such an answer. */
  final SequencedSet<PooledConnection> afterHead = new LinkedHashSet<>();

  void remove(PooledConnection connection) {
    recent.remove(connection);
    aged.remove(connection);
    afterHead.remove(connection);
  }

  /** Returns all of them, the most useful one first. */
  List<PooledConnection> all() {
    return Stream.of(recent, aged, afterHead).flatMap(set -> set.reversed().stream()).toList();
  }
}
