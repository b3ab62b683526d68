package io.distric.verticle.messages;

import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.verticle.refusal.RefusedException;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/**
 * Limits the searches for decisions that run at once. Each one can need a processor. Thread-safe.
 */
final class SearchLimit {

  static final int RUNNING_MAX = 4;

  private final Semaphore room = new Semaphore(RUNNING_MAX);

  /** Reads one page. */
  @FunctionalInterface
  interface Search {
    JsonText page() throws IOException;
  }

  /** Runs a search on this thread, or throws a {@link RefusedException}. */
  JsonText run(Search search) throws IOException {
    if (!room.tryAcquire()) {
      throw new RefusedException(
          ProblemCode.OVERLOADED.retry(
              "this node already runs " + RUNNING_MAX + " searches for messages; try again", 1));
    }
    try {
      return search.page();
    } finally {
      room.release();
    }
  }
}
