package io.distric.workflow.state.steps;

import io.distric.api.ErrorFields;
import io.distric.api.Event;
import io.distric.dsl.ast.TaskError;
import io.distric.workflow.state.collections.ChunkedList;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a loop with {@code keep_going} that have failed, and have not completed since.
 * Immutable.
 *
 * @param codes the exact error codes by the numbers of the elements; null for other elements
 * @param size the number of codes
 * @param sinceRetry the number of failures since the start or the last retry of the loop
 * @param first the first of these failures, or else that of the run before; null if size is 0
 * @param comeFirst whether a retry runs these elements before all others, and before a {@code
 *     finish}
 */
public record FailedElements(
    ChunkedList<String> codes,
    int size,
    int sinceRetry,
    Event.@Nullable Failure first,
    boolean comeFirst) {

  public static final FailedElements NONE =
      new FailedElements(ChunkedList.empty(), 0, 0, null, false);

  /** Estimated memory of an error code. */
  private static final long CODE_BYTES = 80;

  /** Returns whether there is nothing to store. */
  public boolean isNone() {
    return size == 0 && !comeFirst;
  }

  public boolean contains(int number) {
    return codes.get(number) != null;
  }

  public FailedElements with(int number, Event.Failure failure) {
    return new FailedElements(
        codes.with(number, exactCode(failure)),
        contains(number) ? size : size + 1,
        sinceRetry + 1,
        sinceRetry == 0 ? failure : first,
        comeFirst);
  }

  /** Tells a wrong login from a declined payment, which both have the code {@code http_4xx}. */
  private static String exactCode(Event.Failure failure) {
    String exact = "http_" + ErrorFields.status(failure);
    return TaskError.general(exact).equals(failure.code()) ? exact : failure.code();
  }

  public FailedElements without(int number) {
    if (!contains(number)) {
      return this;
    }
    return size == 1
        ? NONE.comingFirst(comeFirst)
        : new FailedElements(codes.with(number, null), size - 1, sinceRetry, first, comeFirst);
  }

  public FailedElements comingFirst(boolean doSo) {
    return new FailedElements(codes, size, sinceRetry, first, doSo);
  }

  FailedElements retried() {
    return sinceRetry == 0 ? this : new FailedElements(codes, size, 0, first, comeFirst);
  }

  long bytes() {
    return CODE_BYTES * size + (first == null ? 0 : first.message().length());
  }
}
