package io.distric.client.internal;

import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of a response as UTF-8, until a deadline. The time-out of the HTTP client ends
 * with the headers, so that a node that stops after them would block the call for ever.
 */
public final class TimedText implements HttpResponse.BodySubscriber<String> {

  private final HttpResponse.BodySubscriber<String> text =
      HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8);
  private final CompletableFuture<String> body = new CompletableFuture<>();
  private final long nanos;

  /** Creates a reader that fails after these nanoseconds. */
  public TimedText(long nanos) {
    this.nanos = nanos;
  }

  @Override
  public CompletionStage<String> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    var unused =
        text.getBody()
            .toCompletableFuture()
            .orTimeout(nanos, TimeUnit.NANOSECONDS)
            .whenComplete((read, failure) -> end(subscription, read, failure));
    text.onSubscribe(subscription);
  }

  private void end(Flow.Subscription subscription, String read, @Nullable Throwable failure) {
    if (failure == null) {
      body.complete(read);
    } else if (failure instanceof TimeoutException) {
      body.completeExceptionally(new HttpTimeoutException("request timed out"));
      subscription.cancel();
    } else {
      body.completeExceptionally(failure);
    }
  }

  @Override
  public void onNext(List<ByteBuffer> bytes) {
    text.onNext(bytes);
  }

  @Override
  public void onError(Throwable failure) {
    text.onError(failure);
  }

  @Override
  public void onComplete() {
    text.onComplete();
  }
}
