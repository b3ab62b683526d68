package io.distric.verticle.process;

/**
 * Ends the HTTP clients of the JDK before the process ends. Each has a thread that waits in native
 * code, and the JVM delays its exit by 0.3 seconds for such threads. The Java client cannot close
 * its HTTP client, because it also runs on Java 17.
 */
public final class HttpSelectors {

  private HttpSelectors() {}

  /** Interrupts these threads. Open requests fail. */
  public static void end() {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      String name = thread.getName();
      if (name.startsWith("HttpClient-") && name.endsWith("-SelectorManager")) {
        thread.interrupt();
      }
    }
  }
}
