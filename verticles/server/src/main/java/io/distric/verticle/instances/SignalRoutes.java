package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.InstanceRecord;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.http.RateLimits;
import io.distric.verticle.instances.Signals.Signal;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.Routes;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Routes that send a signal to a workflow instance. Thread-safe.
 *
 * @param answers writes instances as JSON
 * @param signalNames returns the names of the signals for which a workflow waits
 * @param rates counts signals for the rates of keys
 */
record SignalRoutes(
    Signals signals,
    InstanceRoutes answers,
    Function<String, Set<String>> signalNames,
    RateLimits rates,
    BlockingReads threads)
    implements Routes {

  private static final int BYTES_MAX = 1 << 20;

  /** Sends a signal to the instance that a request names. */
  @FunctionalInterface
  private interface Receiver {
    Changed<InstanceRecord> send(Signal signal) throws IOException;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("sendSignal", this::toInstance);
    handlers.on("sendSignalByKey", this::toBusinessKey);
  }

  private void toInstance(Call call) {
    UUID id = PathIds.parse(call.pathParam("id"));
    handle(call, signal -> signals.toInstance(call.workflows(), id, signal));
  }

  private void toBusinessKey(Call call) {
    String workflow = call.pathParam("id");
    String businessKey = call.request().getParam("business_key");
    if (businessKey == null) {
      throw RefusedException.badParameter(
          "add the parameter business_key, which selects an instance", "business_key");
    }
    handle(call, signal -> signals.toBusinessKey(workflow, businessKey, signal));
  }

  private void handle(Call call, Receiver receiver) {
    Client sender = call.client();
    RefusedException.ifPresent(rates.refusalOfKey(sender, 1));
    String key = Parameters.idempotencyKey(call.request());
    JsonBody.read(
        call,
        BYTES_MAX,
        Set.of("name", "payload"),
        threads,
        body -> {
          Signal signal =
              new Signal(
                  body.text("name"), body.json("payload"), sender.name(), sender.roleWords(), key);
          Changed<InstanceRecord> changed = receiver.send(signal);
          InstanceRecord instance = changed.value();
          boolean mayRead = sender.refusal(Role.READERS) == null;
          Signals.warnIfUnknown(
              call.warnings(),
              signalNames.apply(instance.workflow()),
              instance.workflow(),
              signal.name(),
              mayRead);
          return mayRead
              ? answers.json(call, changed)
              : answers.plainJson(new Changed<>(withoutData(instance), changed.position()));
        });
  }

  /** Returns an instance without its input, results and tasks. */
  private static InstanceRecord withoutData(InstanceRecord instance) {
    return new InstanceRecord(
        instance.id(),
        instance.workflow(),
        instance.version(),
        instance.status(),
        instance.messageId(),
        instance.ruleId(),
        Json.write(Value.Null.NULL),
        null,
        null,
        instance.createdAt(),
        instance.completedAt(),
        List.of(),
        TaggedFields.NONE);
  }
}
