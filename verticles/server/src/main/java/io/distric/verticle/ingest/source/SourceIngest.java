package io.distric.verticle.ingest.source;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.command.MessageContext;
import io.distric.command.TaggedFields;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.InboundMessage.IdScope;
import io.distric.protocol.MessageBatch;
import io.distric.source.SourceRecord;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.NamespaceRate;
import io.distric.verticle.http.Refused;
import io.distric.verticle.ingest.batch.CollectedReplies;
import io.distric.verticle.ingest.batch.IngestMeters;
import io.distric.verticle.ingest.batch.MessageBody;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.body.CloudEvent;
import io.distric.verticle.ingest.body.MessageHeaders;
import io.distric.verticle.vertx.Delivery;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes the records of a source, such as Kafka, like messages that were received over HTTP.
 * Confined to its event loop, except for {@link #take}.
 */
public final class SourceIngest extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(SourceIngest.class);
  private static final String EVENT_PREFIX = "ce_";

  private final NodeConfig config;
  private final Client client;
  private final RecordIds ids;
  private final IngestMeters meters;
  private final PendingTable pending;
  private final String address;

  /** The records that the rate and the metrics have counted, while they may be repeated. */
  private final Set<SourceRecord> counted = Collections.newSetFromMap(new WeakHashMap<>());

  /**
   * Creates the service.
   *
   * @param source name of the source, such as {@code kafka}
   * @param client sender of the messages
   */
  public SourceIngest(
      NodeConfig config, String source, Client client, RecordIds ids, MeterRegistry registry) {
    this.config = config;
    this.client = client;
    this.ids = ids;
    this.meters = new IngestMeters(registry);
    // Sources limit their batches themselves.
    this.pending = new PendingTable(Integer.MAX_VALUE, new MemoryBudget(Long.MAX_VALUE));
    this.address = Addresses.replies("source-" + source);
  }

  @Override
  public Future<?> start() {
    pending.listen(vertx, address, meters, config.coordinate().proposalTimeout());
    return Future.succeededFuture();
  }

  /**
   * Processes records, see {@link io.distric.source.SourceNode#take}. Any thread.
   *
   * @param globalUntil returns {@link IdScope#globalUntil}, or -1 while ids count in all topics
   * @param fields additional fields of the messages
   */
  public CompletableFuture<List<Reply>> take(
      List<SourceRecord> records, LongSupplier globalUntil, TaggedFields fields) {
    CompletableFuture<List<Reply>> done = new CompletableFuture<>();
    if (records.isEmpty()) {
      done.complete(List.of());
      return done;
    }
    long until = ids.scope() == RecordIds.Scope.GLOBAL ? -1 : globalUntil.getAsLong();
    context.runOnContext(event -> send(records, until, fields, done));
    return done;
  }

  /**
   * Processes one message. Any thread.
   *
   * @param message creates the message for a correlation number
   */
  CompletableFuture<Reply> submit(int bytes, LongFunction<InboundMessage> message) {
    CompletableFuture<Reply> done = new CompletableFuture<>();
    CollectedReplies replies = new CollectedReplies(1, all -> done.complete(all[0]));
    context.runOnContext(
        event -> {
          meters.received(1, bytes);
          InboundMessage alone = message.apply(pending.add(replies, 0, bytes, System.nanoTime()));
          evaluate(List.of(alone), alone.evaluator(config.evaluate().instances()));
        });
    return done;
  }

  private void send(
      List<SourceRecord> records,
      long globalUntil,
      TaggedFields fields,
      CompletableFuture<List<Reply>> done) {
    long nanos = System.nanoTime();
    List<InboundMessage> messages = new ArrayList<>(records.size());
    int allowed = withinRate(records, nanos);
    CollectedReplies replies =
        new CollectedReplies(
            records.size(),
            all -> {
              List<Reply> complete = Stream.of(all).map(Objects::requireNonNull).toList();
              noteCounted(records.subList(0, allowed), complete);
              done.complete(complete);
            });
    if (allowed < records.size()) {
      // The source waits, and passes these records again.
      Problem later = NamespaceRate.exceeded(config.scope(), 1);
      IntStream.range(allowed, records.size()).forEach(i -> replies.reply(i, later));
    }
    int connection = InboundMessage.numberOfAttempt(replies);
    for (int i = 0; i < allowed; i++) {
      SourceRecord record = records.get(i);
      boolean repeated = counted.contains(record);
      if (!repeated) {
        meters.received(1, record.content().length);
      }
      try {
        String topic = record.context() == null ? null : record.context().source();
        MessageHeaders headers = ids.applyTo(headers(record), topic);
        MessageBody body = read(record, headers);
        boolean coversKey = ids.lacksTopic(body.headers().idempotencyKey(), headers);
        IdScope scope =
            topic == null || globalUntil < 0 ? null : new IdScope(topic, coversKey, globalUntil);
        long correlation = pending.add(replies, i, body.length(), nanos);
        messages.add(
            message(correlation, record, body, scope, new Attempt(connection, repeated, fields)));
      } catch (Refused e) {
        replies.reply(i, e.problem());
      } catch (RuntimeException bug) {
        LOG.error(
            "Record {} was refused because of a bug; the node continues with the next one",
            record.place().toText(),
            bug);
        replies.reply(
            i, ProblemCode.INTERNAL.problem("internal error; the log of the node has the cause"));
      }
    }
    if (!messages.isEmpty()) {
      // Each attempt has its own connection number, but all of them keep one order.
      evaluate(messages, Math.floorMod(address.hashCode(), config.evaluate().instances()));
    }
  }

  /**
   * Returns how many of the first records the rate of the namespace allows. Repetitions are free:
   * otherwise refused starts could use up the rate, and the signals behind them would never pass.
   */
  private int withinRate(List<SourceRecord> records, long nanos) {
    int fresh = (int) records.stream().filter(it -> !counted.contains(it)).count();
    int left = fresh == 0 ? 0 : config.scope().rate().takeUpTo(fresh, nanos);
    int allowed = 0;
    while (allowed < records.size() && (counted.contains(records.get(allowed)) || left-- > 0)) {
      allowed++;
    }
    return allowed;
  }

  /** Notes the records that their reader will pass again. The others need no memory. */
  private void noteCounted(List<SourceRecord> records, List<Reply> replies) {
    for (int i = 0; i < records.size(); i++) {
      if (replies.get(i) instanceof Problem) {
        counted.add(records.get(i));
      }
    }
  }

  private void evaluate(List<InboundMessage> messages, int evaluator) {
    MessageBatch batch = new MessageBatch(address, config.scope().clock().millis(), messages);

    vertx.eventBus().send(Addresses.evaluator(evaluator), batch, Delivery.LOCAL);
  }

  private MessageBody read(SourceRecord record, MessageHeaders headers) throws Refused {
    Problem fault = record.fault();
    if (fault != null) {
      throw new Refused(fault);
    }
    MessageBody body =
        MessageBody.read(
            record.contentType(),
            null,
            headers,
            record.content(),
            record.content().length,
            config.ingest());
    if (body.items() != null) {
      throw new Refused(
          ProblemCode.NOT_AN_OBJECT.problem(
              "a record must contain one message, but this one contains a list"));
    }
    return body;
  }

  private static MessageHeaders headers(SourceRecord record) throws Refused {
    MessageContext context = record.context();
    Map<String, String> names = context == null ? Map.of() : context.headers();
    if (names.containsKey(EVENT_PREFIX + "specversion")) {
      return ofEvent(names);
    }
    return MessageHeaders.of(
            find(names, "idempotency-key"), find(names, "message-type"), null, null)
        .with(context);
  }

  /** Returns the value of a header, whose name can have capital letters; null if it is missing. */
  private static @Nullable String find(Map<String, String> headers, String name) {
    for (Map.Entry<String, String> header : headers.entrySet()) {
      if (header.getKey().equalsIgnoreCase(name)) {
        return header.getValue();
      }
    }
    return null;
  }

  /** Reads the attributes of a CloudEvent in binary mode. */
  private static MessageHeaders ofEvent(Map<String, String> headers) throws Refused {
    Map<String, String> attributes = new TreeMap<>();
    headers.forEach(
        (name, value) -> {
          if (name.startsWith(EVENT_PREFIX)) {
            attributes.put(name.substring(EVENT_PREFIX.length()), value);
          }
        });
    return CloudEvent.describe(attributes);
  }

  /** The parts of a message that depend on how its record is passed, see {@link InboundMessage}. */
  private record Attempt(int connection, boolean repeated, TaggedFields fields) {}

  private InboundMessage message(
      long correlation,
      SourceRecord record,
      MessageBody body,
      @Nullable IdScope scope,
      Attempt attempt) {
    MessageHeaders headers = body.headers();
    String id = record.id();
    TaggedFields fields = attempt.fields;
    if (id == null) {
      // The cluster then recognizes a repeated record by its place in the source.
      id = record.place().messageId();
      fields = fields.with(TaggedFields.Field.SOURCE_OFFSET, record.place().toText());
    }
    return new InboundMessage(
        correlation,
        client.name(),
        headers.idempotencyKey() == null ? id : headers.idempotencyKey(),
        headers.type(),
        headers.key() == null ? record.key() : headers.key(),
        null,
        body.bytes(),
        body.offset(),
        body.length(),
        null,
        fields,
        headers.format(),
        headers.context(),
        ids.ignoresField() || headers.fixedId(),
        record.id() == null && record.context() != null ? record.context().time() : null,
        client,
        false,
        attempt.connection,
        attempt.repeated,
        scope);
  }
}
