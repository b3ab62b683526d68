package io.distric.verticle.launch;

import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.protocol.WorkerHello;
import io.distric.task.TaskRegistry;
import io.distric.tracing.Tracing;
import io.distric.verticle.execute.ExecuteVerticle;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.process.EventLoops;
import io.distric.verticle.process.OpenResources;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** A worker in this JVM that has no coordinator. */
final class LocalWorker implements AutoCloseable {

  private final OpenResources resources = new OpenResources();

  private AutoCloseable link = () -> {};

  private LocalWorker() {}

  /** Starts a worker in this JVM. {@code more} has pairs of settings and values. */
  static LocalWorker start(String id, String coordinators, String... more)
      throws IOException, InterruptedException {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("cluster.coordinators", coordinators);
    settings.put("http.drainTimeout", "2s");
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    NodeConfig config = ConfigLoader.with(settings);
    LocalWorker worker = new LocalWorker();
    EventLoops loops = EventLoops.start(1);
    worker.resources.add("event loops", loops::close);
    String session = WorkerHello.session(id, UUID.randomUUID().toString());
    InstantSource clock = InstantSource.system();
    LinkVerticle link =
        new LinkVerticle(
            config.cluster(),
            0,
            config.coordinate().leaseDuration(),
            id,
            session,
            config.http().key(),
            null,
            clock,
            null);
    worker.link = loops.deploy(link);
    worker.resources.add("link", worker::disconnect);
    TaskRegistry tasks = TaskRegistry.load(config);
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    Tracing tracing = Tracing.open(config.tracing(), id, "test", registry);
    worker.resources.add("trace collector", tracing);
    ExecuteVerticle execute =
        new ExecuteVerticle(config, id, session, tasks, registry, clock, tracing);
    worker.resources.add("execute", loops.deploy(execute));
    return worker;
  }

  /**
   * Breaks the connections to all coordinators, as if the process were killed, and interrupts the
   * tasks.
   */
  void kill() throws Exception {
    disconnect();
    close();
  }

  private void disconnect() throws Exception {
    AutoCloseable open = link;
    link = () -> {};
    open.close();
  }

  @Override
  public void close() {
    resources.close();
  }
}
