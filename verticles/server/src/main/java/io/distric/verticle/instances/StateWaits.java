package io.distric.verticle.instances;

import io.distric.access.Client;
import io.distric.api.InstanceRecord;
import io.distric.api.Receipt;
import io.distric.api.ShownState;
import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.codec.JsonText;
import io.distric.command.TaggedFields.Field;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.InstanceWaits;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.RestartChain;
import io.distric.workflow.SignalAdvice;
import io.distric.workflow.state.PassedSignals;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.SignalProgress;
import io.distric.workflow.state.messages.SignalReply;
import io.distric.workflow.state.steps.Signal;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests with {@code wait=state}. They take no thread while they wait: each change of their
 * instance makes them read the {@link SignalFate} again. Confined to one event loop.
 */
public final class StateWaits {

  private final Vertx vertx;
  private final States states;
  private final InstanceQueries queries;
  private final BlockingReads reads;

  /** By the id of the message that started the instance, which its nested instances share. */
  private final InstanceWaits<String> changes;

  /**
   * The end of a wait.
   *
   * @param outcome the value of the field {@code wait_outcome}
   * @param instance the instance that shows the state, or null
   * @param state null if there is none, or if the client may not read it
   * @param advice null if the engine does not follow the signal, or if a person has to decide
   * @param failedSteps see {@link SignalFate#failedSteps}
   * @param reply the reply of the round that has taken the signal, or null
   */
  public record Answer(
      String outcome,
      @Nullable InstanceRecord instance,
      @Nullable ShownState state,
      @Nullable SignalAdvice advice,
      List<String> failedSteps,
      @Nullable SignalReply reply) {

    private static final String TIMEOUT = "timeout";
    private static final String PENDING = "pending";

    /** The answer if this node cannot tell how far the instance is. */
    public static final Answer UNKNOWN = withoutInstance(TIMEOUT, SignalAdvice.WAIT);

    /** The answer if a restart does not get a repeated signal, because its effects stand. */
    private static final Answer WITHHELD =
        withoutInstance("interrupted", SignalAdvice.CHECK_EFFECTS);

    private static Answer withoutInstance(String outcome, @Nullable SignalAdvice advice) {
      return new Answer(outcome, null, null, advice, List.of(), null);
    }

    /** Returns whether it is not known yet what becomes of the signal. */
    public boolean isOpen() {
      return outcome.equals(TIMEOUT) || outcome.equals(PENDING);
    }

    /** Writes the fields into an open object. */
    public void writeTo(JsonText out) {
      out.name("wait_outcome").text(outcome);
      if (advice != null) {
        out.name("signal_advice").text(advice.word());
      }
      if (!failedSteps.isEmpty()) {
        out.name("failed_steps").texts(failedSteps);
      }
      if (reply != null && reply.json() != null) {
        out.name("signal_reply").raw(reply.json().getBytes(StandardCharsets.UTF_8));
      }
      out.optional("signal_reply_error", reply == null ? null : reply.error());
      if (state != null) {
        state.writeTo(out);
      }
    }
  }

  /**
   * A signal that an instance has got.
   *
   * @param receiver can be a round, an element or a block
   * @param owner the instance of the workflow that contains the receiver, or the receiver itself
   * @param byKey whether the signal names a business key, and not an id
   */
  private record Sent(InstanceRecord receiver, UUID owner, boolean byKey, long id) {}

  StateWaits(Vertx vertx, States states, BlockingReads reads, int waitsMax) {
    this.vertx = vertx;
    this.states = states;
    this.queries = states.queries();
    this.reads = reads;
    this.changes = InstanceWaits.forChanges(vertx.eventBus(), waitsMax);
  }

  /**
   * Waits for a signal that this node has applied.
   *
   * @param abandoned says whether the client has closed its connection
   */
  Future<Answer> ofSignal(
      Client client,
      InstanceRecord receiver,
      boolean byKey,
      String key,
      long timeoutMillis,
      BooleanSupplier abandoned) {
    if (receiver.fields().text(Field.WITHHELD_SIGNAL) != null) {
      return Future.succeededFuture(Answer.WITHHELD);
    }
    Sent sent = sent(receiver, byKey, Signal.idOfKey(client.name(), key));
    return new Wait(client, sent, abandoned).begin(timeoutMillis);
  }

