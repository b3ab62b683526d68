package io.distric.verticle.launch;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.Welcome;
import io.distric.grpc.v1.WorkerMessage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** A worker whose gRPC streams the test opens and breaks. It records its tasks and runs none. */
final class ScriptedWorker implements AutoCloseable {

  private static final long HEARTBEAT_MILLIS = 500;
  private static final ServiceMethod<CoordinatorMessage, WorkerMessage> CONNECT =
      ServiceMethod.client(
          ServiceName.create("distric.v1.Workers"),
          "Connect",
          GrpcMessageEncoder.encoder(),
          GrpcMessageDecoder.decoder(CoordinatorMessage.getDefaultInstance()));

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final WorkerMessage hello;
  private final long heartbeats;
  private final Map<LocalNode, Stream> streams = new ConcurrentHashMap<>();
  private final List<Assignments> assignments = new CopyOnWriteArrayList<>();

  private record Stream(
      GrpcClient client,
      GrpcClientRequest<WorkerMessage, CoordinatorMessage> request,
      List<Welcome> welcomes) {}

  /** An attempt of a task. */
  record Attempt(ByteString task, int number) {}

  /** Creates a worker that offers slots for one task type. It has no streams yet. */
  ScriptedWorker(String name, String type, int slots) {
    Hello.Builder offer = Hello.newBuilder().setProtocol(1).setWorker(name).setBoot("1");
    offer.setSlots(slots).addTaskTypes(TaskType.newBuilder().setName(type).setSlots(slots));
    hello = WorkerMessage.newBuilder().setHello(offer).build();
    heartbeats = vertx.setPeriodic(HEARTBEAT_MILLIS, timer -> sendToAll(hello));
  }

  /** Sends no more heartbeats, but keeps its streams open, like a process that is suspended. */
  void suspend() {
    vertx.cancelTimer(heartbeats);
  }

  /** The gRPC port in the file {@code node.json} of a node. */
  static int port(LocalNode node) throws IOException {
    String file = Files.readString(node.node().data().resolve("node.json"));
    String address = new JsonObject(file).getJsonObject("listen").getString("grpc");
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  /** Opens a stream to each node, and waits for its first message. */
  void connect(List<LocalNode> nodes) throws IOException {
    for (LocalNode node : nodes) {
      SocketAddress address = SocketAddress.inetSocketAddress(port(node), "127.0.0.1");
      context.runOnContext(
          event -> {
            GrpcClient client = GrpcClient.client(vertx);
            client.request(address, CONNECT).onSuccess(request -> opened(node, client, request));
          });
      LocalCluster.await(
          "a Welcome from " + address,
          () -> streams.containsKey(node) && !welcomes(node).isEmpty());
    }
  }

  private void opened(
      LocalNode node,
      GrpcClient client,
      GrpcClientRequest<WorkerMessage, CoordinatorMessage> request) {
    Stream stream = new Stream(client, request, new CopyOnWriteArrayList<>());
    streams.put(node, stream);
    request
        .response()
        .onSuccess(
            response ->
                response
                    .exceptionHandler(broken -> {})
                    .handler(message -> received(stream, message)));
    request.write(hello);
  }

  private void received(Stream stream, CoordinatorMessage message) {
    if (message.hasWelcome()) {
      stream.welcomes().add(message.getWelcome());
    } else if (message.hasAssignments()) {
      assignments.add(message.getAssignments());
    }
  }

  /** Closes the connection to each node, without ending its stream. */
  void disconnect(List<LocalNode> nodes) {
    List<Stream> broken = nodes.stream().map(streams::remove).toList();
    Future.join(broken.stream().map(stream -> stream.client().close()).toList()).await();
  }

  /** The messages about itself that a node has sent on the open stream. */
  List<Welcome> welcomes(LocalNode node) {
    return List.copyOf(Objects.requireNonNull(streams.get(node)).welcomes());
  }

  /** All attempts that coordinators have assigned to this worker. */
  Set<Attempt> attempts() {
    return assignments.stream()
        .flatMap(message -> attempts(message).stream())
        .collect(Collectors.toSet());
  }

  static Set<Attempt> attempts(Assignments message) {
    return message.getStartList().stream().map(ScriptedWorker::attempt).collect(Collectors.toSet());
  }

  private static Attempt attempt(Assignment assignment) {
    return new Attempt(assignment.getTask(), assignment.getAttempt());
  }

  /** Waits until the worker has a number of attempts, and returns them. */
  Set<Attempt> awaitAttempts(int count) {
    LocalCluster.await(count + " assigned attempts", () -> attempts().size() >= count);
    return attempts();
  }

  /** The messages that list all tasks of this worker, in the order of their arrival. */
  List<Assignments> completeLists() {
    return assignments.stream().filter(Assignments::getComplete).toList();
  }

  /** Sends a result for each attempt to all coordinators. Only the leader stores them. */
  void complete() {
    Reports.Builder reports = Reports.newBuilder();
    for (Attempt attempt : attempts()) {
      reports.addReports(
          Report.newBuilder()
              .setTask(attempt.task())
              .setAttempt(attempt.number())
              .setCompleted(ByteString.copyFromUtf8("{}")));
    }
    sendToAll(WorkerMessage.newBuilder().setReports(reports).build());
  }

  private void sendToAll(WorkerMessage message) {
    context.runOnContext(
        event -> streams.values().forEach(stream -> stream.request().write(message)));
  }

  @Override
  public void close() {
    streams.clear();
    vertx.close().await();
  }
}
