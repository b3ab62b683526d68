package io.distric.verticle.link;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.ClusterConfig;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.PeerRequest;
import io.distric.grpc.v1.PeerResponse;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes each stream of another node to the link of its namespace. Confined to the event loop of
 * the node's link, on which the links of all namespaces run.
 */
final class NamespaceStreams {

  /** Metadata with the name of a namespace. The response repeats it. */
  static final String NAME = "namespace";

  /** Metadata with which coordinators choose a namespace. Unlike a name, an id is never reused. */
  static final String ID = "namespace-id";

  /** Metadata with the kind of node that opens a stream. Libraries do not send it. */
  static final String NODE = "distric-node";

  static final String COORDINATOR = "coordinator";

  /** Trailer with the addresses of the coordinators that hold a namespace. */
  static final String COORDINATORS = "namespace-coordinators";

  private static final int RETRY_SECONDS = 1;

  private final Receiver own;
  private final Map<String, Receiver> guests = new HashMap<>();
  private Function<GrpcServerRequest<?, ?>, Destination> finder = NamespaceStreams::whileStarting;

  /** Counts the bytes of the request that is being accepted. gRPC counts only whole messages. */
  private LongSupplier arriving = () -> 0;

  /**
   * Takes the streams of one namespace.
   *
   * @param coordinators takes the stream of an admitted coordinator
   */
  record Receiver(
      Admission admission,
      Consumer<GrpcServerRequest<PeerRequest, PeerResponse>> coordinators,
      WorkerStreams workers) {}

  /**
   * Knows only the namespace {@code default}.
   *
   * @param own takes its streams
   */
  NamespaceStreams(Receiver own) {
    this.own = own;
  }

  /** Creates the services for other nodes. */
  Handler<HttpServerRequest> server(Vertx vertx) {
    GrpcServer services = services(vertx);
    return request -> {
      arriving = request::bytesRead;
      services.handle(request);
    };
  }

  private GrpcServer services(Vertx vertx) {
    Admission admission = own.admission();
    return GrpcServer.server(vertx, LinkOptions.grpcServer())
        .callHandler(
            Methods.SERVE_COORDINATORS,
            request -> admission.ifCoordinator(request, () -> own.coordinators().accept(request)))
        .callHandler(
            Methods.SERVE_HOLDERS,
            request -> ifOpen(request, guest -> guest.coordinators().accept(request)))
        .callHandler(Methods.SERVE_WORKERS, this::onWorker);
  }

  void add(String id, Receiver guest) {
    guests.put(id, guest);
  }

  void remove(String id) {
    guests.remove(id);
  }

  /**
   * Returns the metadata with which a node opens its streams.
   *
   * @param local null on a node with only a worker
   * @param id id of a coordinator's namespace; empty for {@code default}
   */
  static Map<String, String> metadata(
      ClusterConfig config, @Nullable LocalCoordinator local, String id) {
    Map<String, String> fields = new HashMap<>();
    fields.put(NODE, local == null ? "worker" : COORDINATOR);
    fields.put(NAME, local == null ? config.namespace() : "");
    fields.put(ID, id);
    fields.values().removeIf(String::isEmpty);
    return fields;
  }

  /** Sets the function that finds the namespace of a worker by its key and metadata. */
  void findBy(Function<GrpcServerRequest<?, ?>, Destination> find) {
    finder = find;
  }

  /** Serves a stream of another coordinator, if its namespace is open on this node. */
  private void ifOpen(GrpcServerRequest<?, ?> request, Consumer<Receiver> serve) {
    own.admission()
        .ifCoordinator(
            request,
            () -> {
              Receiver guest = guests.get(request.headers().get(ID));
              if (guest == null) {
                GrpcResponses.end(
                    request.response(),
                    GrpcStatus.UNAVAILABLE,
                    "the namespace is not open on this coordinator");
              } else {
                serve.accept(guest);
              }
            });
  }

  private void onWorker(GrpcServerRequest<WorkerMessage, CoordinatorMessage> request) {
    if (request.headers().contains(ID)) {
      ifOpen(request, guest -> guest.admission().ifWorker(request, arriving, guest.workers()));
      return;
    }
    if (!own.admission().acceptsCertificate(request)) {
      return;
    }
    String named = request.headers().get(NAME);
    // The key of the cluster is valid even while this node cannot check access keys.
    Destination destination =
        named == null && own.admission().hasClusterKey(request)
            ? Destination.DEFAULT
            : finder.apply(request);
    Problem refusal = destination.refusal();
    Receiver receiver = refusal == null ? own : guests.get(destination.id());
    if (receiver == null) {
      refuse(request, Objects.requireNonNull(refusal), destination.coordinators());
      return;
    }
    if (named != null) {
      request.response().headers().set(NAME, named);
    }
    receiver.admission().ifWorker(request, arriving, receiver.workers());
  }

  private static void refuse(
      GrpcServerRequest<?, ?> request, Problem refusal, List<String> holders) {
    if (!holders.isEmpty()) {
      request.response().trailers().set(COORDINATORS, String.join(",", holders));
    }
    GrpcResponses.problem(request.response(), refusal);
  }

  private static Destination whileStarting(GrpcServerRequest<?, ?> request) {
    String named = request.headers().get(NAME);
    return named == null || named.equals(NamespaceInfo.DEFAULT)
        ? Destination.DEFAULT
        : Destination.refused(
            ProblemCode.NOT_READY.retry("the node is starting; try again", RETRY_SECONDS));
  }
}
