package io.distric.dsl.corpus;

import io.distric.dsl.match.MalformedMessage;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;

/**
 * Measures the CPU time from the bytes of a message to its matching rules, so that other processes
 * disturb it little. The arguments are the number of rules and the shapes of corpora.
 */
public final class MatchBench {

  private static final int MESSAGES = 2_000;
  private static final int PASSES = 100;
  private static final long NANOS_MAX = 5_000_000_000L;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private MatchBench() {}

  /** Prints the best pass for each corpus. */
  public static void main(String[] arguments) throws MalformedMessage {
    for (String shape : List.of(arguments).subList(1, arguments.length)) {
      Corpus corpus =
          Corpus.of(
              Corpus.Shape.valueOf(shape.toUpperCase(Locale.ROOT)),
              Integer.parseInt(arguments[0]),
              MESSAGES,
              7);
      long start = THREADS.getCurrentThreadCpuTime();
      CorpusMatcher matcher = new CorpusMatcher(new EditedCatalog(corpus), corpus);
      long loaded = THREADS.getCurrentThreadCpuTime();
      long best = Long.MAX_VALUE;
      long matches = 0;
      long now = loaded;
      for (int pass = 0; pass < PASSES && now - loaded < NANOS_MAX; pass++) {
        long before = now;
        matches = 0;
        for (int message = 0; message < MESSAGES; message++) {
          matches += matcher.count(message);
        }
        now = THREADS.getCurrentThreadCpuTime();
        best = Math.min(best, now - before);
      }
      System.out.printf(
          Locale.ROOT,
          "%-12s %8.1f us for a message, loaded in %.1f s, %d matches%n",
          shape,
          best / 1e3 / MESSAGES,
          (loaded - start) / 1e9,
          matches);
    }
  }
}
