package io.distric.verticle.coordinate;

import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.verticle.vertx.Delivery;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.state.EngineGauges;
import io.distric.workflow.state.steps.UnendedAttempt;
import io.vertx.core.eventbus.EventBus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;

/**
 * Asks workers to confirm the end of the attempts that the engine has given up. It repeats the
 * question, so that neither a broken stream nor a new leader loses it. Confined to the partition's
 * context.
 */
final class AwaitedEnds {

  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Maximum number of attempts in one message. */
  private static final int BATCH_MAX = 4096;

  private final EventBus bus;
  private final int partition;
  private final Workers workers;
  private long repeatedAt = System.nanoTime();

  AwaitedEnds(EventBus bus, int partition, Workers workers) {
    this.bus = bus;
    this.partition = partition;
    this.workers = workers;
  }

  /** Asks for all ends again if it is time to. Call it several times a second. */
  void repeat(EngineGauges state, long term, long nanos) {
    if (nanos - repeatedAt >= REPEAT_NANOS) {
      repeatedAt = nanos;
      ask(
          state.unended().values().stream()
              .filter(UnendedAttempt::awaitsWorker)
              .map(it -> new Applied.Awaited(it.worker().session(), it.id()))
              .toList(),
          term);
    }
  }

  void ask(List<Applied.Awaited> attempts, long term) {
    if (attempts.isEmpty()) {
      return;
    }
    Map<String, List<AttemptId>> byAddress = new LinkedHashMap<>();
    for (Applied.Awaited awaited : attempts) {
      String address = workers.address(awaited.session());
      if (address != null) {
        byAddress.computeIfAbsent(address, _ -> new ArrayList<>()).add(awaited.attempt());
      }
    }
    byAddress.forEach(
        (address, all) ->
            all.stream()
                .gather(Gatherers.windowFixed(BATCH_MAX))
                .forEach(
                    some ->
                        bus.send(
                            address,
                            new AssignmentBatch(partition, term, false, List.of(), List.of(), some),
                            Delivery.LOCAL)));
  }
}
