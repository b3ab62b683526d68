package io.distric.storage.postgresql;

import io.distric.config.HistoryConfig;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryProvider;
import java.io.IOException;

/** Provides {@code history.store: postgresql}. */
public final class PostgresProvider implements HistoryProvider {

  @Override
  public String name() {
    return "postgresql";
  }

  @Override
  public HistoryBackend open(HistoryConfig config, NodeContext context) throws IOException {
    Database database =
        new Database(DatabaseAddress.of(config, context.warnings()), context.scope());
    return new PostgresHistory(database, context.cluster(), context.warnings());
  }

  @Override
  public void drop(HistoryConfig config, NodeContext context) throws IOException {
    try (Database database = new Database(DatabaseAddress.of(config, _ -> {}), context.scope())) {
      database.runAll(PostgresHistory.DROP);
    }
  }
}
