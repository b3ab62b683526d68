package io.distric.verticle.outgoing;

import static io.distric.verticle.outgoing.RawPartner.OK;
import static io.distric.verticle.outgoing.RawPartner.body;
import static io.distric.verticle.outgoing.RawPartner.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Command.FailTask;
import io.distric.config.NodeConfig;
import io.distric.task.http.HttpTasks;
import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Reason;
import io.distric.task.http.HttpTransport.Response;
import io.distric.task.http.HttpTransport.Route;
import io.distric.task.http.HttpTransport.Tls;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.verticle.outgoing.RawPartner.Peer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the phase of connecting, and whether a failure counts as sent. */
final class UnsentRequestsTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private static SSLContext certificate;
  private static SSLContext withoutKey;

  @BeforeAll
  static void createCertificate(@TempDir Path dir) throws Exception {
    certificate = HttpTasks.tls(dir, "ip:127.0.0.1");
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(dir.resolve("keys.p12").toFile(), "password".toCharArray()));
    withoutKey = SSLContext.getInstance("TLS");
    withoutKey.init(null, trust.getTrustManagers(), null);
  }

  @ParameterizedTest
  @CsvSource({
    "close,             INTERRUPTED",
    "reset,             INTERRUPTED",
    "close_notify,      INTERRUPTED",
    "internal_error,    INTERRUPTED",
    "handshake_failure, TLS_REFUSED",
    "no TLS,            TLS_REFUSED"
  })
  void shouldTellAnInterruptedHandshakeFromARefusal(String end, Reason reason) throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given
      var response = partner.send("POST");
      Peer peer = partner.accept();
      assertEquals(22, peer.socket().getInputStream().read());

      // when
      switch (end) {
        case "close" -> peer.socket().shutdownOutput();
        case "reset" -> peer.reset();
        case "close_notify" -> peer.write("\25\3\3\0\2\1\0").socket().shutdownOutput();
        case "internal_error" -> peer.write("\25\3\3\0\2\2P");
        case "handshake_failure" -> peer.write("\25\3\3\0\2\2(");
        default -> peer.write(OK);
      }

      // then
      Failure failure = failure(response);
      assertEquals(reason, failure.reason(), failure::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "503, INTERRUPTED",
    "502, INTERRUPTED",
    "429, INTERRUPTED",
    "407, TUNNEL_REFUSED",
    "403, TUNNEL_REFUSED",
    "501, TUNNEL_REFUSED"
  })
  void shouldTellABusyProxyFromARefusal(int status, Reason reason) throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given
      Route direct = partner.route();
      Proxy proxy = new Proxy(direct.server(), "");
      Route tunnel = new Route(direct.host(), direct.server(), direct.tls(), proxy);

      // when
      var response = partner.send(tunnel, "POST", LONG);
      partner.accept().answer("HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\n\r\n");

      // then
      Failure failure = failure(response);
      assertEquals(reason, failure.reason(), failure::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({"http/1.1, io_error", "h2, connect_failed"})
  void shouldNotCountARequestBehindARefusedClientCertificate(String protocol, String code)
      throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given
      Route route = partner.route();
      Tls tls = new Tls(withoutKey, "127.0.0.1", true);
      var response = partner.send(new Route(route.host(), route.server(), tls, null), "POST", LONG);

      // when
      var socket = partner.acceptTls(protocol);
      socket.setNeedClientAuth(true);
      assertThrows(IOException.class, socket::startHandshake);

      // then
      assertEquals(code + " BLOCKED", report(response));
    }
  }

  @Test
  void shouldCountARequestAsSentIfTheClientItselfEndsTheHandshake() throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given
      var objection = new SSLHandshakeException("(decode_error) Invalid NewSessionTicket message");

      // when
      Failure failure = Failures.afterSending(objection, partner.route(), true);

      // then
      assertTrue(failure.sent());
    }
  }

  @Test
  void shouldEndAHandshakeBeforeTheTimeLimit() throws Exception {
    try (RawPartner partner = new RawPartner(certificate)) {
      // given: timers of one event loop run in the order of their deadlines
      var response = partner.send(partner.route(), "POST", Duration.ofSeconds(1));
      CompletableFuture<Boolean> endedBefore = new CompletableFuture<>();

      // when
      HttpTasks.VERTX.setTimer(950, _ -> endedBefore.complete(response.isDone()));

      // then
      assertEquals(Reason.CONNECT_TIMEOUT, failure(response).reason());
      assertTrue(endedBefore.get());
    }
  }

  @Test
  void shouldGiveASentRequestItsWholeTime() throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given
      var first = partner.send("GET");
      partner.accept().answer(OK);
      first.get();
      long start = System.nanoTime();

      // when
      var response = partner.send(partner.route(), "GET", Duration.ofSeconds(1));

      // then
      assertEquals(Reason.TIMEOUT, failure(response).reason());
      assertTrue(System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(990));
    }
  }

  @Test
  void shouldCountARequestAsSentIfItsRepetitionFindsNoServer() throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given
      var response = partner.send("GET");
      Peer peer = partner.accept().answer("");

      // when
      partner.stopListening();
      peer.socket().close();

      // then
      assertEquals("connect_failed UNKNOWN", report(response));
    }
  }

  @Test
  @Tag("linux") // needs a second loopback address
  void shouldGoOnToTheNextAddressIfTheFirstIsSilent() throws Exception {
    InetAddress other = InetAddress.ofLiteral("127.0.0.2");
    try (RawPartner partner = new RawPartner(certificate);
        ServerSocket silent = new ServerSocket(partner.route().server().getPort(), 5, other)) {
      // given
      Route open = partner.route();
      InetSocketAddress first = (InetSocketAddress) silent.getLocalSocketAddress();
      Set<InetAddress> rest = Set.of(open.server().getAddress());

      // when
      var response =
          partner.send(new Route(open.host(), first, open.tls(), null, rest), "PUT", LONG);
      new Peer(partner.acceptTls("http/1.1")).answer(OK);

      // then
      assertEquals("ok", body(response));
    }
  }

  @Test
  @Tag("linux") // needs a second loopback address
  void shouldTryEachAddressOfAProxy() throws Exception {
    try (RawPartner partner = new RawPartner(null)) {
      // given
      InetSocketAddress open = partner.route().server();
      Proxy closed = new Proxy(new InetSocketAddress("127.0.0.2", open.getPort()), "");

      // when
      Route route = new Route("127.0.0.1", open, null, closed, Set.of(open.getAddress()));
      var response = partner.send(route, "POST", LONG);
      partner.accept().answer(OK);

      // then
      assertEquals("ok", body(response));
    }
  }

  /** Returns the code and the delivery that a task reports for the end of a request. */
  private static String report(CompletableFuture<Response> response) {
    TaskRegistry tasks = TaskRegistry.load(NodeConfig.defaults().execute());
    TaskRunner runner = HttpTasks.runner(tasks);
    tasks.http().use((_, _) -> response);
    Command report = runner.run(HttpTasks.of("http.get", "{\"url\":\"http://127.0.0.1/\"}"));
    FailTask failed = assertInstanceOf(FailTask.class, report);
    return failed.code() + " " + failed.delivery();
  }
}
