package io.distric.workflow.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Labels;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.command.TaggedFields;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Labels and business keys with a declared type have one spelling, and all others find it. */
final class TypedKeysTest {

  private static final int LEVEL = EngineFeature.TYPED_KEYS.level();
  private static final String LOCAL = "2026-01-15T12:00:00+01:00";
  private static final String STANDARD = "2026-01-15T11:00:00Z";
  private static final String WORKFLOW =
      """
      workflow main {
        input { v: %s }
        key input.v
        labels { v: input.v }
        wait end: signal("go")
      }
      """;

  private SignalRig rig = rig("timestamp", LEVEL);

  @ParameterizedTest
  @CsvSource({
    "timestamp, 2026-01-15T12:00:00+01:00, 2026-01-15T11:00:00Z,     2026-01-15T11:00:00Z",
    "timestamp, 2026-01-15T11:00:00.000Z,  2026-01-15T06:00-05:00,   2026-01-15T11:00:00Z",
    "timestamp, 2026-01-15,                2026-01-15,               2026-01-15T00:00:00Z",
    "duration,  90m,                       1h30m,                    PT1H30M",
    "string,    2026-01-15T11:00:00.000Z,  2026-01-15T11:00:00.000Z, 2026-01-15T11:00:00.000Z"
  })
  void shouldFindAValueByEachSpelling(String type, String given, String searched, String stored) {
    for (RuleSignal action : List.of(signal(searched, 0), byLabel(searched), cancel(searched))) {
      // given
      rig = rig(type, LEVEL);
      start("'" + given + "'");

      // when
      List<String> statuses = SignalRig.statuses(rig.send(action));

      // then
      assertEquals(List.of("delivered"), statuses);
      TaggedFields fields = rig.world.end().fields();
      assertEquals(stored, fields.text(TaggedFields.Field.BUSINESS_KEY));
      assertEquals(List.of("v:" + stored), Labels.of(fields).pairs());
    }
  }

  @Test
  void shouldCompareTextsBelowTheLevel() {
    // given
    rig = rig("timestamp", LEVEL - 1);
    start("'" + STANDARD + "'");

    // when
    List<String> statuses =
        SignalRig.statuses(rig.send(signal(LOCAL, 0), byLabel(LOCAL), cancel(LOCAL)));

    // then
    assertEquals(List.of("unmatched", "unmatched", "unmatched"), statuses);
  }

  @Test
  void shouldFindTheSpellingOfAnEarlierLevel() {
    // given
    rig = rig("timestamp", LEVEL - 1);
    start("'" + LOCAL + "'");
    rig.world.run(new Command.RaiseLevel(LEVEL));
    start("'" + LOCAL + "'");

    // when
    assertNull(rig.world.rig.engine.withKey("main", STANDARD), "both have one key");
    assertNotNull(rig.world.rig.engine.withKey("main", LOCAL));
    rig.send(byLabel(LOCAL));

    // then
    assertEquals(0, rig.world.rig.engine.gauges().openInstances());
  }

  @Test
  void shouldHandOverASignalThatWasKeptWithAnotherSpelling() {
    // given
    rig.send(signal(LOCAL, 60_000));
    rig.world.rig.engine = rig.world.rig.restored();

    // when
    start("'2026-01-15T11:00:00.000Z'");

    // then
    assertEquals(0, rig.kept());
    assertEquals("completed", rig.world.status());
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      value = {"decimal, 10.50, true", "string, '10.5', false"})
  void shouldFindOnlyADeclaredNumberByAnotherSpelling(String type, String given, boolean found) {
    rig = rig(type, LEVEL);
    start(given);
    assertEquals(found, rig.world.rig.engine.withKey("main", "10.50") != null);
  }

  private static SignalRig rig(String type, int level) {
    return new SignalRig(new TestWorld(WORKFLOW.formatted(type), level));
  }

  private void start(String value) {
    rig.world.start("{'v':" + value + "}");
  }

  private static RuleSignal signal(String key, long keepMillis) {
    return SignalRig.signal("go", key, "{}", keepMillis);
  }

  private static RuleSignal byLabel(String value) {
    return action(null, new Reach(false, Labels.parse(List.of("v:" + value)), null));
  }

  private static RuleSignal cancel(String key) {
    return action(key, new Reach(true, Labels.NONE, null));
  }

  private static RuleSignal action(@Nullable String key, Reach reach) {
    return new RuleSignal("rule", "main", "go", key, TestWorld.json("{}"), 0, reach);
  }
}
