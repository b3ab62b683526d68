package io.distric.storage.contract;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.AttemptLogs;
import io.distric.api.Event;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceSearch;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.api.ends.EndFilter;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.ReasonFilter;
import io.distric.command.Labels;
import io.distric.command.LogLines;
import io.distric.storage.InstanceCodec;
import io.distric.task.api.TaskLog;
import io.distric.workflow.InstanceQueries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that every history has to pass. */
public interface HistoryContract {

  TestHistory open() throws Exception;

  @Test
  default void shouldFindAnInstanceWithAllItsFields() throws Exception {
    try (TestHistory history = open()) {
      // given
      InstanceRecord odd =
          TestInstances.of(7, 1, 2, "Prüfung '\0\" 🚀", new Event.Failure("code\0", "what\0ever"));
      history.end(List.of(TestInstances.completed(6, 1), odd, TestInstances.completed(8, 1)));
      history.awaitStored();

      // when
      InstanceRecord found = history.store().find(odd.id()).orElseThrow();
      Set<Status> all = Set.of();
      InstanceFilter filter =
          new InstanceFilter(
              all, odd.workflow(), null, null, null, 0, Long.MAX_VALUE, all, null, null);
      List<InstanceRecord> listed = history.list(filter, 10);

      // then
      InstanceCodec codec = new InstanceCodec();
      assertArrayEquals(codec.encode(odd), codec.encode(found));
      assertEquals(List.of(odd.id()), ids(listed));
      assertTrue(history.store().find(TestInstances.id(9, 1)).isEmpty());
    }
  }

  @Test
  default void shouldLeaveOutLogsOnlyInLists() throws Exception {
    try (TestHistory history = open()) {
      // given
      LogLines log = new LogLines.Builder().add(1, TaskLog.Level.INFO, "a line").build();
      AttemptLogs logs = AttemptLogs.NONE.with(new AttemptLogs.Entry("deploy", 1, log));
      InstanceRecord ended = TestInstances.completed(1, 1);
      history.end(List.of(ended.with(logs.addTo(ended.fields()))));
      history.awaitStored();

      // when
      InstanceRecord found = history.store().find(ended.id()).orElseThrow();
      InstanceRecord listed = history.list(InstanceFilter.ALL, 10).getFirst();

      // then
      assertEquals(log, AttemptLogs.of(found).find("deploy", 1));
      assertTrue(AttemptLogs.of(listed).isEmpty());
    }
  }

  @Test
  default void shouldListInstancesWithEqualTimesOnce() throws Exception {
    try (TestHistory history = open()) {
      // given
      List<InstanceRecord> ended =
          IntStream.range(0, 100).mapToObj(number -> TestInstances.completed(number, 50)).toList();
      history.end(ended);
      history.awaitStored();

      // when
      List<InstanceRecord> listed = history.list(InstanceFilter.ALL, 10);

      // then
      assertEquals(newestFirst(ended), ids(listed));
    }
  }

  @Test
  default void shouldNotRepeatOrSkipWhileInstancesEnd() throws Exception {
    try (TestHistory history = open()) {
      // given
      List<InstanceRecord> first =
          IntStream.range(0, 60)
              .mapToObj(number -> TestInstances.completed(number, number / 3))
              .toList();
      history.end(first);
      history.awaitStored();
      List<UUID> listed = new ArrayList<>();

      // when
      String cursor = "";
      int later = 100;
      do {
        InstanceQueries.Page page = history.page(InstanceFilter.ALL, cursor, 7);
        listed.addAll(ids(page.instances()));
        history.end(
            List.of(
                TestInstances.completed(later, later), TestInstances.completed(later + 1, later)));
        later += 2;
        cursor = page.next();
      } while (!cursor.isEmpty());

      // then
      assertEquals(newestFirst(first), listed);
    }
  }

