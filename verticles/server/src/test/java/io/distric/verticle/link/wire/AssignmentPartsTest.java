package io.distric.verticle.link.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.codec.LinkBudget;
import io.distric.command.Command;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.Connection;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AssignmentPartsTest {

  /** The partition and the term. */
  private static final int HEAD_BYTES = 4;

  private final Assignments.Builder orders = Assignments.newBuilder().setPartition(1).setTerm(2);

  @Test
  void shouldSendTheCompleteListAfterThePartsAndWithoutTypesOrInputs() {
    // given: 80 MiB, of which no input has a byte
    Connection shared =
        Connection.newBuilder().setSettings(ByteString.copyFrom(new byte[20 << 10])).build();
    IntStream.range(0, 4096).forEach(i -> orders.addStart(task(i).setConnection(shared)));

    // when
    List<Assignments> messages = AssignmentParts.of(orders.setComplete(true).build()).messages();

    // then
    List<Assignments> parts = messages.subList(0, messages.size() - 1);
    assertWithinBudget(parts);
    assertTrue(
        orders
            .getStartList()
            .equals(parts.stream().flatMap(it -> it.getStartList().stream()).toList()));
    assertTrue(messages.getLast().getComplete());
    assertEquals(
        IntStream.range(0, 4096).mapToObj(i -> task(i).clearType().build()).toList(),
        messages.getLast().getStartList());
  }

  @Test
  void shouldSendAllCancellationsBeforeTheNextAttempts() {
    // given
    IntStream.range(0, 100_000).forEach(i -> orders.addCancel(task(i).getTask()));

    // when
    List<Assignments> parts = AssignmentParts.of(orders.addStart(task(0)).build()).messages();

    // then
    assertWithinBudget(parts);
    assertEquals(100_000, parts.stream().mapToInt(Assignments::getCancelCount).sum());
    assertEquals(List.of(0, 0, 1), parts.stream().map(Assignments::getStartCount).toList());
  }

  @Test
  void shouldFailOnlyATaskThatNoWorkerAccepts() {
    // given
    ByteString input = ByteString.copyFrom(new byte[LinkBudget.BYTES_MAX]);
    orders.addStart(task(1).setStep("mail").setInput(input));
    orders.addStart(task(2).setInput(input.substring(2000)));

    // when
    AssignmentParts parts = AssignmentParts.of(orders.build());

    // then
    assertEquals(1, parts.messages().size());
    assertEquals(task(2).getTask(), parts.messages().getFirst().getStart(0).getTask());
    assertTrue(parts.messages().getFirst().getSerializedSize() < LinkBudget.BYTES_MAX);
    Command.FailTask failure = (Command.FailTask) parts.failures().getFirst();
    assertEquals(List.of(new UUID(1, 1), "bad_input"), List.of(failure.task(), failure.code()));
    assertTrue(failure.message().startsWith("task 'mail' was not sent"), failure::message);
  }

  private static void assertWithinBudget(List<Assignments> parts) {
    for (Assignments part : parts) {
      assertTrue(part.getSerializedSize() <= LinkBudget.PART_BYTES + HEAD_BYTES);
      assertEquals(List.of(1, 2L), List.of(part.getPartition(), part.getTerm()));
      assertFalse(part.getComplete());
    }
  }

  private static Assignment.Builder task(int number) {
    ByteString id = WorkerMessages.encode(new UUID(1, number));
    return Assignment.newBuilder().setTask(id).setInstance(id).setAttempt(1).setType("t");
  }
}
