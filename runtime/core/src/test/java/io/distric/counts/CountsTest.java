package io.distric.counts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import io.distric.storage.DurableFile;
import io.distric.storage.damage.Damage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CountsTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long START = 480_000 * HOUR;
  private static final Bars MINUTES = new Bars(START, 1, 3);

  @TempDir Path dir;

  @Test
  void shouldCountEachEntryOnceWhenTheLogIsAppliedAgain() throws IOException {
    // given
    Counts killed = open("a");
    fail(killed, 1, START + 7000);
    killed.save();
    fail(killed, 2, START + MINUTE);

    // when
    Counts restarted = open("a");
    fail(restarted, 1, START + 7000);
    fail(restarted, 2, START + MINUTE);

    // then
    Chart.Series series = only(restarted, Measure.FAILURES, MINUTES);
    assertArrayEquals(new long[] {1, 1, 0}, series.counts());
    assertEquals(List.of(START + 7000, START + MINUTE), List.of(series.first(), series.last()));
  }

  @Test
  void shouldFillTheGapsOfTwoReplicasWithoutCountingTwice() throws IOException {
    // given
    Counts a = open("a");
    Counts b = open("b");
    fail(a, 1, START);
    fail(b, 2, START + MINUTE);
    fail(a, 3, START + 2 * MINUTE);

    // when
    copy(a, b);
    fail(b, 3, START + 2 * MINUTE);
    copy(b, a);

    // then
    for (Counts each : List.of(a, b)) {
      assertArrayEquals(new long[] {1, 1, 1}, only(each, Measure.ENDS, MINUTES).counts());
      assertEquals(3, only(each, Measure.ENDS, new Bars(START, 60, 1)).total());
    }
  }

  @Test
  void shouldCopyAWeekInPartsAndThenOnlyChanges() throws IOException {
    // given
    Counts a = open("a");
    Counts b = open("b");
    for (int n = 0; n < 168 * 200; n++) {
      match(a, "a", "rule" + n % 200, START + n / 200 * HOUR);
    }
    match(b, "b", "rule0", START);
    CountExchange asking = new CountExchange(b);
    CountExchange answering = new CountExchange(a);

    // when
    List<Boolean> hadHours = new ArrayList<>();
    for (int round = 0; round < 3; round++) {
      byte[] answer = answering.answer(asking.question(List.of("a")));
      asking.accept("a", answer);
      hadHours.add(answer.length > 100);
    }

    // then
    assertEquals(List.of(true, true, false), hadHours);
    Chart week = b.chart(Measure.MATCHES, new Bars(START, 168 * 60, 1), key -> key);
    assertArrayEquals(new long[] {168 * 200 + 1}, week.totals().get("matched"));
  }

  @Test
  void shouldKeepOldHoursWithoutMinutesAndDeleteTheOldest() throws IOException {
    // given
    Counts counts = open("a");
    for (int hour = 0; hour <= CountFiles.HOURS_MAX; hour++) {
      match(counts, "a", "rule", START + hour * HOUR + 59 * MINUTE);
    }

    // when
    counts.save();

    // then
    Chart.Series all = only(open("a"), Measure.MATCHES, new Bars(START, 60, 800));
    assertEquals(CountFiles.HOURS_MAX, all.total());
    assertEquals(START + HOUR + 59 * MINUTE, all.first());
    assertEquals(
        60,
        Files.size(dir.resolve("a/matches-480744")) - Files.size(dir.resolve("a/matches-480001")));
  }

  @Test
  void shouldCountTheSeriesBeyondTheLimitTogether() throws IOException {
    // given
    Counts counts = open("a");

    // when
    for (int n = 0; n < HourCounts.SERIES_MAX + 5; n++) {
      match(counts, "a", "rule" + n, START);
    }

    // then
    Chart.Series largest = counts.chart(Measure.MATCHES, MINUTES, key -> key).series().getFirst();
    assertEquals("", largest.key().name());
    assertEquals(5, largest.total());
  }

  @Test
  void shouldSumOnlyTheSelectedSeriesOfThePeriod() throws IOException {
    // given
    Counts counts = open("a");
    match(counts, "a", "zahlung-ä", START);
    match(counts, "b", "zahlung-ä", START + MINUTE);
    match(counts, "a", "hidden", START);
    match(counts, "a", "later", START + 3 * MINUTE);

    // when
    Chart chart =
        counts.chart(Measure.MATCHES, MINUTES, key -> key.name().equals("hidden") ? null : key);

    // then
    assertEquals(List.of("zahlung-ä"), chart.series().stream().map(it -> it.key().name()).toList());
    assertArrayEquals(new long[] {1, 1, 0}, chart.totals().get("matched"));
  }

  @Test
  void shouldStoreNoDataOfAnInstance() throws IOException {
    // given
    Counts counts = open("a");
    fail(counts, 1, START);

    // when
    counts.save();

    // then
    String file = Files.readString(dir.resolve("a/failures-480000"), StandardCharsets.ISO_8859_1);
    assertTrue(file.contains("card declined"), file);
    assertFalse(file.contains("alder") || file.contains("4556"), file);
  }

  @Test
  void shouldLoseOnlyTheHourOfADamagedFile() throws IOException {
    // given
    Counts counts = open("a");
    fail(counts, 1, START);
    fail(counts, 2, START + HOUR);
    counts.save();

    // when
    Files.writeString(dir.resolve("a/ends-480000"), "damaged");

    // then
    assertArrayEquals(
        new long[] {0, 1}, only(open("a"), Measure.ENDS, new Bars(START, 60, 2)).counts());
  }

  @ParameterizedTest
  @ValueSource(strings = {"changed", "empty", "missing", "without its folder"})
  void shouldReportADamagedFileAlsoAfterItWasReplaced(String harm) throws IOException {
    // given
    Counts first = open("a");
    fail(first, 1, START);
    first.save();
    Path file = dir.resolve("a/ends-480000");
    switch (harm) {
      case "missing" -> Files.delete(file);
      case "without its folder" -> DurableFile.deleteAll(dir.resolve("a"));
      default -> Files.writeString(file, harm.equals("empty") ? "" : harm);
    }

    // when
    Counts second = open("a");
    fail(second, 2, START);
    second.save();

    // then
    Counts third = open("a");
    String what = third.damage().stream().map(Damage::what).toList().toString();
    assertTrue(
        what.contains("too few ends from 2024-10-04T00:00:00Z to 2024-10-04T01:00:00Z"), what);
    fail(third, 3, START + CountFiles.HOURS_MAX * HOUR);
    third.save();
    assertEquals(List.of(), third.damage());
  }

  @Test
  void shouldCopyADamagedHourAgainFromAnotherCoordinator() throws IOException {
    // given
    Counts a = open("a");
    Counts b = open("b");
    fail(a, 1, START);
    CountExchange asking = new CountExchange(b);
    CountExchange answering = new CountExchange(a);
    asking.accept("a", answering.answer(asking.question(List.of("a"))));
    b.save();
    b.save();
    Files.writeString(dir.resolve("b/ends-480000"), "damaged");
    var _ = b.chart(Measure.ENDS, MINUTES, key -> key);
    assertEquals(1, b.damage().size());

    // when
    asking.accept("a", answering.answer(asking.question(List.of("a"))));
    b.save();

    // then
    assertEquals(1, only(open("b"), Measure.ENDS, MINUTES).total());
    assertEquals(List.of(), open("b").damage());
  }

  @Test
  void shouldFindADamagedFileWithoutAChartAndIgnoreADamagedList() throws IOException {
    // given
    Counts first = open("a");
    fail(first, 1, START);
    first.save();
    Files.writeString(dir.resolve("a.hours"), "damaged");
    Files.writeString(dir.resolve("a/ends-480000"), "damaged");

    // when
    open("a").save();

    // then
    assertEquals(1, open("a").damage().size());
  }

  @Test
  void shouldSaveWhenTheDiskWorksAgain() throws IOException {
    // given
    Counts counts = open("away/a");
    fail(counts, 1, START);
    counts.save();

    // when
    Files.createDirectory(dir.resolve("away"));
    counts.save();

    // then
    assertEquals(1, only(open("away/a"), Measure.ENDS, MINUTES).total());
  }

  private Counts open(String node) throws IOException {
    return new Counts(dir.resolve(node));
  }

  private static void copy(Counts from, Counts to) {
    CountExchange asking = new CountExchange(to);
    asking.accept("other", new CountExchange(from).answer(asking.question(List.of("other"))));
  }

  private static Chart.Series only(Counts counts, Measure measure, Bars bars) {
    List<Chart.Series> all = counts.chart(measure, bars, key -> key).series();
    assertEquals(1, all.size());
    return all.getFirst();
  }

  private static void match(Counts counts, String node, String rule, long time) {
    counts.matched(node, rule, 1, time, time);
  }

  private static void fail(Counts counts, long index, long time) {
    Event.Failure error = new Event.Failure("card_4556-1234", "card 4556 of alder declined");
    InstanceRecord failed =
        new InstanceRecord(
            new UUID(0, index),
            "order",
            1,
            Status.FAILED,
            "alder",
            "rule",
            new byte[0],
            null,
            error,
            START,
            time,
            List.of(),
            TaggedFields.NONE);
    counts.ended(0, index, List.of(failed));
  }
}
