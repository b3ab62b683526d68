package io.distric.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RefusalsTest {

  private Instant now = Instant.EPOCH;
  private final Refusals refusals = new Refusals(() -> now);

  @Test
  void shouldKeepCertificatesOfTheClusterWhenStrangersFillTheList() {
    // given
    refusals.add(refused("w1", CertificateFault.EXPIRED));

    // when
    for (int i = 0; i < 1000; i++) {
      refusals.add(refused("stranger-" + i, CertificateFault.UNKNOWN_AUTHORITY));
    }

    // then
    assertEquals(Refusals.ENTRIES_MAX, names().size());
    assertEquals(List.of("stranger-999", "w1"), List.of(names().getFirst(), names().getLast()));
  }

  @Test
  void shouldListACertificateOnceUntilItIsNotSentForAWhile() {
    // given
    refusals.add(refused("w1", CertificateFault.EXPIRED));
    refusals.add(refused("w2", CertificateFault.EXPIRED));
    now = now.plus(Refusals.RETENTION);
    refusals.add(refused("w2", CertificateFault.EXPIRED));

    // when
    now = now.plusSeconds(1);

    // then
    assertEquals(List.of("w2"), names());
  }

  private List<String> names() {
    return refusals.list().stream().map(last -> last.certificate().name()).toList();
  }

  private static RefusedCertificate refused(String name, CertificateFault fault) {
    return new RefusedCertificate(
        "127.0.0.1", NodePort.GRPC, name, fault, Instant.EPOCH, Instant.EPOCH);
  }
}
