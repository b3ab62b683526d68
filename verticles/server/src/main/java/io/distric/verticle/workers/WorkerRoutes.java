package io.distric.verticle.workers;

import io.distric.access.WorkerCertificate;
import io.distric.api.ProblemCode;
import io.distric.codec.JsonText;
import io.distric.config.ExecuteConfig;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.node.ProductVersion;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Routes that list the connected workers, and change how many tasks they run at once: a worker
 * multiplies its configured task slots by its number of {@code instances}.
 */
record WorkerRoutes(ConnectedWorkers workers) implements Routes {

  private static final long CHECK_MILLIS = 20;
  private static final long CONFIRM_NANOS = TimeUnit.SECONDS.toNanos(5);

  @Override
  public void bind(Handlers handlers) {
    EventBus bus = handlers.vertx().eventBus();
    bus.<WorkerHello>localConsumer(
        Addresses.WORKERS, hello -> workers.hello(hello.body(), System.nanoTime()));
    bus.<SilentWorkers>localConsumer(
        Addresses.SILENT_WORKERS, silent -> workers.setSilent(silent.body()));
    bus.<String>localConsumer(Addresses.LOST_WORKERS, lost -> workers.disconnected(lost.body()));
    handlers.on("listWorkers", this::list);
    handlers.on("scaleWorker", this::scale);
  }

  private void list(Call call) {
    JsonText out = new JsonText(1024);
    out.object().name("workers").list();
    workers.all(System.nanoTime()).forEach(worker -> write(out, worker));
    out.endList().endObject();
    HttpResponses.json(call.request(), 200, out);
  }

  private void scale(Call call) {
    String name = call.pathParam("id");
    int instances = instances(call.request().getParam("instances"));
    WorkerHello worker = workers.find(name, System.nanoTime()).orElseThrow(() -> unknown(name));
    if (worker.instances() == null) {
      throw new RefusedException(
          ProblemCode.WORKER_NOT_SCALABLE.problem(
              "worker '%s' cannot change its slots while it runs; change them in its configuration, and restart it"
                  .formatted(name)));
    }
    Vertx vertx = call.vertx();
    vertx.eventBus().send(Addresses.scale(worker.address()), instances, Delivery.LOCAL);
    long deadline = System.nanoTime() + CONFIRM_NANOS;
    vertx.setPeriodic(
        CHECK_MILLIS,
        timer -> {
          Optional<WorkerHello> confirmed =
              workers
                  .find(name, System.nanoTime())
                  .filter(last -> Objects.equals(last.instances(), instances));
          if (confirmed.isPresent()) {
            vertx.cancelTimer(timer);
            JsonText out = new JsonText(256);
            write(out, confirmed.get());
            HttpResponses.json(call.request(), 200, out);
          } else if (System.nanoTime() - deadline > 0) {
            vertx.cancelTimer(timer);
            call.fail(
                new RefusedException(
                    ProblemCode.NOT_READY.retry(
                        "worker '%s' has not confirmed the change yet; read the list of workers again"
                            .formatted(name),
                        1)));
          }
        });
  }

  private static int instances(@Nullable String text) {
    if (text != null && text.matches("\\d{1,4}")) {
      int instances = Integer.parseInt(text);
      if (instances <= ExecuteConfig.INSTANCES_MAX) {
        return instances;
      }
    }
    throw new RefusedException(
        ProblemCode.BAD_PARAMETER.problem(
            "the parameter instances must be a number from 0 to %d, %s"
                .formatted(
                    ExecuteConfig.INSTANCES_MAX,
                    text == null ? "but is missing" : "not '" + text + "'")));
  }

  private RefusedException unknown(String name) {
    List<String> names = workers.all(System.nanoTime()).stream().map(WorkerHello::worker).toList();
    return new RefusedException(
        ProblemCode.WORKER_NOT_FOUND.problem(
            "worker '%s' is not connected; %s"
                .formatted(
                    name,
                    names.isEmpty()
                        ? "start it first"
                        : "connected are " + String.join(", ", names))));
  }

  private void write(JsonText out, WorkerHello worker) {
    out.object();
    out.name("worker").text(worker.worker());
    out.name("host_name").text(worker.hostName());
    boolean inThisProcess = worker.origin().equals(WorkerHello.Origin.UNKNOWN);
    out.name("version")
        .text(inThisProcess ? ProductVersion.withCommit() : worker.origin().version());
    WorkerCertificate certificate = worker.origin().certificate();
    if (!certificate.name().isEmpty()) {
      out.name("certificate").text(certificate.name()).name("agent").bool(certificate.isAgent());
    }
    out.name("instances");
    if (worker.instances() == null) {
      out.nothing();
    } else {
      out.number(worker.instances());
    }
    out.name("slots").number(worker.capacity());
    out.name("running").number(worker.running());
    out.name("silent").bool(workers.isSilent(worker.worker()));
    if (worker.stuck() > 0) {
      out.name("stuck").number(worker.stuck());
    }
    out.name("labels").object();
    new TreeMap<>(worker.labels()).forEach((name, value) -> out.name(name).text(value));
    out.endObject();
    out.name("task_types").list();
    worker.types().forEach(out::text);
    out.endList().endObject();
  }
}
