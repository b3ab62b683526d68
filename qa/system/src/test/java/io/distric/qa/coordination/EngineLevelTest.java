package io.distric.qa.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterCursors;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.config.ConfigLoader;
import io.distric.partition.DefinitionReader;
import io.distric.partition.OtherPartitions;
import io.distric.partition.PartitionChoice;
import io.distric.partition.PartitionMachine;
import io.distric.placement.StandardStrategies;
import io.distric.telemetry.Metrics;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.distric.workflow.PartitionEngine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the engine level of new and existing partitions. */
final class EngineLevelTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final Vertx vertx = Vertx.vertx();
  private final PartitionMachine machine =
      new PartitionMachine(0, new PartitionEngine(0, DefinitionReader::read), new NoJournal());
  private final ScriptedGroup group = new ScriptedGroup(machine);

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
  void shouldKeepTheLevelWhileAMemberIsMissing() {
    // given
    group.members("a", "b", "c");
    var _ =
        group.submit(
            EntryCodec.encode(
                new Entry(1, 1, List.of(), List.of(), List.of(new Command.Advance())),
                EntryCodec.FORMAT_2));

    // when
    lead(0);

    // then
    EntriesTest.await(
        () ->
            machine.gauges().entries() > 1
                && registry.get(Metrics.ENTRIES_INFLIGHT).gauge().value() == 0);
    assertEquals(1, machine.gauges().level());
  }

  private void lead(int levelMax) {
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
            () -> levelMax,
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
