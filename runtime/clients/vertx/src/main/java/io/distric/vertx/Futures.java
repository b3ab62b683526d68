package io.distric.vertx;

import io.vertx.core.Future;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Calls code of the application that returns a future. */
final class Futures {

  private Futures() {}

  /** Returns the future of the code; a failed one if the code throws or returns null. */
  static Future<?> call(String name, Callable<Future<?>> code) {
    try {
      return Objects.requireNonNull(code.call(), () -> name + " returned null instead of a Future");
    } catch (Throwable e) {
      return Future.failedFuture(e);
    }
  }
}
