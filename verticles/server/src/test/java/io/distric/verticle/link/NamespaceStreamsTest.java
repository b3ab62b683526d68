package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.ClusterConfig;
import io.distric.grpc.v1.PeerRequest;
import io.distric.grpc.v1.PeerResponse;
import io.distric.verticle.vertx.EventLoops;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.ServiceMethod;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Opens streams to a node whose link has a guest. Their coordinators have different names. */
final class NamespaceStreamsTest {

  private static final Duration LEASE = Duration.ofSeconds(10);

  private final EventLoops loops = EventLoops.start(2);
  private final GrpcClient client = LinkOptions.client(loops.vertx(), null);
  private final LinkVerticle link =
      new LinkVerticle(
          new ClusterConfig("", "127.0.0.1", false, LEASE, "", ""),
          0,
          LEASE,
          "a",
          "a/1",
          "",
          null,
          InstantSource.system(),
          new CoordinatorWithoutLogs("of-default", ""));
  private AutoCloseable guest;

  @BeforeEach
  void deploy() throws Exception {
    var _ = loops.deploy(link);
    LocalCoordinator local = new CoordinatorWithoutLogs("of-guest", "");
    guest =
        loops
            .scoped()
            .deployBeside(link.context(), link.guest("id-1", List::of, LEASE, "a/1", local));
  }

  @AfterEach
  void close() throws Exception {
    loops.close();
  }

  @Test
  void shouldPassTheStreamOfACoordinatorToTheNamespaceWithItsId() throws Exception {
    assertEquals(
        "of-guest", firstAnswer(Methods.CALL_AS_HOLDER, Map.of(NamespaceStreams.ID, "id-1")));
    assertEquals("of-default", firstAnswer(Methods.CALL_AS_COORDINATOR, Map.of()));
  }

  @Test
  void shouldRefuseAnUnknownOrMissingId() throws Exception {
    assertEquals(
        "UNAVAILABLE", firstAnswer(Methods.CALL_AS_HOLDER, Map.of(NamespaceStreams.ID, "id-2")));
    assertEquals("UNAVAILABLE", firstAnswer(Methods.CALL_AS_HOLDER, Map.of()));
  }

  @Test
  void shouldRefuseTheIdOfAClosedNamespace() throws Exception {
    // when
    guest.close();

    // then
    assertEquals(
        "UNAVAILABLE", firstAnswer(Methods.CALL_AS_HOLDER, Map.of(NamespaceStreams.ID, "id-1")));
  }

  /** Returns the node in the first status, or the error that ends the stream. */
  private String firstAnswer(
      ServiceMethod<PeerResponse, PeerRequest> method, Map<String, String> metadata)
      throws Exception {
    CompletableFuture<String> answer = new CompletableFuture<>();
    PeerStatus own = new CoordinatorWithoutLogs("b", "").status();
    link.context()
        .runOnContext(
            _ ->
                client
                    .request(
                        SocketAddress.inetSocketAddress(link.actualPort(), "127.0.0.1"), method)
                    .compose(
                        request -> {
                          metadata.forEach(request.headers()::set);
                          request.write(PeerRequest.newBuilder().setStatus(own.encode()).build());
                          return request.response();
                        })
                    .onFailure(answer::completeExceptionally)
                    .onSuccess(
                        response ->
                            response
                                .handler(first -> answer.complete(first.getStatus().getNode()))
                                .endHandler(_ -> answer.complete(response.status().name()))));
    return answer.get(60, TimeUnit.SECONDS);
  }
}
