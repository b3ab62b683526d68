package io.distric.verticle.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.partition.DefinitionReader;
import io.distric.protocol.Assignment;
import io.distric.verticle.route.JsonBody;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the workflow of {@code distric task run} in an engine. */
final class HostRunWorkflowTest {

  private final PartitionEngine engine =
      new PartitionEngine(0, DefinitionReader::read, PartitionEngine.LEVEL_MAX);
  private long index;

  @ParameterizedTest
  @CsvSource({
    "0, 0, 5, COMPLETED",
    "2, 0, 5, FAILED",
    "2, 1, 2, FAILED",
    "2, 3, 4, FAILED",
    "0, 1, 5, COMPLETED"
  })
  void shouldRunWavesUntilTooManyHostsHaveFailed(
      int exitCode, int failuresMax, int started, Status status) {
    // given
    String parameters = "{\"dry-run\":\"${a}\"}";
    HostRun run =
        new HostRun(
            "host.disk-2",
            Map.of(),
            (Value.Fields) Json.trusted(bytes(parameters)),
            2,
            failuresMax,
            Duration.ofMinutes(1));
    Entry.Definition definition = HostRunWorkflow.definition(run);
    byte[] input = HostRunWorkflow.input(run, List.of("a", "b", "c", "d", "e"), List.of());
    Command.Run start =
        new Command.Run(
            "", HostRunWorkflow.ID, definition.version(), input, Options.NONE, TaggedFields.NONE);
    // The outputs together are larger than a result can be.
    byte[] result =
        bytes("{\"exit_code\":%d,\"stdout\":\"%s\"}".formatted(exitCode, "x".repeat(300_000)));
    apply(List.of(), List.of(new Command.RaiseLevel(PartitionEngine.LEVEL_MAX)));

    // when
    Applied last = apply(List.of(definition), List.of(message(start), message(start)));
    String firstStep = firstCommand(last);
    List<Assignment> tasks = new ArrayList<>();
    while (engine.gauges().openInstances() > 0 && index < 100) {
      tasks.addAll(last.assignments());
      List<Command> reports = new ArrayList<>(List.of(new Command.Advance()));
      last.assignments().forEach(it -> reports.add(new Command.CompleteTask(it.task(), 1, result)));
      last = apply(List.of(), reports);
    }

    // then
    assertEquals("waves[0].hosts[0].run", firstStep);
    InstanceRecord ended = last.finished().getLast();
    assertEquals(
        List.of(started, status),
        List.of(tasks.size(), ended.status()),
        String.valueOf(ended.error()));
    assertEquals(
        exitCode == 0 ? null : "hosts_failed", ended.error() == null ? null : ended.error().code());
    assertTrue(
        new String(tasks.getFirst().input(), StandardCharsets.UTF_8)
            .startsWith("{\"dry-run\":\"${a}\","));
  }

  @ParameterizedTest
  @CsvSource({"true, , dry run", "false, , not started", "false, i, done"})
  void shouldTellTheAuditLogWhetherARunHasStarted(boolean dryRun, String instance, String outcome) {
    // given
    Value.Fields body = (Value.Fields) Json.trusted(bytes("{\"command\":\"a\",\"labels\":{}}"));

    // when
    String text = HostRun.of(new JsonBody(body)).outcome(dryRun, 0, instance);

    // then
    assertTrue(text.startsWith(outcome + ": run a "), text);
  }

  /** Returns the name from which the command line reads the wave and the host. */
  private static String firstCommand(Applied applied) {
    return applied.events().stream()
        .map(it -> it instanceof Event.TaskChanged task ? task.step() : "")
        .filter(it -> it.endsWith(".run"))
        .findFirst()
        .orElseThrow();
  }

  /** All messages have the same id, so that only the first one starts a run. */
  private static Command message(Command.Run start) {
    return new Command.AcceptMessage(
        "admin",
        "m",
        0,
        null,
        null,
        1,
        1,
        List.of(),
        start.input(),
        FieldChanges.NONE,
        List.of(start),
        List.of(),
        TaggedFields.NONE);
  }

  private Applied apply(List<Entry.Definition> definitions, List<Command> commands) {
    index++;
    List<String> demands =
        Stream.of("a", "b", "c", "d", "e")
            .map(it -> "host.disk-2 require(host: \"" + it + "\") with agent")
            .toList();
    return engine.apply(
        index,
        new Entry(
            1_000_000 + 10 * index,
            index,
            List.of(new Entry.SlotReservation("w", "w/1", demands, 9)),
            definitions,
            commands));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
