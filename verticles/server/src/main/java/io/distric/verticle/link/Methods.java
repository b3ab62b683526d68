package io.distric.verticle.link;

import com.google.protobuf.Message;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.PeerRequest;
import io.distric.grpc.v1.PeerResponse;
import io.distric.grpc.v1.WorkerMessage;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;

/** The gRPC methods by which nodes connect, for the client and for the server. */
final class Methods {

  private static final String CONNECT = "Connect";

  private static final String CONNECT_NAMESPACE = "ConnectNamespace";

  private static final ServiceName WORKERS = ServiceName.create("distric.v1.Workers");
  private static final ServiceName COORDINATORS = ServiceName.create("distric.v1.Coordinators");

  static final ServiceMethod<CoordinatorMessage, WorkerMessage> CALL_AS_WORKER =
      client(WORKERS, CONNECT, CoordinatorMessage.getDefaultInstance());
  static final ServiceMethod<WorkerMessage, CoordinatorMessage> SERVE_WORKERS =
      server(WORKERS, CONNECT, WorkerMessage.getDefaultInstance());
  static final ServiceMethod<PeerResponse, PeerRequest> CALL_AS_COORDINATOR =
      client(COORDINATORS, CONNECT, PeerResponse.getDefaultInstance());
  static final ServiceMethod<PeerRequest, PeerResponse> SERVE_COORDINATORS =
      server(COORDINATORS, CONNECT, PeerRequest.getDefaultInstance());

  static final ServiceMethod<PeerResponse, PeerRequest> CALL_AS_HOLDER =
      client(COORDINATORS, CONNECT_NAMESPACE, PeerResponse.getDefaultInstance());
  static final ServiceMethod<PeerRequest, PeerResponse> SERVE_HOLDERS =
      server(COORDINATORS, CONNECT_NAMESPACE, PeerRequest.getDefaultInstance());

  private Methods() {}

  private static <Q extends Message, A extends Message> ServiceMethod<A, Q> client(
      ServiceName service, String method, A answer) {
    return ServiceMethod.client(
        service, method, GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(answer));
  }

  private static <Q extends Message, A extends Message> ServiceMethod<Q, A> server(
      ServiceName service, String method, Q question) {
    return ServiceMethod.server(
        service, method, GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(question));
  }
}
