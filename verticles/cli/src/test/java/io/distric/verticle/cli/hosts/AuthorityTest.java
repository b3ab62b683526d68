package io.distric.verticle.cli.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AuthorityTest {

  @ParameterizedTest
  @CsvSource({"COORDINATOR, 2031-01-01T00:00:00Z", "WORKER, 2030-01-01T00:00:00Z"})
  void shouldKeepTheBeginningOnlyOfCertificatesThatCanBeRevoked(Host.Kind kind, Instant beginning)
      throws Exception {
    // given
    Instant first = Instant.parse("2030-01-01T01:00:00Z");
    Duration year = Duration.ofDays(365);
    Authority authority = Authority.create(first);
    Host host = Host.parse("n1.test", kind);
    X509Certificate old = authority.issue(host, Authority.newKeys().getPublic(), first, year);

    // when
    X509Certificate renewed = authority.renew(host, old, first.plus(year), year);

    // then
    assertEquals(beginning, renewed.getNotBefore().toInstant());
  }
}
