package io.distric.worker;

import java.util.concurrent.CompletionStage;

/**
 * The code of a task type that needs no thread while it waits.
 *
 * @param <I> the record with the parameters
 */
@FunctionalInterface
public interface AsyncTaskFunction<I> {

  /**
   * Starts one attempt. All attempts share a few threads, so this method must not block. The
   * attempt keeps its slot until the stage completes; use {@link Context#onCancel} to end its work
   * early.
   *
   * @return a stage with a result or an exception, as {@link TaskFunction#run} describes them
   * @throws Exception with the same effect as a stage that fails
   */
  CompletionStage<?> start(I input, Context context) throws Exception;
}
