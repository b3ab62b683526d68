package io.distric.task;

import io.distric.task.host.SystemCallFilter;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The command line of the small JVM with which an isolated plugin or command begins. */
public final class SandboxJvm {

  /** The folder of the JVM, which must stay readable in the sandbox. */
  public static final Path HOME = Path.of(System.getProperty("java.home"));

  /** Options for a quick start, little memory, and crash reports on standard error. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xms8m",
          "-Xss512k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:ReservedCodeCacheSize=32m",
          "-XX:-UsePerfData",
          "-XX:-UseContainerSupport",
          "-XX:+UseCompactObjectHeaders",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-CreateCoredumpOnCrash",
          "-XX:+DisplayVMOutputToStderr",
          "--enable-native-access=ALL-UNNAMED");

  private SandboxJvm() {}

  /** Returns the program and its options, without a class path. */
  public static List<String> command(long heapBytes, boolean denyNetwork, boolean denyProcesses) {
    List<String> java = new ArrayList<>();
    java.add(HOME.resolve("bin/java").toString());
    java.addAll(OPTIONS);
    java.add("-Xmx" + heapBytes);
    java.add("-D" + SystemCallFilter.DENY_NETWORK + '=' + denyNetwork);
    java.add("-D" + SystemCallFilter.DENY_PROCESSES + '=' + denyProcesses);
    return List.copyOf(java);
  }

  /** Returns the jars and folders that contain the given classes. */
  public static List<String> classes(Class<?>... types) throws IOException {
    Set<String> files = new LinkedHashSet<>();
    try {
      for (Class<?> type : types) {
        URI file = type.getProtectionDomain().getCodeSource().getLocation().toURI();
        files.add(Path.of(file).toString());
      }
    } catch (URISyntaxException | RuntimeException e) {
      throw new IOException(
          "isolated tasks need the classes of DistriC in jars or folders of the file system", e);
    }
    return List.copyOf(files);
  }
}
