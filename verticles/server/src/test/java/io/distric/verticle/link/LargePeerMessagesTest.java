package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.codec.LinkBudget;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.config.ClusterConfig;
import io.distric.grpc.v1.PeerResponse;
import io.distric.grpc.v1.Status;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.OperatorCommands;
import io.distric.protocol.Question;
import io.distric.protocol.ReplyBatch;
import io.distric.replica.RelayedEntry;
import io.distric.verticle.link.wire.Pieces;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends each kind of message between two coordinators with more bytes than a stream accepts. */
@Tag("all")
final class LargePeerMessagesTest {

  private static final int ITEMS = 65;
  private static final long SECONDS_MAX = 120;

  private final Vertx follower = Vertx.vertx();
  private final Vertx leader = Vertx.vertx();
  private final byte[] item = bytes(LinkBudget.PART_BYTES);
  private final CoordinatorWithoutLogs logs = new CoordinatorWithoutLogs("leader", "leader");
  private LinkVerticle link;

  @BeforeEach
  void connect() throws Exception {
    int port = deploy(leader, "leader", "", logs).actualPort();
    link =
        deploy(
            follower,
            "follower",
            "127.0.0.1:" + port,
            new CoordinatorWithoutLogs("follower", "leader"));
    Promise<Void> connected = Promise.promise();
    follower.setPeriodic(
        10,
        _ -> {
          if (link.coordinators().unanswered().isEmpty()) {
            connected.tryComplete();
          }
        });
    connected.future().await(SECONDS_MAX, TimeUnit.SECONDS);
  }

  @AfterEach
  void stop() {
    follower.close().await();
    leader.close().await();
  }

  @Test
  void shouldCarryABatchOfMessagesAndItsReplies() throws Exception {
    // given
    Reply reply = ProblemCode.BAD_START.problem("x".repeat(item.length));
    CompletableFuture<EvaluatedBatch> arrived = new CompletableFuture<>();
    CompletableFuture<ReplyBatch> answered = new CompletableFuture<>();
    leader
        .eventBus()
        .<EvaluatedBatch>localConsumer(Addresses.coordinate(0), it -> arrived.complete(it.body()));
    follower.eventBus().<ReplyBatch>localConsumer("ingest", it -> answered.complete(it.body()));

    // when
    follower.eventBus().send(Addresses.leader(0), messages(), Delivery.LOCAL);
    EvaluatedBatch batch = await(arrived);
    ReplyBatch replies = new ReplyBatch(batch.correlations(), Collections.nCopies(ITEMS, reply));
    leader.eventBus().send(batch.replyTo(), replies, Delivery.LOCAL);

    // then
    assertEquals(ITEMS, batch.messages().size());
    assertArrayEquals(item, batch.messages().getLast().payload());
    List<Reply> got = await(answered).replies();
    assertTrue(
        replies.replies().equals(got), () -> "%d replies: %.300s".formatted(got.size(), got));
  }

  @Test
  void shouldCarryTheCommandsOfAnOperator() throws Exception {
    // given
    Command command = new Command.CompleteTask(new UUID(1, 1), 1, item);
    leader
        .eventBus()
        .<OperatorCommands>localConsumer(
            Addresses.coordinate(0),
            it -> it.reply(new CommandResult.Stored(it.body().commands().size())));

    // when
    OperatorCommands commands = new OperatorCommands(0, Collections.nCopies(ITEMS, command));
    var reply = follower.eventBus().request(Addresses.leader(0), commands, Delivery.LOCAL);

    // then
    assertEquals(
        new CommandResult.Stored(ITEMS), reply.await(SECONDS_MAX, TimeUnit.SECONDS).body());
  }

  @Test
  void shouldCarryTheLargestLogEntryAndItsAnswer() throws Exception {
    // given
    byte[] answer = bytes(ITEMS * item.length);
    logs.answerWith(answer);

    // when
    var stored = link.send("leader", new RelayedEntry("facts", new byte[16], 1, bytes(32 << 20)));

    // then
    assertArrayEquals(answer, await(stored).result());
  }

  @Test
  void shouldCarryALargeFrameOfTheJournal() throws Exception {
    // given
    byte[] frame = bytes(ITEMS * item.length);
    logs.answerWith(frame);

    // when, then
    assertArrayEquals(frame, await(link.journal("leader", 0, 1, 1)).frames());
  }

  @Test
  void shouldCarryAQuestionAndItsAnswer() throws Exception {
    // given
    byte[] body = bytes(ITEMS * item.length);
    leader.eventBus().localConsumer(Addresses.question("echo"), it -> it.reply(it.body()));

    // when, then
    assertArrayEquals(body, await(link.ask("leader", new Question("echo", body))));
  }

  @Test
  void shouldSendNoPiecesToAnOlderRelease() {
    // given
    var pieces = Pieces.ofServer();
    PeerResponse answer =
        PeerResponse.newBuilder().setId(1).setAnswer(ByteString.copyFrom(item)).build();

    // when
    pieces.heard(Status.newBuilder().setProtocol(1).build());

    // then
    assertTrue(List.of(answer).equals(pieces.cut(answer)));
  }

  private EvaluatedBatch messages() {
    Command.AcceptMessage message =
        new Command.AcceptMessage(
            "client",
            "m",
            1,
            null,
            null,
            0,
            1,
            List.of(),
            item,
            FieldChanges.NONE,
            List.of(),
            List.of(),
            TaggedFields.NONE);
    return new EvaluatedBatch(
        "ingest",
        0,
        1,
        LongStream.range(0, ITEMS).toArray(),
        Collections.nCopies(ITEMS, message),
        0,
        List.of(),
        new EvaluatedBatch.Relayed(List.of(), new long[ITEMS]));
  }

  private static LinkVerticle deploy(
      Vertx vertx, String node, String addresses, LocalCoordinator coordinator) {
    LocalCodec.register(vertx.eventBus());
    LinkVerticle link =
        new LinkVerticle(
            new ClusterConfig(addresses, "127.0.0.1", false, Duration.ofSeconds(30), "", ""),
            0,
            Duration.ofSeconds(10),
            node,
            node + "/1",
            "",
            null,
            InstantSource.system(),
            coordinator);
    vertx.deployVerticle(link).await();
    return link;
  }

  private static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static <T> T await(CompletableFuture<T> future) throws Exception {
    return future.get(SECONDS_MAX, TimeUnit.SECONDS);
  }
}
