package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.grpc.v1.StreamEvent;
import io.distric.grpc.v1.SubscribeRequest;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.qa.fixtures.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Calls each gRPC method with the key of one team, while another team has equal names. */
record GrpcCases(GrpcClient grpc, Team caller, Team other) {

  private static final String SEND = "distric.v1.Ingest/Send";
  private static final String SEND_STREAM = "distric.v1.Ingest/SendStream";
  private static final String SUBSCRIBE = "distric.v1.Results/Subscribe";
  private static final String WORKERS = "distric.v1.Workers/Connect";
  private static final String REFLECTION =
      "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
  private static final List<String> OF_COORDINATORS =
      List.of("distric.v1.Coordinators/Connect", "distric.v1.Coordinators/ConnectNamespace");
  private static final List<String> OF_CLIENTS =
      List.of(SEND, SEND_STREAM, SUBSCRIBE, WORKERS, REFLECTION);

  /** The methods that {@link #run} calls. */
  static final List<String> METHODS =
      Stream.concat(OF_CLIENTS.stream(), OF_COORDINATORS.stream()).toList();

  void run() throws Exception {
    Map<String, Object> before = other.state();
    for (String method : OF_CLIENTS) {
      assertEquals(
          GrpcStatus.PERMISSION_DENIED, end(method, Map.of("namespace", other.name)), method);
    }
    for (String method : OF_COORDINATORS) {
      assertEquals(GrpcStatus.UNAUTHENTICATED, end(method, Map.of()), method);
      assertEquals(
          GrpcStatus.UNAUTHENTICATED, end(method, Map.of("namespace", other.name)), method);
    }
    assertEquals(GrpcStatus.UNAUTHENTICATED, end(WORKERS, Map.of("namespace-id", other.name)));
    assertEquals(GrpcStatus.OK, end(REFLECTION, Map.of()));
    send(SEND, MessageReceipt.getDefaultInstance());
    send(SEND_STREAM, SendResponse.getDefaultInstance());
    assertEquals(before, other.state());
    work();
  }

  private void send(String method, Message type) throws Exception {
    SendRequest message =
        SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8("{\"kind\": \"pay\"}")).build();
    GrpcClient.Call<Message> call = new GrpcClient.Call<>();
    var _ = open(method, Map.of(), type, call).end(message);
    String receipt = call.next().toString();
    assertTrue(receipt.contains(caller.mark), receipt);
  }

  /** A subscriber and a worker see the later instance of their team, but not the other's. */
  private void work() throws Exception {
    GrpcClient.Call<StreamEvent> events = new GrpcClient.Call<>();
    var _ =
        open(SUBSCRIBE, Map.of(), StreamEvent.getDefaultInstance(), events)
            .end(SubscribeRequest.getDefaultInstance());
    events.next();
    String foreign = other.start("work", "{}");
    String own = caller.start("work", "{}");
    String frame = "";
    while (!frame.contains(own)) {
      frame = events.next().getFrame();
      assertFalse(frame.contains(foreign), frame);
    }
    Hello.Builder hello =
        Hello.newBuilder().setProtocol(1).setWorker("for-" + other.name).setBoot("1").setSlots(1);
    hello.addTaskTypes(TaskType.newBuilder().setName("pay.charge").setSlots(1));
    GrpcClient.Call<CoordinatorMessage> tasks = new GrpcClient.Call<>();
    var out = open(WORKERS, Map.of(), CoordinatorMessage.getDefaultInstance(), tasks);
    var _ = out.write(WorkerMessage.newBuilder().setHello(hello).build());
    CoordinatorMessage message = tasks.next();
    while (message.getAssignments().getStartCount() == 0) {
      message = tasks.next();
    }
    assertTrue(message.toString().contains(caller.mark), message::toString);
    assertFalse(other.call("GET /workers").body().contains(hello.getWorker()));
    caller.json("POST /instances/" + own + "/cancel?now=true&accept_effects=true");
    var _ = out.end();
  }

  private GrpcStatus end(String method, Map<String, String> metadata) throws Exception {
    GrpcClient.Call<Empty> call = new GrpcClient.Call<>();
    var _ =
        open(method, metadata, Empty.getDefaultInstance(), call).end(Empty.getDefaultInstance());
    return call.end().status();
  }

  private <A extends Message> GrpcClientRequest<Message, A> open(
      String method, Map<String, String> metadata, A type, GrpcClient.Call<A> call) {
    String[] parts = method.split("/", 2);
    return grpc.<Message, A>open(parts[0], parts[1], caller.key, type, call)
        .map(
            request -> {
              metadata.forEach(request.headers()::set);
              return request;
            })
        .await();
  }
}
