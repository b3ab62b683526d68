package io.distric.qa.faults.outgoing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a few cases at a time, so that their time-outs overlap. */
final class Concurrently {

  private static final int THREADS = 8;

  interface Step<A, B> {
    B apply(A input) throws Exception;
  }

  private Concurrently() {}

  static <A, B> List<B> map(List<A> cases, Step<A, B> step)
      throws InterruptedException, ExecutionException {
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<B> results = new ArrayList<>();
      for (Future<B> end :
          cases.stream().map(it -> threads.submit(() -> step.apply(it))).toList()) {
        results.add(end.get());
      }
      return results;
    }
  }
}
