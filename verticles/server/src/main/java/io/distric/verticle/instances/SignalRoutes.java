package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.InstanceRecord;
import io.distric.codec.JsonText;
import io.distric.command.TaggedFields;
import io.distric.config.IngestConfig;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.RateLimits;
import io.distric.verticle.instances.Signals.Signal;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.PositionJson;
import io.distric.verticle.route.Routes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Routes that send a signal to a workflow instance, and read its state. Thread-safe.
 *
 * @param answers writes instances as JSON
 * @param signalNames returns the names of the signals for which a workflow waits
 * @param rates counts signals for the rates of keys
 */
record SignalRoutes(
    Signals signals,
    States states,
    InstanceRoutes answers,
    Function<String, Set<String>> signalNames,
    RateLimits rates,
    BlockingReads threads,
    IngestConfig config)
    implements Routes {

  private static final int BYTES_MAX = 1 << 20;
  private static final Set<String> KEYS = Set.of("name", "payload", "step", "drop");

  /** Sends a signal to the instance that a request names. */
  @FunctionalInterface
  private interface Receiver {
    Changed<InstanceRecord> send(Signal signal) throws IOException;
  }

  @Override
  public void bind(Handlers handlers) {
    StateWaits waits = new StateWaits(handlers.vertx(), states, threads, config.inflightMax());
    handlers.on("sendSignal", call -> toInstance(call, waits));
    handlers.on("sendSignalByKey", call -> toBusinessKey(call, waits));
    handlers.on("getWorkflowState", this::state);
  }

  private void toInstance(Call call, StateWaits waits) {
    UUID id = PathIds.parse(call.pathParam("id"));
    handle(call, waits, false, signal -> signals.toInstance(call.workflows(), id, signal));
  }

  private void toBusinessKey(Call call, StateWaits waits) {
    String workflow = call.pathParam("id");
    String businessKey = businessKey(call);
    handle(call, waits, true, signal -> signals.toBusinessKey(workflow, businessKey, signal));
  }

  private void state(Call call) {
    String businessKey = businessKey(call);
    threads.json(call, () -> states.withKey(call.client(), call.pathParam("id"), businessKey));
  }

  private static String businessKey(Call call) {
    String businessKey = call.request().getParam("business_key");
    if (businessKey == null) {
      throw RefusedException.badParameter(
          "add the parameter business_key, which selects an instance", "business_key");
    }
    return businessKey;
  }

  private void handle(Call call, StateWaits waits, boolean byKey, Receiver receiver) {
    RefusedException.ifPresent(rates.refusalOfKey(call.client(), 1));
    String given = Parameters.idempotencyKey(call.request());
    if (!waitsForState(call)) {
      JsonBody.read(
          call,
          BYTES_MAX,
          KEYS,
          threads,
          body -> {
            Changed<InstanceRecord> sent = send(call, receiver, body, given);
            signals.warningOfRestart(sent.value()).ifPresent(call.warningsWithoutData()::add);
            return json(call, sent);
          });
      return;
    }
    long timeoutMillis = InstanceRoute.timeoutMillis(call, config);
    // The engine follows a signal by its key.
    String key = given == null ? UUID.randomUUID().toString() : given;
    JsonBody.read(
        call,
        BYTES_MAX,
        KEYS,
        threads,
        body -> send(call, receiver, body, key),
        sent ->
            waits
                .ofSignal(
                    call.client(), sent.value(), byKey, key, timeoutMillis, call.response()::closed)
                .compose(answer -> threads.queue(() -> json(call, sent, answer)))
                .onSuccess(json -> HttpResponses.json(call.request(), 200, json))
                .onFailure(call::fail));
  }

  private static boolean waitsForState(Call call) {
    String wait = call.request().getParam("wait");
    if (wait != null && !wait.equals("state") && !wait.equals("accepted")) {
      // Some clients add wait=result to all their requests.
      call.warningsWithoutData()
          .add("wait=" + wait + " was ignored; a signal can only wait with wait=state");
    }
    return "state".equals(wait);
  }

  private Changed<InstanceRecord> send(
      Call call, Receiver receiver, JsonBody body, @Nullable String key) throws IOException {
    Client sender = call.client();
    Signal signal =
        new Signal(
            body.text("name"),
            body.json("payload"),
            sender.name(),
            sender.roleWords(),
            key,
            Signals.step(body),
            body.flag("drop"));
    Changed<InstanceRecord> changed = receiver.send(signal);
    String workflow = changed.value().workflow();
    Signals.warnIfUnknown(
        call.warningsWithoutData(),
        signalNames.apply(workflow),
        workflow,
        signal.name(),
        isReader(call));
    return changed;
  }

  private static boolean isReader(Call call) {
    return call.client().refusal(Role.READERS) == null;
  }

  private JsonText json(Call call, Changed<InstanceRecord> sent) throws IOException {
    return isReader(call)
        ? answers.json(call, sent)
        : answers.plainJson(new Changed<>(withoutData(sent.value()), sent.position()), _ -> {});
  }

  private JsonText json(Call call, Changed<InstanceRecord> sent, StateWaits.Answer answer)
      throws IOException {
    InstanceRecord instance = Objects.requireNonNullElse(answer.instance(), sent.value());
    return isReader(call)
        ? PositionJson.add(answers.json(call, instance, answer::writeTo), sent.position())
        : answers.plainJson(new Changed<>(withoutData(instance), sent.position()), answer::writeTo);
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