  @Test
  default void shouldSelectByEachCondition() throws Exception {
    try (TestHistory history = open()) {
      // given
      List<InstanceRecord> ended = new ArrayList<>();
      for (int number = 0; number < 40; number++) {
        ended.add(
            number % 4 == 0
                ? TestInstances.failed(number, number, number % 8 == 0 ? "http_503" : "timeout")
                : TestInstances.of(
                    number, number, number + 9, number % 5 == 0 ? "ship" : "review", null));
      }
      ended.add(TestInstances.inside(ended.getFirst(), 50, true));
      ended.add(TestInstances.inside(ended.getFirst(), 51, false));
      ended.add(TestInstances.withKey(52, "order-'7'"));
      history.end(ended);
      history.awaitStored();
      UUID outer = ended.getFirst().id();
      long start = TestInstances.START;
      Set<Status> all = Set.of();
      Set<Status> failed = Set.of(Status.FAILED, Status.CANCELLED);
      long none = Long.MAX_VALUE;

      // when, then
      Map<String, InstanceFilter> filters = new TreeMap<>();
      filters.put(
          "key", new InstanceFilter(all, null, null, null, null, 0, none, all, null, "order-'7'"));
      filters.put(
          "before 1970", new InstanceFilter(all, null, null, null, null, 0, -1, all, null, null));
      EndFilter end =
          new EndFilter(ended.get(ended.size() / 2).completedAt(), none, null, null, null);
      filters.put("end", filter(Labels.NONE, end));
      filters.putAll(
          Map.of(
              "all", InstanceFilter.ALL,
              "status",
                  new InstanceFilter(failed, null, null, null, null, 0, none, all, null, null),
              "workflow",
                  new InstanceFilter(all, "ship", null, null, null, 0, none, all, null, null),
              "rule", new InstanceFilter(all, null, "rule-3", null, null, 0, none, all, null, null),
              "message",
                  new InstanceFilter(all, null, null, "message-9", null, 0, none, all, null, null),
              "error",
                  new InstanceFilter(all, null, null, null, "timeout", 0, none, all, null, null),
              "time",
                  new InstanceFilter(
                      all, null, null, null, null, start + 3, start + 21, all, null, null),
              "tasks", new InstanceFilter(all, null, null, null, null, 0, none, failed, null, null),
              "two",
                  new InstanceFilter(
                      failed, "review", null, null, null, start + 9, none, all, null, null),
              "parent",
                  new InstanceFilter(all, null, null, null, null, 0, none, all, outer, null)));
      for (Map.Entry<String, InstanceFilter> filter : filters.entrySet()) {
        List<InstanceRecord> expected = ended.stream().filter(filter.getValue()::matches).toList();
        assertEquals(
            newestFirst(expected), ids(history.list(filter.getValue(), 3)), filter.getKey());
      }
    }
  }

  @Test
  default void shouldSelectElementsByTheirFailedOptionalStep() throws Exception {
    try (TestHistory history = open()) {
      // given
      InstanceRecord outer = TestInstances.completed(1, 1);
      InstanceRecord wanted = TestInstances.withFailedTask(outer, 2, "exit_3");
      history.end(
          List.of(
              outer,
              wanted,
              TestInstances.withFailedTask(outer, 3, "timeout"),
              TestInstances.inside(outer, 4, true),
              TestInstances.failed(5, 5, "exit_3")));
      history.awaitStored();
      String step = wanted.optionalFailures().getFirst().step();
      InstanceFilter filter =
          new InstanceFilter(
              Set.of(Status.COMPLETED),
              null,
              null,
              null,
              "exit_3",
              0,
              Long.MAX_VALUE,
              Set.of(),
              null,
              null,
              null,
              Labels.NONE,
              null,
              false,
              new EndFilter(0, Long.MAX_VALUE, step, null, null));

      // when, then
      assertEquals(List.of(wanted.id()), ids(history.list(filter, 3)));
    }
  }

  @Test
  default void shouldSelectStrandedEffectsWithoutTheEndedElements() throws Exception {
    try (TestHistory history = open()) {
      // given
      StandingEffects effects = new StandingEffects(List.of(), 1, false);
      InstanceRecord outer = effects.addAsStranded(TestInstances.completed(1, 1));
      InstanceRecord element = effects.addAsStranded(TestInstances.inside(outer, 2, true));
      history.end(List.of(outer, element, TestInstances.completed(3, 3)));
      history.awaitStored();
      InstanceFilter filter =
          new InstanceFilter(
              Set.of(),
              null,
              null,
              null,
              null,
              0,
              Long.MAX_VALUE,
              Set.of(),
              null,
              null,
              null,
              Labels.NONE,
              null,
              false,
              EndFilter.ALL,
              true);

      // when, then
      assertEquals(List.of(outer.id()), ids(history.list(filter, 3)));
    }
  }

  @Test
  default void shouldSelectByTheReasonOfTheEnd() throws Exception {
    try (TestHistory history = open()) {
      // given
      List<InstanceRecord> ended = new ArrayList<>(List.of(TestInstances.completed(1, 1)));
      for (String reason : List.of("finish:declined", "finish:expired", "step:ship")) {
        InstanceRecord plain = TestInstances.completed(ended.size() + 1, ended.size() + 1);
        ended.add(plain.with(EndReason.parse(reason).addTo(plain.fields())));
      }
      history.end(ended);
      history.awaitStored();

      // when, then
      assertEquals(ids(ended.subList(1, 2)), ids(history.list(reason("finish:declined"), 3)));
      assertEquals(2, history.list(reason("finish"), 3).size());
      assertEquals(ids(ended.subList(3, 4)), ids(history.list(reason("accident"), 3)));
    }
  }

  private static InstanceFilter reason(String text) {
    return filter(
        Labels.NONE, new EndFilter(0, Long.MAX_VALUE, null, null, ReasonFilter.parse(text)));
  }

