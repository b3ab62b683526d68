package io.distric.qa.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.qa.fixtures.TestAuthority;
import io.distric.security.ClientTls;
import io.distric.security.HostAuthorities;
import io.distric.security.NodeTls;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests whom a node with TLS trusts on a host that has an authority of its own. */
@Tag("all")
final class HostTrustIT {

  private static final String AGENT = "uri:urn:distric:agent:%s?namespace=default&type=host.*";

  @TempDir private static Path dir;
  private static TestAuthority cluster;
  private static Map<String, String> ofHost;
  private static Map<String, String> settings;
  private static LocalNode node;

  private final List<Process> agents = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestAuthority(dir.resolve("cluster"));
    TestAuthority host = new TestAuthority(dir.resolve("host"));
    ofHost = host.sign("other", "ip:127.0.0.1,dns:n1.test");
    System.setProperty(HostAuthorities.PROPERTY, ofHost.get("tls.authoritiesFile"));
    HostAuthorities.install();
    settings = new HashMap<>(cluster.sign("n1", "ip:127.0.0.1,dns:n1.test"));
    settings.putAll(Map.of("tls.coordinators", "n1.test", "tls.workers", "*.test"));
    settings.putAll(Map.of("http.tls", "true"));
    String[] keys =
        settings.entrySet().stream()
            .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
            .toArray(String[]::new);
    node = LocalNode.start(dir, "rules: []", keys);
  }

  @AfterEach
  void stopAgents() {
    agents.forEach(agent -> agent.destroyForcibly().onExit().join());
  }

  @AfterAll
  static void stop() {
    Security.removeProvider(HostAuthorities.PROPERTY);
    System.clearProperty(HostAuthorities.PROPERTY);
    node.close();
  }

  @Test
  void shouldTrustTheAuthorityOfTheHostOnlyInOutgoingCalls() throws Exception {
    // given: a server with the name of a coordinator, but from the authority of the host
    String certificate = Files.readString(Path.of(ofHost.get("tls.certificateFile")));
    String key = Files.readString(Path.of(ofHost.get("tls.keyFile")));
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(ClientTls.of("", certificate, key)));
    server.start();
    X509TrustManager ofNode =
        NodeTls.open(ConfigLoader.with(settings)).orElseThrow().trustManager();

    try {
      // when
      X509Certificate[] chain = {connect(ClientTls.of("", "", ""), server)};

      // then
      assertEquals(chain[0], connect(SSLContext.getInstance("Default"), server));
      assertThrows(CertificateException.class, () -> ofNode.checkClientTrusted(chain, "EC"));
      assertThrows(CertificateException.class, () -> ofNode.checkServerTrusted(chain, "UNKNOWN"));
      assertThrows(SSLHandshakeException.class, () -> connect(HostAuthorities.excluded(), server));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void shouldCheckHealthOverHttpsWithoutAuthorities() {
    // given
    Console console = new Console();
    String unused = "health --data " + dir.resolve("unused");

    // when
    LocalCluster.await(
        "readiness", () -> console.run("health --ready --data " + dir.resolve("data")) == 0);

    // then
    assertEquals("ready", console.out().strip());
    assertEquals(1, console.run(unused));
    assertEquals(0, console.run(unused + " --optional"));
  }

  @Test
  void shouldDisconnectAnExpiredAgentUntilItsRenewal() throws Exception {
    // given
    Map<String, String> renewed = cluster.sign("renewed", AGENT.formatted("a.test"));
    Process agent = startAgent(cluster.sign("old", AGENT.formatted("a.test"), "-1d+30S", 1));
    awaitLog("is ready");

    // when
    awaitLog("the certificate has expired");

    // then: systemd restarts the agent after this code
    assertTrue(agent.waitFor(Duration.ofMinutes(1)));
    assertEquals(1, agent.exitValue());
    startAgent(renewed);
    awaitLog("is ready");
  }

  private Process startAgent(Map<String, String> certificate) throws IOException {
    String config =
        """
        node: {id: a.test}
        cluster: {coordinators: '127.0.0.1:%d'}
        tls: {coordinators: n1.test}
        """
            .formatted(ScriptedWorker.port(node));
    List<String> command = new ArrayList<>(JavaCommand.forJar());
    command.addAll(
        List.of("agent", "--config=" + Files.writeString(dir.resolve("a.yaml"), config)));
    certificate.forEach((key, file) -> command.addAll(List.of("--set", key + "=" + file)));
    agents.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve("agent.log").toFile())
            .start());
    return agents.getLast();
  }

  private static void awaitLog(String text) throws IOException {
    Path log = dir.resolve("agent.log");
    try {
      LocalCluster.await(text, () -> Files.readString(log).contains(text));
    } catch (AssertionError late) {
      throw new AssertionError(Files.readString(log), late);
    }
  }

  private static X509Certificate connect(SSLContext tls, HttpsServer server) throws IOException {
    try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
      socket.connect(server.getAddress());
      socket.startHandshake();
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }
}
