package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Event;
import io.distric.client.model.Gap;
import io.distric.client.model.Problem;
import io.distric.client.model.StreamItem;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The events of a {@link Subscription}, in the order of the cluster. One thread reads the stream,
 * and any thread can close it.
 *
 * <p>After a lost connection, the stream continues after its {@link #cursor()}, also at another
 * coordinator. No stored event is lost or repeated. If the node does not have some events, the
 * reader gets a {@link Gap} in their place. If no coordinator answers in the {@linkplain
 * ClientBuilder#retryFor(Duration) time for retries}, the reader gets an exception, and the stream
 * is closed.
 */
public final class EventStream implements Iterable<StreamItem>, AutoCloseable {

  private final Transport transport;
  private final Subscription subscription;
  private final StreamConnection.Pings pings;
  private volatile StreamConnection connection;
  private volatile boolean closed;
  private volatile String cursor;
  private volatile URI node;
  private final Attempts attempts;
  private boolean answered;

  /** An item that has arrived, and that the reader has not got yet. */
  private @Nullable StreamItem pending;

  private EventStream(
      Transport transport, Subscription subscription, StreamConnection.Pings pings) {
    this.transport = transport;
    this.subscription = subscription;
    this.pings = pings;
    cursor = subscription.start();
    attempts = transport.attempts();
    node = attempts.url();
    connection = new StreamConnection(node, pings);
  }

  static EventStream open(
      Transport transport, Subscription subscription, StreamConnection.Pings pings) {
    EventStream stream = new EventStream(transport, subscription, pings);
    try {
      stream.subscribe();
    } catch (DistricException failure) {
      stream.resume(failure);
    }
    return stream;
  }

  /**
   * Returns the position after the last item that the reader has got. An application that stores it
   * can continue there after a restart, with {@link Subscription#from(String)}.
   */
  public String cursor() {
    return cursor;
  }

  /** Returns the URL of the coordinator that sends the events. */
  public URI node() {
    return node;
  }

  /**
   * Returns the next item; empty if none has arrived in this time, or if the stream is closed. The
   * call takes longer while it replaces a lost connection.
   */
  public Optional<StreamItem> poll(Duration timeout) {
    return await(TimeUnit.NANOSECONDS.convert(timeout)) ? Optional.of(deliver()) : Optional.empty();
  }

  /** Returns an iterator that waits for each item, and ends when the stream is closed. */
  @Override
  public Iterator<StreamItem> iterator() {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return await(Long.MAX_VALUE);
      }

      @Override
      public StreamItem next() {
        if (pending == null && !hasNext()) {
          throw new NoSuchElementException("the event stream is closed");
        }
        return deliver();
      }
    };
  }

  @Override
  public void close() {
    closed = true;
    connection.close();
  }

  private boolean await(long nanos) {
    long began = System.nanoTime();
    while (pending == null && !closed) {
      try {
        if (!receive(nanos - (System.nanoTime() - began))) {
          return false;
        }
      } catch (DistricException failure) {
        resume(failure);
      }
    }
    return !closed;
  }

  private StreamItem deliver() {
    StreamItem item = Objects.requireNonNull(pending);
    pending = null;
    cursor = item instanceof Gap gap ? gap.to() : ((Event) item).cursor().orElse(cursor);
    return item;
  }

  /** Handles one frame. Returns false if none has arrived in this time. */
  private boolean receive(long nanos) {
    String text = connection.take(nanos);
    if (text == null) {
      return false;
    }
    try {
      JsonMap frame = Json.parseObject(text);
      switch (frame.text("op")) {
        case "event" -> pending = new Event(frame);
        case "gap" -> pending = new Gap(frame);
        case "subscribed" -> cursor = frame.text("cursor");
        case "error" -> {
          Problem problem = new Problem(frame.object("error"));
          throw new ProblemException(connection.url(), problem.status(), problem, null);
        }
        default -> {
          // Newer nodes may send other frames.
        }
      }
    } catch (IllegalArgumentException notFromNode) {
      throw UnreachableException.notANode(connection.url(), 101);
    }
    answered = true;
    return true;
  }

  private void subscribe() {
    answered = false;
    connection.open(transport, subscription.frame(cursor));
    if (!receive(TimeUnit.NANOSECONDS.convert(transport.timeout()))) {
      throw UnreachableException.streamLost(
          connection.url(), "the node does not answer the subscription; check that it runs");
    }
  }

  /** Replaces the connection, or closes the stream and throws the last failure. */
  private void resume(DistricException first) {
    DistricException failure = first;
    try {
      while (!closed) {
        connection.close();
        prepareAttempt(failure);
        node = attempts.url();
        connection = new StreamConnection(node, pings);
        try {
          if (!closed) {
            subscribe();
          }
          return;
        } catch (DistricException next) {
          failure = next;
        }
      }
    } catch (RuntimeException last) {
      close();
      throw last;
    }
  }

  private void prepareAttempt(DistricException failure) {
    if (!Attempts.isTemporary(failure)) {
      throw failure;
    }
    if (answered) {
      attempts.restart();
    }
    int status = failure instanceof ProblemException refused ? refused.status() : 0;
    Duration retryAfter =
        failure instanceof ProblemException refused
            ? refused.problem().retryAfter().orElse(Duration.ZERO)
            : Duration.ZERO;
    if (!attempts.next(status, retryAfter)) {
      throw failure;
    }
    subscription.retrying(failure);
  }
}