  @Test
  default void shouldSelectByLabels() throws Exception {
    try (TestHistory history = open()) {
      // given
      List<InstanceRecord> ended = new ArrayList<>();
      for (int number = 0; number < 60; number++) {
        ended.add(
            TestInstances.labelled(
                TestInstances.completed(number, number),
                "customer:c'" + number % 12,
                "plan:" + number % 5));
      }
      ended.add(TestInstances.completed(60, 60));
      ended.add(
          TestInstances.labelled(TestInstances.completed(61, 61), "long:" + "🚀".repeat(256)));
      history.end(ended);
      history.awaitStored();

      // when, then
      for (String labels :
          List.of(
              "customer:c'1",
              "plan:2",
              "customer:c'1,plan:1",
              "plan:9",
              "customer:1",
              "long:" + "🚀".repeat(256))) {
        InstanceFilter filter = withLabels(Labels.parse(List.of(labels.split(","))));
        List<InstanceRecord> expected = ended.stream().filter(filter::matches).toList();
        assertEquals(newestFirst(expected), ids(history.list(filter, 3)), labels);
      }
    }
  }

  @Test
  default void shouldSelectOnlyADeclaredTimeByAnotherSpelling() throws Exception {
    try (TestHistory history = open()) {
      // given
      String local = "2026-01-15T12:00:00+01:00";
      List<InstanceRecord> ended = new ArrayList<>();
      String standard = "2026-01-15T11:00:00Z";
      for (String time : List.of(local, standard, local, "2026-01-15T12:00:00Z")) {
        InstanceRecord keyed = TestInstances.withKey(ended.size(), time);
        InstanceRecord labelled = TestInstances.labelled(keyed, "at:" + time, "plan:1");
        ended.add(time.equals(local) ? labelled : TestInstances.withTimeLabel(labelled, "at"));
      }
      while (ended.size() < 7) {
        InstanceRecord keyed = TestInstances.withKey(ended.size(), standard);
        ended.add(TestInstances.labelled(keyed, "at:" + standard, "plan:1"));
      }
      history.end(ended);
      history.awaitStored();

      // when, then
      InstanceFilter byLabel = withLabels(Labels.parse(List.of("at:" + local, "plan:1")));
      assertEquals(newestFirst(ended.subList(0, 3)), ids(history.list(byLabel, 2)));
      assertEquals(
          newestFirst(List.of(ended.get(0), ended.get(2))),
          ids(history.list(InstanceFilter.ALL.with(local, Labels.NONE), 2)));
    }
  }

  @Test
  default void shouldSearchKeysAndLabels() throws Exception {
    try (TestHistory history = open()) {
      // given
      List<InstanceRecord> ended = new ArrayList<>();
      ended.add(TestInstances.withKey(0, "Order-7"));
      ended.add(TestInstances.labelled(TestInstances.completed(1, 1), "source:orders"));
      for (int number = 2; number < 2100; number++) {
        ended.add(TestInstances.completed(number, number));
      }
      ended.add(TestInstances.withKey(2100, "order-8"));
      history.end(ended);
      history.awaitStored();
      Set<Status> all = Set.of();
      InstanceSearch search = new InstanceSearch("order");

      // when
      List<InstanceRecord> found =
          history.list(
              new InstanceFilter(
                  all,
                  null,
                  null,
                  null,
                  null,
                  0,
                  Long.MAX_VALUE,
                  all,
                  null,
                  null,
                  null,
                  Labels.NONE,
                  search,
                  false,
                  EndFilter.ALL),
              2);

      // then
      assertEquals(newestFirst(List.of(ended.get(0), ended.get(1), ended.getLast())), ids(found));
    }
  }

  @Test
  default void shouldStoreAndFindLongTexts() throws Exception {
    try (TestHistory history = open()) {
      // given
      String text =
          new Random(1).ints(5000, 33, 10_000).mapToObj(Character::toString).collect(joining());
      InstanceRecord one = TestInstances.failed(1, 1, text + "1");
      history.end(List.of(one, TestInstances.failed(2, 2, text + "2")));
      history.awaitStored();

      // when
      Set<Status> all = Set.of();
      InstanceFilter filter =
          new InstanceFilter(all, null, null, null, text + "1", 0, Long.MAX_VALUE, all, null, null);

      // then
      assertEquals(List.of(one.id()), ids(history.list(filter, 10)));
    }
  }

  @Test
  default void shouldRefuseAnInvalidCursor() throws Exception {
    try (TestHistory history = open()) {
      assertThrows(
          IllegalArgumentException.class, () -> history.page(InstanceFilter.ALL, "eA", 10));
    }
  }

  /** The ids of instances, in the order of a list. */
  static List<UUID> newestFirst(List<InstanceRecord> instances) {
    return ids(instances).stream().sorted(Comparator.reverseOrder()).toList();
  }

  static List<UUID> ids(List<InstanceRecord> instances) {
    return instances.stream().map(InstanceRecord::id).toList();
  }

  static InstanceFilter withLabels(Labels labels) {
    return filter(labels, EndFilter.ALL);
  }

  private static InstanceFilter filter(Labels labels, EndFilter end) {
    return new InstanceFilter(
        Set.of(),
        null,
        null,
        null,
        null,
        0,
        Long.MAX_VALUE,
        Set.of(),
        null,
        null,
        null,
        labels,
        null,
        false,
        end);
  }
}
