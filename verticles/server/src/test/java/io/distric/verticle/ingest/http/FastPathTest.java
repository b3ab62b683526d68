package io.distric.verticle.ingest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.AccessState;
import io.distric.access.Tickets;
import io.distric.api.ProblemCode;
import io.distric.config.ConfigLoader;
import io.distric.config.IngestConfig;
import io.distric.config.NodeConfig;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.MemoryBudget;
import io.distric.verticle.ingest.batch.ClientQueues;
import io.distric.verticle.ingest.batch.IngestLimits;
import io.distric.verticle.ingest.batch.IngestMeters;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.OverloadReport;
import io.distric.verticle.ingest.batch.PendingTable;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a connection whose client ignores {@code Retry-After}, as many others do. */
final class FastPathTest {

  private final PendingTable pending = new PendingTable(1, new MemoryBudget(1 << 20));
  private MessageResource messages;
  private EmbeddedChannel channel;
  private long waiting;

  @BeforeEach
  void refuseOneRequest() {
    NodeConfig config = ConfigLoader.with(Map.of("ingest.inflightMax", "1"));
    KeyGate gate = gate(config.ingest());
    IngestMeters meters = new IngestMeters(new SimpleMeterRegistry());
    // The clock stands still, so the refusals below use up the pace.
    OverloadReport report = new OverloadReport(config.scope(), new SimpleMeterRegistry());
    ClientQueues queues = new ClientQueues(config, pending, meters, report, () -> 0);
    IngestLimits limits = new IngestLimits(config.ingest(), gate.rates(), pending, queues, meters);
    messages =
        new MessageResource(
            null, new IngestParts(config, gate, null, pending, limits, meters, null), null, null);
    channel = new EmbeddedChannel(new FastPath(messages, pending.memory(), 1));
    channel.freezeTime();
    waiting = pending.add((item, reply) -> {}, 0, 2, 0);
    IntStream.range(0, 10_000).forEach(_ -> limits.delayAfterRefusal());
    channel.writeOutbound(
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.TOO_MANY_REQUESTS));
  }

  @Test
  void shouldDelayItsNextMessages() {
    // given
    HttpRequest request = request("/api/v1/messages");

    // when
    channel.writeInbound(request);
    channel.advanceTimeBy(249, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();

    // then
    assertNull(channel.readInbound());
    assertFalse(channel.config().isAutoRead());

    // when
    channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();

    // then
    assertSame(request, channel.readInbound());
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void shouldLetAStoppingNodeWaitForDelayedMessages() {
    // given
    channel.writeInbound(request("/api/v1/messages"));

    // when
    boolean complete = messages.closeFastPath();
    channel.advanceTimeBy(1, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();

    // then
    assertFalse(complete);
    assertTrue(messages.closeFastPath());
  }

  @Test
  void shouldDropDelayedMessagesWhenTheConnectionCloses() {
    // given
    HttpContent body = new DefaultHttpContent(Unpooled.buffer(1));
    channel.writeInbound(request("/api/v1/messages"), body);

    // when
    channel.pipeline().fireChannelInactive();
    channel.advanceTimeBy(1, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();

    // then
    assertEquals(0, body.refCnt());
    assertNull(channel.readInbound());
    assertTrue(messages.closeFastPath());
  }

  @Test
  void shouldDropOnlyTheBodyOfARequestThatIsRefusedAtOnce() {
    // given
    pending.reply(waiting, ProblemCode.OVERLOADED.problem("scripted"));
    HttpRequest first = request("/api/v1/messages");
    HttpRequest second = request("/api/v1/messages");
    HttpContent dropped = new DefaultLastHttpContent(Unpooled.buffer(1).writeByte(1));
    HttpContent kept = new DefaultLastHttpContent(Unpooled.buffer(1).writeByte(2));
    channel.pipeline().addLast(new RefusesOnce(HttpResponseStatus.TOO_MANY_REQUESTS));

    // when
    channel.writeInbound(first, dropped, second, kept);

    // then
    assertEquals(0, dropped.refCnt());
    assertEquals(
        List.of(first, LastHttpContent.EMPTY_LAST_CONTENT, second, kept),
        List.copyOf(channel.inboundMessages()));
  }

  private static final class RefusesOnce extends ChannelInboundHandlerAdapter {
    private final HttpResponseStatus status;

    RefusesOnce(HttpResponseStatus status) {
      this.status = status;
    }

    @Override
    public void channelRead(ChannelHandlerContext in, Object request) {
      var _ = in.write(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status));
      in.fireChannelRead(request).pipeline().remove(this);
    }
  }

  @Test
  void shouldNotDelayAClientThatHasObeyedRetryAfter() {
    // given
    HttpRequest request = request("/api/v1/messages");
    channel.advanceTimeBy(1, TimeUnit.SECONDS);

    // when
    channel.writeInbound(request);

    // then
    assertEquals(List.of(request), List.copyOf(channel.inboundMessages()));
  }

  @Test
  void shouldDelayTheRepetitionOfARefusedRun() {
    // given
    HttpRequest first = request("/api/v1/workflows/one/run");
    channel.pipeline().addLast(new RefusesOnce(HttpResponseStatus.TOO_MANY_REQUESTS));

    // when
    channel.writeInbound(first, request(first.uri()));

    // then
    assertEquals(List.of(first), List.copyOf(channel.inboundMessages()));
  }

  @ParameterizedTest
  @CsvSource({"/hooks/alerts, 1", "/health/ready, 2"})
  void shouldDelayARepetitionAfterStatus503OnlyAtAnEndpoint(String uri, int passed) {
    // given
    channel.pipeline().addLast(new RefusesOnce(HttpResponseStatus.SERVICE_UNAVAILABLE));

    // when
    channel.writeInbound(request(uri), request(uri));

    // then
    assertEquals(passed, channel.inboundMessages().size());
  }

  @Test
  void shouldNotDelayOtherRequests() {
    // given
    HttpRequest request = request("/health/ready");

    // when
    channel.writeInbound(request);

    // then
    assertSame(request, channel.readInbound());
  }

  @Test
  void shouldNotDelayMessagesAfterTheOverload() {
    // given
    HttpRequest request = request("/api/v1/messages");
    pending.reply(waiting, ProblemCode.OVERLOADED.problem("scripted"));

    // when
    channel.writeInbound(request);

    // then
    assertEquals(0, pending.size());
    assertSame(request, channel.readInbound());
  }

  private static KeyGate gate(IngestConfig config) {
    Tickets tickets =
        new Tickets(
            "", KeyGate.holder(null), () -> AccessState.EMPTY, () -> true, InstantSource.system());
    return new KeyGate(null, other -> null, tickets, request -> null, null, config);
  }

  /** Has no length, so that Vert.x handles it. */
  private static HttpRequest request(String path) {
    return new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, path);
  }
}
