package io.distric.webhook;

import io.distric.api.CloudEventJson;
import io.distric.api.ClusterCursors;
import io.distric.api.Cursor;
import io.distric.codec.JsonText;
import io.distric.command.Command;
import io.distric.config.WebhookConfig;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.value.Times;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.storage.EventJournal;
import io.distric.task.run.TaskRunner;
import io.distric.webhook.Obstacle.Kind;
import io.distric.webhook.WebhookEvents.AtGap;
import io.distric.webhook.WebhookEvents.Span;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the events of a webhook one after the other, and repeats failed requests. It waits at a gap
 * until an operator skips it. Confined to its job, except for the status and the skips.
 */
final class WebhookDelivery implements Jobs.Round, WebhookEvents.Receiver {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookDelivery.class);

  private static final NextRound IDLE = NextRound.onChange(Duration.ofMillis(100));
  private static final long FIRST_DELAY_MILLIS = 1000;
  private static final int DOUBLINGS_MAX = 20;
  private static final String GONE = "http_410";

  /** A suspended webhook reads again after this time, because a gap can be filled. */
  private static final Duration GAP_PAUSE = Duration.ofMinutes(1);

  /**
   * A webhook that begins at the oldest event gets this time to outrun the retention. Meanwhile it
   * passes further gaps, until a request fails or it has caught up.
   */
  private static final long HEAD_START_MILLIS = Duration.ofMinutes(1).toMillis();

  private final Webhook webhook;
  private final WebhookConfig config;
  private final Function<Cursor, WebhookEvents> open;

  /** Null after an error, which can leave its position after an event that was not delivered. */
  private @Nullable WebhookEvents events;

  private final Requests requests;
  private final InstantSource clock;
  private final Semaphore skipChanged = new Semaphore(0);
  private volatile WebhookStatus status;
  private volatile @Nullable Obstacle skip;
  private long headStartUntil;

  /** The end of the attempts to send an event. */
  private enum Outcome {
    /** The receiver has the event, or the event was erased or has expired. */
    DONE,
    SKIPPED,
    GONE
  }

  /**
   * How requests are sent.
   *
   * @param tasks runs the task {@code http.post}
   * @param threads threads for the requests
   * @param counter gets the result of each request: whether it has succeeded
   * @param cursors writes the cursors of a {@code stream.gap}
   */
  record Requests(
      TaskRunner tasks,
      ExecutorService threads,
      Consumer<Boolean> counter,
      ClusterCursors cursors) {}

  WebhookDelivery(
      Webhook webhook,
      WebhookStatus status,
      WebhookConfig config,
      Function<Cursor, WebhookEvents> events,
      Requests requests,
      InstantSource clock) {
    this.webhook = webhook;
    this.status = status;
    this.config = config;
    this.requests = requests;
    this.clock = clock;
    this.open = events;
    this.events = reader();
    List<Cursor.Position> first = Cursor.parse(status.cursor()).orElseThrow().positions();
    boolean isNew = status.obstacle() == null && status.deliveredAt() == 0;
    if (isNew && first.stream().anyMatch(it -> it.index() == EventJournal.START)) {
      headStartUntil = clock.millis() + HEAD_START_MILLIS;
    }
  }

  WebhookStatus status() {
    return status;
  }

  /** Takes the last obstacle that an operator has skipped. */
  void skip(@Nullable Obstacle latest) {
    if (!Objects.equals(latest, skip)) {
      skip = latest;
      skipChanged.release();
    }
  }

  /** Delivers a page of events. */
  @Override
  public NextRound run() throws InterruptedException {
    if (status.gone()) {
      return NextRound.NEVER;
    }
    WebhookEvents reader = events == null ? reader() : events;
    events = null;
    boolean more = reader.read(this);
    events = reader;
    if (!more) {
      headStartUntil = 0;
    }
    return more ? NextRound.AT_ONCE : IDLE;
  }

  private WebhookEvents reader() {
    return open.apply(Cursor.parse(status.cursor()).orElseThrow());
  }

  @Override
  public void skipped(String next) {
    status = status.movedTo(next);
  }

  @Override
  public boolean take(String id, String event, Span span, BooleanSupplier exists)
      throws InterruptedException {
    return switch (repeat(id, event, Kind.EVENT, span, exists)) {
      case DONE -> true;
      case SKIPPED -> announce(span);
      case GONE -> false;
    };
  }

  @Override
  public AtGap miss(Span gap, String reason) throws InterruptedException {
    long now = clock.millis();
    if (isSkipped(new Obstacle(Kind.GAP, gap.at()))) {
      headStartUntil = now + HEAD_START_MILLIS;
    }
    if (now < headStartUntil) {
      LOG.warn("Webhook {} skips a gap: {}", webhook.id(), reason);
      return announce(gap) ? AtGap.PASS : AtGap.STOP;
    }
    if (!status.isSuspended()) {
      LOG.error(
          "Webhook {} is suspended: {}. To go on without them, run 'distric webhook skip {}'",
          webhook.id(),
          reason,
          webhook.id());
    }
    status = status.suspended(now, gap, reason);
    pause(GAP_PAUSE.toMillis());
    return AtGap.READ_AGAIN;
  }

  /** Sends a {@code stream.gap} in place of some events. Returns false if the receiver is gone. */
  private boolean announce(Span gap) throws InterruptedException {
    String to = requests.cursors.stored(gap.to());
    String id = "gap-" + to;
    String notice = CloudEventJson.gap(id, requests.cursors.stored(gap.from()), to);
    if (repeat(id, notice, Kind.NOTICE, gap, () -> true) == Outcome.GONE) {
      return false;
    }
    status = status.movedTo(gap.to());
    return true;
  }

  private Outcome repeat(String id, String event, Kind kind, Span span, BooleanSupplier exists)
      throws InterruptedException {
    Obstacle obstacle = new Obstacle(kind, span.at());
    long begin = clock.millis();
    for (int attempt = 1; !isSkipped(obstacle); attempt++) {
      Command report = send(id, event, attempt);
      long now = clock.millis();
      requests.counter.accept(!(report instanceof Command.FailTask));
      if (!(report instanceof Command.FailTask failure)) {
        status = WebhookStatus.active(span.to(), now);
        return Outcome.DONE;
      }
      note(failure, obstacle, span);
      if (status.gone()) {
        return Outcome.GONE;
      }
      if (isRefusedTooLong(failure, now - begin)) {
        break;
      }
      pause(delay(attempt, failure.retryAfterMillis()));
      if (!exists.getAsBoolean()) {
        return Outcome.DONE;
      }
    }
    LOG.warn("Webhook {} skips the event {}", webhook.id(), id);
    return Outcome.SKIPPED;
  }

  /** The skip of a {@code stream.gap} includes its events, which a new leader reads again. */
  private boolean isSkipped(Obstacle obstacle) {
    var _ = skipChanged.drainPermits();
    Obstacle latest = skip;
    return obstacle.equals(latest) || new Obstacle(Kind.NOTICE, obstacle.at()).equals(latest);
  }

  private void note(Command.FailTask failure, Obstacle obstacle, Span span) {
    String reason = Webhook.withoutSecrets(failure.message());
    boolean gone = failure.exactCode().equals(GONE);
    if (status.failures() == 0 || gone) {
      LOG.warn(
          "Sending an event to webhook {} failed: {}. {}",
          webhook.id(),
          reason,
          gone
              ? "The webhook gets no more events. To continue, create a new one"
              : "The request is repeated");
    }
    headStartUntil = 0;
    status = status.withCursor(span.from()).failed(clock.millis(), obstacle, reason, gone);
  }

  private boolean isRefusedTooLong(Command.FailTask failure, long millis) {
    return config.refusedMax().isPositive()
        && millis >= config.refusedMax().toMillis()
        && !failure.retryable()
        && failure.exactCode().startsWith("http_4");
  }

  /** Waits for some time, or until an operator skips. */
  private void pause(long millis) throws InterruptedException {
    var _ = skipChanged.tryAcquire(millis, TimeUnit.MILLISECONDS);
  }

  /** Returns the time before the next attempt. It doubles each time, and varies by a quarter. */
  private long delay(int failures, long retryAfterMillis) {
    long doubled = FIRST_DELAY_MILLIS << Math.min(failures - 1, DOUBLINGS_MAX);
    long delay = Math.min(doubled, config.retryDelayMax().toMillis());
    long varied = delay - delay / 4 + ThreadLocalRandom.current().nextLong(delay / 2 + 1);
    return Math.max(varied, retryAfterMillis);
  }

  /** Sends a request as a task does, so that the same rules apply to its URL. */
  private Command send(String id, String event, int attempt) throws InterruptedException {
    Duration timeout = config.timeout();
    // The random ids and the empty values matter only for tasks of workflows.
    Assignment request =
        new Assignment(
            0,
            UUID.randomUUID(),
            UUID.randomUUID(),
            webhook.id(),
            "http.post",
            attempt,
            "",
            "",
            clock.millis() + timeout.toMillis(),
            id,
            input(id, event),
            false,
            false,
            null,
            TaskReferences.NONE,
            null,
            false);
    Future<Command> report = requests.threads.submit(() -> requests.tasks.deliver(request));
    try {
      return report.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      String reason = webhook.shownUrl() + " did not answer within " + Times.spell(timeout);
      return new Command.FailTask(request.task(), attempt, TaskError.TIMEOUT.code(), reason, true);
    } catch (ExecutionException e) {
      throw new IllegalStateException("internal error: a request of a webhook failed", e);
    } finally {
      report.cancel(true);
    }
  }

  private byte[] input(String id, String event) {
    long seconds = TimeUnit.MILLISECONDS.toSeconds(clock.millis());
    JsonText out = new JsonText(event.length() + 512).object().name("url").text(webhook.url());
    out.name("headers").object();
    out.name("Content-Type").text("application/cloudevents+json");
    out.name("webhook-id").text(id);
    out.name("webhook-timestamp").text(Long.toString(seconds));
    out.name("webhook-signature").text(webhook.secret().sign(id, seconds, event));
    return out.endObject().name("body").text(event).endObject().toBytes();
  }
}
