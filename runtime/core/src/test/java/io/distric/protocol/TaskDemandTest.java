package io.distric.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.TaskDemand;
import io.distric.dsl.ast.Locality;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the texts that log entries contain. They must never change. */
final class TaskDemandTest {

  @Test
  void shouldKeepTheTextsInLogEntries() {
    // given
    Locality require = new Locality(true, Map.of("zone", "a \"b\" \\c", "gpu", "yes"));
    Locality prefer = new Locality(false, Map.of("zone", "eu-1a"));

    // when, then
    assertEquals("http.get", new TaskDemand("http.get", null).key());
    assertEquals(
        "http.get require(gpu: \"yes\",zone: \"a \\\"b\\\" \\\\c\")",
        new TaskDemand("http.get", require).key());
    assertEquals("http.get not on w1", new TaskDemand("http.get", null, "w1", false).key());
    assertEquals(
        "http.get by affinity not on w1", new TaskDemand("http.get", null, "w1", true).key());
    assertEquals(
        "http.get prefer(zone: \"eu-1a\") not on w1",
        new TaskDemand("http.get", prefer, "w1", false).key());
  }
}