  /**
   * Waits for the first signal of a message that an instance with a state has got. Follows a signal
   * with {@code start} to the next instance.
   *
   * @param abandoned says whether the client has closed its connection
   */
  public Future<Answer> ofMessage(
      Client client, Receipt receipt, long timeoutMillis, BooleanSupplier abandoned) {
    if (receipt.signals().stream().anyMatch(SignalReceipt::isWithheld)) {
      return Future.succeededFuture(Answer.WITHHELD);
    }
    MessageWait wait = new MessageWait(client, timeoutMillis, abandoned);
    wait.follow(receipt);
    return wait.answer.future();
  }

  private Future<Answer> inReceiver(
      Client client, Receipt receipt, long timeoutMillis, BooleanSupplier abandoned) {
    List<UUID> receivers =
        receipt.signals().stream()
            .filter(it -> it.status() == SignalStatus.DELIVERED && it.counts() == null)
            .map(SignalReceipt::instance)
            .toList();
    if (receivers.isEmpty()) {
      return Future.succeededFuture(withoutReceiver(receipt.signals()));
    }
    long id = Signal.idOfMessage(client.name(), receipt.messageId());
    // A signal can have reached its receiver after the position in the receipt of a repetition.
    return Future.fromCompletionStage(
            receipt.duplicate()
                ? states.gateway().confirm(receipt.partition())
                : states.gateway().reach(receipt.position()),
            vertx.getOrCreateContext())
        .compose(
            behind ->
                behind.isPresent()
                    ? Future.succeededFuture(Optional.<InstanceRecord>empty())
                    : reads.queue(() -> choose(receivers)))
        .compose(
            receiver ->
                receiver
                    .map(it -> new Wait(client, sent(it, true, id), abandoned).begin(timeoutMillis))
                    .orElseGet(() -> Future.succeededFuture(Answer.UNKNOWN)));
  }

  private static Answer withoutReceiver(List<SignalReceipt> signals) {
    if (signals.stream().anyMatch(StateWaits::canBeUsed)) {
      boolean kept = signals.stream().anyMatch(it -> it.status() == SignalStatus.KEPT);
      return Answer.withoutInstance(Answer.PENDING, kept ? SignalAdvice.WAIT : null);
    }
    // Only a person who has seen the new instance may answer its approval.
    boolean none =
        signals.stream().allMatch(SignalReceipt::cancels)
            || signals.stream().anyMatch(SignalReceipt::isRepeatedAnswer);
    return Answer.withoutInstance("unused", none ? null : SignalAdvice.RESEND_NEW_ID);
  }

  private static boolean canBeUsed(SignalReceipt signal) {
    return switch (signal.status()) {
      case DELIVERED, DELIVERING, KEPT -> !signal.cancels();
      case UNMATCHED, REFUSED, EXPIRED, UNUSED -> false;
    };
  }

  private Optional<InstanceRecord> choose(List<UUID> receivers) throws IOException {
    for (UUID id : receivers.size() == 1 ? List.<UUID>of() : receivers) {
      Optional<InstanceRecord> instance = queries.find(id);
      if (instance.isPresent() && queries.state(instance.get()).isPresent()) {
        return instance;
      }
    }
    return queries.find(receivers.getFirst());
  }

  private static Sent sent(InstanceRecord receiver, boolean byKey, long id) {
    InstanceRecord.Parent parent = receiver.parent();
    return new Sent(
        receiver, parent != null && parent.part() ? parent.instance() : receiver.id(), byKey, id);
  }

  /** The request of a message. It waits in each instance to which its signal passes. */
  private final class MessageWait {
    private final Client client;
    private final long endNanos;
    private final BooleanSupplier abandoned;
    private final Promise<Answer> answer = Promise.promise();

    MessageWait(Client client, long timeoutMillis, BooleanSupplier abandoned) {
      this.client = client;
      this.endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      this.abandoned = abandoned;
    }

