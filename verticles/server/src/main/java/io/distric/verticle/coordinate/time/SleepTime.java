package io.distric.verticle.coordinate.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Milliseconds for which the machine has been suspended, plus a constant. On Linux, this is the
 * difference between the uptime, which includes suspension, and the monotonic clock. On other
 * systems the value is always 0.
 */
public final class SleepTime implements LongSupplier {

  private static final Path UPTIME = Path.of("/proc/uptime");
  private static final double MILLIS_PER_SECOND = 1000;

  @Override
  public long getAsLong() {
    try {
      String uptime = Files.readString(UPTIME);
      double seconds = Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
      long awake = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
      return Math.round(seconds * MILLIS_PER_SECOND) - awake;
    } catch (IOException | RuntimeException unknown) {
      return 0;
    }
  }
}
