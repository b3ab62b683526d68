package io.distric.verticle.launch;

import java.io.IOException;

/**
 * Main class of the jar. It is compiled for Java 8, so that an old JVM can tell the user which
 * version the other classes need.
 */
public final class JavaCheck {

  private static final int JAVA_MIN = 25;

  private JavaCheck() {}

  /** Calls {@link Main}, or ends the process with exit code 1 if the JVM is too old. */
  public static void main(String[] arguments) throws IOException {
    // Java 8 calls itself 1.8.
    String version = System.getProperty("java.specification.version").replaceFirst("^1\\.", "");
    if (Integer.parseInt(version) < JAVA_MIN) {
      System.err.println(
          "distric: this jar needs Java "
              + JAVA_MIN
              + " or newer, but "
              + System.getProperty("java.home")
              + " is Java "
              + version
              + "; start it with a newer java, or use a package with its own Java runtime");
      System.exit(1);
    }
    Main.main(arguments);
  }
}
