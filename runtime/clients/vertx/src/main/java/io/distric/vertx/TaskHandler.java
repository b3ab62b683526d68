package io.distric.vertx;

import io.distric.worker.Context;
import io.vertx.core.Future;

/**
 * The code of a task type in a verticle.
 *
 * @param <I> the record with the parameters, or {@code JsonObject}
 */
@FunctionalInterface
public interface TaskHandler<I> {

  /**
   * Starts one attempt on the context of the verticle. The attempt keeps its slot until the future
   * completes; use {@link Context#onCancel} to end its work early.
   *
   * @return a future of a record, a {@code JsonObject} or a map. Null in the future is an empty
   *     result. Fail it with a {@link io.distric.worker.TaskException} to give the workflow a code
   * @throws Exception with the same effect as a failed future
   */
  Future<?> handle(I input, Context task) throws Exception;
}
