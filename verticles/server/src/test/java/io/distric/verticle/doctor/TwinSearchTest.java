package io.distric.verticle.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.partition.Twins;
import io.distric.verticle.diagnosis.Finding;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class TwinSearchTest {

  @Test
  void shouldReportAKeyThatHasRunTwiceAsAProblem() {
    // given
    List<UUID> instances = List.of(new UUID(0, 1), new UUID(0, 2));
    Twins twins = new Twins(1, List.of(new Twins.Group("order", new TreeSet<>(instances))));

    // when
    Finding finding = TwinSearch.finding("default", twins).orElseThrow();

    // then
    assertEquals("problem", finding.kind());
    instances.forEach(it -> assertTrue(finding.what().contains(it.toString()), finding::what));
  }

  @Test
  void shouldReportNothingWithoutTwins() {
    assertEquals(Optional.empty(), TwinSearch.finding("default", Twins.NONE));
  }
}
