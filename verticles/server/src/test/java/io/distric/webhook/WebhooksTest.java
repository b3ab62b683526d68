package io.distric.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.api.ErasedIds;
import io.distric.api.Event;
import io.distric.api.EventTypes;
import io.distric.command.Command.SetValue;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.job.Jobs;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import io.distric.storage.journal.FileJournal;
import io.distric.task.http.HttpTasks;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WebhooksTest {

  private static final Duration WAIT_MAX = Duration.ofSeconds(60);
  private static final EventTypes NODES = EventTypes.parse("node.*");

  @TempDir private Path dir;
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final Values table = new Values();
  private NodeConfig config = ConfigLoader.with(Map.of("webhook.timeout", "1m"));
  private FileJournal journal;
  private Webhooks webhooks;

  /** The values of a cluster in memory. */
  private static final class Values implements Webhooks.Table {
    private final ConcurrentSkipListMap<String, byte[]> values = new ConcurrentSkipListMap<>();
    private volatile boolean leads = true;

    @Override
    public boolean leads() {
      return leads;
    }

    @Override
    public SortedMap<String, byte[]> values() {
      return values;
    }

    @Override
    public boolean put(List<SetValue> changes) {
      for (SetValue change : changes) {
        byte[] value = change.value();
        if (value == null) {
          values.remove(change.key());
        } else {
          values.put(change.key(), value);
        }
      }
      return true;
    }
  }

  private final Jobs jobs = new Jobs();

  @BeforeEach
  void open() throws Exception {
    journal = FileJournal.open(dir, 0, config.journal(), InstantSource.system());
    webhooks = create(table);
  }

  private Webhooks create(Values values) {
    return create(values, List.of(journal));
  }

  private Webhooks create(Values values, List<FileJournal> journals) {
    TaskRunner tasks = HttpTasks.runner(TaskRegistry.load(config.execute()));
    return new Webhooks(
        config.webhook(),
        values,
        List.copyOf(journals),
        new ClusterCursors("c1"),
        tasks,
        InstantSource.system(),
        meters,
        jobs);
  }

  @AfterEach
  void close() throws Exception {
    webhooks.close();
    journal.close();
  }

  @Test
  @Tag("slow")
  void shouldSendSelectedEventsInOrderAndRepeatFailedRequests() throws Exception {
    try (Receiver receiver = new Receiver(all -> all.size() == 2 ? 503 : 200);
        Receiver broken = new Receiver(all -> 500)) {
      // given
      Webhook webhook = add("a", receiver.url());
      add("b", broken.url());

      // when
      for (int i = 1; i <= 3; i++) {
        append(i, "node.joined");
        append(i + 10, "catalog.changed");
      }
      await(() -> receiver.requests().size() == 4 && status("a").deliveredAt() > 0);

      // then
      List<Receiver.Request> sent = receiver.requests();
      assertEquals(List.of(1, 2, 2, 3), sent.stream().map(WebhooksTest::numberOf).toList());
      assertEquals(sent.get(1).id(), sent.get(2).id());
      for (Receiver.Request request : sent) {
        String expected = webhook.secret().sign(request.id(), request.seconds(), request.body());
        assertEquals(expected, request.signature());
      }
      await(() -> status("b").failures() > 0);
      assertEquals("failing", status("b").word());
      assertTrue(status("b").error().endsWith("/… answered 500"), status("b").error());
      assertTrue(
          meters.get(Metrics.WEBHOOK_REQUESTS).tag("status", "failed").counter().count() > 0);

      // and nothing is left of deleted webhooks
      table.values.keySet().removeAll(List.of(Webhook.key("a"), Webhook.key("b")));
      await(table.values::isEmpty);
    }
  }

  @Test
  void shouldContinueAfterAChangeOfTheLeader() throws Exception {
    try (Receiver receiver = new Receiver(all -> 204)) {
      // given
      add("a", receiver.url());
      append(1, "node.joined");
      await(() -> status("a").deliveredAt() > 0);

      // when
      webhooks.close();
      append(2, "node.left");
      webhooks = create(table);
      await(() -> receiver.requests().size() == 2);

      // then
      assertEquals(2, numberOf(receiver.requests().getLast()));

      // when another coordinator leads
      table.leads = false;
      webhooks.check();
      Webhooks former = webhooks;
      Values others = new Values();
      others.values.putAll(table.values);
      webhooks = create(others);
      for (int i = 3; i <= 4; i++) {
        int last = i;
        append(last, "node.left");
        await(() -> numberOf(receiver.requests().getLast()) == last);
      }
      former.close();

      // then: only the other one sends events
      List<Integer> sent = receiver.requests().stream().map(WebhooksTest::numberOf).toList();
      assertEquals(1, sent.stream().filter(number -> number == 3).count(), sent::toString);
    }
  }

  @Test
  @Tag("slow")
  void shouldSkipRefusedEventsAfterTheSetTimeAndStopWhenTheReceiverIsGone() throws Exception {
    Map<String, Integer> answers = Map.of("1", 400, "3", 410);
    try (Receiver receiver =
        new Receiver(all -> answers.getOrDefault(nameOf(all.getLast()), 200))) {
      // given
      config = ConfigLoader.with(Map.of("webhook.refusedMax", "1ms"));
      restart();
      add("a", receiver.url());

      // when
      for (int i = 1; i <= 4; i++) {
        append(i, "node.joined");
      }
      await(() -> status("a").gone());

      // then
      assertEquals(List.of("1", "gap", "2", "3"), names(receiver).distinct().toList());
      assertEquals(1, names(receiver).filter("3"::equals).count());
      assertEquals("stopped", status("a").word());
    }
  }

  @Test
  @Tag("slow")
  void shouldWaitAtARefusedEventAndAtItsRefusedGapUntilEachIsSkipped() throws Exception {
    try (Receiver receiver = new Receiver(all -> nameOf(all.getLast()).equals("2") ? 200 : 401)) {
      // given
      add("a", receiver.url());
      for (int i = 1; i <= 3; i++) {
        append(i, "node.joined");
      }
      await(() -> status("a").failures() > 1);
      assertEquals(List.of("1"), names(receiver).distinct().toList());

      // when
      skip(Obstacle.Kind.EVENT);
      await(() -> names(receiver).anyMatch("gap"::equals));
      restart();
      skip(Obstacle.Kind.NOTICE);
      await(() -> names(receiver).filter("3"::equals).count() > 1);

      // then: the skips do not apply to the next refused event
      assertEquals(List.of("1", "gap", "2", "3"), names(receiver).distinct().toList());
      assertEquals("3", names(receiver).toList().getLast());

      // and the skip is deleted with its webhook
      table.values.remove(Webhook.key("a"));
      await(table.values::isEmpty);
    }
  }

  @Test
  void shouldStaySuspendedAtAGapUntilItIsSkipped() throws Exception {
    try (Receiver receiver = new Receiver(all -> 200)) {
      // given
      append(1, "node.joined");
      journal.restored(50);
      append(51, "node.left");
      journal.retain(0);
      Webhook webhook = new Webhook("a", receiver.url(), NODES, secret(), cursor(2), 1, "ann");
      table.put(List.of(new SetValue(Webhook.key("a"), webhook.toBytes(), null)));
      await(() -> status("a").isSuspended());
      restart();
      assertEquals("suspended", status("a").word());
      assertEquals(cursor(51), status("a").gapEnd());
      assertTrue(status("a").error().contains("entries 2 to 50"), status("a").error());
      assertEquals(49, meters.get(Metrics.WEBHOOK_GAP).tag("webhook", "a").gauge().value());
      assertEquals(List.of(), receiver.requests());

      // when
      skip(Obstacle.Kind.GAP);
      await(() -> receiver.requests().size() == 2 && status("a").word().equals("active"));

      // then
      assertEquals(List.of("gap", "51"), names(receiver).toList());
      await(() -> meters.find(Metrics.WEBHOOK_GAP).gauges().isEmpty());
    }
  }

  @Test
  void shouldGetNoNewHeadStartByARestart(@TempDir Path other) throws Exception {
    try (Receiver receiver = new Receiver(all -> 200);
        FileJournal quiet = FileJournal.open(other, 1, config.journal(), InstantSource.system())) {
      // given: a webhook that has delivered an event, and is at the start of another partition
      append(1, "node.joined");
      journal.restored(50);
      append(51, "node.left");
      journal.retain(0);
      String at =
          Cursor.of(new Cursor.Position(0, 2, 0), new Cursor.Position(1, EventJournal.START, 0))
              .text();
      Webhook webhook = new Webhook("a", receiver.url(), NODES, secret(), at, 1, "ann");
      table.values.put(Webhook.key("a"), webhook.toBytes());
      table.values.put(WebhookStatus.key("a"), WebhookStatus.active(at, 1).toBytes());

      // when
      webhooks.close();
      webhooks = create(table, List.of(journal, quiet));
      await(() -> status("a").isSuspended() || !receiver.requests().isEmpty());
      webhooks.close();

      // then
      assertEquals(List.of(), receiver.requests());
    }
  }

  private void restart() throws InterruptedException {
    webhooks.close();
    webhooks = create(table);
    webhooks.check();
  }

  private void skip(Obstacle.Kind kind) throws Exception {
    await(() -> Stream.ofNullable(status("a").obstacle()).anyMatch(it -> it.kind() == kind));
    table.put(List.of(Objects.requireNonNull(status("a").obstacle()).skipIn("a")));
  }

  private static Stream<String> names(Receiver receiver) {
    return receiver.requests().stream().map(WebhooksTest::nameOf);
  }

  private static String nameOf(Receiver.Request request) {
    return request.body().contains("stream.gap") ? "gap" : Integer.toString(numberOf(request));
  }

  @Test
  void shouldNotReportMissingEventsWhenItIsStopped() throws Exception {
    // given
    append(1, "node.joined");
    Cursor first = Cursor.parse(cursor(1)).orElseThrow();
    WebhookEvents events =
        new WebhookEvents("hook", List.of(journal), new ClusterCursors("c1"), NODES, first);
    WebhookEvents.Receiver receiver =
        new WebhookEvents.Receiver() {
          @Override
          public boolean take(
              String id, String event, WebhookEvents.Span span, BooleanSupplier exists) {
            throw new AssertionError(event);
          }

          @Override
          public WebhookEvents.AtGap miss(WebhookEvents.Span gap, String reason) {
            throw new AssertionError(reason);
          }

          @Override
          public void skipped(String next) {}
        };

    // when
    Thread.currentThread().interrupt();

    // then
    assertThrows(InterruptedException.class, () -> events.read(receiver));
    assertTrue(Thread.interrupted());
  }

  @Test
  void shouldRepeatAnEventThatWasRedirected() throws Exception {
    try (Receiver receiver = new Receiver(all -> all.size() == 1 ? 303 : 200)) {
      // given
      add("a", receiver.url());

      // when
      append(1, "node.joined");
      await(() -> status("a").deliveredAt() > 0);

      // then
      List<Receiver.Request> sent = receiver.requests();
      assertEquals(2, sent.size());
      assertEquals(sent.getFirst().body(), sent.getLast().body());
    }
  }

  @Test
  void shouldNotSendEventsThatWereErasedWhileTheReceiverFailed() throws Exception {
    try (Receiver receiver = new Receiver(all -> all.size() == 1 ? eraseAndFail() : 200)) {
      // given
      List<Event> events =
          Stream.of("m1", "m2", "m3")
              .<Event>map(id -> new Event.RuleEmitted(1, id, "r", "t", new byte[] {'{', '}'}))
              .toList();
      Webhook webhook =
          new Webhook(
              "a", receiver.url(), EventTypes.parse("rule.*"), secret(), cursor(1), 1, "ann");
      journal.append(new EventBatch(0, 1, events), List.of());

      // when
      table.put(List.of(new SetValue(Webhook.key("a"), webhook.toBytes(), null)));
      await(() -> status("a").deliveredAt() > 0);

      // then
      assertEquals(2, receiver.requests().size());
      assertTrue(receiver.requests().getLast().body().contains("\"m3\""));
    }
  }

  private int eraseAndFail() {
    journal.hide(
        ErasedIds.NONE.with(List.of(ErasedIds.ofMessage("m1", 1), ErasedIds.ofMessage("m2", 1))),
        2);
    return 503;
  }

  @Test
  void shouldHideSecrets() {
    // given
    Webhook webhook = new Webhook("a", "http://h/p?key=k", NODES, secret(), "", 1, "ann");

    // then
    assertFalse(webhook.toString().contains(webhook.secret().text()));
    assertEquals("http://h/…", webhook.shownUrl());
    assertEquals("https://h is silent", Webhook.withoutSecrets("https://me:pw@h is silent"));
    assertEquals(
        "https://chat.example.com:8443/… answered 500",
        Webhook.withoutSecrets("https://me:pw@chat.example.com:8443/services/T0/key answered 500"));
  }

  @Test
  void shouldSignAsSpecified() {
    // given: an example of the libraries of Standard Webhooks
    WebhookSecret secret = new WebhookSecret("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");

    // then
    assertEquals(
        "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
        secret.sign("msg_p5jXN8AQM9LWM0D4loKWxJek", 1614265330, "{\"test\": 2432232314}"));
  }

  private static String cursor(long index) {
    return Cursor.of(new Cursor.Position(0, index, 0)).text();
  }

  private static WebhookSecret secret() {
    return WebhookSecret.create(new SecureRandom());
  }

  private Webhook add(String id, String url) {
    String now = cursor(journal.lastIndex() + 1);
    Webhook webhook = new Webhook(id, url, NODES, secret(), now, 1, "ann");
    table.put(List.of(new SetValue(Webhook.key(id), webhook.toBytes(), null)));
    return webhook;
  }

  private WebhookStatus status(String id) {
    return WebhookStatus.of(Webhook.all(table.values()).get(id), table.values());
  }

  private void append(long index, String type) {
    long next = Math.max(index, journal.lastIndex() + 1);
    byte[] data = "{}".getBytes(StandardCharsets.UTF_8);
    Event event = new Event.ClusterChanged(1, type, "n" + index, data);
    journal.append(new EventBatch(0, next, List.of(event)), List.of());
    jobs.changed();
  }

  /** Returns the number in the subject of an event. */
  private static int numberOf(Receiver.Request request) {
    return Integer.parseInt(request.body().replaceFirst(".*\"subject\":\"n(\\d+)\".*", "$1"));
  }

  private void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (!condition.call()) {
      assertTrue(System.nanoTime() - deadline < 0, "the condition did not become true in time");
      webhooks.check();
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
