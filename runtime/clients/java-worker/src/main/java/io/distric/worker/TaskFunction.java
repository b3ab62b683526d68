package io.distric.worker;

import org.jspecify.annotations.Nullable;

/**
 * The code of a task type.
 *
 * @param <I> the record with the parameters
 */
@FunctionalInterface
public interface TaskFunction<I> {

  /**
   * Runs one attempt. Each attempt has a thread of its own, so this method can block. The thread is
   * interrupted if the attempt is cancelled or reaches its time limit.
   *
   * @return a record, a map, or another value that {@link io.distric.client.json.Json} can write.
   *     Null is an empty result. A {@code CompletionStage} frees the thread, and gives the outcome
   *     later
   * @throws TaskException to fail with a code that the workflow can handle
   * @throws Exception to fail with the code {@code plugin_error}, after which a retry is possible
   */
  @Nullable Object run(I input, Context context) throws Exception;
}
