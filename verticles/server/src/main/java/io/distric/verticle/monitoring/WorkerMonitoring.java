package io.distric.verticle.monitoring;

import io.distric.config.HostPort;
import io.distric.config.NodeConfig;
import io.distric.job.Jobs;
import io.distric.job.RunsOn;
import io.distric.security.NodeTls;
import io.distric.telemetry.Health;
import io.distric.verticle.process.JvmMeters;
import io.distric.verticle.process.OpenResources;
import io.distric.verticle.vertx.EventLoops;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the health checks and metrics of a worker.
 *
 * @param tls certificates of the worker; null: it has none
 */
public record WorkerMonitoring(
    NodeConfig config, @Nullable NodeTls tls, Health health, PrometheusMeterRegistry registry) {

  private static final Logger LOG = LoggerFactory.getLogger(WorkerMonitoring.class);

  /**
   * Opens the port. If this fails, for example because another worker on the machine uses the port,
   * the worker runs without it.
   *
   * @param resources gets everything that has to be closed
   * @return {@code host:port}, or an empty text without a port
   */
  public String open(EventLoops loops, OpenResources resources) throws InterruptedException {
    resources.add("meters", JvmMeters.bind(registry));
    if (tls != null) {
      tls.register(registry, InstantSource.system());
    }
    new Jobs(resources::add)
        .every(
            "worker-watch", RunsOn.OWN_THREAD, Duration.ofSeconds(1), loops.watch()::stalledChecks);
    health.registerVital("event-loops", loops.watch()::health);
    MonitoringVerticle server = new MonitoringVerticle(config, tls, health, registry);
    try {
      resources.add("port for metrics", loops.deployAlone(server));
    } catch (IOException e) {
      LOG.warn(
          "This worker has no health checks and metrics, because it cannot open http.port = {} of"
              + " {}: {}. Change http.port or http.host",
          config.http().port(),
          config.http().host(),
          e.getMessage());
      return "";
    }
    String address = HostPort.join(config.http().host(), server.actualPort());
    LOG.info("Health checks and metrics are on {}", address);
    return address;
  }
}
