package io.distric.workflow.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.protocol.Assignment;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.RunningQuery;
import io.distric.workflow.released.StoredLog.Logged;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that today's engine decides the entries of releases as these have decided them. */
@Tag("slow")
final class ReleasedLogsTest {

  private static final int ENTRIES_BETWEEN_SNAPSHOTS = 200;

  @ParameterizedTest
  @MethodSource("io.distric.workflow.released.StoredLog#names")
  void shouldComputeTheResultsOfTheRelease(String name) throws Exception {
    // given
    LogReplay replay = new LogReplay();
    int applied = 0;

    for (Logged entry : StoredLog.read(name)) {
      // when
      List<String> results = replay.apply(entry.index(), entry.bytes());
      if (++applied % ENTRIES_BETWEEN_SNAPSHOTS == 0) {
        replay.engine.restore(snapshot(replay.engine));
      }

      // then
      assertEquals(
          String.join("\n", entry.results()),
          String.join("\n", results),
          name + ", entry " + entry.index());
    }
  }

  @ParameterizedTest
  @MethodSource("io.distric.workflow.released.StoredLog#names")
  void shouldKeepTheKeysOfRunningTasksWhenTheLevelIsRaised(String name) throws Exception {
    // given
    LogReplay replay = new LogReplay();
    PartitionEngine upgraded = replay.newEngine();
    int applied = 0;
    int running = 0;

    for (Logged entry : StoredLog.read(name)) {
      replay.apply(entry.index(), entry.bytes());
      if (++applied % ENTRIES_BETWEEN_SNAPSHOTS == 0) {
        // when
        upgraded.restore(snapshot(replay.engine));
        raise(upgraded, entry.index() + 1);

        // then
        assertEquals(keys(replay.engine), keys(upgraded), name + ", entry " + entry.index());
        running += keys(upgraded).size();
      }
    }
    assertTrue(running > 0, "no task has run at a snapshot");
  }

  /** Shows that the logs notice a decision that loses its condition on the engine level. */
  @Test
  void shouldSendOtherKeysIfAnOldLogGetsTheDecisionsOfToday() throws Exception {
    // given
    LogReplay replay = new LogReplay();
    raise(replay.engine, 0);
    Set<String> stored = new HashSet<>();
    Set<String> computed = new HashSet<>();

    // when
    for (Logged entry : StoredLog.read("level-5-a")) {
      stored.addAll(entry.results());
      computed.addAll(replay.apply(entry.index(), entry.bytes()));
    }

    // then
    computed.removeIf(line -> !line.startsWith("attempt "));
    assertFalse(stored.containsAll(computed));
  }

  private static void raise(PartitionEngine engine, long index) {
    List<Command> commands = List.of(new Command.RaiseLevel(PartitionEngine.LEVEL_MAX));
    engine.apply(index, new Entry(0, 1, List.of(), List.of(), commands));
  }

  private static ByteArrayInputStream snapshot(PartitionEngine engine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    engine.view().writeTo(out);
    return new ByteArrayInputStream(out.toByteArray());
  }

  private static Map<String, String> keys(PartitionEngine engine) {
    Map<String, String> keys = new TreeMap<>();
    for (Assignment running : engine.running(RunningQuery.all(engine.gauges().runningSessions()))) {
      keys.put(running.task() + " " + running.attempt(), running.idempotencyKey());
    }
    return keys;
  }
}
