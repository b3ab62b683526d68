package io.distric.verticle.members;

import io.distric.job.Jobs;
import io.distric.webhook.Webhooks;
import java.time.Duration;

/**
 * Publishes the events of the cluster, and sends webhooks. Each coordinator has this job, but only
 * the one that leads the first partition publishes and sends.
 */
public final class LeaderWork {

  private static final Duration PAUSE = Duration.ofMillis(500);

  private LeaderWork() {}

  /** Starts the job. The progress of the webhooks is stored when it closes. */
  public static void start(ClusterNews news, Webhooks webhooks, Jobs jobs) {
    jobs.onClose("webhooks", webhooks::close);
    jobs.every(
        "leader-work",
        PAUSE,
        () -> {
          news.check();
          webhooks.check();
        });
  }
}
