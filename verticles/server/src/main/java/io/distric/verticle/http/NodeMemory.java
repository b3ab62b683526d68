package io.distric.verticle.http;

import io.distric.config.IngestConfig;
import io.distric.protocol.Evaluator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Limits the memory for the messages of all servers of a node together, including the bytes that
 * decoding and rules add. Thread-safe.
 */
public final class NodeMemory {

  private final IngestConfig config;
  private final List<MemoryBudget> servers = new CopyOnWriteArrayList<>();

  NodeMemory(IngestConfig config) {
    this.config = config;
  }

  /** Returns the budget of another server. */
  public MemoryBudget addServer(List<? extends Evaluator> evaluators) {
    MemoryBudget budget =
        new MemoryBudget(config.inflightBytesMax(), config.instances(), () -> held(evaluators));
    servers.add(budget);
    return budget;
  }

  private long held(List<? extends Evaluator> evaluators) {
    long held = 0;
    for (int i = 0; i < servers.size(); i++) {
      held += servers.get(i).held();
    }
    for (int i = 0; i < evaluators.size(); i++) {
      held += evaluators.get(i).expandedBytes();
    }
    return held;
  }
}
