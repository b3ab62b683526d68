package io.distric.client;

import io.distric.client.model.Receipt;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Options for the start of a workflow. Immutable: each option returns a copy. */
public final class RunOptions {

  /** No options. */
  public static final RunOptions NONE = new RunOptions(null, Parameters.NONE, null, null);

  private final @Nullable String id;
  private final Parameters headers;
  private final @Nullable String businessKey;
  private final Request.@Nullable ResultWait wait;

  private RunOptions(
      @Nullable String id,
      Parameters headers,
      @Nullable String businessKey,
      Request.@Nullable ResultWait wait) {
    this.id = id;
    this.headers = headers;
    this.businessKey = businessKey;
    this.wait = wait;
  }

  /**
   * Sets the idempotency key: a repeated start with it starts nothing, and gets the first instance.
   * Default: a new key for each call.
   */
  public RunOptions id(@Nullable String id) {
    return new RunOptions(id, headers, businessKey, wait);
  }

  /**
   * Sets the partition key, as {@link Message#key} does. The signals of rules reach the instance if
   * their messages have the same one.
   */
  public RunOptions key(@Nullable String key) {
    String valid = key == null ? null : Parameters.printable("the partition key", key);
    return withHeader("Message-Key", valid);
  }

  /** Continues a trace, as {@link Message#traceParent} does. */
  public RunOptions traceParent(String value) {
    return withHeader("traceparent", Parameters.printable("the trace parent", value));
  }

  /** Sets the header {@code tracestate}, which belongs to {@link #traceParent}. */
  public RunOptions traceState(String value) {
    return withHeader("tracestate", Parameters.printable("the trace state", value));
  }

  private RunOptions withHeader(String name, @Nullable String value) {
    return new RunOptions(id, headers.with(name, value), businessKey, wait);
  }

  /** Sets the business key, by which lists and signals can find the instance. */
  public RunOptions businessKey(@Nullable String businessKey) {
    return new RunOptions(id, headers, businessKey, wait);
  }

  /** Waits up to 30 s for the {@linkplain Receipt#results result}. */
  public RunOptions awaitingResult() {
    return new RunOptions(id, headers, businessKey, new Request.ResultWait(null));
  }

  /**
   * Waits for the {@linkplain Receipt#results result}.
   *
   * @param timeout at most 5 minutes
   */
  public RunOptions awaitingResult(Duration timeout) {
    return new RunOptions(id, headers, businessKey, new Request.ResultWait(timeout));
  }

  boolean awaitsResult() {
    return wait != null;
  }

  Request addTo(Request request, Transport transport) {
    request.headers(headers);
    return request.awaiting(wait).query("business_key", businessKey).id(transport.idOrNew(id));
  }
}
