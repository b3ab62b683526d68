package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.distric.config.ProxyConfig;
import io.distric.verticle.outgoing.VertxTransport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HttpConnectionsTest {

  private final List<String> lookups = new ArrayList<>();

  @Test
  @Tag("linux") // needs a second loopback address
  void shouldConnectToTheAddressThatWasChecked() throws Exception {
    // given: the resolver has another address for localhost than the system
    InetAddress address = InetAddress.ofLiteral("127.0.0.2");
    HttpConnections connections =
        new HttpConnections(name -> resolve(name, address), ProxyConfig.NONE);
    HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0);
    String host = "localhost:" + start(server);
    try {
      // then
      assertEquals(host, get(connections, null, "http://me:pw@" + host + "/"));
      assertEquals(List.of("localhost"), lookups);
    } finally {
      server.stop(0);
    }
  }

  @Test
  @Tag("linux") // needs further loopback addresses
  void shouldTryEachAddressThatTheGuardPermits() throws Exception {
    // given
    InetAddress closed = InetAddress.ofLiteral("127.0.0.2");
    InetAddress open = InetAddress.ofLiteral("127.0.0.3");
    HttpConnections connections =
        new HttpConnections(name -> resolve(name, closed, open), ProxyConfig.NONE);
    HttpServer server = HttpServer.create(new InetSocketAddress(open, 0), 0);
    String host = "localhost:" + start(server);
    try {
      // then
      assertEquals(host, get(connections, null, "http://" + host + "/"));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void shouldCheckTheCertificateAgainstTheHostName(@TempDir Path folder) throws Exception {
    // given
    InetAddress address = InetAddress.ofLiteral("127.0.0.1");
    SSLContext tls = HttpTasks.tls(folder, "dns:localhost,ip:127.0.0.1");
    HttpConnections connections =
        new HttpConnections(name -> resolve(name, address), ProxyConfig.NONE);
    HttpsServer server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    int port = start(server);
    try {
      // then
      assertEquals("localhost:" + port, get(connections, tls, "https://localhost:" + port));
      Exception refused =
          assertThrows(
              ExecutionException.class,
              () -> get(connections, tls, "https://bank.localhost:" + port));
      assertEquals(
          HttpTransport.Reason.TLS_REFUSED,
          assertInstanceOf(HttpTransport.Failure.class, refused.getCause()).reason());
    } finally {
      server.stop(0);
    }
  }

  private List<InetAddress> resolve(String host, InetAddress... addresses) {
    lookups.add(host);
    return List.of(addresses);
  }

  /** Starts a server that answers with the header Host. Returns its port. */
  private static int start(HttpServer server) {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            String host = exchange.getRequestHeaders().getFirst("Host");
            exchange.getResponseBody().write(host.getBytes(UTF_8));
          }
        });
    server.start();
    return server.getAddress().getPort();
  }

  private static String get(HttpConnections connections, @Nullable SSLContext tls, String url)
      throws ExecutionException, InterruptedException {
    HttpAddress address = Objects.requireNonNull(HttpAddress.parse(url));
    HttpTransport.Request request =
        new HttpTransport.Request(
            "GET", "/", Map.of(), new byte[0], Duration.ofSeconds(60), 100, _ -> false);
    try (VertxTransport transport = new VertxTransport(HttpTasks.VERTX)) {
      connections.use(transport);
      return new String(connections.send(address, tls, false, request).get().body(), UTF_8);
    }
  }
}
