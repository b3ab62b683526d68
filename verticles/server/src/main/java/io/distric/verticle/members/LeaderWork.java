package io.distric.verticle.members;

import io.distric.telemetry.LogNamespace;
import io.distric.webhook.Webhooks;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the events of the cluster, and sends webhooks. Each coordinator has this thread, but
 * only the one that leads the first partition publishes and sends.
 */
public final class LeaderWork {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderWork.class);
  private static final long CHECK_MILLIS = 500;

  private static final int CLOSE_SECONDS = 2;

  private final ClusterNews news;
  private final Webhooks webhooks;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          LogNamespace.inheriting(Thread.ofPlatform().name("leader-work").daemon().factory()));

  /** Starts the thread. */
  public LeaderWork(ClusterNews news, Webhooks webhooks) {
    this.news = news;
    this.webhooks = webhooks;
    var _ =
        thread.scheduleWithFixedDelay(
            this::check, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void check() {
    try {
      news.check();
      webhooks.check();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error bug) {
      LOG.error(
          "Events of the cluster were not published or sent because of a bug; the node tries again",
          bug);
    }
  }

  /** Ends the work, and stores the progress of the webhooks. */
  public void close() throws InterruptedException {
    thread.shutdownNow();
    if (thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
      webhooks.close();
    }
  }
}
