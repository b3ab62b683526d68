package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.task.api.TaskLog;
import io.distric.task.command.ProcessFamily.Root;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SupervisorTest {

  private final CommandStreams streams = new CommandStreams(TaskLog.NONE, 10_000);
  @TempDir private Path dir;

  @Test
  void shouldKeepOtherVariablesOfTheWorkerFromACommand() throws Exception {
    // given
    Map<String, String> worker =
        Map.of(
            "TZ",
            "UTC",
            "DISTRIC_HTTP_KEY",
            "hidden",
            "DISTRIC_SECRET_A",
            "hidden",
            "https_proxy",
            "hidden");

    try (Supervisor supervisor = Supervisor.find(worker).orElseThrow()) {
      // when
      Supervisor.Started command = run(supervisor, "env");
      assertTrue(streams.awaitEnd(Duration.ofSeconds(30)));
      supervisor.end(command, "", _ -> {});

      // then
      String variables = new String(streams.output(), UTF_8);
      assertTrue(variables.contains("TZ=UTC"), variables);
      assertFalse(variables.contains("hidden"), variables);
    }
  }

  @Test
  void shouldNotRunACommandWhoseWorkerEndsBeforeItIsWatched() throws Exception {
    try (Supervisor supervisor = Supervisor.find(Map.of()).orElseThrow()) {
      // given
      Supervisor.Started command =
          supervisor.start(List.of(), Scripts.write(dir, "a", "#!/bin/sh\ntouch run"), Map.of());

      // when
      command.process().getOutputStream().close();
      command.process().waitFor();
      supervisor.end(command, "", _ -> {});

      // then
      assertFalse(Files.exists(dir.resolve("run")));
    }
  }

  @Test
  @Tag("linux") // needs setsid and /proc
  void shouldEndCommandsThroughAWatchdogThatWasReplaced() throws Exception {
    try (Supervisor supervisor = Supervisor.find(Map.of()).orElseThrow()) {
      // given
      List<ProcessHandle> others = ProcessHandle.current().children().toList();
      Supervisor.Started command = run(supervisor, Scripts.FAMILY);
      Scripts.awaitFamily(dir);
      Scripts.await("the watchdog runs", () -> watchdog(others, command).isPresent());
      ProcessHandle first = watchdog(others, command).orElseThrow();

      // when
      first.destroyForcibly();
      Scripts.await(
          "there is a new watchdog",
          () -> watchdog(others, command).filter(it -> !it.equals(first)).isPresent());
    }

    // then
    Scripts.await("no process is left", () -> Scripts.living(dir.resolve("pids")).isEmpty());
  }

  @Test
  @Tag("linux") // needs /proc
  void shouldSpareAProcessWithAReusedIdOrASimilarMark() throws Exception {
    try (Supervisor supervisor = Supervisor.find(Map.of()).orElseThrow()) {
      // given
      Supervisor.Started other = run(supervisor, "echo $$ >pids; exec sleep 600");
      Scripts.await("it runs", () -> Files.exists(dir.resolve("pids")));
      Root now = other.root();
      Root earlier = new Root(now.pid(), now.start() - 1, now.mark().substring(0, 30));
      List<String> notes = new ArrayList<>();

      // when
      new ProcessFamily(ProcessTable.PROC, List.of(earlier)).end("", notes::add);

      // then
      assertEquals(List.of(), notes);
      assertTrue(other.process().isAlive());
      supervisor.end(other, "", _ -> {});
    }
  }

  @Test
  void shouldKillAndForgetACommandAfterAnErrorWhileEndingIt() throws Exception {
    try (Supervisor supervisor = Supervisor.find(Map.of()).orElseThrow()) {
      // given
      Path pids = dir.resolve("pids");
      Supervisor.Started command = run(supervisor, "trap '' TERM; sleep 600 & echo $! >pids; wait");
      Scripts.await("it runs", () -> Files.exists(pids) && Scripts.living(pids).size() == 1);

      // when
      assertThrows(
          IllegalStateException.class,
          () ->
              supervisor.end(
                  command,
                  "",
                  _ -> {
                    throw new IllegalStateException("scripted");
                  }));

      // then: close would wait twice as long for a command that it still knows
      Scripts.await("no process is left", () -> Scripts.living(pids).isEmpty());
      assertTimeout(ProcessFamily.GRACE, supervisor::close);
    }
  }

  @Test
  @Tag("all") // needs perl and ps
  void shouldEndAProcessGroupWithTheProgramsOfMacOs() throws Exception {
    try (Supervisor supervisor =
        new Supervisor(Supervisor.withPerl("/usr/bin/perl"), ProcessTable.PS, Map.of())) {
      // given
      Supervisor.Started command = run(supervisor, "trap '' TERM; sleep 600 & echo $! >pids");
      assertEquals(0, command.process().waitFor());
      assertEquals(1, Scripts.living(dir.resolve("pids")).size());

      // when
      supervisor.end(command, "", _ -> {});

      // then
      assertEquals(List.of(), Scripts.living(dir.resolve("pids")));
    }
  }

  private Supervisor.Started run(Supervisor supervisor, String script)
      throws IOException, InterruptedException {
    Supervisor.Started command =
        supervisor.start(List.of(), Scripts.write(dir, "a", "#!/bin/sh\n" + script), Map.of());
    streams.open(command.process(), new byte[0]);
    return command;
  }

  private static Optional<ProcessHandle> watchdog(
      List<ProcessHandle> others, Supervisor.Started command) {
    return ProcessHandle.current()
        .children()
        .filter(child -> !others.contains(child) && child.pid() != command.process().pid())
        .filter(child -> child.info().commandLine().orElse("").endsWith(" watchdog"))
        .findFirst();
  }
}
