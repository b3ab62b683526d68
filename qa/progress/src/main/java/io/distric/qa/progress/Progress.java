package io.distric.qa.progress;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Prints the tests of each module while they run, and all totals when Maven ends. Thread-safe. */
public final class Progress {

  private static final int INTERVAL_SECONDS = 10;

  private final Reports reports;
  private final PrintStream out;
  private Map<String, Count> shown = Map.of();

  Progress(Reports reports, PrintStream out) {
    this.reports = reports;
    this.out = out;
  }

  /**
   * Begins to watch the reports, and returns.
   *
   * @param arguments the top folder of the project
   */
  public static void main(String[] arguments) {
    long start = ManagementFactory.getRuntimeMXBean().getStartTime();
    Progress progress = new Progress(new Reports(Path.of(arguments[0]), start), System.out);
    // This also loads all classes, before Maven closes their loader.
    progress.showChanges();
    // Maven destroys the group of this thread, so our threads use its parent.
    ThreadGroup group = Thread.currentThread().getThreadGroup().getParent();
    var unused =
        Executors.newSingleThreadScheduledExecutor(task -> daemon(group, task))
            .scheduleWithFixedDelay(
                progress::showChanges, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    Runtime.getRuntime().addShutdownHook(daemon(group, progress::showTotals));
  }

  synchronized void showChanges() {
    Map<String, Count> counts = reports.count();
    counts.forEach(
        (module, count) -> {
          if (!count.equals(shown.get(module))) {
            out.println("[TESTS] " + module + ": " + count.text() + " so far");
          }
        });
    shown = counts;
  }

  synchronized void showTotals() {
    shown = reports.count();
    shown.forEach((module, count) -> out.printf("[TESTS] %-28s %s%n", module, count.text()));
    if (!shown.isEmpty()) {
      // A crashed JVM or a compiler error leaves no failed test.
      out.println("[TESTS] All tests that have ended; the result of the build is above.");
      out.println("Tests: " + shown.values().stream().reduce(Count.NONE, Count::plus).text());
    }
    out.flush();
  }

  private static Thread daemon(ThreadGroup group, Runnable task) {
    Thread thread = new Thread(group, task, "progress of the tests");
    thread.setDaemon(true);
    return thread;
  }
}
