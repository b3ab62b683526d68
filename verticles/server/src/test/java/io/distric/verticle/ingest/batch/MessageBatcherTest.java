package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.Client;
import io.distric.api.Reply;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.Correlations;
import io.distric.protocol.Evaluator;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.tracing.Tracing;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.body.MediaTypes;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.ingest.body.MessageSplitter;
import io.distric.verticle.vertx.LocalCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests batches for an evaluator on the same event loop, and their time limits. */
@ExtendWith(VertxExtension.class)
final class MessageBatcherTest {

  private static final long TURN_NANOS = 1_000_000;
  private static final Origin ORIGIN = new Origin(new Client("client", Set.of()), null, 1);
  private static final MessageHeaders NO_HEADERS = MessageHeaders.of(null, null, null, null);

  private final Slow evaluator = new Slow();
  private final PendingTable pending = new PendingTable(100_000, new MemoryBudget(1 << 30));
  private Context context;
  private MessageBatcher batcher;

  @BeforeEach
  void open(Vertx vertx) {
    context = vertx.getOrCreateContext();
    batcher = batcher(new Evaluators(vertx.eventBus(), List.of(evaluator), 1, replies -> {}));
  }

  private MessageBatcher batcher(Evaluators evaluators) {
    NodeConfig config = ConfigLoader.with(Map.of("coordinate.proposalTimeout", "1s"));
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    OverloadReport report = new OverloadReport(config.scope(), registry);
    return new MessageBatcher(
        context,
        "ingest",
        pending,
        new ClientQueues(config, pending, new IngestMeters(registry), report),
        evaluators,
        TURN_NANOS,
        Tracing.OFF,
        InstantSource.system());
  }

  /**
   * A batch that the evaluator received.
   *
   * @param messages number of messages
   * @param nanosMax time limit
   */
  private record Taken(int messages, long nanosMax) {}

  @Test
  void shouldSendFewMessagesAtTheEndOfTheTurn(VertxTestContext test) {
    inOneTurn(test, () -> singles(3), List.of(), List.of(new Taken(3, TURN_NANOS)));
  }

  @Test
  void shouldSendEightMessagesAtOnce(VertxTestContext test) {
    List<Taken> atOnce = List.of(new Taken(8, TURN_NANOS));
    inOneTurn(test, () -> singles(9), atOnce, List.of(atOnce.getFirst(), new Taken(1, TURN_NANOS)));
  }

  @Test
  void shouldLimitTheEvaluationTimeOfATurn(VertxTestContext test) {
    // given
    evaluator.takes = 700_000;

    // then
    List<Taken> expected =
        List.of(new Taken(8, TURN_NANOS), new Taken(8, 300_000), new Taken(8, -400_000));
    inOneTurn(test, () -> singles(24), expected, expected);
  }

  @Test
  void shouldEvaluateLargeBatchesInLaterTurns(VertxTestContext test) {
    List<Taken> expected = List.of(new Taken(33, 0));
    inOneTurn(test, () -> lines(33, 1), expected, expected);
  }

  @Test
  void shouldEvaluateTheLargestBatchInTheSameTurn(VertxTestContext test) {
    List<Taken> expected = List.of(new Taken(32, TURN_NANOS));
    inOneTurn(test, () -> lines(32, 1), expected, expected);
  }

  @Test
  void shouldEvaluateManyBytesInLaterTurns(VertxTestContext test) {
    List<Taken> expected = List.of(new Taken(2, 0));
    inOneTurn(test, () -> lines(2, 9000), expected, expected);
  }

  @Test
  void shouldKeepTheEventsOfARequestInOneBatch(VertxTestContext test) throws Refused {
    // given
    String event =
        "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"s\",\"type\":\"t\",\"data\":{}}";
    byte[] bytes = ("[" + event + ("," + event).repeat(39) + "]").getBytes(StandardCharsets.UTF_8);
    MessageBody body =
        MessageBody.read(
            "application/cloudevents-batch+json",
            null,
            NO_HEADERS,
            bytes,
            bytes.length,
            NodeConfig.defaults().ingest());

    // then
    List<Taken> expected = List.of(new Taken(40, 0));

    inOneTurn(test, () -> body.send(batcher, (_, _) -> {}, ORIGIN), expected, expected);
  }

