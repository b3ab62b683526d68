package io.distric.verticle.catalog;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.DecisionEvaluator;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.task.HideableTask;
import io.distric.task.PlainJson;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The task {@code decision.evaluate}. It runs on coordinators. Thread-safe. */
final class DecisionTask implements HideableTask {

  private static final long RETRY_MILLIS = 50;

  private final CatalogReference catalogs;
  private final InstantSource clock;
  private volatile @Nullable Compiled last;

  private record Compiled(Model model, DecisionEvaluator evaluator) {}

  DecisionTask(CatalogReference catalogs, InstantSource clock) {
    this.catalogs = catalogs;
    this.clock = clock;
  }

  @Override
  public String name() {
    return TaskDescriptions.DECISION_EVALUATE;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException, IOException {
    // Another node can have started the workflow with a newer catalog.
    // The time limit of the task ends this loop with an interrupt.
    while (!catalogs.isLoaded() || catalogs.isBehind()) {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
    Value parameters = Json.trusted(PlainJson.write(context.input()));
    return switch (evaluator().evaluate(parameters, clock.millis())) {
      case DecisionEvaluator.Decided decided ->
          TaskOutcome.completed(PlainJson.readObject(decided.result()));
      case DecisionEvaluator.Refused(String reason) -> TaskOutcome.rejected("bad_input", reason);
    };
  }

  /** Concurrent calls can each create one, which only repeats work. */
  @SuppressWarnings("ReferenceEquality") // one version can be read again with another meaning
  private DecisionEvaluator evaluator() {
    ActiveCatalog active = catalogs.get();
    Compiled known = last;
    if (known == null || known.model != active.model()) {
      known = new Compiled(active.model(), new DecisionEvaluator(active.model(), active.version()));
      last = known;
    }
    return known.evaluator;
  }
}
