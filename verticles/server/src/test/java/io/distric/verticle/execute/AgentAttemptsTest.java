package io.distric.verticle.execute;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.TaskReferences;
import io.distric.task.command.RootCommands;
import io.distric.task.run.TaskRegistry;
import io.distric.tracing.Tracing;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an agent that finds the running root command of its previous process, without its file. */
final class AgentAttemptsTest {

  private static final UUID TASK = new UUID(1, 1);
  private static final UUID UNKNOWN = new UUID(2, 1);

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<Command> reports = new LinkedBlockingQueue<>();
  private final long deadline = System.currentTimeMillis() + 600_000;
  @TempDir private Path top;
  private Path record;
  private ExecuteVerticle agent;

  @BeforeEach
  void start() throws IOException {
    record = Files.createDirectories(top.resolve("run/distric-root/" + TASK + "-1"));
    Path marks = Files.createDirectories(top.resolve("var/lib/distric-root"));
    Files.setLastModifiedTime(
        Files.createFile(marks.resolve(TASK + "-1")), FileTime.fromMillis(deadline));
    LocalCodec.register(vertx.eventBus());
    vertx
        .eventBus()
        .<ReportBatch>localConsumer(
            Addresses.coordinate(0),
            batch -> {
              batch.reply(null);
              reports.addAll(batch.body().reports());
            });
    NodeConfig config = NodeConfig.defaults();
    TaskRegistry tasks =
        TaskRegistry.ofAgent(config, new RootCommands(top, InstantSource.system()));
    agent =
        new ExecuteVerticle(
            config,
            "w",
            "w/1",
            tasks,
            new SimpleMeterRegistry(),
            InstantSource.system(),
            Tracing.OFF);
    vertx.deployVerticle(agent).await();
  }

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldNeitherRefuseNorHandBackTheCommand() throws Exception {
    // given
    vertx.eventBus().publish(Addresses.DRAIN, "", Delivery.LOCAL);
    Assignment assignment =
        new Assignment(
            0,
            TASK,
            TASK,
            "s",
            "host.job",
            1,
            "w",
            "w/1",
            deadline,
            "",
            "{}".getBytes(UTF_8),
            true,
            false,
            null,
            TaskReferences.NONE,
            null,
            false);

    // when
    send(List.of(assignment), List.of());
    vertx.eventBus().publish(Addresses.LEASE_ENDED, 0, Delivery.LOCAL);
    vertx.eventBus().publish(Addresses.ISOLATED, 0, Delivery.LOCAL);

    // then
    assertNoReport();
    assertEquals(0, agent.attached());
    endCommand();
    assertInstanceOf(Command.CompleteTask.class, reports.poll(60, TimeUnit.SECONDS));
  }

  @Test
  void shouldConfirmTheEndOnlyWhenRootHasRecordedIt() throws Exception {
    // when
    send(List.of(), List.of(new AttemptId(TASK, 1)));

    // then
    assertNoReport();
    endCommand();
    assertEquals(new Command.ConfirmEnd(TASK, 1), reports.poll(60, TimeUnit.SECONDS));
  }

  private void assertNoReport() throws InterruptedException {
    send(List.of(), List.of(new AttemptId(UNKNOWN, 1)));
    assertEquals(new Command.ConfirmEnd(UNKNOWN, 1), reports.poll(60, TimeUnit.SECONDS));
    assertTrue(reports.isEmpty(), reports::toString);
  }

  private void endCommand() throws IOException {
    for (String file : List.of("exit", "excess", "ended")) {
      Files.writeString(record.resolve(file), "0");
    }
  }

  private void send(List<Assignment> start, List<AttemptId> awaited) {
    AssignmentBatch batch = new AssignmentBatch(0, 1, false, start, List.of(), awaited);
    vertx.eventBus().send(Addresses.worker("w/1"), batch, Delivery.LOCAL);
  }
}
