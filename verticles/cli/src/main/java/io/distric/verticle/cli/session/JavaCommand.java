package io.distric.verticle.cli.session;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Creates command lines that run {@code distric} in a new process, with the JVM of this one. */
public final class JavaCommand {

  /** Name of the class that runs the commands. */
  public static final String MAIN = "io.distric.verticle.launch.Main";

  private JavaCommand() {}

  /**
   * Returns a command line.
   *
   * @param options options for the JVM; those of this process take precedence
   * @param arguments arguments of {@code distric}
   */
  public static List<String> distric(List<String> options, String... arguments) {
    List<String> all = new ArrayList<>(options);
    all.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    return withOnly(all, arguments);
  }

  /** Like {@link #distric}, but without the JVM options of this process. */
  public static List<String> withOnly(List<String> options, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN));
    command.addAll(List.of(arguments));
    return command;
  }
}
