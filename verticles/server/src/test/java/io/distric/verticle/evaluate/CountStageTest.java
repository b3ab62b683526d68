package io.distric.verticle.evaluate;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.ActiveCatalog;
import io.distric.facts.WindowedMessage;
import io.distric.protocol.InboundMessage;
import io.distric.telemetry.MessageLimit;
import io.distric.verticle.refusal.StartLimits;
import io.distric.verticle.refusal.StorageLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CountStageTest {

  private static final String PAY = "{'t':'pay','card':'a'}";
  private static final ActiveCatalog WINDOW = Stages.catalog(1, Stages.WINDOW);
  private static final ActiveCatalog PLAIN = Stages.catalog(2, Stages.PLAIN);

  @RegisterExtension private final Stages stages = new Stages();
  private final CountStage stage = stages.countStage(Duration.ofHours(1));

  @Test
  void shouldKnowAGeneratedIdWhenItsMessageIsEvaluatedAgain() {
    // given
    CountStage counts = stages.countStage(Duration.ofHours(1));
    Batch first = stages.batch(Stages.catalog(1, Stages.WINDOW), "{'t':'pay','card':'a'}");
    counts.add(first);
    counts.prepare(Stages.noDeadline());
    MessageFacts counted = stages.counting.getFirst();
    Batch again =
        stages.batch("server", List.of(counted.identify(first.open().messages().getFirst())));
    again.use(first.catalog());

    // when
    counts.add(again);
    counts.prepare(Stages.noDeadline());

    // then
    WindowedMessage repeated = stages.counting.get(1).windowed;
    assertEquals(
        List.of(counted.id, WindowedMessage.Origin.GENERATED),
        List.of(repeated.id(), repeated.origin()));
  }

  @Test
  void shouldHoldABatchWithoutWindowsBehindOneThatWaits() {
    // given
    Batch first = stages.batch(WINDOW, PAY);
    Batch second = stages.batch(PLAIN, "{}");
    assertFalse(stage.takes(second));
    stage.add(first);
    assertTrue(stage.takes(second));
    stage.add(second);
    stage.prepare(Stages.noDeadline());
    assertEquals(List.of(), stage.removeComplete());

    // when
    stages.commit();

    // then
    assertEquals(List.of(first, second), stage.removeComplete());
    assertFalse(stage.takes(second));
  }

  @Test
  void shouldKeepABatchThatTheTimeDidNotSufficeFor() {
    // given
    stage.add(stages.batch(WINDOW, PAY));

    // when
    CountStage.Progress progress = stage.prepare(System.nanoTime() - 1);

    // then
    assertEquals(CountStage.Progress.OUT_OF_TIME, progress);
    assertEquals(List.of(), stage.removeComplete());
  }

  @Test
  void shouldRefuseInvalidMessagesWithoutCountingThem() {
    // given
    Batch batch = stages.batch(WINDOW, "{", "{'t':'pay','card':1}", PAY, "{'t':'other'}");

    // when
    stage.add(batch);
    stage.prepare(Stages.noDeadline());

    // then
    assertEquals(1, stages.counting.size());
    stages.commit();
    assertEquals(List.of("400", "422", "ok", "ok"), outcomes(stage));
  }

  @ParameterizedTest
  @CsvSource({"disk, 503, 503", "hold, 503, 503", "clock, 503, 503", "partition, ok, 429"})
  void shouldRefuseAtALimitOnlyMessagesThatNeedItsStorage(
      String limit, String decision, String effect) {
    // given
    stages.diskIsFull = limit.equals("disk");
    stages.held = limit.equals("hold");
    stages.clockIsWrong = limit.equals("clock");
    stages.partitionIsFull = limit.equals("partition");
    stage.add(stages.batch(WINDOW, "{'t':'other'}", PAY, "{'t':'pay','card':'a','amount':2000}"));

    // when
    stage.prepare(Stages.noDeadline());

    // then
    assertEquals(decision.equals("ok") ? 1 : 0, stages.counting.size());
    stages.commit();
    assertEquals(List.of("ok", decision, effect), outcomes(stage));
  }

  @ParameterizedTest
  @CsvSource({"w, 1", "other, 2"})
  void shouldNotCountAMessageWhoseStartDeadLettersPrevent(String full, int counted) {
    // given
    String start = "rule huge { on Pay  when amount > 5000  run w }  workflow w { wait z: 1s }";
    stages.startLimit =
        new StartLimits.Reached(
            MessageLimit.DEAD_LETTERS,
            id -> Optional.of(StorageLimits.PARTITION_FULL).filter(_ -> id.equals(full)));
    stage.add(
        stages.batch(
            Stages.catalog(1, Stages.WINDOW + start),
            "{'t':'pay','card':'a','amount':2000}",
            "{'t':'pay','card':'a','amount':6000}"));

    // when
    stage.prepare(Stages.noDeadline());

    // then: the leader gets it nevertheless, and keeps later signals behind its refusal
    assertEquals(counted, stages.counting.size());
    stages.commit();
    assertEquals(List.of("ok", "ok"), outcomes(stage));
  }

  @Test
  void shouldTryAMessageAfterAnEarlierOneBehindManyThatShareAnotherKey() {
    // given
    String rules =
        """
        window seen { key card  over 1h }
        window of_shop { key shop  over 1h }
        rule first { when seen.count == 1 and of_shop.count > 0  run w {} with { delay: d } }
        workflow w { wait z: 1s }
        """;
    String[] messages = new String[152];
    Arrays.setAll(messages, "{'shop':'s','card':'c%d','d':'1h'}"::formatted);
    messages[150] = "{'shop':'s','card':'c0'}";
    messages[151] = "{'shop':'s','card':'new'}";
    stage.add(stages.batch(Stages.catalog(1, rules), messages));

    // when
    stage.prepare(Stages.noDeadline());

    // then
    stages.commit();
    assertEquals(List.of("ok", "422"), outcomes(stage).subList(150, 152));
    stage.add(stages.batch(Stages.catalog(1, rules), "{'shop':'s','card':'other'}"));
    stage.prepare(Stages.noDeadline());
    assertEquals(List.of("422"), outcomes(stage));
  }

  @Test
  void shouldWaitUntilTheLogIsCreated() {
    // given
    stages.secret = new byte[0];
    stage.add(stages.batch(WINDOW, PAY));
    assertEquals(CountStage.Progress.WAITS_FOR_LOG, stage.prepare(Stages.noDeadline()));

    // when
    stages.secret = new byte[16];

    // then
    assertEquals(CountStage.Progress.DONE, stage.prepare(Stages.noDeadline()));
    assertEquals(1, stages.counting.size());
  }

  @Test
  void shouldRefuseAllButNamedStartsIfLiveTablesStayStale() {
    // given
    CountStage impatient = stages.countStage(Duration.ZERO);
    Batch batch =
        stages.batch("server", List.of(stages.json("{}", null), stages.json("{}", "known")));
    batch.use(
        Stages.catalog(
            1,
            "table blocked key card live\nrule b { when blocked[card] is present  emit \"b\" }"));
    assertFalse(impatient.takes(batch));
    stages.currentRows = false;
    assertTrue(impatient.takes(batch));

    // when
    impatient.add(batch);
    impatient.prepare(Stages.noDeadline());

    // then
    assertEquals(List.of("503", "ok"), outcomes(impatient));
  }

  @Test
  void shouldKeepTheDecodedFormOnlyWithinTheMemoryThatServersCount() {
    // given: in JSON, each zero byte of a MessagePack text takes six bytes
    byte[] head = HexFormat.of().parseHex("83a174a3706179a463617264a161a178da03e8");
    InboundMessage expanding =
        stages.message(
            Arrays.copyOf(head, head.length + 1000), InboundMessage.Format.MESSAGE_PACK, null);
    Batch batch = stages.batch("server", List.of(stages.json(PAY, null), expanding));
    batch.use(WINDOW);

    // when
    stage.add(batch);
    stage.prepare(Stages.noDeadline());

    // then
    assertNotNull(stages.counting.get(0).decoded);
    assertNull(stages.counting.get(1).decoded);
  }

  @Test
  void shouldKeepEachRefusalWithItsMessageWhenABatchIsEvaluatedInParts() {
    // given
    Batch batch = stages.batch("server", Collections.nCopies(4, stages.json(PAY, null)));
    BatchFacts facts = new BatchFacts(4);
    facts.refuse(2, Evaluation.BUG);
    batch.setFacts(facts);

    // when
    batch.skip(1);
    batch.skip(1);

    // then
    assertEquals(Evaluation.BUG, facts.refusal(0));
    assertNull(facts.refusal(1));
  }

  @Test
  void shouldCountTheRestOfABatchOnlyWhenTheRulesHaveSeenLargeValues() {
    // given: the values of a message can have 1.6 MB
    String message = withKeys(100);
    stage.add(stages.batch(wideWindow(100), message, message, message, message));

    // when
    assertEquals(CountStage.Progress.WAITS_FOR_LOG, stage.prepare(Stages.noDeadline()));

    // then
    stages.commit();
    assertEquals(List.of("ok", "ok", "ok"), outcomes(stage));
    assertEquals(CountStage.Progress.WAITS_FOR_LOG, stage.prepare(Stages.noDeadline()));
    stage.onMatched();
    assertEquals(CountStage.Progress.DONE, stage.prepare(Stages.noDeadline()));
    stages.commit();
    assertEquals(List.of("ok"), outcomes(stage));
  }

  @ParameterizedTest
  @CsvSource({"510, ok", "511, 422"})
  void shouldRefuseAMessageWhoseValuesAloneCanExceedTheLimit(int keys, String outcome) {
    // given
    stage.add(stages.batch(wideWindow(keys), withKeys(keys)));

    // when
    stage.prepare(Stages.noDeadline());

    // then
    stages.commit();
    assertEquals(List.of(outcome), outcomes(stage));
  }

  /** Returns rules that read many keys of the widest window. */
  private static ActiveCatalog wideWindow(int keys) {
    String values = join(32, "previous v%d: card", "  ");
    String rules = join(keys, "rule r%1$d { when wide[k%1$d].count > 0  emit \"seen\" }", "\n");
    return Stages.catalog(1, "window wide { key card  over 1h  " + values + " }\n" + rules);
  }

  private static String withKeys(int keys) {
    return "{" + join(keys, "'k%1$d':%1$d", ",") + "}";
  }

  private static String join(int count, String format, String separator) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(joining(separator));
  }

  private static List<String> outcomes(CountStage stage) {
    Batch batch = stage.removeComplete().getFirst();
    List<String> outcomes = new ArrayList<>();
    for (InboundMessage message : batch.open().messages()) {
      Problem refusal =
          Objects.requireNonNull(batch.facts()).refusal(batch.open().messages().indexOf(message));
      outcomes.add(refusal == null ? "ok" : String.valueOf(refusal.status()));
    }
    return outcomes;
  }
}
