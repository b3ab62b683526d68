package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.command.TaggedFields;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.protocol.InboundMessage;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.http.RateLimits;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The real limits and queues of several entrances, in front of one simulated log. The clock is
 * virtual, and counts milliseconds. Each run checks that the requests of a client keep their order,
 * that a refused one is never evaluated, and that each message gets one reply.
 */
final class SimulatedEntrances {

  private static final Reply RECEIPT = ProblemCode.BAD_PARAMETER.problem("stands for a receipt");
  private static final Reply TIME_OUT = ProblemCode.NOT_READY.problem("no leader");
  private static final byte[] BODY = {};
  private static final int ENTRY_MAX = 4096;
  private static final int TIME_OUT_MILLIS = 10_000;

  final MeterRegistry registry = new SimpleMeterRegistry();

  /** Messages per second at a time. */
  IntToDoubleFunction capacity;

  /** Milliseconds for which a reply travels. */
  IntUnaryOperator delay = _ -> 10;

  IntPredicate isPaused = _ -> false;
  int mostInWork;

  private final SplittableRandom random;
  private final long startNanos;
  private final List<Entrance> entrances;
  private final Deque<Work> log = new ArrayDeque<>();
  private final List<Work> entry = new ArrayList<>();
  private final Deque<Work> replies = new ArrayDeque<>();
  private final Deque<Work> stalled = new ArrayDeque<>();
  private double entryLeft;
  private int inWork;
  private int now;

  SimulatedEntrances(int entrances, double perSecond, long seed, Map<String, String> settings) {
    random = new SplittableRandom(seed);
    startNanos = random.nextLong();
    capacity = _ -> perSecond;
    NodeConfig config = ConfigLoader.with(settings);
    OverloadReport report = new OverloadReport(config.scope(), registry);
    this.entrances =
        IntStream.range(0, entrances).mapToObj(_ -> new Entrance(config, report)).toList();
  }

  /** Lets clients send until a time, and then waits for all their replies. */
  void run(int millis, SimulatedClient... clients) {
    runOn(millis, clients);
    while (entrances.stream().anyMatch(it -> it.pending.size() > 0 || it.queues.needsTime())) {
      assertTrue(now < millis + 60_000, "messages have no reply");
      tick();
    }
    for (SimulatedClient client : clients) {
      assertEquals(client.sent, client.answered + client.refused, client::toString);
    }
  }

  /** Lets clients send until a time. */
  void runOn(int millis, SimulatedClient... clients) {
    while (now < millis) {
      for (SimulatedClient client : clients) {
        if (now >= client.from && now < client.until) {
          send(client);
        }
      }
      tick();
    }
  }

  private void send(SimulatedClient client) {
    client.owed += client.perSecond / 1000 / client.batch * random.nextDouble(0.5, 1.5);
    for (; client.owed >= 1; client.owed--) {
      if (client.open < client.connections) {
        int number = client.entrance < 0 ? client.requests % entrances.size() : client.entrance;
        entrances.get(number).offer(client);
      }
    }
  }

  private void tick() {
    now++;
    if (!isPaused.test(now)) {
      store(capacity.applyAsDouble(now) / 1000 * random.nextDouble(0.5, 1.5));
    }
    answer(replies, RECEIPT);
    answer(stalled, TIME_OUT);
    entrances.forEach(Entrance::advance);
  }

  /** An entry takes all that waits, and costs a millisecond more than its messages. */
  private void store(double messages) {
    if (entry.isEmpty()) {
      entryLeft = Math.min(0, entryLeft);
      for (int size = 0; !log.isEmpty() && size < ENTRY_MAX; size += entry.getLast().client.batch) {
        entry.add(log.remove());
        entryLeft += entry.getLast().client.batch;
      }
      return;
    }
    entryLeft -= messages;
    if (entryLeft <= 0) {
      entry.forEach(work -> work.due = now + delay.applyAsInt(now));
      replies.addAll(entry);
      entry.clear();
    }
  }

  private void answer(Deque<Work> from, Reply reply) {
    while (!from.isEmpty() && from.element().due <= now) {
      Work work = from.remove();
      inWork -= work.client.batch;
      for (long correlation : work.correlations) {
        work.entrance.pending.reply(correlation, reply);
      }
    }
  }

  private final class Entrance {
    private final PendingTable pending;
    private final ClientQueues queues;
    private final IngestLimits limits;
    private final Map<Request, Work> waiting = new HashMap<>();
    private final Map<SimulatedClient, Integer> lastEvaluated = new HashMap<>();

    Entrance(NodeConfig config, OverloadReport report) {
      IngestMeters meters = new IngestMeters(registry);
      pending = new PendingTable(config.ingest().inflightMax(), new MemoryBudget(80 << 20));
      queues =
          new ClientQueues(config, pending, meters, report, () -> startNanos + now * 1_000_000L);
      limits = new IngestLimits(config.ingest(), new RateLimits(0, 1), pending, queues, meters);
    }

    void offer(SimulatedClient client) {
      client.requests++;
      client.sent += client.batch;
      Problem refusal = limits.refusal(client.name, client.batch);
      if (refusal != null) {
        assertEquals(1, refusal.retryAfterSeconds());
        client.refused += client.batch;
        client.refusedAtOnce += client.batch;
        client.lastRefusalAt = now;
        return;
      }
      client.open++;
      Work work = new Work(this, client);
      Request request = queues.begin(client.name, now, work);
      for (int item = 0; item < client.batch; item++) {
        work.correlations[item] = pending.add(request, item, 2, 0);
        request.add(message(work.correlations[item], BODY));
      }
      waiting.put(request, work);
      if (queues.passes(request)) {
        evaluate(request);
      }
    }

    void advance() {
      queues.advance(this::evaluate);
    }

    private void evaluate(Request request) {
      Work work = waiting.remove(request);
      assertEquals(0, work.replies, "a refused request was evaluated");
      assertTrue(lastEvaluated.getOrDefault(work.client, 0) < work.number, "a request overtook");
      lastEvaluated.put(work.client, work.number);
      inWork += request.takeMessages().size();
      mostInWork = Math.max(mostInWork, inWork);
      work.due = now + TIME_OUT_MILLIS;
      (work.client.isStalled ? stalled : log).add(work);
    }
  }

  private final class Work implements PendingTable.Answer {
    private final Entrance entrance;
    private final SimulatedClient client;
    private final long[] correlations;
    private final int number;
    private final int sentAt = now;
    private int replies;
    private int due;

    Work(Entrance entrance, SimulatedClient client) {
      this.entrance = entrance;
      this.client = client;
      this.correlations = new long[client.batch];
      this.number = client.requests;
    }

    @Override
    public void reply(int item, Reply reply) {
      if (++replies < client.batch) {
        return;
      }
      client.open--;
      if (reply.equals(RECEIPT)) {
        client.answered += client.batch;
        client.waits.add(new SimulatedClient.Wait(sentAt, now - sentAt));
      } else {
        client.refused += client.batch;
        client.lastRefusalAt = now;
      }
    }
  }

  static InboundMessage message(long correlation, byte[] body) {
    return new InboundMessage(
        correlation,
        "",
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
        InboundMessage.ALONE,
        false,
        null);
  }
}
