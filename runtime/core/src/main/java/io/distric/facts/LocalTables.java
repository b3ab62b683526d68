package io.distric.facts;

import io.distric.command.EngineFeature;

/** Confined to one thread. Live tables without a log, which change as those of a node do. */
public final class LocalTables {

  private final TableStore store = new TableStore();
  private final long bytesMax;

  /** Creates empty tables that can use this memory together, in bytes. */
  public LocalTables(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Changes a row at a time in milliseconds since the epoch. */
  public FactsOutcome change(TableCommand.RowChange change, long now) {
    return store.apply(
        new TableCommand.ChangeIf(RowCondition.NONE, now, change),
        bytesMax,
        EngineFeature.LEVEL_MAX);
  }

  public LiveTables tables() {
    return store.tables();
  }
}
