package io.distric.storage.contract;

import static io.distric.storage.contract.HistoryContract.ids;
import static io.distric.storage.contract.HistoryContract.newestFirst;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Event;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Labels;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryBackend.Batch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that every database for finished instances has to pass. */
public interface DatabaseContract extends HistoryContract {

  /** The end of all ids. */
  UUID LAST = new UUID(Long.MAX_VALUE, Long.MAX_VALUE);

  /** Opens an empty database without a journal. */
  HistoryBackend backend() throws Exception;

  @Test
  default void shouldKeepInstancesThatTheJournalHasDeleted() throws Exception {
    // given
    List<InstanceRecord> ended =
        IntStream.range(0, 2000)
            .mapToObj(number -> TestInstances.completed(number, number))
            .toList();
    try (TestHistory history = open()) {
      history.end(ended.subList(0, 1000));
      history.awaitStored();
      history.forgetJournals();
    }

    // when
    try (TestHistory history = open()) {
      history.end(ended.subList(1000, 2000));
      history.awaitStored();
      history.forgetJournals();

      // then
      assertEquals(newestFirst(ended), ids(history.list(InstanceFilter.ALL, 500)));
      assertEquals("", history.store().missing());
      assertEquals(0, history.database().entriesLost());
    }
  }

  @Test
  default void shouldStoreABatchOnlyAtItsPosition() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given
      assertEquals(0, backend.position(1));
      List<InstanceRecord> first =
          List.of(TestInstances.completed(1, 1), TestInstances.completed(2, 2));

      // when
      long stored = backend.store(new Batch(1, 0, 7, false, first));
      long repeated =
          backend.store(new Batch(1, 0, 9, false, List.of(TestInstances.completed(3, 3))));
      backend.store(new Batch(1, 7, 20, true, List.of()));
      // Instances of a copied journal can be in the database already.
      long again = backend.store(new Batch(1, 20, 21, false, first));

