package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.ActiveSchedules;
import io.distric.catalog.ActiveSchedules.ActiveSchedule;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.PlannedTime;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.CronTimes;
import io.distric.message.ProtobufTypes;
import io.distric.partition.PartitionChoice;
import io.distric.protocol.EvaluatedBatch;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScheduledRunsTest {

  private static final String CHANGED = "2026-10-24T13:50:00Z";

  private final ScheduledRuns runs = new ScheduledRuns(0, PartitionChoice.withoutFields());
  private final Set<String> paused = new HashSet<>();

  @Test
  void shouldRunOnceForTheTimesOfAPause() {
    // given
    ActiveCatalog catalog = catalog("*/5 * * * *", "{ overlap: \"skip\" }");
    paused.add("nightly");

    // when
    EvaluatedBatch during =
        runs.due(catalog, Map.of(), paused::contains, millis("2026-10-24T14:30:00Z"));
    paused.clear();
    EvaluatedBatch after = due(catalog, Map.of(), "2026-10-24T15:02:00Z");

    // then
    assertNull(during);
    assertEquals(List.of("2026-10-24T15:00:00Z"), times(after));
  }

  @Test
  void shouldRunOnceForAllMissedTimes() {
    // given
    ActiveCatalog catalog = catalog("*/5 * * * *", "{ overlap: \"skip\" }");

    // when
    EvaluatedBatch due = due(catalog, Map.of(), "2026-10-24T15:02:00Z");

    // then
    assertEquals(List.of("2026-10-24T15:00:00Z"), times(due));
    Command.Run run = due.messages().getFirst().runs().getFirst();
    assertEquals("{\"day\":\"2026-10-24\"}", new String(run.input(), StandardCharsets.UTF_8));
    Command.AcceptMessage message = due.messages().getFirst();
    assertTrue(ScheduledRuns.hasSent(message.client(), message.messageId()));
    assertEquals("schedule:nightly", run.fields().text(Field.BUSINESS_KEY));
    assertEquals(
        KeyLimit.OnRunning.SKIP, Objects.requireNonNull(KeyLimit.of(run.fields())).onRunning());
  }

  @Test
  void shouldSendTheNextMissedTimeWhenTheFirstOneIsAccepted() {
    // given
    ActiveCatalog catalog = catalog("* * * * *", "{ missed: \"each\", overlap: \"wait\" }");

    // when
    List<String> first = times(due(catalog, Map.of(), "2026-10-24T13:54:10Z"));
    EvaluatedBatch unknown =
        runs.due(catalog, Map.of(), paused::contains, millis("2026-10-24T13:54:11Z"));
    Map<String, Long> accepted = Map.of("nightly", millis("2026-10-24T13:51:00Z"));
    List<String> next = times(due(catalog, accepted, "2026-10-24T13:54:11Z"));

    // then
    assertEquals(List.of("2026-10-24T13:51:00Z"), first);
    assertNull(unknown, "the first time may still be accepted");
    assertEquals(List.of("2026-10-24T13:52:00Z"), next);
  }

  @Test
  void shouldQueueMissedTimesAndSkipOnlyLaterOnes() {
    // given: the resume comes just after the second time
    ActiveCatalog catalog = catalog("* * * * *", "{ missed: \"each\", overlap: \"skip\" }");
    Map<String, Long> accepted = new HashMap<>();
    List<String> limits = new ArrayList<>();

    // when
    for (String now : List.of("13:52:01", "13:52:02", "13:53:00")) {
      Command.AcceptMessage sent =
          due(catalog, accepted, "2026-10-24T" + now + "Z").messages().getFirst();
      accepted.put("nightly", sent.receivedAt());
      limits.add(sent.runs().getFirst().fields().textOrEmpty(Field.KEY_LIMIT));
    }

    // then
    assertEquals(List.of("wait 1", "wait 1", "skip 1"), limits);
  }

  @ParameterizedTest
  @CsvSource({"on_running: \"skip\", wait 1", "on_running: \"replace\", wait 1", "once: 1d, ''"})
  void shouldQueueMissedTimesUnlessTheKeyHasOnce(String option, String limit) {
    // given
    String text = "workflow report { key input.day with { " + option + " } task t: core.echo }";
    Model model = new SourceReader().read(new SourceText("test.distric", text)).model();
    ActiveCatalog catalog = with(catalog("* * * * *", "{ missed: \"each\" }").schedules(), model);

    // when
    EvaluatedBatch due = due(catalog, Map.of(), "2026-10-24T13:54:10Z");

    // then
    Command.Run run = due.messages().getFirst().runs().getFirst();
    assertEquals(limit, run.fields().textOrEmpty(Field.KEY_LIMIT));
  }

  @Test
  void shouldSpreadThousandsOfMessages() {
    // given
    ActiveCatalog one = catalog("0 12 * * *", "{ overlap: \"skip\" }");
    ActiveSchedule nightly = one.schedules().schedules().getFirst();
    List<ActiveSchedule> many =
        IntStream.range(0, 2500)
            .mapToObj(i -> new ActiveSchedule(named(nightly, "s" + i), nightly.times(), 0))
            .toList();
    ActiveCatalog catalog = with(new ActiveSchedules(many, one.matcher(), Model.EMPTY));

    // when
    List<Integer> sizes = new ArrayList<>();
    Set<String> sent = new HashSet<>();
    long now = millis("2026-10-24T12:00:01Z");
    EvaluatedBatch due = runs.due(catalog, Map.of(), paused::contains, now);
    while (due != null) {
      sizes.add(due.messages().size());
      due.messages().forEach(message -> sent.add(message.messageId()));
      due = runs.due(catalog, Map.of(), paused::contains, now);
    }

    // then
    assertEquals(List.of(1000, 1000, 500), sizes);
    assertEquals(2500, sent.size());
  }

  @Test
  void shouldCountOnlyTimesAfterAChange() {
    // given: at 13:50, the time of a daily job changes from 14:00 to 13:30
    ActiveCatalog catalog = catalog("30 13 * * *", "{ missed: \"each\" }");

    // when
    EvaluatedBatch today =
        runs.due(catalog, Map.of(), paused::contains, millis("2026-10-24T23:59:00Z"));
    EvaluatedBatch tomorrow = due(catalog, Map.of(), "2026-10-25T13:30:00Z");

    // then
    assertNull(today);
    assertEquals(List.of("2026-10-25T13:30:00Z"), times(tomorrow));
  }

  private EvaluatedBatch due(ActiveCatalog catalog, Map<String, Long> accepted, String now) {
    return Objects.requireNonNull(runs.due(catalog, accepted, paused::contains, millis(now)));
  }

  private static List<String> times(EvaluatedBatch batch) {
    return batch.messages().stream()
        .map(message -> Objects.requireNonNull(PlannedTime.of(message.fields())))
        .map(planned -> Instant.ofEpochMilli(planned.at()).toString())
        .toList();
  }

  private static long millis(String time) {
    return Instant.parse(time).toEpochMilli();
  }

  private static ActiveCatalog catalog(String cron, String options) {
    String text = "schedule nightly \"" + cron + "\" run report { day: day } with " + options;
    Model model = new SourceReader().read(new SourceText("test.distric", text)).model();
    Schedule schedule = model.schedules().getFirst();
    Matcher matcher =
        new MatcherCompiler(DecoderLimits.STANDARD)
            .compile(Model.EMPTY.withRules(RulesById.of(List.of(ScheduledRule.of(schedule)))), 1);
    ActiveSchedule active =
        new ActiveSchedule(schedule, new CronTimes(cron, schedule.zone()), millis(CHANGED));
    return with(new ActiveSchedules(List.of(active), matcher, Model.EMPTY));
  }

  private static ActiveCatalog with(ActiveSchedules schedules) {
    return with(schedules, Model.EMPTY);
  }

  private static ActiveCatalog with(ActiveSchedules schedules, Model model) {
    Matcher matcher = Objects.requireNonNull(schedules.matcher());
    return new ActiveCatalog(
        1,
        true,
        matcher,
        model,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        schedules,
        ProtobufTypes.NONE,
        () -> _ -> Meaning.CURRENT,
        0,
        List.of());
  }

  private static Schedule named(ActiveSchedule schedule, String id) {
    Schedule declared = schedule.schedule();
    return new Schedule(
        id,
        declared.title(),
        declared.cron(),
        declared.zone(),
        declared.workflow(),
        declared.params(),
        declared.options(),
        declared.comments(),
        declared.span());
  }
}
