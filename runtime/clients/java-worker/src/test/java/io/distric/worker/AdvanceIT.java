package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.client.json.JsonMap;
import io.distric.worker.testing.TestNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Skips time between the tasks of a real worker. */
final class AdvanceIT {

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String CATALOG =
      """
      workflow trial {
        task welcome: app.mail {}
        wait pause: 3d after welcome
        task remind: app.mail {} after pause
      }
      workflow flaky { task t: app.flaky {} with { retry: { attempts: 3, backoff: fixed(1h) } } }
      workflow held { task t: app.held {} with { timeout: 5m } }
      """;

  private static TestNode node;

  @BeforeAll
  static void start() {
    System.setProperty("distric.command", System.getProperty("distric.jar"));
    node = TestNode.start(Definition.language(CATALOG));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldSleepThreeDaysBetweenTasksThatKeepTheirTimeLimits() {
    List<Duration> limits = new CopyOnWriteArrayList<>();
    try (Worker worker = node.worker().build()) {
      // given
      worker
          .task("app.mail", JsonMap.class, (input, context) -> limits.add(context.timeLeft()))
          .start();
      InstanceHandle trial = node.client().run("trial", Map.of());

      // when
      Instant now = node.advance(Duration.ofDays(3), PATIENCE);

      // then
      assertEquals(2, limits.size());
      trial.result(PATIENCE);
      assertTrue(
          limits.stream().allMatch(it -> it.toMillis() > 0 && it.toHours() == 0), limits::toString);
      assertTrue(now.isAfter(Instant.now().plus(Duration.ofDays(2))));
    }
  }

  @Test
  void shouldSkipTheDelaysOfRetries() {
    List<Integer> attempts = new CopyOnWriteArrayList<>();
    try (Worker worker = node.worker().build()) {
      // given
      worker
          .task(
              "app.flaky",
              JsonMap.class,
              (input, context) -> {
                attempts.add(context.attempt());
                throw new IllegalStateException("unavailable");
              })
          .start();
      node.client().run("flaky", Map.of());

      // when
      node.advance(Duration.ofHours(3), PATIENCE);

      // then
      assertEquals(List.of(1, 2, 3), attempts);
    }
  }

  @Test
  void shouldReportATaskThatDoesNotEndAndLeaveItRunning() {
    CountDownLatch release = new CountDownLatch(1);
    try (Worker worker = node.worker().build()) {
      // given
      worker
          .task(
              "app.held",
              JsonMap.class,
              (input, context) -> {
                release.await();
                return Map.of();
              })
          .start();
      InstanceHandle held = node.client().run("held", Map.of());

      // when
      IllegalStateException refused =
          assertThrows(
              IllegalStateException.class,
              () -> node.advance(Duration.ofDays(3), Duration.ofMillis(200)));

      // then
      release.countDown();
      held.result(PATIENCE);
      assertTrue(refused.toString().contains("app.held"), refused::toString);
    }
  }

  @Test
  void shouldRefuseToGoBack() {
    assertThrows(IllegalArgumentException.class, () -> node.advance(Duration.ofDays(-1)));
  }
}