    void follow(Receipt receipt) {
      long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime()));
      inReceiver(client, receipt, millis, abandoned)
          .onSuccess(found -> onAnswer(receipt, found))
          .onFailure(answer::fail);
    }

    private void onAnswer(Receipt receipt, Answer found) {
      InstanceRecord left = found.instance;
      if (left == null || !found.outcome.equals("unused")) {
        answer.complete(found);
        return;
      }
      reads
          .queue(() -> located(receipt, left))
          .onFailure(answer::fail)
          .onSuccess(
              signals -> {
                if (signals.equals(receipt.signals())) {
                  answer.complete(found);
                } else {
                  follow(receipt.withSignals(signals));
                }
              });
    }

    private List<SignalReceipt> located(Receipt receipt, InstanceRecord left) {
      long id = Signal.idOfMessage(client.name(), receipt.messageId());
      String key = left.fields().text(Field.BUSINESS_KEY);
      List<SignalReceipt> signals = new ArrayList<>(receipt.signals());
      for (int i = 0; i < signals.size(); i++) {
        if (left.id().equals(signals.get(i).instance())) {
          signals.set(
              i,
              queries.locate(
                  receipt.partition(), signals.get(i), new PassedSignals.Sought(key, id, i)));
        }
      }
      return signals;
    }
  }

  /** One request. At most one of its reads runs at a time. */
  private final class Wait {
    private final Client client;
    private final Sent sent;
    private final BooleanSupplier abandoned;
    private final Promise<Answer> answer = Promise.promise();
    private final InstanceWaits.Listener wake = _ -> read();
    private boolean reading;

    /** Whether the instance may have changed after the current read began. */
    private boolean outdated;

    private boolean first = true;
    private boolean timedOut;

    /** The outermost instance around the receiver. The first read finds it. */
    private volatile @Nullable UUID outermost;

    Wait(Client client, Sent sent, BooleanSupplier abandoned) {
      this.client = client;
      this.sent = sent;
      this.abandoned = abandoned;
    }

    Future<Answer> begin(long timeoutMillis) {
      String key = sent.receiver.messageId();
      try {
        // Listens first, so that a change between the read and the wait is not missed.
        changes.add(key, wake);
      } catch (RefusedException tooMany) {
        // The signal has its effect, so the request must not be refused.
        timedOut = true;
      }
      long timer = vertx.setTimer(timeoutMillis, _ -> timeOut());
      read();
      return answer
          .future()
          .onComplete(
              _ -> {
                vertx.cancelTimer(timer);
                changes.remove(key, wake);
              });
    }

    private void timeOut() {
      timedOut = true;
      read();
    }

    private void read() {
      outdated = reading;
      if (!reading) {
        reading = true;
        boolean isLast = timedOut || abandoned.getAsBoolean();
        boolean isFirst = first;
        first = false;
        reads.queue(() -> look(isFirst, isLast)).onSuccess(this::onRead).onFailure(answer::fail);
      }
    }

    private void onRead(Optional<Answer> found) {
      if (found.isPresent()) {
        answer.complete(found.get());
        return;
      }
      reading = false;
      if (outdated) {
        read();
      }
    }

    /** Reads the state after the progress, so that it includes a signal that was used. */
    private Optional<Answer> look(boolean isFirst, boolean isLast) throws IOException {
      SignalFate fate = fate();
      SignalProgress progress = fate.progress();
      if (progress == SignalProgress.PENDING && !isFirst && !isLast) {
        return Optional.empty();
      }
      InstanceRecord owner = queries.find(sent.owner).orElse(sent.receiver);
      ShownState state = queries.state(owner).orElse(null);
      if (state == null) {
        return Optional.of(new Answer("no_state", owner, null, null, List.of(), null));
      }
      String outcome =
          switch (progress) {
            case PENDING -> Answer.TIMEOUT;
            case USED -> "used";
            case UNUSED -> "unused";
            case INTERRUPTED -> "interrupted";
          };
      if (progress == SignalProgress.PENDING && !isLast) {
        return Optional.empty();
      }
      SignalAdvice advice =
          SignalAdvice.of(fate, RestartChain.of(queries, sent.receiver), sent.byKey);
      ShownState shown = states.mayRead(client, owner) ? state : null;
      SignalReply reply =
          progress == SignalProgress.USED ? queries.reply(sent.owner, sent.id).orElse(null) : null;
      return Optional.of(new Answer(outcome, owner, shown, advice, fate.failedSteps(), reply));
    }

    private SignalFate fate() throws IOException {
      UUID outer = outermost;
      if (outer == null) {
        outer = RestartChain.outermost(queries, sent.receiver);
        outermost = outer;
      }
      UUID receiver = sent.receiver.id();
      SignalFate own = queries.fate(receiver, outer, sent.id).orElse(SignalFate.UNKNOWN);
      return own.progress() != SignalProgress.USED || receiver.equals(sent.owner)
          ? own
          : queries.fate(sent.owner, outer, sent.id).orElse(SignalFate.UNKNOWN);
    }
  }
}
