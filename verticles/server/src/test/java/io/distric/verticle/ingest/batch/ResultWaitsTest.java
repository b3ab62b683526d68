package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Cursor;
import io.distric.api.Event;
import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.api.Receipt;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import io.distric.protocol.EventBatch;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests results whose events were published before the receipt, or not at all. */
@ExtendWith(VertxExtension.class)
final class ResultWaitsTest {

  private static final UUID INSTANCE = new UUID(1, 1);
  private static final Client CLIENT = new Client("shop", Role.SENDERS);
  private static final long ACCEPTED_AT = 7;

  private final Ended ended = new Ended();
  private Context context;
  private ResultWaits waits;

  @BeforeEach
  void open(Vertx vertx) {
    context = vertx.getOrCreateContext();
    waits = new ResultWaits(context, ended, 10, 1);
  }

  @Test
  void shouldFindTheResultIfItsEventWasPublishedBeforeTheReceipt(VertxTestContext test) {
    context.runOnContext(
        turn -> {
          // given
          ended.add(INSTANCE);
          waits.onEvents(new EventBatch(0, ACCEPTED_AT + 2, List.of(completed())));

          // when, then
          waits.begin(receipt(false), CLIENT, bytes -> true, test::completeNow);
        });
  }

  @Test
  void shouldFindTheResultIfItsEventWasNotPublished(VertxTestContext test) {
    context.runOnContext(
        turn -> {
          // given
          waits.begin(receipt(false), CLIENT, bytes -> true, test::completeNow);
          ended.add(INSTANCE);

          // when, then
          waits.onEvents(new EventBatch(0, ACCEPTED_AT + 2, List.of()));
        });
  }

  @Test
  void shouldWaitOnlyForNewInstancesDuringAReplay() {
    // given
    ended.replays = true;

    // when, then
    assertNull(waits.begin(receipt(true), CLIENT, bytes -> true, () -> {}));
    assertNotNull(waits.begin(receipt(false), CLIENT, bytes -> true, () -> {}));
  }

  private static Receipt receipt(boolean duplicate) {
    String position = Cursor.after(0, ACCEPTED_AT, 0).text();
    return new Receipt(
        "m",
        true,
        duplicate,
        1,
        List.of("r"),
        List.of(INSTANCE),
        0,
        position,
        List.of(),
        List.of(),
        null,
        List.of(),
        List.of());
  }

  private static Event completed() {
    return new Event.InstanceChanged(
        1, INSTANCE, "pay", 1, "m", "r", Status.COMPLETED, new byte[0], null, TaggedFields.NONE);
  }

  /** Instances that have ended. */
  private static final class Ended implements InstanceQueries {
    private final Map<UUID, InstanceRecord> instances = new ConcurrentHashMap<>();
    private boolean replays;

    @Override
    public boolean replays() {
      return replays;
    }

    void add(UUID id) {
      instances.put(
          id,
          new InstanceRecord(
              id,
              "pay",
              1,
              Status.COMPLETED,
              "m",
              "r",
              new byte[0],
              new byte[0],
              null,
              1,
              2,
              List.of(),
              TaggedFields.NONE));
    }

    @Override
    public Optional<InstanceRecord> find(UUID instance) {
      return Optional.ofNullable(instances.get(instance));
    }

    @Override
    public Page list(InstanceFilter filter, String cursor, int limit) {
      throw new AssertionError("only single instances are looked up");
    }
  }
}
