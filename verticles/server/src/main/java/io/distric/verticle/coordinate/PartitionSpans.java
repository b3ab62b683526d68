package io.distric.verticle.coordinate;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.command.TraceContext;
import io.distric.command.TraceParent;
import io.distric.tracing.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Creates the spans of log entries and workflow instances, when they have ended. Confined to the
 * partition's context.
 */
final class PartitionSpans {

  private final Tracing tracing;
  private final String group;

  /**
   * Creates the spans of a partition.
   *
   * @param group name of the replicated log
   */
  PartitionSpans(Tracing tracing, String group) {
    this.tracing = tracing;
    this.group = group;
  }

  /**
   * Creates a span for each traced message in an entry that was applied. The spans have links to
   * the first one, because their messages share the entry.
   *
   * @return a reference to the first span, or null if no message is traced
   */
  @Nullable String applied(ProposedEntry entry) {
    if (!tracing.enabled()) {
      return null;
    }
    Instant end = Instant.now();
    Instant start = end.minus(Duration.ofNanos(System.nanoTime() - entry.startNanos()));
    Span first = Span.getInvalid();
    for (CommandQueue.Slice slice : entry.slices()) {
      for (int i = slice.from(); i < slice.to(); i++) {
        String message = trace(slice.work().command(i));
        if (message != null) {
          // The builder ignores an invalid link.
          SpanBuilder builder =
              tracing.span("commit log entry", message).addLink(first.getSpanContext());
          Span span = builder.setStartTimestamp(start).startSpan();
          span.setAttribute("distric.log", group);
          span.setAttribute("distric.entry.commands", entry.commands());
          span.setAttribute("distric.entry.bytes", entry.bytes().length);
          span.end(end);
          first = first.getSpanContext().isValid() ? first : span;
        }
      }
    }
    return Tracing.reference(first);
  }

  private static @Nullable String trace(Command command) {
    if (!(command instanceof Command.AcceptMessage message)) {
      return null;
    }
    String span = message.fields().text(TaggedFields.Field.TRACE);
    return span == null ? null : TraceContext.withState(span, message.fields());
  }

  /**
   * Creates the span of an instance that has ended, if its message is traced.
   *
   * @param toWall converts engine time to wall-clock time
   */
  void ended(InstanceRecord instance, LongUnaryOperator toWall) {
    String message = tracing.enabled() ? instance.fields().text(TaggedFields.Field.TRACE) : null;
    if (message == null) {
      return;
    }
    InstanceRecord.Parent parent = instance.parent();
    boolean isLoopElement = parent != null && parent.part();
    String outer = parent == null ? message : TraceParent.ofInstance(message, parent.instance());
    SpanBuilder builder =
        tracing
            .span(
                isLoopElement ? "run loop" : "run workflow " + instance.workflow(),
                TraceContext.withState(outer, instance.fields()))
            .setStartTimestamp(toWall.applyAsLong(instance.createdAt()), TimeUnit.MILLISECONDS);
    Span span = tracing.ofInstance(builder, message, instance.id());
    span.setAttribute("distric.instance.id", instance.id().toString());
    span.setAttribute("distric.workflow.id", instance.workflow());
    span.setAttribute("distric.workflow.version", instance.version());
    span.setAttribute("distric.rule.id", instance.ruleId());
    span.setAttribute("distric.instance.status", instance.status().word());
    if (parent != null) {
      span.setAttribute("distric.task.step", parent.step());
    }
    Event.Failure error = instance.error();
    if (error != null) {
      span.setAttribute("error.type", error.code());
      span.setStatus(StatusCode.ERROR, error.message());
    }
    span.end(toWall.applyAsLong(instance.completedAt()), TimeUnit.MILLISECONDS);
  }
}
