package io.distric.verticle.monitoring;

import io.distric.counts.CountExchange;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.running.RunningNamespace;
import java.time.Duration;
import java.util.List;

/** Keeps the counts over time on disk, and equal on all coordinators. Thread-safe. */
final class CountCopies {

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration WAIT = Duration.ofSeconds(1);

  private final RunningNamespace namespace;
  private final CountExchange exchange;

  CountCopies(RunningNamespace namespace) {
    this.namespace = namespace;
    this.exchange = new CountExchange(namespace.partitions.counts());
  }

  void start() {
    namespace.jobs.every(
        "counts",
        PAUSE,
        () -> {
          var _ = fetch(WAIT);
          namespace.partitions.counts().save();
        });
  }

  /** Answers the other coordinators. */
  void bind(Handlers handlers) {
    handlers
        .vertx()
        .eventBus()
        .<byte[]>localConsumer(
            Addresses.question(Question.COUNTS),
            asked ->
                namespace.reads.queue(() -> exchange.answer(asked.body())).onSuccess(asked::reply));
  }

  /** Copies the changes of the other coordinators. Returns those that have not answered. Blocks. */
  List<String> fetch(Duration wait) throws InterruptedException {
    List<String> others =
        namespace.members().stream().filter(it -> !it.equals(namespace.identity.nodeId())).toList();
    if (others.isEmpty()) {
      return List.of();
    }
    Coordinators.Answers answers =
        new Coordinators(() -> others, namespace.coordinators().send())
            .ask(new Question(Question.COUNTS, exchange.question(others)), wait);
    answers.byNode().forEach(exchange::accept);
    return answers.missing();
  }
}
