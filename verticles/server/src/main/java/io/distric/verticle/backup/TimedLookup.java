package io.distric.verticle.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Gets names from a store that can hang for minutes. At most one request is open, and callers wait
 * only during its first seconds. Thread-safe.
 */
final class TimedLookup {

  private final Callable<List<String>> store;
  private final Duration patience;
  private final AtomicReference<@Nullable Request> last = new AtomicReference<>();

  /** The answer of the last request that has succeeded, also after its deadline. */
  private volatile @Nullable List<String> known;

  private record Request(FutureTask<List<String>> answer, long deadlineNanos) {}

  TimedLookup(Callable<List<String>> store, Duration patience) {
    this.store = store;
    this.patience = patience;
  }

  /** Returns the names, or throws if the store fails or is late. */
  List<String> get() throws IOException, InterruptedException {
    Request request = open();
    try {
      return request.answer.get(request.deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      throw new IOException("the store fails, or does not answer in time", failed);
    }
  }

  /** Does the same as {@link #get}, but prefers an earlier answer to an exception. */
  List<String> getOrLast() throws IOException, InterruptedException {
    try {
      return get();
    } catch (IOException failed) {
      List<String> earlier = known;
      if (earlier == null) {
        throw failed;
      }
      return earlier;
    }
  }

  private List<String> ask() throws Exception {
    List<String> names = store.call();
    known = names;
    return names;
  }

  private Request open() {
    Request next = new Request(new FutureTask<>(this::ask), System.nanoTime() + patience.toNanos());
    Request open =
        Objects.requireNonNull(
            last.updateAndGet(it -> it == null || it.answer.isDone() ? next : it));
    if (open.equals(next)) {
      Thread.ofPlatform().name("old-copies").daemon().start(next.answer);
    }
    return open;
  }
}
