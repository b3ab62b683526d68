package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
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
    HttpConnections connections = new HttpConnections(name -> resolve(name, address), null);
    HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0);
    String host = "localhost:" + start(server);
    try {
      // then
      assertEquals(host, get(connections, "http://me:pw@" + host + "/"));
      assertEquals(List.of("localhost"), lookups);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void shouldCheckTheCertificateAgainstTheHostName(@TempDir Path folder) throws Exception {
    // given
    InetAddress address = InetAddress.ofLiteral("127.0.0.1");
    SSLContext tls = tls(folder, "dns:localhost,ip:127.0.0.1");
    HttpConnections connections = new HttpConnections(name -> resolve(name, address), tls);
    HttpsServer server = HttpsServer.create(new InetSocketAddress(address, 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    int port = start(server);
    try {
      // then
      assertEquals("localhost:" + port, get(connections, "https://localhost:" + port));
      assertThrows(
          SSLHandshakeException.class, () -> get(connections, "https://bank.localhost:" + port));
    } finally {
      server.stop(0);
    }
  }

  private Optional<InetAddress> resolve(String host, InetAddress address) {
    lookups.add(host);
    return Optional.of(address);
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

  private static String get(HttpConnections connections, String url)
      throws IOException, InterruptedException {
    HttpAddress address = Objects.requireNonNull(HttpAddress.parse(url));
    try (InputStream body = connections.send(address, HttpRequest.newBuilder()).body()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  /** Creates a certificate for some names, and a context that presents and trusts it. */
  private static SSLContext tls(Path folder, String names) throws Exception {
    Path file = folder.resolve("keys.p12");
    String password = "password";
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=test"));
    command.addAll(List.of("-ext", "san=" + names, "-storepass", password));
    command.addAll(List.of("-keystore", file.toString()));
    assertEquals(0, new ProcessBuilder(command).start().waitFor());
    KeyStore store = KeyStore.getInstance(file.toFile(), password.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return tls;
  }
}
