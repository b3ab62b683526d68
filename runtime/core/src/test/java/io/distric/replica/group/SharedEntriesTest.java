package io.distric.replica.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.facts.FactsCodec;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsMachine;
import io.distric.facts.WindowedMessage;
import io.distric.replica.EntrySharing;
import io.distric.replica.ReplicaGroup.OutcomeUnknownException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class SharedEntriesTest {

  private final FactsMachine machine = new FactsMachine();
  private final EntrySharing sharing = machine.sharing();
  private final List<Written> log = new ArrayList<>();
  private final TestTimer timer = new TestTimer();
  private final SharedEntries entries = new SharedEntries(sharing, this::write, timer);

  private static final class TestTimer implements SharedEntries.Timer {
    private final List<Long> delays = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private long now;

    @Override
    public long nanos() {
      return now;
    }

    @Override
    public void schedule(long nanos, Runnable task) {
      delays.add(nanos);
      tasks.add(task);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Written(byte[] bytes, CompletableFuture<Object> result) {}

  @Test
  void shouldGiveEachPartOfAJoinedEntryTheResultThatItWouldHaveAlone() {
    // given
    List<byte[]> parts = List.of(counting("a"), counting("b", "c"), counting("d"));
    List<CompletableFuture<Object>> results = parts.stream().map(entries::submit).toList();

    // when
    commit(0);
    commit(1);

    // then
    assertEquals(2, log.size());
    FactsMachine alone = new FactsMachine();
    for (int i = 0; i < parts.size(); i++) {
      Object expected = alone.apply(i + 1, ByteBuffer.wrap(parts.get(i)));
      assertEquals(expected, sharing.decode(sharing.encode(results.get(i).resultNow())));
    }
  }

  @Test
  void shouldFailAllPartsOfAnEntryAndContinueWithTheNext() {
    // given
    var _ = entries.submit(counting("a"));
    List<CompletableFuture<Object>> joined =
        List.of(entries.submit(counting("b")), entries.submit(counting("c")));
    commit(0);
    CompletableFuture<Object> later = entries.submit(counting("d"));
    OutcomeUnknownException unknown = new OutcomeUnknownException("no majority", null);

    // when
    log.get(1).result.completeExceptionally(unknown);

    // then
    joined.forEach(part -> assertSame(unknown, part.exceptionNow()));
    assertFalse(later.isDone());
    commit(2);
    assertEquals(Future.State.SUCCESS, later.state());
  }

  @Test
  void shouldTakeTheSenderOfTheLastEntryAlong() {
    // given
    var _ = entries.submit(counting("a1"));
    var other = entries.submit(counting("b1"));
    timer.now += 2000;
    commit(0);

    // when
    var returned = entries.submit(counting("a2"));
    commit(1);

    // then
    assertEquals(2, log.size());
    assertTrue(other.isDone() && returned.isDone());
  }

  @Test
  void shouldWaitHalfTheTimeOfAnEntryForASenderThatDoesNotReturn() {
    // given
    var _ = entries.submit(counting("a"));
    var _ = entries.submit(counting("b"));
    timer.now += 2000;
    commit(0);
    int before = log.size();

    // when
    timer.tasks.getFirst().run();

    // then
    assertEquals(List.of(1000L), timer.delays);
    assertEquals(List.of(1, 2), List.of(before, log.size()));
  }

  @Test
  void shouldNeverLetTheOnlySenderWait() {
    for (int i = 0; i < 3; i++) {
      // when
      var _ = entries.submit(counting("a" + i));

      // then
      assertEquals(i + 1, log.size());
      timer.now += 2000;
      commit(i);
    }
    assertEquals(List.of(), timer.delays);
  }

  @Test
  void shouldNotJoinPartsBeyondTheLimit() {
    // given
    byte[] half = counting("x".repeat(SharedEntries.WAITING_BYTES_MAX / 2));

    // when
    for (int i = 0; i < 4; i++) {
      var _ = entries.submit(half);
    }

    // then
    assertEquals(3, log.size());
    assertTrue(log.stream().allMatch(entry -> entry.bytes.length == half.length));
  }

  private CompletableFuture<Object> write(byte[] entry) {
    log.add(new Written(entry, new CompletableFuture<>()));
    return log.getLast().result;
  }

  private void commit(int entry) {
    Written written = log.get(entry);
    written.result.complete(machine.apply(entry + 1, ByteBuffer.wrap(written.bytes)));
  }

  /** Returns an entry with one command for each id. */
  private static byte[] counting(String... ids) {
    List<FactsCommand> commands = new ArrayList<>();
    for (String id : ids) {
      var message =
          new WindowedMessage("shop", id, WindowedMessage.Origin.SENT, 1, 5, 5, List.of());
      commands.add(new FactsCommand.Count(1, List.of(message)));
    }
    return FactsCodec.encode(commands);
  }
}
