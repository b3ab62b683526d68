package io.distric.verticle.route;

import io.distric.verticle.http.OperationScope;
import java.util.Map;

/** How each gRPC method applies the scope of a key. A new method needs a decision here. */
public final class GrpcScopes {

  public static final Map<String, OperationScope> BY_METHOD =
      Map.of(
          "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
          OperationScope.OPEN,
          "distric.v1.Ingest/Send",
          OperationScope.MESSAGE,
          "distric.v1.Ingest/SendStream",
          OperationScope.MESSAGE,
          "distric.v1.Results/Subscribe",
          OperationScope.INSTANCES,
          "distric.v1.Workers/Connect",
          OperationScope.TASKS,
          "distric.v1.Coordinators/Connect",
          OperationScope.CLOSED,
          "distric.v1.Coordinators/ConnectNamespace",
          OperationScope.CLOSED);

  private GrpcScopes() {}
}
