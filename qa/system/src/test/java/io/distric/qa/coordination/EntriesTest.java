package io.distric.qa.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterCursors;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.partition.DefinitionReader;
import io.distric.partition.OtherPartitions;
import io.distric.partition.PartitionChoice;
import io.distric.partition.PartitionMachine;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.ReplyBatch;
import io.distric.protocol.WorkerHello;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.telemetry.Metrics;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.distric.workflow.PartitionEngine;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests which commands share a log entry. Few entries are better, because each costs an fsync. */
@ExtendWith(VertxExtension.class)
final class EntriesTest {

  /** Number of commands for which a second entry is submitted while one is in flight. */
  private static final int ENTRY_COMMANDS_MIN = 64;

  private static final byte[] BODY = {'{', '}'};

  private final MeterRegistry registry = new SimpleMeterRegistry();

  /** One event loop, so that the partition receives all messages that a task sends together. */
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

  private PartitionMachine machine;
  private ScriptedGroup group;
  private int before;

  @BeforeEach
  void start() {
    LocalCodec.register(vertx.eventBus());
    PartitionEngine engine = new PartitionEngine(0, DefinitionReader::read);
    machine = new PartitionMachine(0, engine, new NoJournal());
    group = new ScriptedGroup(machine);
    CoordinateVerticle verticle =
        new CoordinateVerticle(
            ConfigLoader.with(Map.of()),
            0,
            machine,
            group,
            catalog(),
            () -> false,
            () -> false,
            () -> PartitionEngine.LEVEL_MAX,
            new ClusterCursors("c1"),
            PartitionChoice.withoutFields(),
            OtherPartitions.NONE,
            StandardStrategies.LEAST_LOADED,
            registry,
            Tracing.OFF);
    vertx.deployVerticle(verticle).await();
    group.lead(true);
    awaitSettled(verticle, machine, registry);
    before = group.submitted();
    group.fate(ScriptedGroup.Fate.HELD);
  }

  @AfterEach
  void stop() {
    // The partition only stops when all entries are applied.
    group.fate(ScriptedGroup.Fate.APPLIED);
    group.release();
    vertx.close().await();
    group.close();
  }

  @Test
  void shouldPutMessagesThatArriveTogetherIntoOneEntry() {
    // when
    vertx.runOnContext(turn -> send(3));

    // then
    await(() -> group.submitted() > before);
    await(() -> queued() == 0);
    assertEquals(1, group.submitted() - before);
  }

  @Test
  void shouldHoldBackFewCommandsWhileAnEntryIsInFlight() {
    // given
    send(1);
    await(() -> inflight() == 1);

    // when
    send(ENTRY_COMMANDS_MIN - 1);

    // then
    await(() -> queued() == ENTRY_COMMANDS_MIN - 1);
    assertEquals(1, inflight());
  }

  @Test
  void shouldSubmitManyCommandsWhileAnEntryIsInFlight() {
    // given
    send(1);
    await(() -> inflight() == 1);

    // when
    send(ENTRY_COMMANDS_MIN);

    // then
    await(() -> inflight() == 2);
    await(() -> queued() == 0);
  }

  @Test
  void shouldSubmitWaitingCommandsWhenTheEntryIsApplied() throws Exception {
    // given
    CountDownLatch replied = new CountDownLatch(6);
    vertx
        .eventBus()
        .<ReplyBatch>localConsumer(
            "ingest", batch -> batch.body().replies().forEach(reply -> replied.countDown()));
    send(1);
    await(() -> inflight() == 1);
    send(5);
    await(() -> queued() == 5);

    // when
    group.fate(ScriptedGroup.Fate.APPLIED);
    group.release();

    // then
    assertTrue(replied.await(20, TimeUnit.SECONDS));
    assertEquals(2, group.submitted() - before);
  }

  @Test
  void shouldWriteNoEntriesForATaskThatNoWorkerCanRun() {
    // given
    group.fate(ScriptedGroup.Fate.APPLIED);
    String workflow =
        "{\"id\":\"w\",\"tasks\":[{\"id\":\"t\",\"task\":\"core.noop\",\"locality\":"
            + "{\"expr\":\"require(gpu: \\\"yes\\\")\"}}]}";
    Entry.Definition definition =
        new Entry.Definition("w", 1, workflow.getBytes(StandardCharsets.UTF_8));
    Command.Run run = new Command.Run("r", "w", 1, BODY, Options.NONE, TaggedFields.NONE);
    send(batch("start", List.of(run)).relay(List.of(definition)));
    await(() -> machine.gauges().specialDemands().size() == 1);

    // when
    List<WorkerHello.Slots> slots = List.of(new WorkerHello.Slots("core.noop", 10, 0));
    vertx
        .eventBus()
        .publish(Addresses.WORKERS, new WorkerHello("a", "a/1", "a", slots, 10, 1, Map.of(), null));
    for (int i = 0; i < 10; i++) {
      long applied = machine.gauges().entries();
      send(batch("next-" + i, List.of()));
      await(() -> machine.gauges().entries() > applied);
    }

    // then
    assertEquals(11, group.submitted() - before);
  }

  private double queued() {
    return registry.get(Metrics.COORDINATE_QUEUE).gauge().value();
  }

  private double inflight() {
    return registry.get(Metrics.ENTRIES_INFLIGHT).gauge().value();
  }

  private void send(int messages) {
    for (int i = 0; i < messages; i++) {
      send(batch("m-" + i, List.of()));
    }
  }

  private void send(EvaluatedBatch batch) {
    vertx.eventBus().send(Addresses.coordinate(0), batch);
  }

  private static EvaluatedBatch batch(String id, List<Command.Run> runs) {
    return TestBatches.of(id, 1, BODY, runs);
  }

  /** Waits until the partition leads, and the first entry of the leader is applied. */
  static void awaitSettled(
      CoordinateVerticle verticle, PartitionMachine machine, MeterRegistry meters) {
    await(verticle::isReady);
    await(
        () ->
            machine.gauges().level() == PartitionEngine.LEVEL_MAX
                && meters.get(Metrics.COORDINATE_QUEUE).gauge().value() == 0
                && meters.get(Metrics.ENTRIES_INFLIGHT).gauge().value() == 0);
  }

  static void await(BooleanSupplier condition) {
    HeldCalls.await(() -> "the condition did not become true in time", condition);
  }

  static CatalogReference catalog() {
    return new CatalogReference(
        new ActiveCatalog(
            1,
            new MatcherCompiler(DecoderLimits.STANDARD).compile(Model.EMPTY, 1),
            Model.EMPTY,
            Map.of(),
            0,
            List.of()));
  }
}
