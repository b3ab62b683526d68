package io.distric.task.http;

import io.distric.task.DeliveringAttempt;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;

/**
 * The part of an attempt's context that only the built-in HTTP tasks use. The runner of tasks
 * implements it, so that the HTTP client does not depend on the runner.
 */
public interface HttpAttempt extends DeliveringAttempt {

  /** Returns the effects of secrets and of a connection on requests. */
  HttpAccess access();

  /** Starts the span of a request to another system. */
  Span startCall(String name);

  /** Sets the minimum delay before the next attempt if this one fails. */
  void retryAfter(Duration wait);

  /** Sets more fields of the error if the attempt fails, as a JSON object. */
  void details(String json);

  /** Whether the attempt sends an event to a webhook. */
  boolean deliversEvent();

  /** Records that the attempt may have had its effect, whatever error it reports. */
  void effectPossible();
}
