package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Client;
import io.distric.command.Command;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.placement.SilenceWatch;
import io.distric.protocol.Addresses;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.link.wire.WorkerMessages;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.server.GrpcServer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WorkerServerTest {

  private static final UUID TASK = new UUID(1, 1);

  private final Vertx vertx = Vertx.vertx();
  private final GrpcClient client = LinkOptions.client(vertx, null);
  private final BlockingQueue<WorkerHello> heartbeats = new LinkedBlockingQueue<>();
  private final BlockingQueue<Message<?>> batches = new LinkedBlockingQueue<>();
  private final BlockingQueue<CoordinatorMessage> received = new LinkedBlockingQueue<>();

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldForgetAQuestionThatWasRepeatedWhileItsAnswerWasStored() throws Exception {
    // given
    GrpcClientRequest<WorkerMessage, CoordinatorMessage> worker = connect(listen());
    String address = next(heartbeats).address();
    ask(address);
    worker.write(ended(1));
    Message<?> answer = next(batches);
    ask(address);

    // when
    answer.reply(null);

    // then: a further answer counts as unasked, and does not reach the leader
    assertTrue(next(received).hasAcknowledgement());
    worker.write(ended(2));
    assertTrue(next(received).getAcknowledgement().getStored());
    assertNull(batches.peek());
  }

  private int listen() {
    LocalCodec.register(vertx.eventBus());
    vertx.eventBus().<WorkerHello>localConsumer(Addresses.WORKERS, it -> heartbeats.add(it.body()));
    vertx.eventBus().localConsumer(Addresses.coordinate(0), batches::add);
    SilenceWatch watch = new SilenceWatch(Duration.ofMinutes(1), Duration.ofMinutes(2), 0);
    WorkerStreams streams =
        new WorkerStreams(vertx, InstantSource.system(), "c/1", Welcome::getDefaultInstance, watch);
    WorkerScope scope = new WorkerScope(Client.UNCHECKED);
    GrpcServer grpc =
        GrpcServer.server(vertx)
            .callHandler(
                Methods.SERVE_WORKERS, it -> streams.accept(it, () -> 0, scope, () -> false));
    return vertx
        .createHttpServer()
        .requestHandler(grpc)
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }

  private GrpcClientRequest<WorkerMessage, CoordinatorMessage> connect(int port)
      throws InterruptedException {
    SocketAddress address = SocketAddress.inetSocketAddress(port, "127.0.0.1");
    var request = client.request(address, Methods.CALL_AS_WORKER).await();
    request.response().onSuccess(response -> response.handler(received::add));
    Hello hello = Hello.newBuilder().setWorker("w").setBoot("1").setSlots(1).build();
    request.write(WorkerMessage.newBuilder().setHello(hello).build());
    assertTrue(next(received).hasWelcome());
    return request;
  }

  private void ask(String address) throws InterruptedException {
    List<AttemptId> awaited = List.of(new AttemptId(TASK, 1));
    vertx
        .eventBus()
        .send(
            address,
            new AssignmentBatch(0, 1, false, List.of(), List.of(), awaited),
            Delivery.LOCAL);
    assertTrue(next(received).hasAssignments());
  }

  private static WorkerMessage ended(long id) {
    ReportBatch batch =
        new ReportBatch(0, "w", "w/1", List.of(new Command.ConfirmEnd(TASK, 1)), "");
    return WorkerMessage.newBuilder().setReports(WorkerMessages.encode(id, batch)).build();
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return Objects.requireNonNull(queue.poll(20, TimeUnit.SECONDS), "nothing has arrived");
  }
}
