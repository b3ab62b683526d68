package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the contract of all parts of the state. */
final class StatePartTest {

  private static final Set<String> IN_HEADER =
      Set.of(
          "slots",
          "level",
          "limits",
          "index",
          "now",
          "nextSequence",
          "nextPosition",
          "entries",
          "hash");

  private static final Set<String> FROM_INSTANCES =
      Set.of(
          "nested",
          "outermost",
          "instances",
          "openIndex",
          "labels",
          "timers",
          "keys",
          "ready",
          "sessions",
          "waiting");

  private final FilledState filled = new FilledState(PartitionEngine.LEVEL_MAX);

  @Test
  void shouldHaveNoFieldThatSnapshotsLose() throws IllegalAccessException {
    // given
    EngineState state = new EngineState(filled.rig.language());
    Set<String> others = new TreeSet<>();

    // when
    for (Field field : EngineState.class.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())) {
        continue;
      }
      boolean isStored =
          field.get(state) instanceof StatePart<?> part && part.equals(state.part(part.section()));
      if (!isStored) {
        others.add(field.getName());
      }
    }

    // then
    others.removeAll(IN_HEADER);
    others.removeAll(FROM_INSTANCES);
    others.remove("unusedSignals"); // empty between log entries
    others.remove("identity"); // differs between replicas
    others.remove("original"); // only the copy for a dry run has one
    assertEquals(Set.of("unknownSections"), others, "a new field must be a StatePart");
  }

  @Test
  void shouldGiveEachSectionItsOwnPlaceOrKey() {
    // when
    long keys = SnapshotSection.KEYED.stream().map(section -> section.key).distinct().count();

    // then: the header is the only other section
    assertEquals(SnapshotSection.values().length, 1 + SnapshotSection.COUNTED.size() + keys);
  }

  @Test
  void shouldKeepTheCopyOfEveryPartWhileTheStateChanges() throws IOException {
    // given
    StateView view = filled.rig.engine.view();
    byte[] before = EngineRig.snapshot(filled.rig.engine);

    // when
    filled.change(2);

    // then
    Stream.of(SnapshotSection.values())
        .filter(section -> section != SnapshotSection.REFUSED_RECORDS) // only below level 13
        .forEach(section -> assertTrue(view.part(section).size() > 0, section + " is empty"));
    ByteArrayOutputStream after = new ByteArrayOutputStream();
    view.writeTo(after);
    assertArrayEquals(before, after.toByteArray());
  }
}
