package io.distric.qa.coordination;

import static io.distric.qa.fixtures.LocalNode.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterCursors;
import io.distric.api.Problem;
import io.distric.api.Receipt;
import io.distric.api.Reply;
import io.distric.config.NodeConfig;
import io.distric.message.JsonHash;
import io.distric.message.Xxh64;
import io.distric.partition.DefinitionReader;
import io.distric.partition.OtherPartitions;
import io.distric.partition.PartitionChoice;
import io.distric.partition.PartitionMachine;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.Addresses;
import io.distric.protocol.ReplyBatch;
import io.distric.qa.fixtures.LocalNode;
import io.distric.tracing.Tracing;
import io.distric.verticle.coordinate.CoordinateVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.distric.workflow.PartitionEngine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repeated message gets its first receipt, also if its JSON is formatted differently. */
final class RepeatedMessagesTest {

  private static final String CATALOG = "rules: [{id: r, actions: [{emit: seen}]}]";

  @TempDir private Path dir;

  @Test
  void shouldCompareBodiesAsJsonValues() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      JsonObject first = object(node.send("{\"message_id\":\"m\",\"amount\":1.5,\"to\":\"é\"}"));

      // when
      HttpResponse<String> again =
          node.send("{ \"to\": \"\\u00e9\",\n \"amount\": 1.50, \"message_id\": \"m\" }");
      HttpResponse<String> other = node.send("{\"message_id\":\"m\",\"amount\":1.6,\"to\":\"é\"}");

      // then
      assertFalse(first.getBoolean("duplicate"));
      assertEquals(202, again.statusCode(), again::body);
      assertEquals(first.put("duplicate", true), object(again));
      assertEquals(409, other.statusCode());
    }
  }

  @Test
  void shouldReturnTheFirstReceiptAfterTheRuleWasDeleted() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      JsonObject first = object(node.send("{\"message_id\":\"m\",\"amount\":1}"));
      node.replaceCatalog(LocalNode.NO_MATCH);

      // when
      HttpResponse<String> again = node.send("{\"message_id\":\"m\",\"amount\":1}");
      HttpResponse<String> other = node.send("{\"message_id\":\"m\",\"amount\":2}");

      // then
      assertEquals(first.put("duplicate", true), object(again));
      assertEquals(409, other.statusCode());
    }
  }

  @Test
  void shouldRecognizeMessagesThatTheFirstReleaseStored() throws Exception {
    // given
    Vertx vertx = Vertx.vertx();
    LocalCodec.register(vertx.eventBus());
    PartitionEngine engine = new PartitionEngine(0, DefinitionReader::read);
    PartitionMachine machine = new PartitionMachine(0, engine, new NoJournal());
    BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
    try (ScriptedGroup group = new ScriptedGroup(machine)) {
      SimpleMeterRegistry meters = new SimpleMeterRegistry();
      CoordinateVerticle verticle =
          new CoordinateVerticle(
              NodeConfig.defaults(),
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
              meters,
              Tracing.OFF);
      vertx.deployVerticle(verticle).await();
      vertx
          .eventBus()
          .<ReplyBatch>localConsumer("ingest", batch -> replies.addAll(batch.body().replies()));
      group.lead(true);
      EntriesTest.awaitSettled(verticle, machine, meters);
      byte[] body = "{ \"a\": 1 }".getBytes(StandardCharsets.UTF_8);
      byte[] other = "{ \"a\": 2 }".getBytes(StandardCharsets.UTF_8);

      // when
      send(vertx, body, Xxh64.hash(body, 0, body.length));
      Reply first = take(replies);
      send(vertx, body, new JsonHash().of(body, 0, body.length));
      Reply again = take(replies);
      send(vertx, other, new JsonHash().of(other, 0, other.length));
      Reply refused = take(replies);

      // then
      assertFalse(assertInstanceOf(Receipt.class, first).duplicate());
      assertTrue(assertInstanceOf(Receipt.class, again).duplicate());
      assertEquals("DC-1009", assertInstanceOf(Problem.class, refused).code());
    } finally {
      vertx.close().await();
    }
  }

  private static Reply take(BlockingQueue<Reply> replies) throws InterruptedException {
    Reply next = replies.poll(20, TimeUnit.SECONDS);
    assertNotNull(next, "no reply arrived");
    return next;
  }

  private static void send(Vertx vertx, byte[] body, long hash) {
    vertx.eventBus().send(Addresses.coordinate(0), TestBatches.of("m", hash, body, List.of()));
  }
}
