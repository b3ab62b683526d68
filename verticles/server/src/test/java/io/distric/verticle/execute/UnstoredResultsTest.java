package io.distric.verticle.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.command.Command;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.TaskReferences;
import io.distric.task.run.TaskRegistry;
import io.distric.tracing.Tracing;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the results of a worker count for its memory until they are in the log. */
final class UnstoredResultsTest {

  private static final String LONG_INPUT = "{\"v\":\"" + "x".repeat(1_000_000) + "\"}";

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<Message<ReportBatch>> batches = new LinkedBlockingQueue<>();
  private final List<Message<ReportBatch>> unanswered = new ArrayList<>();
  private int tasks;

  @BeforeEach
  void start() {
    NodeConfig config =
        ConfigLoader.with(
            Map.of("coordinate.openBytesMax", "16Mi", "coordinate.proposalTimeout", "1m"));
    LocalCodec.register(vertx.eventBus());
    vertx.eventBus().<ReportBatch>localConsumer(Addresses.coordinate(0), batches::add);
    vertx
        .deployVerticle(
            new ExecuteVerticle(
                config,
                "w",
                "w/1",
                TaskRegistry.load(config),
                new SimpleMeterRegistry(),
                InstantSource.system(),
                Tracing.OFF))
        .await();
  }

  @AfterEach
  void stop() {
    store();
    vertx.close().await();
  }

  @Test
  void shouldGiveLongTasksBackUntilItsResultsAreStored() throws Exception {
    // given: more than 8 MiB of results
    for (int i = 0; i < 9; i++) {
      assertInstanceOf(Command.CompleteTask.class, echo(LONG_INPUT));
    }

    // when, then
    assertInstanceOf(Command.ReleaseTask.class, echo(LONG_INPUT));
    assertInstanceOf(Command.CompleteTask.class, echo("{}"));

    // when
    store();

    // then: the short task lets the worker read the replies first
    assertInstanceOf(Command.CompleteTask.class, echo("{}"));
    assertInstanceOf(Command.CompleteTask.class, echo(LONG_INPUT));
  }

  @Test
  void shouldDivideResultsThatEndTogether() throws Exception {
    // when
    assign(Collections.nCopies(8, LONG_INPUT));

    // then
    for (int i = 0; i < 8; i++) {
      assertEquals(1, nextBatch().reports().size());
    }
  }

  private void store() {
    unanswered.forEach(batch -> batch.reply(null));
    unanswered.clear();
  }

  /** Assigns a task, and returns its report without confirming it. */
  private Command echo(String input) throws InterruptedException {
    assign(List.of(input));
    return nextBatch().reports().getFirst();
  }

  private void assign(List<String> inputs) {
    List<Assignment> start = inputs.stream().map(this::assignment).toList();
    AssignmentBatch orders = new AssignmentBatch(0, 1, false, start, List.of());
    vertx.eventBus().send(Addresses.worker("w/1"), orders, Delivery.LOCAL);
  }

  private ReportBatch nextBatch() throws InterruptedException {
    unanswered.add(Objects.requireNonNull(batches.poll(1, TimeUnit.MINUTES), "no report"));
    return unanswered.getLast().body();
  }

  private Assignment assignment(String input) {
    UUID task = new UUID(1, ++tasks);
    long deadline = InstantSource.system().millis() + 60_000;
    return new Assignment(
        0,
        task,
        task,
        "s",
        "core.echo",
        1,
        "w",
        "w/1",
        deadline,
        "",
        input.getBytes(StandardCharsets.UTF_8),
        false,
        false,
        null,
        TaskReferences.NONE,
        null,
        false);
  }
}
