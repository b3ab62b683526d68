package io.distric.verticle.process;

import io.distric.config.TelemetryConfig;

/** Settings of the whole process: its log, its standard streams, and its heap. */
public final class ProcessSettings {

  private static volatile boolean startedByMain;
  private static volatile boolean logOfApplication;

  private ProcessSettings() {}

  /** Remembers that {@code Main} started the process, so that all settings apply. */
  public static void setStartedByMain() {
    startedByMain = true;
  }

  /** Shows the log of a user's verticle. If its class path configures logging, that stays. */
  public static void logForVerticle() {
    logOfApplication = !Logging.hasDefaults();
    if (!logOfApplication) {
      // The worker library logs through the JDK, whose default format has two lines.
      System.getProperties()
          .putIfAbsent(
              "java.util.logging.SimpleFormatter.format", "%1$tT.%1$tL %4$-5s %3$s: %5$s%6$s%n");
      Logging.apply(new TelemetryConfig("info", "text", ""));
    }
    Logging.hidePasswords();
  }

  public static void apply(TelemetryConfig config) {
    if (!logOfApplication) {
      Logging.apply(config);
    }
    Logging.queueStandardStreams();
    OutOfMemory.exitWhenHeapIsFull();
    if (startedByMain) {
      SoftHeapLimit.start();
    }
  }

  /**
   * Applies all settings if {@code Main} started the process. Other applications keep their own
   * settings. If such an application has not configured Logback, only the log is configured.
   */
  public static void applyToOwnProcess(TelemetryConfig config) {
    if (startedByMain) {
      apply(config);
    } else if (Logging.hasDefaults()) {
      Logging.apply(config);
    }
    Logging.hidePasswords();
  }
}
