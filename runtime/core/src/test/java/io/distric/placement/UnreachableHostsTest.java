package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.placement.UnreachableHosts.Host;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class UnreachableHostsTest {

  private static final String MESSAGE = "https://pay.example:81 cannot be reached: no server";

  private final UnreachableHosts hosts = new UnreachableHosts();

  @Test
  void shouldCountAHostUntilAMinuteAfterItsLastFailure() {
    // when
    hosts.add("t", TaskReferences.NONE, MESSAGE, 0);
    hosts.add("t", TaskReferences.NONE, MESSAGE, TimeUnit.SECONDS.toNanos(50));

    // then
    assertEquals(
        Map.of(new Host("t", "pay.example:81", ""), 2),
        hosts.recent(TimeUnit.SECONDS.toNanos(100)));
    assertEquals(Map.of(), hosts.recent(TimeUnit.SECONDS.toNanos(111)));
  }

  @Test
  void shouldNotNameAHostFromASecret() {
    // given
    List<SecretText> url = List.of(new SecretText("/url", List.of()));

    // when
    hosts.add("t", new TaskReferences(url, null), MESSAGE, 0);
    hosts.add(
        "t",
        new TaskReferences(List.of(), new TaskReferences.Connection("pay", new byte[0], url)),
        MESSAGE,
        0);

    // then
    assertEquals(Map.of(new Host("t", "", ""), 1, new Host("t", "", "pay"), 1), hosts.recent(0));
  }
}
