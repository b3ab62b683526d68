package io.distric.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.distric.command.Erasure;
import io.distric.workflow.EngineRig;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An erasure frees the keys that {@code once} keeps. */
final class ErasedKeysTest {

  private static final String ANN = "{'id':'ann@example.org'}";
  private static final String WORKFLOW =
      "workflow w { key input.id with { once: 30d }  labels { who: input.id }  task t: %s }";

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({"good, BUSINESS_KEY, w", "good, LABEL, who", "bad, LABEL, who"})
  void shouldFreeOnlyTheErasedKey(String task, Erasure.Kind kind, String name) throws Exception {
    try (ErasureRig rig = new ErasureRig(dir, WORKFLOW.formatted(task))) {
      // given
      UUID ann = rig.start("m1", "w", ANN);
      UUID bob = rig.start("m2", "w", "{'id':'bob'}");

      // when
      Findings found = rig.erase(kind, name, "ann@example.org");

      // then
      assertEquals(1, found.counts().get("used_keys"));
      assertFalse(rig.state().contains("ann@"));
      assertNotEquals(ann, rig.start("m3", "w", ANN));
      assertEquals(bob, rig.start("m4", "w", "{'id':'bob'}"));
    }
  }

  @Test
  void shouldFindAKeyWhoseInstanceHasLeftTheHistory() throws Exception {
    try (ErasureRig old = new ErasureRig(dir.resolve("old"), WORKFLOW.formatted("good"));
        ErasureRig rig = new ErasureRig(dir.resolve("new"), WORKFLOW.formatted("good"))) {
      // given: the state without its journal
      old.start("m1", "w", ANN);
      rig.start("m0", "w", "{'id':'bob'}");
      rig.partition = 0;
      byte[] state = EngineRig.snapshot(old.data.machines().get(1).engine());
      rig.data.machines().get(0).engine().restore(new ByteArrayInputStream(state));

      // when
      Findings found = rig.erase(Erasure.Kind.BUSINESS_KEY, "w", "ann@example.org");
      rig.start("m2", "w", ANN);

      // then
      assertEquals(0, found.counts().get("instances"));
      assertEquals(1, found.counts().get("used_keys"));
      assertEquals(List.of("good", "good"), rig.requests);
    }
  }
}
