package io.distric.verticle.ingest.batch;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Receipt;
import io.distric.api.Status;
import io.distric.codec.JsonText;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Collects the results of the workflow instances of one message. */
public final class ResultWait {

  private final Client client;
  private final LongPredicate memory;
  private final Runnable complete;

  /** The results of the instances, in the order of the receipt. */
  private final Map<UUID, @Nullable Result> results = new LinkedHashMap<>();

  /** The results that count only if no signal of the message has left their instance. */
  private final Map<EndedReceiver, Result> unconfirmed = new LinkedHashMap<>(0);

  private Receipt receipt;
  private boolean ended;
  private int missing;
  private boolean notified;

  /**
   * Waits for the instances of a receipt.
   *
   * @param client sender of the message
   * @param memory reserves bytes for a result; if it returns false, the result is dropped
   * @param complete runs once, when all instances have ended
   */
  ResultWait(Receipt receipt, Client client, LongPredicate memory, Runnable complete) {
    this.client = client;
    this.receipt = receipt;
    this.memory = memory;
    this.complete = complete;
    receipt.instances().forEach(instance -> results.put(instance, null));
    missing = results.size();
  }

  public Receipt receipt() {
    return receipt;
  }

  public boolean isComplete() {
    return missing == 0;
  }

  /** Runs the action for complete results, unless it has run before. */
  void complete() {
    if (!notified) {
      notified = true;
      complete.run();
    }
  }

  void end() {
    ended = true;
  }

  boolean hasEnded() {
    return ended;
  }

  String sender() {
    return client.name();
  }

  /** Returns an instance whose result waits for {@link #confirm}, or null. */
  @Nullable EndedReceiver nextUnconfirmed() {
    return unconfirmed.isEmpty() ? null : unconfirmed.keySet().iterator().next();
  }

  /** Waits for the instances of another receipt of the same message. */
  void follow(Receipt current) {
    receipt = current;
    results.keySet().retainAll(current.instances());
    current.instances().forEach(instance -> results.putIfAbsent(instance, null));
    missing = Collections.frequency(results.values(), null);
  }

  /** Takes the result of an instance, if the receipt still names it. */
  void confirm(EndedReceiver receiver) {
    keep(receiver.id(), Objects.requireNonNull(unconfirmed.remove(receiver)));
  }

  void add(Event.InstanceChanged event) {
    Result result = new Result(event.workflow(), event.status(), event.output(), event.error());
    add(event.instance(), event.messageId(), result, event.fields());
  }

  void add(InstanceRecord instance) {
    if (instance.status().terminal()) {
      Result result =
          new Result(instance.workflow(), instance.status(), instance.output(), instance.error());
      add(instance.id(), instance.messageId(), result, instance.fields());
    }
  }

  private void add(UUID instance, String messageId, Result result, TaggedFields fields) {
    String key = receipt.signals().isEmpty() ? null : fields.text(TaggedFields.Field.BUSINESS_KEY);
    if (key == null
        || !(receipt.signals().stream().anyMatch(it -> EndedReceiver.hasGot(instance, it))
            || EndedReceiver.hasLeft(receipt, result.workflow, messageId))) {
      keep(instance, visible(result, fields));
    } else if (results.get(instance) == null) {
      unconfirmed.putIfAbsent(new EndedReceiver(instance, key, messageId), visible(result, fields));
    }
  }

  /**
   * Removes the data of another client's instance, unless this client may read all instances. A
   * receipt names such an instance if its business key has made the message skip its own. A batch
   * can have the items of several clients.
   */
  private Result visible(Result result, TaggedFields fields) {
    String owner = fields.text(TaggedFields.Field.CLIENT);
    // Instances without a client are older than business keys.
    boolean mayRead =
        owner == null || Starter.isOwner(client.name(), fields) || client.has(Role.READERS);
    return mayRead && client.scope().workflows().allows(result.workflow)
        ? result
        : new Result(result.workflow, result.status, null, null);
  }

  public void writeTo(JsonText text) {
    results.forEach(
        (instance, result) -> {
          if (result != null) {
            result.writeTo(text, instance);
          }
        });
  }

  private void keep(UUID instance, Result result) {
    boolean awaited = results.containsKey(instance) && results.get(instance) == null;
    if (awaited && memory.test(result.bytes())) {
      results.put(instance, result);
      missing--;
    }
  }

  private record Result(
      String workflow, Status status, byte @Nullable [] output, Event.@Nullable Failure error) {

    private static final int OVERHEAD = 256;

    /** Memory that the result takes. */
    int bytes() {
      return OVERHEAD + (output == null ? 0 : output.length);
    }

    void writeTo(JsonText text, UUID instance) {
      text.object();
      text.name("workflow_instance_id").id(instance);
      text.name("workflow_id").text(workflow);
      text.name("status").text(status.word());
      text.name("output").raw(output);
      text.name("error");
      if (error == null) {
        text.nothing();
      } else {
        text.object();
        text.name("code").text(error.code()).name("message").text(error.message());
        text.endObject();
      }
      text.endObject();
    }
  }
}
