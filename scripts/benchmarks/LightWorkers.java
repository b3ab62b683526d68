import com.google.protobuf.ByteString;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.TaskType;
import io.distric.grpc.v1.WorkerMessage;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Many workers in one process, for measurements of coordinators. Each worker has a connection to
 * every coordinator. It accepts tasks of the type {@code core.sleep}, and never ends them.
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

  /** Time between the starts of two workers. */
  private static final long START_MILLIS = 2;

  private static final long HEARTBEAT_MILLIS = 1000;
  private static final long RETRY_MILLIS = 200;
  private static final long PRINT_MILLIS = 50;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final GrpcClient client;
  private final Set<ByteString> tasks = new HashSet<>();
  private int open;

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
    System.out.println(System.currentTimeMillis() + " " + open + " " + tasks.size());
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
    WorkerMessage hello = WorkerMessage.newBuilder().setHello(offer).build();
    for (String address : addresses) {
      String[] parts = address.split(":");
      new Stream(SocketAddress.inetSocketAddress(Integer.parseInt(parts[1]), parts[0]), hello)
          .connect();
    }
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
      client.request(address, CONNECT).onSuccess(this::begin).onFailure(failure -> retry());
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
      response.handler(this::received);
    }

    private void received(CoordinatorMessage message) {
      if (!welcomed) {
        welcomed = true;
        open++;
      }
      message.getAssignments().getStartList().forEach(start -> tasks.add(start.getTask()));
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
