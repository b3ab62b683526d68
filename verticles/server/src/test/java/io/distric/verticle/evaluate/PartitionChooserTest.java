package io.distric.verticle.evaluate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.Client;
import io.distric.command.MessageContext;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields;
import io.distric.message.PartitionFields;
import io.distric.protocol.Addresses;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.source.SourceRecord;
import io.distric.verticle.ingest.source.RecordIds;
import io.distric.verticle.ingest.source.SourceIngest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class PartitionChooserTest {

  private static final String EVENT = "application/cloudevents+json";

  @RegisterExtension final Stages stages = new Stages();

  @Test
  void shouldPreferAFieldToATopicButNotToTheKeyOfASender() throws Exception {
    // given
    String event = "{'specversion':'1.0','id':'e','source':'s','type':'t','data':{'order':17}";
    List<SourceRecord> records =
        List.of(
            record("mqtt-1", "topic", null, "{'order':17}"),
            record("mqtt-2", "topic", null, "{}"),
            record("mqtt-3", "topic", EVENT, event + "}"),
            record("mqtt-4", "topic", EVENT, event + ",'partitionkey':'own'}"),
            record(null, "kafka", null, "{'order':17}"));
    PartitionFields fields = new PartitionFields(List.of("order"));

    // when
    List<InboundMessage> messages = ingest(records);

    // then
    assertEquals(
        List.of("17", "topic", "17", "own", "kafka"),
        messages.stream().map(it -> String.valueOf(PartitionChooser.keyOf(it, fields))).toList());
  }

  private List<InboundMessage> ingest(List<SourceRecord> records) throws Exception {
    CompletableFuture<MessageBatch> sent = new CompletableFuture<>();
    for (int i = 0; i < stages.config.evaluate().instances(); i++) {
      stages
          .vertx
          .eventBus()
          .<MessageBatch>localConsumer(Addresses.evaluator(i), it -> sent.complete(it.body()));
    }
    SourceIngest source =
        new SourceIngest(
            stages.config,
            "broker",
            Client.named("broker", List.of()),
            RecordIds.global(false),
            stages.registry);
    var _ = stages.vertx.deployVerticle(source).await();
    var _ = source.take(records, () -> -1, TaggedFields.NONE);
    return sent.get(1, TimeUnit.MINUTES).messages();
  }

  private static SourceRecord record(
      @Nullable String id, String key, @Nullable String contentType, String json) {
    return new SourceRecord(
        new SourceOffset("part", 0, 0),
        id,
        key,
        contentType,
        new MessageContext("topic", null, Map.of()),
        json.replace('\'', '"').getBytes(UTF_8));
  }
}
