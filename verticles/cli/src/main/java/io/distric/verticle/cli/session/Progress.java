package io.distric.verticle.cli.session;

import java.util.concurrent.TimeUnit;

/** Prints a count to standard error every two seconds. Confined to one thread. */
public final class Progress {

  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Terminal terminal;
  private final String pattern;
  private long shownAt = System.nanoTime();

  /** Creates a display whose pattern has {@code %d} in the place of the count. */
  public Progress(Terminal terminal, String pattern) {
    this.terminal = terminal;
    this.pattern = pattern;
  }

  /** Prints the count if it is time to. */
  public void show(long count) {
    print(count, "");
  }

  /** Does the same with the share of the work that is done. */
  public void show(long count, long percent) {
    print(count, " (" + percent + " %)");
  }

  private void print(long count, String end) {
    if (System.nanoTime() - shownAt >= EVERY_NANOS) {
      shownAt = System.nanoTime();
      terminal.err().println(pattern.replace("%d", Long.toString(count)) + end);
    }
  }
}
