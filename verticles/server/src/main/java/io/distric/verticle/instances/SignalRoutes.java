package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.InstanceRecord;
import io.distric.command.TaggedFields;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.gateway.Changed;
import io.distric.verticle.http.RateLimits;
import io.distric.verticle.http.Warnings;
import io.distric.verticle.instances.Signals.Signal;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.JsonBody;
import io.distric.verticle.route.PathIds;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Routes that send a signal to a workflow instance. Thread-safe. */
public final class SignalRoutes implements Routes {

  private static final int BYTES_MAX = 1 << 20;
  private static final String KEY_HEADER = "Idempotency-Key";
  private static final int KEY_LENGTH_MAX = 128;

  private final Signals signals;
  private final InstanceRoutes answers;
  private final Function<String, Set<String>> signalNames;
  private final RateLimits rates;
  private final BlockingReads threads;

  /** Sends a signal to the instance that a request names. */
  @FunctionalInterface
  private interface Receiver {
    Changed<InstanceRecord> send(Signal signal) throws IOException;
  }

  /**
   * Creates the routes.
   *
   * @param answers writes instances as JSON
   * @param signalNames returns the names of the signals for which a workflow waits
   * @param rates counts signals for the rates of keys
   */
  SignalRoutes(
      Signals signals,
      InstanceRoutes answers,
      Function<String, Set<String>> signalNames,
      RateLimits rates,
      BlockingReads threads) {
    this.rates = rates;
    this.signals = signals;
    this.answers = answers;
    this.signalNames = signalNames;
    this.threads = threads;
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
    String key = idempotencyKey(call.request());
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
          warnIfUnknown(
              call.warnings(),
              signalNames.apply(instance.workflow()),
              instance.workflow(),
              signal.name(),
              mayRead);
          return mayRead
              ? answers.json(changed)
              : answers.plainJson(new Changed<>(withoutData(instance), changed.position()));
        });
  }

  /** Returns the idempotency key of a request, or null. */
  public static @Nullable String idempotencyKey(HttpServerRequest request) {
    String key = request.getHeader(KEY_HEADER);
    if (key != null && (key.isEmpty() || key.length() > KEY_LENGTH_MAX)) {
      throw RefusedException.badParameter(
          KEY_HEADER + " must have 1 to " + KEY_LENGTH_MAX + " characters", KEY_HEADER);
    }
    return key;
  }

  /** Warns of a signal that is probably misspelt. Only readers get the list of names. */
  public static void warnIfUnknown(
      Warnings warnings, Set<String> known, String workflow, String name, boolean mayRead) {
    if (!known.contains(name)) {
      boolean hinted = !known.isEmpty() && (mayRead || Suggestion.nearest(name, known).isPresent());
      warnings.add(
          "the current version of workflow '%s' never waits for the signal '%s'%s"
              .formatted(workflow, name, hinted ? "; " + Suggestion.hint(name, known) : ""));
    }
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
