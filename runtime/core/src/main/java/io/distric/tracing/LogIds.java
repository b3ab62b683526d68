package io.distric.tracing;

import io.distric.command.TraceParent;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Adds {@code trace_id} and {@code span_id} to all log lines that this thread writes, and to the
 * exemplars of metrics that it records, until this object is closed.
 */
public final class LogIds implements AutoCloseable {

  private static final String TRACE = "trace_id";
  private static final String SPAN = "span_id";

  private LogIds() {}

  /**
   * Adds the ids of a span.
   *
   * @param span refers to the span, see {@link TraceParent}; null: adds nothing and returns null
   */
  public static @Nullable LogIds of(@Nullable String span) {
    if (span == null) {
      return null;
    }
    MDC.put(TRACE, TraceParent.trace(span));
    MDC.put(SPAN, TraceParent.span(span));
    return new LogIds();
  }

  /** Returns the id of the trace that this thread adds, or null. */
  public static @Nullable String trace() {
    return MDC.get(TRACE);
  }

  /** Returns the id of the span that this thread adds, or null. */
  public static @Nullable String span() {
    return MDC.get(SPAN);
  }

  @Override
  public void close() {
    MDC.remove(TRACE);
    MDC.remove(SPAN);
  }
}
