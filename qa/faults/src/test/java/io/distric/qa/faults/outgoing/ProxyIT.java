package io.distric.qa.faults.outgoing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the section {@code proxy} with a real proxy that demands a login. */
@Tag("all")
final class ProxyIT {

  private static final String PLAIN = "http.post { url: \"http://localhost:@plain/\" }";
  private static final String SECURE = "http.post { url: \"https://localhost:@h2/\" }";
  private static final String EXCEPTED = "http.post { url: \"http://partner.test:@plain/\" }";
  private static final String OAUTH = "http.post { connection: \"oauth\", path: \"/\" }";
  private static final String ONLY_FOR_PROXY = "http.post { url: \"http://outside.test/\" }";

  private final Path dir;
  @AutoClose private final Partner partner;
  @AutoClose private final Tinyproxy proxy;

  ProxyIT(@TempDir Path dir) throws Exception {
    this.dir = dir;
    partner = new Partner(dir.resolve("partner"));
    proxy =
        new Tinyproxy(
            dir,
            "BasicAuth ann right",
            partner.withPorts("Upstream http 127.0.0.1:@plain \"outside.test\""));
  }

  @Test
  void shouldSendAllButTheExceptionsThroughTheProxy() throws Exception {
    try (CallingNode node = node("proxy.password=right")) {
      // when
      List<String> ends =
          List.of(node.run(PLAIN), node.run(EXCEPTED), node.run(SECURE), node.run(OAUTH));

      // then
      ends.forEach(end -> assertTrue(end.startsWith("completed"), end));
      List<String> requests = partner.takeRequests();
      assertTrue(requests.get(0).contains("tinyproxy"), requests::toString);
      assertFalse(requests.get(1).contains("tinyproxy"), requests::toString);
      assertTrue(requests.get(2).startsWith("HTTP_2"), requests::toString);
      assertFalse(requests.toString().contains("proxy-authorization"), requests::toString);
      proxy.awaitLog(partner.withPorts("CONNECT localhost:@h2"), 1);
      proxy.awaitLog(partner.withPorts("CONNECT localhost:@tls"), 1);
    }
  }

  @Test
  void shouldExplainARefusedLoginAndAMissingProxy() throws Exception {
    try (CallingNode node = node("proxy.password=wrong")) {
      // when
      String refused = node.run(SECURE);
      proxy.close();
      String missing = node.run(PLAIN);

      // then
      assertTrue(refused.contains("io_error") && refused.contains("proxy.password"), refused);
      assertTrue(missing.contains("connect_failed") && missing.contains("the proxy"), missing);
      assertFalse((refused + missing).contains("completed"), "an undo has run");
      assertEquals(List.of(), partner.takeRequests());
    }
  }

  @Test
  void shouldLetTheProxyResolveNamesAndStillRefusePrivateAddresses() throws Exception {
    try (CallingNode node = node("proxy.password=right", "execute.httpPrivateAllowed=false")) {
      // when
      String outside = node.run(ONLY_FOR_PROXY);
      String inside = node.run(PLAIN);

      // then
      assertTrue(outside.startsWith("completed"), outside);
      assertTrue(inside.contains("forbidden"), inside);
    }
  }

  @Test
  void shouldReachTheCollectorAndTheLoginProviderThroughTheProxy() throws Exception {
    try (CallingNode node =
        node(
            "proxy.password=right",
            "tracing.endpoint=https://localhost:@h2",
            "tracing.ratio=1",
            "tracing.interval=100ms",
            "oidc.issuer=https://localhost:@tls",
            "oidc.audience=distric",
            "oidc.tokenScope=*",
            "oidc.roles=viewer=staff")) {
      // when
      node.run(EXCEPTED);

      // then
      StringBuilder seen = new StringBuilder();
      for (String path : List.of("/v1/traces", "/.well-known/openid-configuration")) {
        LocalCluster.await(path, () -> seen.append(partner.takeRequests()).indexOf(path) >= 0);
      }
      assertEquals(-1, seen.indexOf("proxy-authorization"));
      proxy.awaitLog(partner.withPorts("CONNECT localhost:@h2"), 1);
      proxy.awaitLog(partner.withPorts("CONNECT localhost:@tls"), 1);
    }
  }

  private CallingNode node(String... more) throws IOException {
    List<String> settings = new ArrayList<>(List.of(more));
    settings.add("proxy.url=http://127.0.0.1:" + proxy.port);
    settings.addAll(List.of("proxy.user=ann", "proxy.except=partner.test"));
    return new CallingNode(
        System.getProperty("distric.jar"),
        dir.resolve("node"),
        partner,
        List.of(PLAIN, SECURE, EXCEPTED, OAUTH, ONLY_FOR_PROXY),
        settings.stream().map(it -> "--set=" + partner.withPorts(it)).toArray(String[]::new));
  }
}
