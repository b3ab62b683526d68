package io.distric.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ProblemCode;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class DeliveryTest {

  private static final Reply ACCEPTED =
      new Receipt(
          "", true, false, 1, List.of(), List.of(), 0, "", List.of(), List.of(), null, List.of(),
          List.of());
  private static final Reply FULL = ProblemCode.OVERLOADED.retry("the node is full", 1);
  private static final Reply BROKEN = ProblemCode.MALFORMED_JSON.problem("not JSON");

  private final List<String> waits = new ArrayList<>();

  @Test
  void shouldRepeatOnlyRecordsThatTheNodeCannotAcceptYet() throws Exception {
    // given
    Node node = new Node(true, List.of(List.of(ACCEPTED, FULL, BROKEN), List.of(ACCEPTED)));

    // when
    Delivery.Result result = new Delivery(node, waits::add).send(records("a", "b", "c"));

    // then
    assertEquals(List.of("a", "b", "c", "b"), node.taken);
    assertEquals(List.of("c"), result.refused().stream().map(RefusedRecord::part).toList());
    assertEquals(Set.of(), result.reassigned());
    assertEquals(List.of("waits: the node is full"), waits);
  }

  @Test
  void shouldNamePartsThatItHasNotProcessedBecauseAnotherNodeReadsThem() throws Exception {
    // given
    Node node = new Node(false, List.of(List.of(ACCEPTED, FULL)));

    // when
    Delivery.Result result = new Delivery(node, waits::add).send(records("a", "b"));

    // then
    assertEquals(Set.of("b"), result.reassigned());
    assertEquals(List.of("a", "b"), node.taken);
  }

  private static List<SourceRecord> records(String... parts) {
    return List.of(parts).stream()
        .map(
            part ->
                new SourceRecord(new SourceOffset(part, 0, 0), null, null, null, null, new byte[0]))
        .toList();
  }

  /** A node with prepared replies. */
  private static final class Node implements SourceNode {
    private final boolean reads;
    private final Iterator<List<Reply>> replies;
    private final List<String> taken = new ArrayList<>();

    Node(boolean reads, List<List<Reply>> replies) {
      this.reads = reads;
      this.replies = replies.iterator();
    }

    @Override
    public String missing() {
      return "";
    }

    @Override
    public boolean reads(String part) {
      return reads;
    }

    @Override
    public long position(String part) {
      return -1;
    }

    @Override
    public long takenEnd(String part) {
      return -1;
    }

    @Override
    public long mark(String part, String name) {
      return -1;
    }

    @Override
    public CompletableFuture<Void> raiseMark(String part, String name, long value) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<List<Reply>> take(List<SourceRecord> records) {
      records.forEach(record -> taken.add(record.place().part()));
      return CompletableFuture.completedFuture(replies.next());
    }

    @Override
    public CompletableFuture<Void> advance(String part, long next, List<RefusedRecord> refused) {
      return CompletableFuture.completedFuture(null);
    }
  }
}
