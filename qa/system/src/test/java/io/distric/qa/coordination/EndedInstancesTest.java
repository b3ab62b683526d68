package io.distric.qa.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterCursors;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Options;
import io.distric.partition.DefinitionReader;
import io.distric.partition.OtherPartitions;
import io.distric.partition.PartitionChoice;
import io.distric.partition.PartitionMachine;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.Addresses;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.EventBatch;
import io.distric.telemetry.Metrics;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.distric.workflow.PartitionEngine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * When the end of an instance is published, the instance is already in the metrics and the flight
 * recording.
 */
final class EndedInstancesTest {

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
  void shouldCountAnInstanceBeforeItsEndIsPublished() throws Exception {
    // given
    LocalCodec.register(vertx.eventBus());
    CoordinateVerticle verticle =
        new CoordinateVerticle(
            ConfigLoader.with(Map.of()),
            0,
            machine,
            group,
            EntriesTest.catalog(),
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
    CompletableFuture<Double> counted = new CompletableFuture<>();
    // The event bus calls this interceptor on the thread that publishes.
    vertx
        .eventBus()
        .addOutboundInterceptor(
            sent -> {
              if (sent.body() instanceof EventBatch batch && !batch.events().isEmpty()) {
                counted.complete(ended());
              }
              sent.next();
            });
    group.lead(true);
    EntriesTest.await(verticle::isReady);

    // when
    vertx.eventBus().send(Addresses.coordinate(0), messageWithoutWorkflow());

    // then
    assertEquals(1, counted.get(20, TimeUnit.SECONDS));
  }

  private double ended() {
    return registry.get(Metrics.INSTANCES_ENDED).tag(Metrics.STATUS, "failed").counter().count();
  }

  /** Starts a workflow that does not exist, so that its instance fails immediately. */
  private static EvaluatedBatch messageWithoutWorkflow() {
    byte[] body = {'{', '}'};
    Command.Run run =
        new Command.Run(
            "r", "nowhere", Command.Run.NO_VERSION, new byte[0], Options.NONE, TaggedFields.NONE);
    return TestBatches.of("m", 1, body, List.of(run));
  }
}
