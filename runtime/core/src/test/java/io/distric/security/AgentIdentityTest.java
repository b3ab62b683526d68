package io.distric.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Revocations;
import io.distric.access.WorkerCertificate;
import io.distric.config.TlsConfig;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AgentIdentityTest {

  @Test
  void shouldReadTheShortestUri() {
    // when
    AgentIdentity agent =
        AgentIdentity.among(List.of("web1", "urn:distric:agent:web1?type=host.*")).orElseThrow();

    // then
    assertEquals(Map.of("host", "web1"), agent.labels());
    assertEquals(Optional.of(agent), AgentIdentity.among(List.of(agent.uri())));
    assertEquals(Optional.empty(), agent.refusal("web1", Map.of("host", "web1")));
    assertTrue(agent.allows("host.uptime"));
    assertFalse(agent.allows("host.uptime isolated"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a?type=*", "a?type=b&until=1", "a?type=%", "a/b?type=c", "?type=a"})
  void shouldGiveNoRoleToACertificateWithInvalidClaims(String claims) {
    // given
    List<String> names = List.of("web1", AgentIdentity.PREFIX + claims);

    // then
    assertEquals(Optional.empty(), AgentIdentity.among(names));
    assertFalse(CertificateNames.match(List.of("*"), names));
  }

  @Test
  void shouldAdmitAgentsAfterTheStart() {
    // given
    WorkerCertificates certificates =
        new WorkerCertificates(
            new TlsConfig("", "", "", "", "", "", false), InstantSource.system());
    WorkerCertificate agent = new WorkerCertificate(WorkerCertificate.Kind.AGENT, "web1", 1);
    assertTrue(certificates.delay(agent).orElseThrow().contains("is starting"));

    // when
    certificates.follow(new WorkerCertificates.Source(() -> Revocations.NONE, () -> true));

    // then
    assertEquals(Optional.empty(), certificates.delay(WorkerCertificate.NONE));
    assertEquals(Optional.empty(), certificates.delay(agent));
  }
}
