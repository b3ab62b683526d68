package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.api.Problem;
import io.distric.command.Command;
import io.distric.command.FieldChanges;
import io.distric.command.TaggedFields;
import io.distric.config.ClusterConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.JournalPart;
import io.distric.protocol.ReplyBatch;
import io.distric.protocol.WorkerHello;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.link.CoordinatorWithoutLogs;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the connection between two coordinators. */
final class LinkTest {

  private final List<Integer> ports = FreePorts.find(2);
  private final Vertx follower = Vertx.vertx();
  private final Vertx leader = Vertx.vertx();
  private final Vertx other = Vertx.vertx();

  @AfterEach
  void stop() {
    follower.close().await();
    leader.close().await();
    other.close().await();
  }

  @Test
  void shouldRefuseMessagesWhileTheLeaderStarts() throws Exception {
    // given
    LinkVerticle link = connect(follower, "follower", ports.getFirst());
    connect(leader, "leader", ports.getLast());
    BlockingQueue<ReplyBatch> replies = new LinkedBlockingQueue<>();
    follower.eventBus().<ReplyBatch>localConsumer("ingest", reply -> replies.add(reply.body()));
    awaitConnection(link);

    // when
    follower.eventBus().send(Addresses.leader(0), message());

    // then
    ReplyBatch reply = replies.poll(60, TimeUnit.SECONDS);
    assertNotNull(reply, "the message got no reply");
    assertEquals("DC-5004", ((Problem) reply.replies().getFirst()).code());
  }

  @Test
  void shouldRefuseEntriesWhileTheLeaderStarts() throws Exception {
    // given
    LinkVerticle link = connect(follower, "follower", ports.getFirst());
    connect(leader, "leader", ports.getLast());
    awaitConnection(link);

    // when
    CompletableFuture<?> sent =
        link.send("leader", new RelayedEntry("catalog", new byte[16], 1, new byte[1]));

    // then
    ExecutionException refused =
        assertThrows(ExecutionException.class, () -> sent.get(60, TimeUnit.SECONDS));
    assertInstanceOf(ReplicaGroup.NotLeadingException.class, refused.getCause());
    assertEquals("the logs of leader are not open yet", refused.getCause().getMessage());
  }

  @Test
  void shouldReadTheJournalOfAnotherCoordinator() throws Exception {
    // given
    LinkVerticle link = connect(follower, "follower", ports.getFirst());
    connect(leader, "leader", ports.getLast());
    awaitConnection(link);

    // when
    JournalPart part = link.journal("leader", 0, 3, 1L << 40).get(60, TimeUnit.SECONDS);

    // then
    assertEquals(3, part.from());
    assertEquals(1L << 40, part.to());
    assertEquals(1, part.frames().length);
  }

  @Test
  void shouldNotReportACoordinatorAsStoppedThatIsConnected() throws Exception {
    // given
    LinkVerticle link = connect(follower, "follower", ports.getFirst());
    connect(leader, "leader", ports.getLast());
    awaitConnection(link);
    leader.close().await();
    LocalCluster.await("the stop", () -> link.coordinators().stopped().equals(Set.of("leader")));

    // when
    connect(other, "leader", 0);

    // then
    LocalCluster.await("the connection", () -> link.coordinators().stopped().isEmpty());
    assertEquals("leader", link.peers().getFirst().node());
  }

  @Test
  void shouldServeTheFirstOfTwoWorkersWithTheSameNameUntilItStops() throws Exception {
    // given
    connect(leader, "leader", ports.getLast());
    BlockingQueue<String> sessions = new LinkedBlockingQueue<>();
    leader
        .eventBus()
        .<WorkerHello>localConsumer(
            Addresses.WORKERS, hello -> sessions.add(hello.body().session()));
    startWorker(follower, "w/1");
    assertEquals("w/1", sessions.poll(60, TimeUnit.SECONDS));

    // when
    startWorker(other, "w/2");

    // then
    for (int i = 0; i < 20; i++) {
      assertEquals("w/1", sessions.poll(60, TimeUnit.SECONDS));
    }
    follower.close().await();
    String next = "w/1";
    while ("w/1".equals(next)) {
      next = sessions.poll(60, TimeUnit.SECONDS);
    }
    assertEquals("w/2", next);
  }

  /** Starts a worker that sends heartbeats to the leader. */
  private void startWorker(Vertx vertx, String session) {
    LocalCodec.register(vertx.eventBus());
    LinkVerticle link =
        new LinkVerticle(
            new ClusterConfig(
                "127.0.0.1:" + ports.getLast(), "127.0.0.1", false, Duration.ofSeconds(30), "", ""),
            0,
            Duration.ofSeconds(10),
            "w",
            session,
            "",
            null,
            InstantSource.system(),
            null);
    vertx.deployVerticle(link).await();
    WorkerHello hello = new WorkerHello("w", session, "address", List.of(), 1, 1, Map.of(), null);
    vertx.setPeriodic(0, 100, timer -> vertx.eventBus().publish(Addresses.WORKERS, hello));
  }

  private void awaitConnection(LinkVerticle link) throws InterruptedException {
    BlockingQueue<Boolean> connected = new LinkedBlockingQueue<>();
    follower.setPeriodic(
        10,
        timer -> {
          if (link.coordinators().unanswered().isEmpty()) {
            connected.add(true);
          }
        });
    assertNotNull(connected.poll(60, TimeUnit.SECONDS));
  }

  private LinkVerticle connect(Vertx vertx, String node, int port) {
    LocalCodec.register(vertx.eventBus());
    String addresses = "127.0.0.1:%d,127.0.0.1:%d".formatted(ports.getFirst(), ports.getLast());
    LinkVerticle link =
        new LinkVerticle(
            new ClusterConfig(addresses, "127.0.0.1", false, Duration.ofSeconds(30), "", ""),
            port,
            Duration.ofSeconds(10),
            node,
            node + "/1",
            "",
            null,
            InstantSource.system(),
            new CoordinatorWithoutLogs(node, "leader"));
    vertx.deployVerticle(link).await();
    return link;
  }

  private static EvaluatedBatch message() {
    Command.AcceptMessage message =
        new Command.AcceptMessage(
            "client",
            "m-1",
            1,
            null,
            null,
            0,
            1,
            List.of(),
            new byte[0],
            FieldChanges.NONE,
            List.of(),
            List.of(),
            TaggedFields.NONE);
    return new EvaluatedBatch(
        "ingest",
        0,
        1,
        new long[] {1},
        List.of(message),
        0,
        List.of(),
        new EvaluatedBatch.Relayed(List.of(), new long[] {1}));
  }
}
