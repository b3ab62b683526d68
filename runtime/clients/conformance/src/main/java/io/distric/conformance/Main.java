package io.distric.conformance;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The command line of the conformance suite. */
@Command(
    name = "scripts/conformance",
    description = "Checks that a worker follows the protocol. Exits with 1 if a case fails.",
    sortOptions = false)
public final class Main implements Callable<Integer> {

  private final CommandLine line = new CommandLine(this).setStopAtPositional(true);

  @Option(
      names = "--case",
      paramLabel = "NAME",
      split = ",",
      description = "Run only these cases; default: all.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--list", description = "Print the cases, and run none.")
  private boolean list;

  @Option(
      names = "--compute",
      paramLabel = "SECONDS",
      description = "How long the task of the case 'computing' computes; default: 6.")
  private int computeSeconds = 6;

  @Option(names = "--jar", paramLabel = "FILE", description = "The jar for the coordinators.")
  private Path jar = Path.of(System.getProperty("distric.jar", "distric.jar"));

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this text.")
  boolean help;

  @Parameters(paramLabel = "COMMAND", description = "The worker program and its arguments.")
  private List<String> command = new ArrayList<>();

  private Main() {}

  /** Runs the suite, and ends the process. */
  public static void main(String[] arguments) {
    Runnable killChildren =
        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(killChildren));
    System.exit(line().execute(arguments));
  }

  static CommandLine line() {
    return new Main().line;
  }

  @Override
  public Integer call() throws IOException {
    List<Case> cases = cases();
    PrintWriter out = line.getOut();
    if (list) {
      cases.forEach(it -> out.printf("%-20s %s%n", it.name(), it.rule()));
      return 0;
    }
    if (command.isEmpty()) {
      throw new ParameterException(line, "give the command that starts the worker");
    }
    Path dir = Files.createTempDirectory("distric-conformance");
    List<Verdict> verdicts;
    try (Suite suite = new Suite(jar, dir, Duration.ofSeconds(computeSeconds))) {
      List<WorkerProgram> programs = List.of(new WorkerProgram("worker", command));
      verdicts = suite.run(programs, cases, verdict -> out.println(verdict.text()));
    }
    long passed = verdicts.stream().filter(Verdict::passed).count();
    out.println(passed + " of " + cases.size() + " cases passed");
    if (passed < cases.size()) {
      out.println("The output of all processes is in " + dir);
      return 1;
    }
    delete(dir);
    return 0;
  }

  private List<Case> cases() {
    try {
      return Suite.select(names);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(line, e.getMessage());
    }
  }

  private static void delete(Path dir) throws IOException {
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
