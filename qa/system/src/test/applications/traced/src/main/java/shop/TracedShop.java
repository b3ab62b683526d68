package shop;

import io.distric.WorkerVerticle;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** An application that uses the SDK of OpenTelemetry itself, and embeds a worker. */
public final class TracedShop extends VerticleBase {

  private record Greet(String name, Tracer tracer) implements TaskPlugin {
    @Override
    public TaskOutcome execute(TaskContext task) {
      tracer.spanBuilder("greet").startSpan().end();
      return TaskOutcome.completed(Map.of("text", "Hello " + task.input().get("name")));
    }
  }

  @Override
  public Future<?> start() {
    Tracer tracer = OpenTelemetrySdk.builder().build().getTracer("shop");
    return vertx
        .deployVerticle(new WorkerVerticle(List.of(new Greet("shop.greet", tracer))))
        .onSuccess(_ -> LoggerFactory.getLogger(TracedShop.class).info("The shop is open"));
  }
}
