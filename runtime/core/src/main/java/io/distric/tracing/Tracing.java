package io.distric.tracing;

import io.distric.command.TraceContext;
import io.distric.command.TraceParent;
import io.distric.config.NodeConfig;
import io.distric.config.TracingConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the spans of a node, and sends them to an OpenTelemetry collector. Messages that are not
 * traced have an invalid span, which has no effect. Thread-safe.
 *
 * <p>References to spans have the form of the HTTP header {@code traceparent}. A parent can also be
 * a whole {@link TraceContext}, whose state the span inherits.
 */
public final class Tracing implements AutoCloseable {

  /** Name of the header that refers to the span of a caller. */
  public static final String HEADER = "traceparent";

  /** Name of the header with data of tracing systems, which belongs to {@link #HEADER}. */
  public static final String STATE_HEADER = "tracestate";

  /** Creates no spans. Passes on references to the spans of other nodes. */
  public static final Tracing OFF = new Tracing(null, 0, new SpanIds());

  private static final Logger LOG = LoggerFactory.getLogger(Tracing.class);

  private static final int TEXT_LENGTH_MAX = 1000;

  private static final TextMapGetter<String> REFERENCE =
      (reference, name) ->
          name.equals(HEADER) ? TraceContext.parent(reference) : TraceContext.state(reference);

  private final @Nullable SdkTracerProvider provider;
  private final Tracer tracer;
  private final double ratio;
  private final SpanIds ids;

  private Tracing(@Nullable SdkTracerProvider provider, double ratio, SpanIds ids) {
    this.provider = provider;
    this.tracer = (provider == null ? TracerProvider.noop() : provider).get("distric");
    this.ratio = ratio;
    this.ids = ids;
  }

  /**
   * Starts to send spans, if the configuration names a collector.
   *
   * @param node name of this node
   * @param registry counts the spans that are dropped
   */
  public static Tracing open(
      NodeConfig settings, String node, String version, MeterRegistry registry) {
    TracingConfig config = settings.tracing();
    List<String> ignored = config.ignoredVariables();
    if (!ignored.isEmpty()) {
      LOG.warn(
          "DistriC ignores the variables {}, and sends {}. To change this, use the settings in the"
              + " section 'tracing'",
          String.join(", ", ignored),
          config.enabled() ? "traces to tracing.endpoint" : "no traces");
    }
    if (!config.enabled()) {
      return OFF;
    }
    Attributes process =
        Attributes.builder()
            .put("service.name", config.service().isEmpty() ? "distric" : config.service())
            .put("service.instance.id", node)
            .put("service.version", version)
            .build();
    SpanIds ids = new SpanIds();
    SdkTracerProvider provider =
        SdkTracerProvider.builder()
            .setResource(Resource.getDefault().merge(Resource.create(process)))
            .setIdGenerator(ids)
            .setSpanLimits(SpanLimits.builder().setMaxAttributeValueLength(TEXT_LENGTH_MAX).build())
            .addSpanProcessor(SpanQueue.open(config, settings.proxy(), registry))
            .build();
    return new Tracing(provider, config.ratio(), ids);
  }

  /** Whether this node sends spans. */
  public boolean enabled() {
    return provider != null;
  }

  /**
   * Starts the span of a received message. It is invalid if the message is not traced.
   *
   * @param client reference to the span of the client, who also decides whether the message is
   *     traced; null or invalid: the configuration decides
   */
  public Span receive(@Nullable String client) {
    if (provider == null) {
      return Span.getInvalid();
    }
    Context parent = client == null ? Context.root() : context(client);
    SpanContext caller = Span.fromContext(parent).getSpanContext();
    boolean traced =
        caller.isValid() ? caller.isSampled() : ThreadLocalRandom.current().nextDouble() < ratio;
    return traced
        ? tracer
            .spanBuilder("receive message")
            .setSpanKind(SpanKind.SERVER)
            .setParent(parent)
            .startSpan()
        : Span.getInvalid();
  }

  /**
   * Starts a span.
   *
   * @param parent reference to the parent; null: returns an invalid span
   */
  public Span start(String name, SpanKind kind, @Nullable String parent) {
    if (parent == null) {
      return Span.getInvalid();
    }
    Span outer = Span.fromContext(context(parent));
    // A trace that is not recorded passes on its reference unchanged.
    return outer.getSpanContext().isSampled()
        ? span(name, parent).setSpanKind(kind).startSpan()
        : outer;
  }

  /**
   * Returns what tasks must know of a client's context, apart from the span of its message.
   *
   * @param client see {@link TraceContext}
   * @param message the span that {@link #receive} has returned
   * @return null if the context is missing or invalid, or the span has all of it
   */
  public static @Nullable String passedOn(@Nullable String client, Span message) {
    String state = TraceContext.state(client);
    if (client == null || (message.isRecording() && state.isEmpty())) {
      return null;
    }
    return TraceContext.of(reference(Span.fromContext(context(client))), state);
  }

  public SpanBuilder span(String name, String parent) {
    return tracer.spanBuilder(name).setParent(context(parent));
  }

  /**
   * Returns the span of a workflow instance, to which its tasks already refer.
   *
   * @param builder has the parent of the span
   * @param message reference to the span of the message that started the instance
   */
  public Span ofInstance(SpanBuilder builder, String message, UUID instance) {
    return ids.start(builder, TraceParent.span(TraceParent.ofInstance(message, instance)));
  }

  /** Returns a reference to a span, or null if the span is invalid. */
  public static @Nullable String reference(Span span) {
    SpanContext context = span.getSpanContext();
    return context.isValid()
        ? String.join(
            "-", "00", context.getTraceId(), context.getSpanId(), context.getTraceFlags().asHex())
        : null;
  }

  /** Sends the last spans, for at most two seconds. */
  @Override
  public void close() {
    if (provider != null) {
      provider.shutdown();
    }
  }

  private static Context context(String reference) {
    return W3CTraceContextPropagator.getInstance().extract(Context.root(), reference, REFERENCE);
  }
}
