package io.distric.verticle.admin;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.InstanceRecord;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.TaggedFields;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.Call;
import io.distric.verticle.http.JsonBody;
import io.distric.verticle.http.Warnings;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.SentSignal;
import io.vertx.core.eventbus.EventBus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles requests that send a signal to a workflow instance. Thread-safe. */
final class SignalRequests {

  private static final int BYTES_MAX = 1 << 20;
  private static final String KEY_HEADER = "Idempotency-Key";
  private static final int KEY_LENGTH_MAX = 128;

  private final InstanceQueries queries;
  private final InstanceRoutes instances;
  private final Function<String, Set<String>> signalNames;
  private final BlockingReads threads;

  /**
   * The receiver that a request names.
   *
   * @param instance finds the open instance, or throws a {@link RefusedException}
   * @param businessKey the business key in the request, or null
   * @param signal returns the identity of the signal for an idempotency key
   */
  private record Receiver(
      Supplier<UUID> instance,
      @Nullable String businessKey,
      Function<String, SentSignal.Key> signal) {}

  /** The content of a request. */
  private record Request(String name, byte[] payload, String sender, @Nullable String key) {}

  SignalRequests(
      InstanceQueries queries,
      InstanceRoutes instances,
      Function<String, Set<String>> signalNames,
      BlockingReads threads) {
    this.queries = queries;
    this.instances = instances;
    this.signalNames = signalNames;
    this.threads = threads;
  }

  void toInstance(Call call) {
    UUID id = OperatorRoutes.id(call);
    String sender = call.client().name();
    handle(call, new Receiver(() -> id, null, key -> SentSignal.Key.of(sender, id, key)));
  }

  void toBusinessKey(Call call) {
    String workflow = call.pathParam("id");
    String businessKey = call.request().getParam("business_key");
    if (businessKey == null) {
      throw RefusedException.badParameter(
          "add the parameter business_key, which selects an instance", "business_key");
    }
    String sender = call.client().name();
    handle(
        call,
        new Receiver(
            () -> withKey(workflow, businessKey),
            businessKey,
            key -> SentSignal.Key.of(sender, workflow, businessKey, key)));
  }

  private UUID withKey(String workflow, String key) {
    return queries
        .withKey(workflow, key)
        .orElseThrow(
            () ->
                new RefusedException(
                    ProblemCode.INSTANCE_NOT_FOUND.problem(
                        "workflow '%s' has no open instance with the business key '%s'"
                            .formatted(workflow, key))));
  }

  private void handle(Call call, Receiver receiver) {
    EventBus bus = call.vertx().eventBus();
    Client sender = call.client();
    String key = call.request().getHeader(KEY_HEADER);
    if (key != null && (key.isEmpty() || key.length() > KEY_LENGTH_MAX)) {
      throw RefusedException.badParameter(
          KEY_HEADER + " must have 1 to " + KEY_LENGTH_MAX + " characters", KEY_HEADER);
    }
    JsonBody.read(
        call,
        BYTES_MAX,
        Set.of("name", "payload"),
        threads,
        body -> {
          Request request =
              new Request(body.text("name"), body.json("payload"), sender.name(), key);
          InstanceRecord changed = instances.find(sendOnce(bus, receiver, request));
          boolean mayRead = sender.refusal(Role.READERS) == null;
          warnIfUnknown(call.warnings(), changed.workflow(), request.name(), mayRead);
          return instances.json(mayRead ? changed : withoutData(changed));
        });
  }

  /** Returns the instance that has received the signal, from this request or an earlier one. */
  private UUID sendOnce(EventBus bus, Receiver receiver, Request request) throws Exception {
    Optional<UUID> earlier = earlier(receiver, request);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    try {
      return send(bus, receiver, request);
    } catch (RefusedException refused) {
      // A request with the same key may have ended the instance meanwhile.
      return earlier(receiver, request).orElseThrow(() -> refused);
    }
  }

  private Optional<UUID> earlier(Receiver receiver, Request request) {
    Optional<SentSignal> sent =
        Optional.ofNullable(request.key()).map(receiver.signal()).flatMap(queries::sentSignal);
    if (sent.isPresent() && !sent.get().had(request.name(), request.payload())) {
      throw new RefusedException(ProblemCode.KEY_REUSED.problem(SentSignal.reuseOf(request.key())));
    }
    return sent.map(SentSignal::instance);
  }

  private UUID send(EventBus bus, Receiver receiver, Request request) throws Exception {
    InstanceRecord instance = instances.find(receiver.instance().get());
    OptionalInt partition = queries.partition(instance.id());
    if (instance.completedAt() != 0 || partition.isEmpty()) {
      throw OperatorRoutes.refused(instance, "takes no signals, because it has ended");
    }
    Command signal =
        new Command.SendSignal(
            instance.id(),
            request.name(),
            request.payload(),
            request.sender(),
            request.key(),
            receiver.businessKey());
    OperatorRequests.submit(bus, partition.getAsInt(), signal);
    return instance.id();
  }

  /** Warns of a signal that is probably misspelt. Only readers get the list of names. */
  private void warnIfUnknown(Warnings warnings, String workflow, String name, boolean mayRead) {
    Set<String> known = signalNames.apply(workflow);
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
