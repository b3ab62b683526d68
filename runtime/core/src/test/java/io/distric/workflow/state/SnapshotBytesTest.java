package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaskLimit;
import io.distric.workflow.EngineRig;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that snapshots with all sections keep their bytes, because other releases read them. */
final class SnapshotBytesTest {

  @ParameterizedTest
  @CsvSource({"5, 1618233092", "6, -1210659256", "7, -174967525"})
  void shouldKeepTheBytesOfAllSections(int level, int hash) {
    // given
    FilledState state = new FilledState(level);
    EngineRig rig = state.rig;
    state.change(2);
    Entry.Definition other = new Entry.Definition("other", 1, EngineRig.bytes("{}"));

    // when
    rig.apply(
        new Command.MoveInstance(state.open, 77, List.of(other)),
        new Command.LimitTasks("mail", new TaskLimit(50, 1000, 0), 2),
        new Command.LimitDeadLetters(rig.engine.gauges().deadLetterBytes() - 1));
    byte[] snapshot = EngineRig.snapshot(rig.engine);

    // then
    assertEquals(2, rig.engine.gauges().deadLetters());
    assertArrayEquals(snapshot, EngineRig.snapshot(rig.restored()));
    assertEquals(hash, Arrays.hashCode(snapshot));
  }
}
