package io.distric.verticle.running;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.distric.catalog.folder.CatalogFolder;
import io.distric.config.NodeConfig;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Health;
import io.distric.verticle.cluster.LeaderChange;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

final class ReadinessTest {

  @TempDir private Path dir;

  @Test
  void shouldNotEndAStartWhileALeaderChanges() throws Exception {
    try (DataFolder folder = DataFolder.open(dir.toString())) {
      // given
      folder.identity(NodeConfig.defaults().node());
      Iterator<Health.Result> results =
          List.of(LeaderChange.TOLERATED, Health.Result.ok()).iterator();
      Health health = new Health();
      health.register("log", results::next);

      // when
      new Readiness(
              health,
              new DiskWatch(dir, 0),
              List.of(),
              () -> false,
              folder,
              Optional::empty,
              System::nanoTime)
          .await(Duration.ofMinutes(1));

      // then
      assertFalse(results.hasNext());
    }
  }

  @Test
  void shouldWaitForAStoppedLogUntilTheNodeGivesItUp() throws Exception {
    try (DataFolder folder = DataFolder.open(dir.toString())) {
      // given: each round of checks takes 20 s
      folder.identity(NodeConfig.defaults().node());
      AtomicLong seconds = new AtomicLong();
      Health health = new Health();
      health.register("log", () -> Health.Result.down("for " + seconds.addAndGet(20) + " s"));
      var status = ReplicaGroup.Status.stopped(List.of(), "a write failed", false);
      ReplicaGroup stopped =
          (ReplicaGroup)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {ReplicaGroup.class},
                  (_, method, _) -> method.getName().equals("status") ? status : "tasks-0");
      Readiness readiness =
          new Readiness(
              health,
              new DiskWatch(dir, 0),
              List.of(stopped),
              () -> seconds.get() < 300,
              folder,
              Optional::empty,
              () -> TimeUnit.SECONDS.toNanos(seconds.get()));

      // when
      IOException failed =
          assertThrows(IOException.class, () -> readiness.await(Duration.ofSeconds(5)));

      // then
      assertEquals("replicated log 'tasks-0' does not run: a write failed", failed.getMessage());
      assertEquals(300, seconds.get());
    }
  }

  @Test
  void shouldLogTheAwaitedChecksAfterTenSecondsAndThenEachMinute() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(Readiness.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.INFO);
    try (DataFolder folder = DataFolder.open(dir.toString())) {
      // given: each round of checks takes 5 s
      folder.identity(NodeConfig.defaults().node());
      AtomicLong seconds = new AtomicLong();
      Health.Result ok = Health.Result.ok();
      Health health = new Health();
      health.register(
          "catalog", () -> seconds.addAndGet(5) < 30 ? Health.Result.down("not loaded") : ok);
      health.register(CatalogFolder.CHECK, () -> Health.Result.down("rejected"));
      health.register("disk", () -> ok);
      health.register("log", () -> seconds.get() < 100 ? LeaderChange.TOLERATED : ok);
      Readiness readiness =
          new Readiness(
              health,
              new DiskWatch(dir, 0),
              List.of(),
              () -> false,
              folder,
              Optional::empty,
              () -> TimeUnit.SECONDS.toNanos(seconds.get()));

      // when
      readiness.awaitReachable(Duration.ofMinutes(1), CompletableFuture.completedFuture(false));

      // then
      String line = "The start has waited %d s, and still waits for these health checks: %s";
      String leader = "log (the leader changes; requests wait for the new one)";
      assertEquals(
          List.of(
              line.formatted(10, "catalog (not loaded), " + leader), line.formatted(70, leader)),
          log.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
    } finally {
      logger.setLevel(null);
      logger.detachAppender(log);
    }
  }
}