      // then
      assertEquals(7, stored);
      assertEquals(7, repeated);
      assertEquals(21, again);
      assertEquals(21, backend.position(1));
      assertEquals(0, backend.position(0));
      assertEquals(List.of(new Gap(8, 20)), backend.gaps(1));
      assertEquals(List.of(), backend.gaps(0));
      assertEquals(
          newestFirst(first), ids(backend.newest(InstanceFilter.ALL, LAST, 10).instances()));
    }
  }

  @Test
  default void shouldKeepOnlyTheLastRecordOfARetriedInstance() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given
      assertEquals(0, backend.position(0));
      Event.Failure failure = new Event.Failure("no_luck", "it failed");
      InstanceRecord failed = TestInstances.of(1, 1, 5, "review", failure);
      InstanceRecord failedAgain = TestInstances.of(1, 1, 50, "review", failure);
      InstanceRecord completed = TestInstances.of(1, 1, 500, "review", null);

      // when
      backend.store(new Batch(0, 0, 1, false, List.of(failed)));
      backend.store(new Batch(0, 1, 2, false, List.of(failedAgain, completed)));
      assertFalse(backend.retain(TestInstances.START + 100, Long.MAX_VALUE));

      // then
      List<InstanceRecord> listed = backend.newest(InstanceFilter.ALL, LAST, 10).instances();
      assertEquals(List.of(Status.COMPLETED), listed.stream().map(InstanceRecord::status).toList());
      assertEquals(
          completed.completedAt(), backend.find(completed.id()).orElseThrow().completedAt());
    }
  }

  @Test
  default void shouldReplaceAndDeleteTheLabelsOfAnInstance() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given
      InstanceRecord failed =
          TestInstances.labelled(TestInstances.failed(1, 1, "no_luck"), "a:1", "b:1", "c:1");
      InstanceRecord moved =
          TestInstances.labelled(TestInstances.of(1, 1, 500, "review", null), "a:1", "b:2");
      backend.store(new Batch(0, backend.position(0), 1, false, List.of(failed)));

      // when
      backend.store(new Batch(0, 1, 2, false, List.of(moved)));
      List<String> found = matching(backend, "a:1", "b:1", "b:2", "c:1");
      assertFalse(backend.retain(TestInstances.START + 1000, Long.MAX_VALUE));
      backend.store(new Batch(0, 2, 3, false, List.of(TestInstances.completed(1, 1))));

      // then
      assertEquals(List.of("a:1", "b:2"), found);
      assertEquals(List.of(), matching(backend, "a:1", "b:2"));
    }
  }

  @Test
  default void shouldFindARareLabelWithoutReadingOtherInstances() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given: more instances than one search reads
      List<InstanceRecord> ended =
          IntStream.range(0, 1000)
              .mapToObj(
                  it ->
                      TestInstances.labelled(
                          TestInstances.completed(it, it), "all:x", "customer:" + it))
              .toList();
      backend.store(new Batch(0, backend.position(0), 1, false, ended));

      // when
      HistoryBackend.Found found =
          backend.newest(
              HistoryContract.withLabels(Labels.parse(List.of("all:x", "customer:3"))), LAST, 10);

      // then
      assertEquals(List.of(ended.get(3).id()), ids(found.instances()));
      assertNull(found.reached());
    }
  }

  @Test
  default void shouldHideErasedInstancesAtOnceAndDeleteThem() throws Exception {
    // given: the erased instances fill whole pages
    List<InstanceRecord> ended =
        IntStream.range(0, 100)
            .mapToObj(it -> TestInstances.labelled(TestInstances.completed(it, it), "c:" + it))
            .toList();
    List<InstanceRecord> kept = new ArrayList<>(ended);
    kept.subList(10, 90).clear();
    try (TestHistory history = open()) {
      history.end(ended);
      history.awaitStored();

      // when
      BooleanSupplier deleted = history.erase(ended.subList(10, 90));

      // then
      assertEquals(newestFirst(kept), ids(history.list(InstanceFilter.ALL, 7)));
      assertTrue(history.store().find(ended.get(10).id()).isEmpty());
      TestHistory.await(deleted);
    }
    try (HistoryBackend backend = backend()) {
      assertEquals(
          newestFirst(kept), ids(backend.newest(InstanceFilter.ALL, LAST, 500).instances()));
      assertEquals(List.of("c:9"), matching(backend, "c:9", "c:10"));
    }
  }

  @Test
  default void shouldDeleteAnInstanceByTheRetentionOfItsLastRecord() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given: all end after 5 ms, but two are retried
      List<InstanceRecord> first =
          IntStream.range(0, 4)
              .mapToObj(
                  it -> TestInstances.expiring(TestInstances.completed(it, 0), it == 0 ? 96 : 95))
              .toList();
      InstanceRecord later = TestInstances.expiring(TestInstances.of(1, 0, 50, "review", null), 95);
      InstanceRecord moved = TestInstances.of(2, 0, 50, "review", null);
      backend.store(new Batch(0, backend.position(0), 1, false, first));
      backend.store(new Batch(0, 1, 2, false, List.of(later, moved)));

      // when
      assertFalse(backend.expire(TestInstances.START + 100));
      List<Boolean> left = new ArrayList<>();
      for (InstanceRecord instance : first) {
        left.add(backend.find(instance.id()).isPresent());
      }
      assertFalse(backend.expire(TestInstances.START + 1000));

      // then
      assertEquals(List.of(true, true, true, false), left);
      assertEquals(
          List.of(moved.id()), ids(backend.newest(InstanceFilter.ALL, LAST, 9).instances()));
    }
  }

  /** Returns those of some labels for which a database finds an instance. */
  static List<String> matching(HistoryBackend backend, String... labels) throws IOException {
    List<String> found = new ArrayList<>();
    for (String label : labels) {
      InstanceFilter filter = HistoryContract.withLabels(Labels.parse(List.of(label)));
      if (!backend.newest(filter, LAST, 10).instances().isEmpty()) {
        found.add(label);
      }
    }
    return found;
  }

  @Test
  default void shouldDeleteInstancesByAgeAndSize() throws Exception {
    try (HistoryBackend backend = backend()) {
      // given
      assertEquals(0, backend.position(0));
      InstanceRecord waitedForLong = TestInstances.of(0, 0, 9000, "review", null);
      List<InstanceRecord> short1 =
          IntStream.range(1, 100)
              .mapToObj(number -> TestInstances.completed(number, number))
              .toList();
      backend.store(new Batch(0, 0, 1, false, List.of(waitedForLong)));
      backend.store(new Batch(0, 1, 2, false, short1));

      // when
      assertFalse(backend.retain(TestInstances.START + 55, Long.MAX_VALUE));
      List<UUID> young = ids(backend.newest(InstanceFilter.ALL, LAST, 1000).instances());
      while (backend.retain(0, 5000)) {
        // Delete until the size fits.
      }
      List<UUID> few = ids(backend.newest(InstanceFilter.ALL, LAST, 1000).instances());

      // then
      assertEquals(51, young.size());
      assertTrue(young.contains(waitedForLong.id()));
      assertTrue(few.size() < 40 && few.size() > 10, few.size() + " instances");
      assertTrue(few.contains(waitedForLong.id()));
      assertEquals(short1.getLast().id(), few.getFirst());
    }
  }
}
