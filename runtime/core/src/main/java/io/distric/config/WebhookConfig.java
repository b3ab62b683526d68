package io.distric.config;

import java.time.Duration;

/**
 * Webhooks, which send events to URLs. Section {@code webhook}.
 *
 * @param countMax maximum number of webhooks in the cluster; 0: this node sends no events to
 *     webhooks
 * @param timeout time limit of a request
 * @param retryDelayMax maximum time before a failed request is repeated. The first repetition comes
 *     after a second, and the time doubles with each one
 * @param refusedMax how long to repeat an event that the receiver refuses with a status from 400 to
 *     499, except 408, 425 and 429; then it is skipped, and the receiver gets a {@code stream.gap}.
 *     0s: until an operator skips it
 */
public record WebhookConfig(
    @Default("100") int countMax,
    @Default("15s") Duration timeout,
    @Default("10m") Duration retryDelayMax,
    @Default("0s") Duration refusedMax) {

  public WebhookConfig {
    new Constraints()
        .notNegative("countMax", countMax)
        .positive("timeout", timeout)
        .positive("retryDelayMax", retryDelayMax)
        .notNegative("refusedMax", refusedMax.toMillis())
        .verify();
  }
}
