package io.distric.workflow.state;

import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.value.EarlierMeaning;
import io.distric.dsl.value.Times;
import io.distric.workflow.plan.StepBudget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs a function again on a thread with a 16 MiB stack if it has overflowed the stack.
 *
 * <p>Without this, results could differ between replicas, because the usable stack depth depends on
 * the JVM. The depth of messages and expressions is limited. Therefore only endless recursion
 * overflows the large stack, and it does so on every replica.
 */
public final class DeepStack {

  private static final long BYTES = 16L << 20;

  private DeepStack() {}

  /**
   * Returns the result of a function, which must be safe to run twice. The new thread gets the
   * scoped value {@link Times#COMPLETE_ONLY}, the {@link StepBudget}, the {@link DateReading} and
   * the {@link EarlierMeaning} of this thread.
   */
  public static <T> T get(Supplier<T> task) {
    try {
      return task.get();
    } catch (StackOverflowError _) {
      EarlierMeaning.Stage earlier = EarlierMeaning.stage();
      long budget = StepBudget.bytesMax();
      DateReading dates = DateReading.current();
      Supplier<T> same =
          () -> StepBudget.call(budget, () -> dates.call(() -> EarlierMeaning.call(earlier, task)));
      return join(
          CompletableFuture.supplyAsync(
              Times.COMPLETE_ONLY.isBound()
                  ? () -> ScopedValue.where(Times.COMPLETE_ONLY, true).call(same::get)
                  : same,
              run -> Thread.ofPlatform().name("deep-stack").stackSize(BYTES).start(run)));
    }
  }

  private static <T> T join(CompletableFuture<T> task) {
    try {
      return task.join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case RuntimeException fault -> throw fault;
        case Error fault -> throw fault;
        case null, default -> throw e;
      }
    }
  }
}
