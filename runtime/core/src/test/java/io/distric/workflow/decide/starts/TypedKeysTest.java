package io.distric.workflow.decide.starts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Labels;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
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

  private SignalRig rig = rig("timestamp", LEVEL);

  @ParameterizedTest
  @CsvSource({
    "timestamp, 2026-01-15T12:00:00+01:00, 2026-01-15T11:00:00Z,     2026-01-15T11:00:00Z",
    "timestamp, 2026-01-15T11:00:00.000Z,  2026-01-15T06:00-05:00,   2026-01-15T11:00:00Z",
    "timestamp, 2026-01-15,                2026-01-15,               2026-01-15T00:00:00Z",
    "duration,  90m,                       1h30m,                    PT1H30M",
    "string,    2026-01-15T11:00:00.000Z,  2026-01-15T11:00:00.000Z, 2026-01-15T11:00:00.000Z"
  })
  void shouldFindALabelByEachSpelling(String type, String given, String searched, String stored) {
    // given
    rig = rig(type, LEVEL);
    start("'" + given + "'");

    // when
    List<String> statuses = SignalRig.statuses(rig.send(byLabel(searched)));

    // then
    assertEquals(List.of("delivered"), statuses);
    assertEquals(List.of("v:" + stored), Labels.of(rig.world.end().fields()).pairs());
    assertTrue(InstanceFilter.ALL.with(null, label(searched)).matches(rig.world.end()));
  }

  @ParameterizedTest
  @CsvSource({"2026-01-15T00:00:00Z, 2026-01-15", "PT1H, 60m", "10.5, 10.50"})
  void shouldFindAStringOnlyByItsText(String stored, String other) {
    // given
    rig = rig("string", LEVEL);
    rig.send(signal(other, 60_000));
    start("'" + stored + "'");

    // when
    List<String> statuses =
        SignalRig.statuses(rig.send(signal(other, 0), byLabel(other), cancel(other)));

    // then
    assertEquals(List.of("unmatched", "unmatched", "unmatched"), statuses);
    assertEquals(1, rig.kept());
    InstanceRecord open = rig.world.rig.engine.find(rig.world.instance()).orElseThrow();
    assertFalse(InstanceFilter.ALL.with(other, Labels.NONE).matches(open));
    assertFalse(InstanceFilter.ALL.with(null, label(other)).matches(open));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      value = {"timestamp, '" + STANDARD + "', " + LOCAL, "decimal, 10.5, 10.50"})
  void shouldCompareTextsBelowTheLevel(String type, String given, String other) {
    // given
    rig = rig(type, LEVEL - 1);
    start(given);

    // when
    List<String> statuses =
        SignalRig.statuses(rig.send(signal(other, 0), byLabel(other), cancel(other)));

    // then
    assertEquals(List.of("unmatched", "unmatched", "unmatched"), statuses);
  }

  @Test
  void shouldFindALabelOfAnEarlierLevelByItsText() {
    // given
    rig = rig("timestamp", LEVEL - 1);
    start("'" + LOCAL + "'");
    rig.world.run(new Command.RaiseLevel(LEVEL));
    start("'" + LOCAL + "'");

    // when
    rig.send(byLabel(LOCAL));

    // then
    assertEquals(0, rig.world.rig.engine.gauges().openInstances());
  }

  @Test
  void shouldKeepTheSpellingOfAKeyWhileAnInstanceOfAnEarlierLevelHasIt() {
    // given
    rig = rig("decimal", LEVEL - 1);
    rig.start("10.50");
    rig.world.run(new Command.RaiseLevel(LEVEL));

    // when
    rig.start("10.50");

    // then
    assertNull(rig.world.rig.engine.withKey("main", "10.5"));
  }

  @Test
  void shouldHandOverASignalThatWasKeptWithAnotherSpelling() {
    // given
    rig = rig("decimal", LEVEL);
    rig.send(signal("10.50", 60_000));
    rig.world.rig.engine = rig.world.rig.restored();

    // when
    start("10.5");

    // then
    assertEquals(0, rig.kept());
    assertEquals("completed", rig.world.status());
  }

  @Test
  void shouldFindANumberByAnotherSpelling() {
    for (RuleSignal action : List.of(signal("10.50", 0), cancel("10.50"))) {
      rig = rig("decimal", LEVEL);
      start("10.5");
      assertEquals(List.of("delivered"), SignalRig.statuses(rig.send(action)));
    }
  }

  @ParameterizedTest
  @CsvSource({"decimal, true", "string, false"})
  void shouldRespellTheKeyOfAStartOnlyForANumber(String type, boolean respelt) {
    rig = rig(type, LEVEL);
    rig.start("10.50");
    assertEquals(respelt, rig.world.rig.engine.withKey("main", "10.5") != null);
  }

  private static SignalRig rig(String type, int level) {
    String key = type.equals("decimal") || type.equals("string") ? "key input.v" : "";
    return new SignalRig(
        new TestWorld(
            """
            workflow main {
              input { v: %s }
              %s
              labels { v: input.v }
              wait end: signal("go")
            }
            """
                .formatted(type, key),
            level));
  }

  private void start(String value) {
    rig.world.start("{'v':" + value + "}");
  }

  private static RuleSignal signal(String key, long keepMillis) {
    return SignalRig.signal("go", key, "{}", keepMillis);
  }

  private static RuleSignal byLabel(String value) {
    return action(null, new Reach(false, label(value), null));
  }

  private static Labels label(String value) {
    return Labels.parse(List.of("v:" + value));
  }

  private static RuleSignal cancel(String key) {
    return action(key, new Reach(true, Labels.NONE, null));
  }

  private static RuleSignal action(@Nullable String key, Reach reach) {
    return new RuleSignal("rule", "main", "go", key, TestWorld.json("{}"), 0, reach);
  }
}
