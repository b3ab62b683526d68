package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.config.ProxyConfig;
import io.distric.task.http.HttpTransport.Failure;
import io.distric.task.http.HttpTransport.Reason;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the guard for addresses together with a proxy. Opens no connections. */
final class HttpRoutesTest {

  private final HttpRoutes routes =
      new HttpRoutes(
          HttpRoutesTest::permit, new ProxyConfig("http://127.0.0.1:1", "", "", ""), false);

  @Test
  void shouldGiveTheProxyAPublicNameThatIsUnknownHere() throws Failure {
    assertEquals(InetSocketAddress.createUnresolved("shop.test", 80), server("shop.test"));
  }

  @ParameterizedTest
  @CsvSource({
    "private.test, FORBIDDEN",
    "intranet,     UNREACHABLE",
    "a.localhost., UNREACHABLE",
    "db.internal,  UNREACHABLE",
    "0x7f.0x1,     UNREACHABLE",
  })
  void shouldNotGiveTheProxyOtherNames(String host, Reason reason) {
    assertEquals(reason, assertThrows(Failure.class, () -> server(host)).reason());
  }

  private InetSocketAddress server(String host) throws Failure {
    return routes.find(Objects.requireNonNull(HttpAddress.parse("http://" + host)), null).server();
  }

  private static List<InetAddress> permit(String host) throws UnknownHostException {
    if (host.equals("private.test")) {
      return List.of();
    }
    throw new UnknownHostException(host);
  }
}