  @Test
  void shouldSendAllMessagesOfAConnectionToOneOfSeveralEvaluators(
      Vertx vertx, VertxTestContext test) {
    // given
    LocalCodec.register(vertx.eventBus());
    Evaluators several =
        new Evaluators(vertx.eventBus(), List.of(evaluator, new Slow(), new Slow()), 1, _ -> {});
    MessageBatcher toSeveral = batcher(several);
    AtomicInteger received = new AtomicInteger();
    for (int i = 0; i < 3; i++) {
      int number = i;
      vertx
          .eventBus()
          .<MessageBatch>localConsumer(
              Addresses.evaluator(number),
              batch ->
                  batch
                      .body()
                      .messages()
                      .forEach(
                          message -> {
                            // then
                            test.verify(() -> assertEquals(message.connection() % 3, number));
                            if (received.incrementAndGet() == 30) {
                              test.completeNow();
                            }
                          }));
    }

    // when
    context.runOnContext(
        _ ->
            IntStream.range(0, 30)
                .forEach(
                    i ->
                        toSeveral.take(
                            (_, _) -> {},
                            new Origin(ORIGIN.client(), null, 1 + i % 5),
                            NO_HEADERS,
                            new byte[2],
                            0,
                            2)));
  }

  @Test
  void shouldEmptyTheQueuesAlthoughNoReplyArrives(VertxTestContext test) {
    context.runOnContext(
        _ -> {
          // when
          IntStream.range(0, 4).forEach(_ -> lines(3_000, 1));
          test.verify(() -> assertEquals(2, evaluator.taken.size()));

          // then: the other two are refused
          context
              .owner()
              .setPeriodic(
                  10,
                  _ -> {
                    if (pending.size() == 6_000) {
                      test.completeNow();
                    }
                  });
        });
  }

  @Test
  void shouldMarkTheMessagesWhoseClientsWaitForResults(VertxTestContext test) {
    // given
    PendingTable.Answer waiting =
        new PendingTable.Answer() {
          @Override
          public void reply(int item, Reply reply) {}

          @Override
          public boolean awaitsResults() {
            return true;
          }
        };

    context.runOnContext(
        _ -> {
          // when
          batcher.take(waiting, ORIGIN, NO_HEADERS, new byte[2], 0, 2);
          singles(7);

          // then
          test.verify(() -> assertEquals(1, evaluator.marked)).completeNow();
        });
  }

  /** Runs an action in one turn, and checks the batches during the turn and at its end. */
  private void inOneTurn(
      VertxTestContext test, Runnable what, List<Taken> within, List<Taken> after) {
    context.runOnContext(
        turn -> {
          what.run();
          List<Taken> before = List.copyOf(evaluator.taken);
          context.runOnContext(
              next ->
                  test.verify(
                      () -> {
                        assertEquals(within, before);
                        assertEquals(after, evaluator.taken);
                        test.completeNow();
                      }));
        });
  }

  private void singles(int count) {
    byte[] body = {'{', '}'};
    for (int i = 0; i < count; i++) {
      batcher.take((item, reply) -> {}, ORIGIN, NO_HEADERS, body, 0, body.length);
    }
  }

  private void lines(int count, int length) {
    String line = "\"" + "x".repeat(length) + "\"\n";
    byte[] body = line.repeat(count).getBytes(StandardCharsets.UTF_8);
    try {
      MessageSplitter lines = MediaTypes.NDJSON.split(body, body.length, count);
      batcher.take((item, reply) -> {}, ORIGIN, NO_HEADERS, body, lines);
    } catch (Refused e) {
      throw new AssertionError(e);
    }
  }

  /** Reports a fixed evaluation time. */
  private static final class Slow implements Evaluator {
    private final List<Taken> taken = new ArrayList<>();
    private long takes;
    private long marked;

    @Override
    public long expandedBytes() {
      return 0;
    }

    @Override
    public boolean isHere() {
      return true;
    }

    @Override
    public long take(MessageBatch batch, Consumer<ReplyBatch> replies, long nanosMax) {
      taken.add(new Taken(batch.messages().size(), nanosMax));
      marked +=
          batch.messages().stream()
              .filter(it -> Correlations.awaitsResults(it.correlation()))
              .count();
      return takes;
    }
  }
}
