package io.distric.verticle.monitoring;

import io.distric.codec.JsonText;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.telemetry.Metrics;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The route with the counts of all coordinators, from which clients compute rates. Thread-safe. */
final class ActivityRoute implements Routes {

  private final RunningNamespace namespace;

  private final InstantSource clock = InstantSource.system();
  private final long startedAt = clock.millis();

  ActivityRoute(RunningNamespace namespace) {
    this.namespace = namespace;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers
        .vertx()
        .eventBus()
        .localConsumer(Addresses.question(Question.ACTIVITY), it -> it.reply(own().toBytes()));
    handlers.on("getActivity", call -> namespace.reads.json(call, this::all));
  }

  private JsonText all() throws InterruptedException {
    Coordinators.Answers answers = namespace.coordinators().ask(new Question(Question.ACTIVITY));
    JsonText out = new JsonText(4096).object().name("coordinators").list();
    answers.byNode().values().forEach(out::raw);
    return out.endList().name("missing_coordinators").texts(answers.missing()).endObject();
  }

  private JsonText own() {
    JsonText out = new JsonText(4096).object().name("node_id").text(namespace.identity.nodeId());
    out.name("started_at").time(startedAt).name("time").time(clock.millis());
    countsByStatus(out.name("messages"), Metrics.MESSAGES_ANSWERED);
    countsByStatus(out.name("instances"), Metrics.INSTANCES_ENDED);
    Timer durations = namespace.registry.timer(Metrics.INSTANCE_DURATION);
    out.name("instance_millis").number((long) durations.totalTime(TimeUnit.MILLISECONDS));
    out.name("receipts").list();
    for (Timer receipts : namespace.registry.find(Metrics.RECEIPT_LATENCY).timers()) {
      for (CountAtBucket bucket : receipts.takeSnapshot().histogramCounts()) {
        out.object().name("within_micros").number((long) bucket.bucket(TimeUnit.MICROSECONDS));
        out.name("count").number((long) bucket.count()).endObject();
      }
    }
    return out.endList().endObject();
  }

  private void countsByStatus(JsonText out, String metric) {
    out.object();
    for (Counter counter : namespace.registry.find(metric).counters()) {
      out.name(Objects.requireNonNull(counter.getId().getTag(Metrics.STATUS)));
      out.number((long) counter.count());
    }
    out.endObject();
  }
}
