package io.distric.worker.spi;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The framework in which a worker runs. No method may block or throw. Unless a method says
 * otherwise, the thread that sends the heartbeats calls it.
 */
public interface Host {

  /** The host of a worker that runs by itself. */
  Host NONE = new Host() {};

  /** Returns the name for a worker with a configured name. The thread that builds it calls this. */
  default String name(String configured) {
    return configured;
  }

  /**
   * Returns the executor that starts one asynchronous attempt, and runs its cancellation actions.
   *
   * @param standard the worker's own threads
   */
  default Executor executor(Executor standard) {
    return standard;
  }

  /**
   * Whether the end of the application may have caused a failure of a task. The worker then hands
   * the task back. Any thread calls this.
   */
  default boolean isCausedByStop(Throwable failure) {
    return false;
  }

  /** Gets the number of coordinators that have accepted the worker, several times a second. */
  default void connected(int coordinators) {}

  /** Gets the used and offered slots of a task type with each heartbeat. */
  default void load(String type, int running, int slots) {}

  /**
   * Notes that the code of an attempt has ended.
   *
   * @param outcome {@code completed}, {@code failed}, {@code released} or {@code cancelled}
   */
  default void attemptEnded(String type, String outcome, Duration time) {}

  /** Notes that the worker has ended because of an error, such as a refused key. */
  default void failed(Throwable cause) {}
}
