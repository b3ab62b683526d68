package io.distric.qa.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.api.ClusterCursors;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.config.ConfigLoader;
import io.distric.partition.DefinitionReader;
import io.distric.partition.OtherPartitions;
import io.distric.partition.PartitionChoice;
import io.distric.partition.PartitionMachine;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.Addresses;
import io.distric.protocol.CommandResult;
import io.distric.protocol.OperatorCommands;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.distric.workflow.PartitionEngine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the engine level of new and existing partitions. */
final class EngineLevelTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final Vertx vertx = Vertx.vertx();
  private final PartitionMachine machine =
      new PartitionMachine(0, new PartitionEngine(0, DefinitionReader::read), new NoJournal());
  private final ScriptedGroup group = new ScriptedGroup(machine);
  private final AtomicInteger wanted = new AtomicInteger();

  @AfterEach
  void stop() {
    vertx.close().await();
    group.close();
  }

  @Test
  void shouldUseTheNewestLevelInANewCluster() {
    // given
    group.members("a", "b", "c");

    // when
    lead(PartitionEngine.LEVEL_MAX);

    // then
    EntriesTest.await(() -> machine.gauges().level() == PartitionEngine.LEVEL_MAX);
  }

  @Test
  void shouldTakeNoWorkUntilOldDataHasTheWorkingLevel() {
    // given
    group.members("a", "b", "c");
    raiseTo(EngineFeature.LEVEL_WORKING - 1);
    lead(0);

    // when
    CommandResult early = storeValue();
    long entries = machine.gauges().entries();
    wanted.set(EngineFeature.LEVEL_WORKING);
    EntriesTest.await(() -> storeValue() instanceof CommandResult.Stored);

    // then
    assertInstanceOf(CommandResult.Refused.class, early);
    assertEquals(1, entries);
    assertEquals(EngineFeature.LEVEL_WORKING, machine.gauges().level());
  }

  @Test
  void shouldTakeWorkAtTheWorkingLevelWithoutRaisingIt() {
    // given
    group.members("a", "b", "c");
    raiseTo(EngineFeature.LEVEL_WORKING);

    // when
    lead(0);

    // then
    EntriesTest.await(() -> storeValue() instanceof CommandResult.Stored);
    assertEquals(EngineFeature.LEVEL_WORKING, machine.gauges().level());
  }

  private void raiseTo(int level) {
    Entry entry = new Entry(1, 1, List.of(), List.of(), List.of(new Command.RaiseLevel(level)));
    var _ = group.submit(EntryCodec.encode(entry, EntryCodec.FORMAT_1));
    EntriesTest.await(() -> machine.gauges().level() == level);
  }

  private CommandResult storeValue() {
    OperatorCommands commands =
        new OperatorCommands(0, List.of(new Command.SetValue("key", new byte[1], null)));
    return vertx
        .eventBus()
        .<CommandResult>request(Addresses.coordinate(0), commands, Delivery.RELAYED)
        .await()
        .body();
  }

  private void lead(int level) {
    wanted.set(level);
    LocalCodec.register(vertx.eventBus());
    CoordinateVerticle verticle =
        new CoordinateVerticle(
            ConfigLoader.with(Map.of("execute.timeout", "7s")),
            0,
            machine,
            group,
            EntriesTest.catalog(),
            () -> false,
            () -> false,
            wanted::get,
            new ClusterCursors("c1"),
            PartitionChoice.withoutFields(),
            OtherPartitions.NONE,
            StandardStrategies.LEAST_LOADED,
            registry,
            Tracing.OFF);
    vertx.deployVerticle(verticle).await();
    group.lead(true);
  }
}
