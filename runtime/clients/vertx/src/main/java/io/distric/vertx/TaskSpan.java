package io.distric.vertx;

import io.distric.worker.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Reports an attempt to the tracer of Vert.x, as a server reports a request. */
final class TaskSpan implements TagExtractor<Context> {

  private static final List<String> TAGS =
      List.of(
          "distric.instance.id", "distric.task.id", "distric.task.step", "distric.task.attempt");

  private TaskSpan() {}

  /** Runs code in the trace of a task. Call it on the context of the attempt. */
  static Future<?> around(String type, Context task, Supplier<Future<?>> code) {
    ContextInternal context = (ContextInternal) Objects.requireNonNull(Vertx.currentContext());
    VertxTracer<?, ?> tracer = context.tracer();
    return tracer == null ? code.get() : traced(tracer, context, type, task, code);
  }

  private static <S> Future<?> traced(
      VertxTracer<S, ?> tracer,
      ContextInternal context,
      String type,
      Context task,
      Supplier<Future<?>> code) {
    Map<String, String> headers = new HashMap<>();
    task.traceparent().ifPresent(value -> headers.put("traceparent", value));
    task.tracestate().ifPresent(value -> headers.put("tracestate", value));
    S span =
        tracer.receiveRequest(
            context,
            SpanKind.MESSAGING,
            TracingPolicy.PROPAGATE,
            task,
            type,
            headers.entrySet(),
            new TaskSpan());
    return code.get()
        .andThen(
            outcome -> {
              // The message of a failure can contain a secret.
              Throwable failure =
                  outcome.failed()
                      ? new VertxException(outcome.cause().getClass().getName(), true)
                      : null;
              tracer.sendResponse(context, null, span, failure, TagExtractor.empty());
            });
  }

  @Override
  public int len(Context task) {
    return TAGS.size();
  }

  @Override
  public String name(Context task, int index) {
    return TAGS.get(index);
  }

  @Override
  public String value(Context task, int index) {
    return List.of(task.instanceId(), task.taskId(), task.step(), Integer.toString(task.attempt()))
        .get(index);
  }
}
