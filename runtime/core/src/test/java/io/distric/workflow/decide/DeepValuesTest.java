package io.distric.workflow.decide;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.ParseCache;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.EngineState;
import org.junit.jupiter.api.Test;

final class DeepValuesTest {

  private final WorkflowLanguage cache = new ParseCache(new EngineRig().language());

  @Test
  void shouldReadDeepValuesOnlyFromLevelSixOn() {
    // given: long enough for the cache
    byte[] json =
        ("[".repeat(600) + "\"" + "x".repeat(5000) + "\"" + "]".repeat(600)).getBytes(UTF_8);

    // when
    Value before = parse(json, 5);
    Value after = parse(json, 6);

    // then
    assertEquals(Value.Missing.MISSING, before);
    assertArrayEquals(json, Json.write(after));
  }

  private Value parse(byte[] json, int level) {
    EngineState state = new EngineState(cache);
    state.level = level;
    return EntryContext.of(0, cache, state, 0, EntryProcessor.RULES).language().parse(json);
  }
}
