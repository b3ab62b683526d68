package io.distric.qa.faults.outgoing;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.TestAuthority;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;

/** Servers on the loopback address that record their requests. The path chooses the answer. */
final class Partner implements AutoCloseable {

  private static final String OK = "HTTP/1.1 200 OK\r\nConnection: close\r\n";

  /** Answers that a tidy server cannot give, by path. The connection ends after each. */
  static final Map<String, String> UNTIDY =
      Map.ofEntries(
          Map.entry("/nothing", ""),
          Map.entry("/no-http", "hello\r\n\r\n"),
          Map.entry("/cut-head", OK + "Content-Le"),
          Map.entry("/cut-body", OK + "Content-Length: 9\r\n\r\nabc"),
          Map.entry("/cut-chunks", OK + "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n"),
          Map.entry("/chunks", OK + "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\n\r\n"),
          Map.entry("/until-end", "HTTP/1.0 200 OK\r\n\r\nabc"),
          Map.entry("/no-reason", "HTTP/1.1 200\r\nConnection: close\r\n\r\nabc"),
          Map.entry("/line-feeds", "HTTP/1.1 200 OK\nConnection: close\nContent-Length: 1\n\na"),
          Map.entry(
              "/interim", "HTTP/1.1 102 Wait\r\n\r\nHTTP/1.1 103 Hint\r\n\r\n" + OK + "\r\na"),
          Map.entry("/headers", OK + "A: 1\r\na: 2\r\nB: x\r\n y\r\nC:\r\nD: é\r\n\r\n"),
          Map.entry("/long-header", OK + "A: " + "a".repeat(100_000) + "\r\n\r\n"),
          Map.entry(
              "/alternative", OK + "Alt-Svc: h3=\":x\"; ma=, =\r\nKeep-Alive: timeout=x\r\n\r\n"),
          Map.entry("/bad-gzip", OK + "Content-Encoding: gzip\r\n\r\nabc"),
          Map.entry("/odd-status", "HTTP/1.1 799 Odd\r\nConnection: close\r\n\r\n"));

  final Path certificates;
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
  private final Map<String, Integer> ports;

  Partner(Path dir) throws IOException, InterruptedException, GeneralSecurityException {
    certificates = dir;
    new TestAuthority(dir).sign("partner", "ip:127.0.0.1,dns:localhost,dns:partner.test");
    PemTrustOptions clients = new PemTrustOptions().addCertPath(dir + "/authority.pem");
    ports =
        Map.of(
            "@plain", listen(new HttpServerOptions()),
            "@tls", listen(tls().setUseAlpn(false)),
            "@h2", listen(tls()),
            "@mutual", listen(tls().setClientAuth(ClientAuth.REQUIRED).setTrustOptions(clients)),
            "@closed", FreePorts.find(1).getFirst(),
            "@untidy",
                vertx
                    .createNetServer()
                    .connectHandler(this::answerUntidily)
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort());
  }

  /** Replaces names such as {@code @plain} by the ports of the servers. */
  String withPorts(String text) {
    String filled = text;
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      filled = filled.replace(port.getKey(), port.getValue().toString());
    }
    return filled;
  }

  /** Returns the requests since the last call. */
  List<String> takeRequests() {
    List<String> taken = new ArrayList<>();
    requests.drainTo(taken);
    return taken;
  }

  /** Returns the certificate of the servers, for a server of the test. */
  SSLContext serverContext() throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        tls().getKeyCertOptions().getKeyManagerFactory(vertx).getKeyManagers(), null, null);
    return context;
  }

  private HttpServerOptions tls() {
    return new HttpServerOptions()
        .setSsl(true)
        .setSni(true)
        .setUseAlpn(true)
        .setKeyCertOptions(
            new PemKeyCertOptions()
                .setCertPath(certificates + "/partner.pem")
                .setKeyPath(certificates + "/partner.key"));
  }

  private int listen(HttpServerOptions options) {
    return vertx
        .createHttpServer(options.setCompressionSupported(true))
        .exceptionHandler(_ -> {})
        .requestHandler(request -> request.body().onSuccess(body -> answer(request, body)))
        .listen(0, "127.0.0.1")
        .await()
        .actualPort();
  }

  private void answer(HttpServerRequest request, Buffer body) {
    List<String> headers =
        request.headers().entries().stream()
            .map(it -> it.getKey().toLowerCase(Locale.ROOT) + ": " + it.getValue())
            .map(it -> it.replaceFirst("^(idempotency-key: )[^!].*", "$1generated"))
            .sorted()
            .toList();
    requests.add(
        "%s %s %s at %s for %s %s %s"
            .formatted(
                request.version(),
                request.method(),
                request.uri(),
                request.authority(),
                request.connection().indicatedServerName(),
                headers,
                body));
    HttpServerResponse response = request.response().putHeader("Content-Type", "application/json");
    response.setStatusCode(Integer.parseInt(request.getParam("status", "200")));
    switch (request.path()) {
      case "/silent" -> {}
      case "/stalled" -> response.setChunked(true).write("[");
      case "/reset" -> response.reset(2);
      case "/moved" -> response.putHeader("Location", request.getParam("to", "/")).end("0");
      case "/circle" -> response.setStatusCode(307).putHeader("Location", "/circle").end();
      case "/long" -> response.end('"' + "a".repeat(Integer.parseInt(request.getParam("n"))) + '"');
      case "/token" -> response.end("{\"access_token\":\"issued-token\"}");
      default -> response.putHeader("Set-Cookie", "a=b").end("{\"ok\":true}");
    }
  }

  private void answerUntidily(NetSocket socket) {
    StringBuilder head = new StringBuilder();
    socket.handler(
        bytes -> {
          if (head.append(bytes).toString().endsWith("\r\n\r\n")) {
            String line = head.substring(0, head.indexOf("\r"));
            requests.add(line);
            socket.end(Buffer.buffer(UNTIDY.getOrDefault(line.split(" ", -1)[1], "")));
          }
        });
  }

  @Override
  public void close() {
    vertx.close().await();
  }
}
