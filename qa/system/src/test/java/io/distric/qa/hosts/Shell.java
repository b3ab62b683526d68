package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs scripts in a folder, with the jar as the program {@code distric}. */
final class Shell implements AutoCloseable {

  static final Path TOP = Path.of("../..").toAbsolutePath().normalize();

  private static final int SECONDS_MAX = 300;

  private final Path dir;
  private final List<Process> started = new ArrayList<>();

  Shell(Path dir) throws IOException {
    this.dir = dir;
    // As in the launcher of the packages, but with the data folder of the test.
    String java =
        JavaCommand.forJar("-Ddistric.service.data=" + dir.resolve("service")).stream()
            .map(it -> "'" + it + "'")
            .collect(Collectors.joining(" "));
    program("distric", "exec " + java + " \"$@\"");
  }

  /** Puts a script on the path. */
  void program(String name, String script) throws IOException {
    Path file = Files.createDirectories(dir.resolve("bin")).resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Runs a script that must succeed. Returns its output and errors. */
  String run(String script) throws IOException, InterruptedException {
    return run(0, script);
  }

  String run(int exitCode, String script) throws IOException, InterruptedException {
    Process process = start("output", script);
    boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    String output = log("output");
    assertEquals(exitCode, ended ? process.exitValue() : -1, script + "\n" + output);
    return output;
  }

  /** Starts a script that runs until the shell is closed. */
  Process start(String name, String script) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(dir.toFile());
    shell.environment().put("PATH", dir.resolve("bin") + ":" + System.getenv("PATH"));
    shell.environment().put("TOP", TOP.toString());
    shell.redirectErrorStream(true).redirectOutput(dir.resolve(name + ".log").toFile());
    Process process = shell.start();
    started.add(process);
    return process;
  }

  String log(String name) throws IOException {
    return Files.readString(dir.resolve(name + ".log"));
  }

  @Override
  public void close() {
    for (Process process : started) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}
