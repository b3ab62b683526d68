package io.distric.architecture.planted.storage;

import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;

/** Violations: background work outside of Jobs. */
final class StartsThreads {
  Executor scheduler() {
    return Executors.newSingleThreadScheduledExecutor();
  }

  Timer timer() {
    return new Timer();
  }

  Executor pool() {
    return new ForkJoinPool();
  }

  Executor executor() {
    return Executors.newCachedThreadPool();
  }

  Thread thread() {
    return new Thread(() -> {});
  }

  Thread virtual() {
    return Thread.ofVirtual().unstarted(() -> {});
  }

  Executor reference() {
    return Thread::startVirtualThread;
  }
}
