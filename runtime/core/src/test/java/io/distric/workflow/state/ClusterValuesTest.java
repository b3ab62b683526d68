package io.distric.workflow.state;

import static io.distric.workflow.EngineRig.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ClusterValuesTest {

  private final EngineRig rig = new EngineRig();

  @Test
  void shouldPublishAnEventForEachChangeAndKeepTheValues() {
    // given
    Command joined = set("node/n1", "a", new Command.Notice("node.joined", "n1", bytes("{}")));

    // when
    Applied first = rig.apply(joined);
    rig.engine = rig.restored();
    Applied again = rig.apply(joined);
    Applied silent = rig.apply(set("node/n2", "b", null));
    Applied removed = rig.apply(new Command.SetValue("node/n1", null, null));

    // then
    assertEquals(List.of("node.joined n1"), EngineRig.events(first));
    assertEquals(List.of(), again.events());
    assertEquals(List.of(), silent.events());
    assertEquals(List.of(Outcome.Done.DONE), removed.outcomes());
    assertEquals(Set.of("node/n2"), rig.engine.values().keySet());
    assertArrayEquals(bytes("b"), rig.engine.values().get("node/n2"));
  }

  @Test
  void shouldShareValuesWithADryRunThatCannotChangeThem() {
    // given
    ClusterValues real = new ClusterValues();
    real.apply(new Command.SetValue("kept", bytes("a"), null));
    ClusterValues trial = new ClusterValues();
    trial.share(real);

    // when
    trial.apply(new Command.SetValue("kept", null, null));
    trial.apply(new Command.SetValue("added", bytes("b"), null));

    // then
    assertEquals(Set.of("kept"), real.all().keySet());
    assertEquals(Set.of("kept"), trial.all().keySet());
  }

  @Test
  void shouldRefuseLongValues() {
    // when
    Applied refused = rig.apply(set("long", "x".repeat((64 << 10) + 1), null));

    // then
    assertEquals(Outcome.Reason.NOT_POSSIBLE, EngineRig.refusal(refused));
    assertEquals(Set.of(), rig.engine.values().keySet());
  }

  @Test
  void shouldWriteCommandsToTheLog() {
    // given
    Command.Notice notice = new Command.Notice("node.left", "n1", bytes("{}"));
    List<Command> commands =
        List.of(set("a", "1", notice), new Command.SetValue("b", null, null), set("c", "2", null));

    // when
    byte[] entry =
        EntryCodec.encode(new Entry(1, 2, List.of(), List.of(), commands), EntryCodec.formatFor(5));
    List<Command> read = EntryCodec.decode(ByteBuffer.wrap(entry)).commands();

    // then
    assertEquals(3, read.size());
    Command.SetValue first = (Command.SetValue) read.getFirst();
    assertEquals("a", first.key());
    assertArrayEquals(bytes("1"), first.value());
    assertEquals("node.left", first.notice() == null ? "" : first.notice().type());
    assertEquals(commands.get(1), read.get(1));
  }

  private static Command set(String key, String value, Command.Notice notice) {
    return new Command.SetValue(key, bytes(value), notice);
  }
}
