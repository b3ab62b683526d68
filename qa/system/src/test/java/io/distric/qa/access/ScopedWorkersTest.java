package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.LiveLog;
import io.distric.grpc.v1.LiveLogs;
import io.distric.grpc.v1.Log;
import io.distric.grpc.v1.LogLine;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers connect with a key that allows only some task types. */
final class ScopedWorkersTest {

  @TempDir private static Path dir;
  private static ScopedNode api;
  private static GrpcClient grpc;
  private static String shop;

  private record Connection(
      GrpcClientRequest<WorkerMessage, CoordinatorMessage> out,
      GrpcClient.Call<CoordinatorMessage> in) {

    CoordinatorMessage next(Predicate<CoordinatorMessage> wanted) throws InterruptedException {
      CoordinatorMessage message = in.next();
      while (!wanted.test(message)) {
        message = in.next();
      }
      return message;
    }

    List<Assignment> assignments() throws InterruptedException {
      return next(it -> it.getAssignments().getStartCount() > 0).getAssignments().getStartList();
    }

    void log(Assignment task, String text) {
      LiveLog.Builder log =
          LiveLog.newBuilder()
              .setTask(task.getTask())
              .setAttempt(task.getAttempt())
              .setLog(Log.newBuilder().addLines(LogLine.newBuilder().setText(text)));
      var _ =
          out.write(
              WorkerMessage.newBuilder()
                  .setLiveLogs(LiveLogs.newBuilder().addAttempts(log))
                  .build());
    }

    /** Reports a result, and returns whether the coordinator has acknowledged it. */
    boolean complete(Assignment task) throws InterruptedException {
      Report.Builder report =
          Report.newBuilder()
              .setTask(task.getTask())
              .setAttempt(task.getAttempt())
              .setCompleted(ByteString.copyFromUtf8("{}"));
      var _ =
          out.write(
              WorkerMessage.newBuilder()
                  .setReports(Reports.newBuilder().addReports(report))
                  .build());
      return next(CoordinatorMessage::hasAcknowledgement).getAcknowledgement().getStored();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    api = new ScopedNode(dir);
    grpc = new GrpcClient(api.node.node());
    shop = api.key("shop --role worker --task-types shop.*");
  }

  @AfterAll
  static void stop() {
    grpc.close();
    api.close();
  }

  @Test
  void shouldAssignAndAcceptOnlyTasksOfItsTypes() throws Exception {
    // given
    String other = api.start("bank_work");
    String own = api.start("shop_work");

    // when
    Connection scoped = connect(shop, "packer", "bank.pay", "shop.pack");
    List<Assignment> assigned = scoped.assignments();
    Connection bank = connect(api.key("bank --role worker"), "payer", "bank.pay");
    Assignment payment = bank.assignments().getFirst();
    boolean dropped = scoped.complete(payment);
    boolean stored = scoped.complete(assigned.getFirst());
    GrpcClient.End sameSession = connect(shop, "payer", "shop.pack").in.end();

    // then
    assertEquals(List.of("shop.pack"), assigned.stream().map(Assignment::getType).toList());
    assertTrue(dropped && stored);
    assertEquals("completed", api.status(own));
    assertEquals("running", api.status(other));
    assertTrue(sameSession.message().contains("another node has the name"), sameSession::message);
    assertTrue(bank.complete(payment));
    assertEquals("completed", api.status(other));
  }

  @Test
  void shouldKeepOtherKeysFromTheLogAndTheListOfARunningTask() throws Exception {
    // given
    String instance = api.start("bank_audit");
    Connection bank = connect(api.key("teller --role worker"), "teller", "bank.audit");
    Assignment payment = bank.assignments().getFirst();
    Connection scoped = connect(shop, "writer", "shop.other");

    // when
    scoped.log(payment, "forged");
    assertTrue(scoped.complete(payment));
    bank.log(payment, "genuine");

    // then
    String path = "/instances/" + instance;
    LocalCluster.await("a line", () -> api.get(api.admin, path).body().contains("genuine"));
    String blind = api.get(api.key("blind --role viewer --hide-data"), path).body();
    assertTrue(blind.contains("log_dropped") && !blind.contains("genuine"), blind);
    String viewer = api.key("clerk --role viewer --workflows shop_*");
    assertTrue(api.get(api.admin, "/workers/teller/tasks").body().contains(instance));
    assertEquals("{\"tasks\":[],\"next\":null}", api.get(viewer, "/workers/teller/tasks").body());
    assertTrue(bank.complete(payment));
  }

  @Test
  void shouldRefuseAWorkerWithoutAnAllowedType() throws Exception {
    assertEquals(GrpcStatus.PERMISSION_DENIED, connect(shop, "w1", "bank.pay").in.end().status());
    assertEquals(GrpcStatus.PERMISSION_DENIED, connect(shop, "w2").in.end().status());
  }

  private static Connection connect(String key, String name, String... types) {
    Hello.Builder hello =
        Hello.newBuilder().setProtocol(1).setWorker(name).setBoot("1").setSlots(4);
    for (String type : types) {
      hello.addTaskTypes(TaskType.newBuilder().setName(type).setSlots(4));
    }
    GrpcClient.Call<CoordinatorMessage> in = new GrpcClient.Call<>();
    GrpcClientRequest<WorkerMessage, CoordinatorMessage> out =
        grpc.<WorkerMessage, CoordinatorMessage>open(
                "distric.v1.Workers", "Connect", key, CoordinatorMessage.getDefaultInstance(), in)
            .await();
    var _ = out.write(WorkerMessage.newBuilder().setHello(hello).build());
    return new Connection(out, in);
  }
}
