package io.distric.workflow.state.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.TestWorld;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class PastAttemptTest {

  @Test
  void shouldShowTheSameMessageAfterASnapshotIfItIsCutInsideACharacter() {
    // given
    EngineRig rig = new TestWorld("workflow main { task a: mail.send with { retry: 3 } }").rig;
    Assignment task = EngineRig.only(rig.start("main", "{}"));
    String message = "x".repeat(299) + "😀 and more";

    // when
    rig.apply(new Command.FailTask(task.task(), task.attempt(), "busy", message, true));

    // then
    assertEquals("x".repeat(299) + "?…", shown(rig.engine, task.instance()));
    assertEquals("x".repeat(299) + "?…", shown(rig.restored(), task.instance()));
  }

  private static String shown(PartitionEngine engine, UUID instance) {
    String record = engine.find(instance).orElseThrow().toString();
    int end = record.indexOf('…');
    return record.substring(record.lastIndexOf('"', end) + 1, end + 1);
  }
}
