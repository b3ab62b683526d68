package io.distric.webhook;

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
import io.distric.task.run.TaskRunner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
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
 * Sends the events of a webhook one after the other, and repeats failed requests. Confined to its
 * job; the status is for all threads.
 */
final class WebhookDelivery implements Jobs.Round, WebhookEvents.Receiver {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookDelivery.class);

  private static final NextRound IDLE = NextRound.onChange(Duration.ofMillis(100));
  private static final long FIRST_DELAY_MILLIS = 1000;
  private static final int DOUBLINGS_MAX = 20;
  private static final String GONE = "http_410";

  private final Webhook webhook;
  private final WebhookConfig config;
  private final Function<Cursor, WebhookEvents> open;

  /** Null after an error, which can leave its position after an event that was not delivered. */
  private @Nullable WebhookEvents events;

  private final Requests requests;
  private final InstantSource clock;
  private volatile WebhookStatus status;

  /**
   * How requests are sent.
   *
   * @param tasks runs the task {@code http.post}
   * @param threads threads for the requests
   * @param counter gets the result of each request: whether it has succeeded
   */
  record Requests(TaskRunner tasks, ExecutorService threads, Consumer<Boolean> counter) {}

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
  }

  WebhookStatus status() {
    return status;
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
    return more ? NextRound.AT_ONCE : IDLE;
  }

  private WebhookEvents reader() {
    return open.apply(Cursor.parse(status.cursor()).orElseThrow());
  }

  @Override
  public void skipped(String next) {
    status = status.withCursor(next);
  }

  @Override
  public boolean take(String id, String event, String next, BooleanSupplier exists)
      throws InterruptedException {
    long begin = clock.millis();
    for (int attempt = 1; ; attempt++) {
      Command report = send(id, event, attempt);
      long now = clock.millis();
      if (!(report instanceof Command.FailTask failure)) {
        requests.counter.accept(true);
        status = status.delivered(now, next);
        return true;
      }
      requests.counter.accept(false);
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
      status = status.failed(now, reason, gone);
      if (gone) {
        return false;
      }
      boolean refused = !failure.retryable() && failure.exactCode().startsWith("http_4");
      if (refused && now - begin >= config.refusedMax().toMillis()) {
        LOG.warn(
            "Webhook {} skips the event {}, which its receiver has refused for {}: {}",
            webhook.id(),
            id,
            Times.spell(config.refusedMax()),
            reason);
        status = status.withCursor(next);
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(delay(attempt, failure.retryAfterMillis()));
      if (!exists.getAsBoolean()) {
        return true;
      }
    }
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
