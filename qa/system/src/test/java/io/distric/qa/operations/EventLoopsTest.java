package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.vertx.EventLoops;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EventLoopsTest {

  private static final String HOST = "n3.test";

  @TempDir private Path dir;

  @Test
  void shouldFindAHostThatHasMovedToAnotherAddress() throws Exception {
    // given
    Path hosts = Files.writeString(dir.resolve("hosts"), "127.0.0.2 " + HOST + "\n");
    AddressResolverOptions resolver =
        EventLoops.resolver()
            .setHostsPath(hosts.toString())
            // A name that is not in the file must not be looked up elsewhere.
            .addServer("127.0.0.1:1");
    Vertx vertx = Vertx.vertx(new VertxOptions().setAddressResolverOptions(resolver));
    try {
      int port =
          vertx
              .createNetServer()
              .connectHandler(socket -> {})
              .listen(0, "127.0.0.1")
              .await()
              .actualPort();
      // macOS does not refuse connections to the first address, but leaves them unanswered.
      NetClient client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(2000));
      assertFalse(connects(client, port));

      // when: the file is replaced at once, so that it always has the name
      Path changed = Files.writeString(dir.resolve("changed"), "127.0.0.1 " + HOST + "\n");
      Files.move(changed, hosts, StandardCopyOption.ATOMIC_MOVE);

      // then
      LocalCluster.await("a connection to the other address", () -> connects(client, port));
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void shouldServeAVerticleOfItsOwnLoopWhileTheOthersAreBlocked() throws Exception {
    // given
    EventLoops loops = EventLoops.start(1);
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    try (HttpClient client = HttpClient.newHttpClient()) {
      Server server = new Server();
      AutoCloseable deployed = loops.deployAlone(server);
      URI url = URI.create("http://127.0.0.1:" + server.port);
      CompletableFuture<Boolean> blocked = new CompletableFuture<>();
      loops
          .vertx()
          .runOnContext(
              begin -> {
                blocked.complete(true);
                end.join();
              });
      blocked.get(20, TimeUnit.SECONDS);

      // when
      HttpRequest request = HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(20)).build();
      HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());

      // then
      assertEquals("here", answer.body());
      end.complete(true);
      deployed.close();
      assertThrows(IOException.class, () -> client.send(request, BodyHandlers.ofString()));
    } finally {
      end.complete(true);
      loops.close();
    }
  }

  @Test
  void shouldEndTheOwnLoopOfAVerticleThatDoesNotStart() throws Exception {
    // given
    EventLoops loops = EventLoops.start(1);
    try {
      Unstartable verticle = new Unstartable();

      // when
      IOException refusal = assertThrows(IOException.class, () -> loops.deployAlone(verticle));

      // then
      assertEquals("port in use", refusal.getMessage());
      assertTrue(verticle.loop.join().join(Duration.ofSeconds(20)));
    } finally {
      loops.close();
    }
  }

  private static final class Unstartable extends VerticleBase {
    private final CompletableFuture<Thread> loop = new CompletableFuture<>();

    @Override
    public Future<?> start() {
      loop.complete(Thread.currentThread());
      return Future.failedFuture("port in use");
    }
  }

  private static final class Server extends VerticleBase {
    private volatile int port;

    @Override
    public Future<?> start() {
      return vertx
          .createHttpServer()
          .requestHandler(request -> request.response().end("here"))
          .listen(0, "127.0.0.1")
          .onSuccess(open -> port = open.actualPort());
    }
  }

  private static boolean connects(NetClient client, int port) {
    return client.connect(port, HOST).map(true).otherwise(false).await();
  }
}
