package io.distric.verticle.cli.load;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * Requests for the method {@code SendStream} over gRPC. Each connection has one stream.
 *
 * @param requests requests, whose id is still 0
 * @param sender names the key and the namespace
 */
record GrpcRequests(List<SendRequest> requests, Sender sender) implements LoadProtocol {

  private static final ServiceMethod<SendResponse, SendRequest> SEND_STREAM =
      ServiceMethod.client(
          ServiceName.create("distric.v1.Ingest"),
          "SendStream",
          GrpcMessageEncoder.encoder(),
          GrpcMessageDecoder.decoder(SendResponse.getDefaultInstance()));

  /** Makes a node send its headers. Every release refuses this message, so it has no effect. */
  private static final SendRequest PROBE =
      SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8("{")).build();

  /** Encodes requests. */
  static GrpcRequests of(LoadRequests requests, Sender sender) {
    return new GrpcRequests(
        requests.bodies().stream()
            .map(body -> SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(body)).build())
            .toList(),
        sender);
  }

  @Override
  public Future<? extends LoadConnection> connect(LoadLoop loop, URI target) {
    HttpClientOptions options =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false);
    // A client opens one connection for all its streams.
    GrpcClient client = GrpcClient.client(loop.vertx(), options);
    return client
        .request(SocketAddress.inetSocketAddress(target.getPort(), target.getHost()), SEND_STREAM)
        .compose(this::identify)
        .onFailure(refused -> client.close())
        .map(stream -> new GrpcConnection(client, stream, loop, requests));
  }

  private Future<GrpcClientRequest<SendRequest, SendResponse>> identify(
      GrpcClientRequest<SendRequest, SendResponse> stream) {
    sender.headers().forEach(stream.headers()::set);
    if (!sender.needsConfirmation()) {
      return Future.succeededFuture(stream);
    }
    var _ = stream.write(PROBE);
    return stream
        .response()
        .compose(
            response -> {
              String refusal = response.headers().get("grpc-message");
              if (refusal != null) {
                return Future.failedFuture(
                    new IOException(URLDecoder.decode(refusal, StandardCharsets.UTF_8)));
              }
              return Objects.equals(response.headers().get(Sender.NAMESPACE), sender.namespace())
                  ? Future.succeededFuture(stream)
                  : Future.failedFuture(sender.notConfirmed());
            });
  }
}
