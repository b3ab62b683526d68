package io.distric.verticle.running;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.catalog.tasks.KnownType;
import io.distric.dsl.task.TaskDescription;
import io.distric.protocol.WorkerHello;
import io.distric.task.api.TaskSignature;
import io.distric.task.api.TaskSignature.Shape;
import io.distric.task.run.TaskRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a coordinator combines and remembers the signatures of workers. */
final class KnownTypesTest {

  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final TaskSignature OLD =
      TaskSignature.of("")
          .required("amount", Shape.NUMBER)
          .required("id", Shape.NUMBER)
          .required("rate", Shape.NUMBER);
  private static final TaskSignature NEW =
      TaskSignature.of("Tax.")
          .required("amount", Shape.NUMBER)
          .required("id", Shape.TEXT)
          .required("country", Shape.TEXT);

  private long nanos;
  private final KnownTypes types = new KnownTypes(TaskRegistry.of(List.of()), LEASE, () -> nanos);

  @Test
  void shouldAcceptWhatOneOfTwoVersionsAcceptsUntilTheOldOneLeaves() {
    // when
    offer("a", "tax", OLD);
    offer("b", "tax", NEW);

    // then
    TaskSignature either =
        TaskSignature.of("Tax.")
            .required("amount", Shape.NUMBER)
            .required("id", Shape.ANY)
            .optional("rate", Shape.NUMBER)
            .optional("country", Shape.TEXT);
    assertEquals(List.of(new KnownType("tax", false, 2, either, false)), types.known());
    advance(LEASE.plusNanos(1));
    offer("b", "tax", NEW);
    assertEquals(List.of(new KnownType("tax", false, 1, NEW, true)), types.known());
  }

  @Test
  void shouldRememberALimitedNumberOfTypesForALimitedTime() {
    // given
    for (int i = 0; i < KnownTypes.REMEMBERED_MAX + 5; i++) {
      offer("w" + i, "t" + i, NEW);
    }

    // when
    advance(LEASE.plusNanos(1));

    // then
    assertEquals(KnownTypes.REMEMBERED_MAX, types.described().size());
    assertEquals(new KnownType("t10", false, 0, NEW, true), types.known().getFirst());
    advance(KnownTypes.REMEMBERED);
    assertEquals(List.of(), types.known());
  }

  @Test
  void shouldKeepTheParametersOfATypeWithAReservedName() {
    // when
    offer("a", "core.sleep", NEW);
    offer("b", "message.send", NEW);

    // then
    assertEquals(
        List.of("message.send"), types.described().stream().map(TaskDescription::type).toList());
  }

  private void advance(Duration time) {
    nanos += time.toNanos();
    types.removeSilent();
  }

  private void offer(String worker, String type, TaskSignature signature) {
    WorkerHello.Slots slots = new WorkerHello.Slots(type, 1, 0, false, List.of(), 0, signature, 0);
    types.onHeartbeat(
        new WorkerHello(worker, worker + "/1", "", List.of(slots), 1, 1, Map.of(), null));
  }
}
