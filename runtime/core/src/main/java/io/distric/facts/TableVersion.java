package io.distric.facts;

/**
 * The rows of all live tables at one moment, with a number for them. Immutable.
 *
 * @param number equal on all replicas at one position of the log, and different for different rows
 */
public record TableVersion(LiveTables tables, long number) {

  static final TableVersion EMPTY = new TableVersion(LiveTables.EMPTY, 0);
}
