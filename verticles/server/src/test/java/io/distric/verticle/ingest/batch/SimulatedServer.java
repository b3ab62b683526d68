package io.distric.verticle.ingest.batch;

import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.RateLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The limits and the waiting room of a server, in front of a node with a simulated speed. */
final class SimulatedServer {

  private static final Reply RECEIPT = ProblemCode.NOT_READY.problem("stands for a receipt");
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final PendingTable pending = new PendingTable(65_536, new MemoryBudget(1 << 30));
  private final WaitingRoom room;
  private final Deque<InWork> work = new ArrayDeque<>();
  private long now = System.nanoTime();

  final IngestLimits limits;

  /** The node answers at most so many messages in a millisecond. */
  int answersPerMilli = Integer.MAX_VALUE;

  /** No reply is faster than this. */
  int replyMillis;

  int offered;
  int evaluated;
  int answered;
  int refusedAtOnce;
  int refusedLater;
  long longestWaitMillis;

  private record InWork(long correlation, long since) {}

  SimulatedServer(String priorities) {
    NodeConfig config = ConfigLoader.with(Map.of("ingest.priorities", priorities));
    IngestMeters meters = new IngestMeters(new SimpleMeterRegistry());
    room = new WaitingRoom(config, pending, meters);
    limits = new IngestLimits(config.ingest(), new RateLimits(0, 1), pending, meters, () -> now);
  }

  int refused() {
    return refusedAtOnce + refusedLater;
  }

  /** Lets time pass, with one request in each millisecond. */
  void run(int millis, int messagesPerMilli) {
    for (int step = 0; step < millis; step++) {
      now += MILLI;
      for (int i = 0; i < answersPerMilli && isReplyDue(); i++) {
        pending.reply(work.remove().correlation, RECEIPT);
        room.onReplies(now);
      }
      room.advance(now, this::evaluate);
      if (messagesPerMilli > 0) {
        offer("orders", messagesPerMilli);
      }
    }
  }

  private boolean isReplyDue() {
    return !work.isEmpty() && (now - work.element().since) / MILLI >= replyMillis;
  }

  void offer(String client, int messages) {
    offered += messages;
    if (limits.refusal(client, messages) != null) {
      refusedAtOnce += messages;
      return;
    }
    long since = now;
    List<InboundMessage> request = new ArrayList<>();
    for (int i = 0; i < messages; i++) {
      request.add(message(pending.add((_, reply) -> count(reply, since), i, 2, now), client));
    }
    MessageBatch batch = new MessageBatch("replies", 0, request);
    if (!room.keeps(batch, now)) {
      evaluate(batch);
    }
  }

  private void evaluate(MessageBatch batch) {
    evaluated += batch.messages().size();
    batch.messages().forEach(message -> work.add(new InWork(message.correlation(), now)));
  }

  private void count(Reply reply, long since) {
    if (reply.equals(RECEIPT)) {
      answered++;
      longestWaitMillis = Math.max(longestWaitMillis, (now - since) / MILLI);
    } else {
      refusedLater++;
    }
  }

  private static InboundMessage message(long correlation, String client) {
    byte[] body = {'{', '}'};
    return new InboundMessage(
        correlation,
        client,
        null,
        null,
        null,
        null,
        body,
        0,
        body.length,
        null,
        TaggedFields.NONE,
        InboundMessage.Format.JSON,
        null,
        false,
        null,
        null,
        false,
        InboundMessage.ALONE);
  }
}
