import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.WorkerMessage;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Many workers in one process, for measurements of coordinators. Each worker has a connection to
 * every coordinator. It accepts tasks of the type {@code core.sleep}, and never ends them.
 *
 * <p>With {@code -Dfleet=true}, each has its name as the label {@code host}, and also completes
 * tasks of the type {@code fleet.quick} at once.
 *
 * <p>With {@code -Dhosts=FOLDER}, each is an agent with its certificate in this folder of a
 * cluster, and completes {@code host.uptime} at once.
 *
 * <p>Prints a line every 50 ms: wall clock in milliseconds, open streams, and assigned tasks.
 * Arguments: prefix of the names, number of workers, slots of each, gRPC addresses of the
 * coordinators.
 */
public final class LightWorkers {

  private static final ServiceMethod<CoordinatorMessage, WorkerMessage> CONNECT =
      ServiceMethod.client(
          ServiceName.create("distric.v1.Workers"),
          "Connect",
          GrpcMessageEncoder.encoder(),
          GrpcMessageDecoder.decoder(CoordinatorMessage.getDefaultInstance()));

  /** Time between the starts of two workers. A TLS handshake needs longer. */
  private static final long START_MILLIS = System.getProperty("hosts", "").isEmpty() ? 2 : 40;

  private static final String QUICK = "fleet.quick";
  private static final String UPTIME = "host.uptime";
  private static final String UP = "{\"exit_code\":0,\"stdout\":\"up 3 days\",\"stderr\":\"\"}";
  private static final String HOSTS = System.getProperty("hosts", "");
  private static final long HEARTBEAT_MILLIS = 1000;
  private static final long RETRY_MILLIS = 200;
  private static final long PRINT_MILLIS = 50;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final GrpcClient client;
  private final Set<ByteString> tasks = new HashSet<>();
  private final Map<String, GrpcClient> agents = new HashMap<>();
  private int open;
  private int completed;

  private LightWorkers(int streams) {
    HttpClientOptions options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            // Each stream has a connection of its own, as with workers in separate processes.
            .setHttp2MultiplexingLimit(1);
    PoolOptions connections = new PoolOptions().setHttp2MaxSize(streams);
    client = GrpcClient.client(vertx, vertx.createHttpClient(options, connections));
  }

  /** Runs until the process is ended. */
  public static void main(String[] arguments) {
    int count = Integer.parseInt(arguments[1]);
    LightWorkers workers = new LightWorkers(count);
    int slots = Integer.parseInt(arguments[2]);
    List<String> addresses = List.of(arguments).subList(3, arguments.length);
    workers.vertx.runOnContext(
        start -> {
          workers.vertx.setPeriodic(PRINT_MILLIS, timer -> workers.print());
          for (int i = 0; i < count; i++) {
            String name = arguments[0] + i;
            workers.vertx.setTimer(
                1 + i * START_MILLIS, timer -> workers.add(name, slots, addresses));
          }
        });
  }

  private void print() {
    System.out.println(System.currentTimeMillis() + " " + open + " " + (tasks.size() + completed));
    if (System.out.checkError()) {
      // The process that reads the output has ended.
      System.exit(1);
    }
  }

  private void add(String name, int slots, List<String> addresses) {
    Hello.Builder offer =
        Hello.newBuilder()
            .setProtocol(1)
            .setWorker(name)
            .setBoot(UUID.randomUUID().toString())
            .setSlots(slots)
            .addTaskTypes(TaskType.newBuilder().setName("core.sleep").setSlots(slots));
    if (Boolean.getBoolean("fleet")) {
      offer
          .putLabels("host", name)
          .addTaskTypes(TaskType.newBuilder().setName(QUICK).setSlots(slots));
    }
    if (!HOSTS.isEmpty()) {
      offer.setTaskTypes(0, TaskType.newBuilder().setName(UPTIME).setSlots(slots));
      agents.put(name, clientOf(HOSTS + "/" + name));
    }
    WorkerMessage hello = WorkerMessage.newBuilder().setHello(offer).build();
    for (String address : addresses) {
      String[] parts = address.split(":");
      new Stream(SocketAddress.inetSocketAddress(Integer.parseInt(parts[1]), parts[0]), hello)
          .connect();
    }
  }

  private GrpcClient clientOf(String folder) {
    PemKeyCertOptions own =
        new PemKeyCertOptions().setKeyPath(folder + "/node.key").setCertPath(folder + "/node.pem");
    return GrpcClient.client(
        vertx,
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setSsl(true)
            .setUseAlpn(true)
            .setTrustOptions(new PemTrustOptions().addCertPath(folder + "/authorities.pem"))
            .setKeyCertOptions(own));
  }

  /** The stream of a worker to a coordinator. Opens again when it breaks. */
  private final class Stream {
    private final SocketAddress address;
    private final WorkerMessage hello;
    private long heartbeat;
    private boolean welcomed;
    private boolean broken;

    Stream(SocketAddress address, WorkerMessage hello) {
      this.address = address;
      this.hello = hello;
    }

    void connect() {
      GrpcClient own = agents.getOrDefault(hello.getHello().getWorker(), client);
      own.request(address, CONNECT).onSuccess(this::begin).onFailure(failure -> retry());
    }

    private void begin(GrpcClientRequest<WorkerMessage, CoordinatorMessage> request) {
      request.exceptionHandler(failure -> retry());
      request
          .response()
          .onSuccess(response -> receive(request, response))
          .onFailure(failure -> retry());
      request.write(hello);
      heartbeat = vertx.setPeriodic(HEARTBEAT_MILLIS, timer -> request.write(hello));
    }

    private void receive(
        GrpcClientRequest<WorkerMessage, CoordinatorMessage> request,
        GrpcClientResponse<WorkerMessage, CoordinatorMessage> response) {
      response.exceptionHandler(failure -> retry());
      response.endHandler(end -> retry());
      response.handler(message -> received(request, message));
    }

    private void received(
        GrpcClientRequest<WorkerMessage, CoordinatorMessage> request, CoordinatorMessage message) {
      if (!welcomed) {
        welcomed = true;
        open++;
      }
      Reports.Builder reports =
          Reports.newBuilder().setPartition(message.getAssignments().getPartition());
      for (Assignment assignment : message.getAssignments().getStartList()) {
        boolean isCommand = assignment.getType().equals(UPTIME);
        if (isCommand || assignment.getType().equals(QUICK)) {
          reports.addReports(
              Report.newBuilder()
                  .setTask(assignment.getTask())
                  .setAttempt(assignment.getAttempt())
                  .setCompleted(ByteString.copyFromUtf8(isCommand ? UP : "{}")));
        } else {
          tasks.add(assignment.getTask());
        }
      }
      if (reports.getReportsCount() > 0) {
        completed += reports.getReportsCount();
        request.write(WorkerMessage.newBuilder().setReports(reports).build());
      }
      message.getAssignments().getCancelList().forEach(tasks::remove);
    }

    private void retry() {
      if (broken) {
        return;
      }
      broken = true;
      vertx.cancelTimer(heartbeat);
      open -= welcomed ? 1 : 0;
      vertx.setTimer(RETRY_MILLIS, timer -> new Stream(address, hello).connect());
    }
  }
}
