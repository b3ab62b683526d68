package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.codec.LinkBudget;
import io.distric.codec.WireWriter;
import io.distric.config.NodeConfig;
import io.distric.facts.FactsCodec;
import io.distric.facts.FactsCommand;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsMachine;
import io.distric.facts.FactsOutcome;
import io.distric.facts.FactsSettings;
import io.distric.facts.KeptMessage;
import io.distric.facts.Uncount;
import io.distric.facts.WindowValues;
import io.distric.facts.WindowedMessage;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of an evaluator to the log {@code facts}. Confined to the evaluator's context.
 *
 * <p>One entry is in flight at a time, and the next one takes the messages that have arrived since,
 * as far as they and their largest possible values fit into the {@link LinkBudget}. So an entry
 * that failed is repeated before later ones, and messages keep their order. Kept messages travel
 * with the next entry that counts; no client waits for them.
 */
final class FactsSender implements CountStage.Log {

  private static final long RETRY_MILLIS = 20;

  /** Kept messages get an entry of their own if no other one takes them within this time. */
  private static final long KEEP_DELAY_MILLIS = 100;

  private static final long STOP_MILLIS = 1000;

  private final Context context;
  private final FactsAccess access;
  private final FactsLog log;
  private final TableFreshness tables;
  private final int partBytes;
  private final boolean keeps;
  private final KeptBuffer kept;
  private final WireWriter buffer = new WireWriter(4096);
  private final Deque<MessageFacts> waiting = new ArrayDeque<>();
  private final UncountQueue uncounts = new UncountQueue();
  private Runnable onAnswers = () -> {};
  private @Nullable Promise<Void> stopped;
  private long keepTimer = -1;
  private boolean keepIsDue;

  /** Whether an entry is in flight, or waits for its repetition. */
  private boolean busy;

  private String lastFailure = "it is too slow";

  FactsSender(Context context, FactsAccess access, NodeConfig config, MeterRegistry registry) {
    this.context = context;
    this.access = access;
    this.log = access.log();
    this.tables = new TableFreshness(log);
    // An entry has one part that counts, a smaller one that uncounts, and up to two parts of kept
    // messages.
    this.partBytes = Math.min(LinkBudget.PART_BYTES, config.replica().entryBytesMax() / 4);
    this.keeps = FactsSettings.keepsMessages(config);
    this.kept =
        new KeptBuffer(partBytes, registry.counter(Metrics.KEPT_LOST), log.machine().unstored());
  }

  /** Sets an action that runs when messages have become complete. */
  void onAnswers(Runnable action) {
    onAnswers = action;
  }

  /** Adds a message to the next entry. {@link #send} must follow. */
  @Override
  public void count(MessageFacts message) {
    waiting.add(message);
  }

  @Override
  public byte[] secret() {
    return log.machine().secret();
  }

  @Override
  public boolean hasCurrentRows() {
    return tables.isCurrent();
  }

  /** The messages for the next entries to take out of windows. {@link #send} must follow. */
  UncountQueue uncounts() {
    return uncounts;
  }

  /** The state of the log on this node. */
  FactsMachine machine() {
    return log.machine();
  }

  /** Whether the configuration allows {@link #keep}. */
  boolean keeps() {
    return keeps;
  }

  void keep(KeptMessage message) {
    kept.add(message);
    if (keepTimer < 0) {
      sendKeptLater();
    } else if (kept.fullCommands() > 0 && !busy && !keepIsDue) {
      keepIsDue = true;
      context.runOnContext(_ -> send());
    }
  }

  private void sendKeptLater() {
    keepTimer =
        context
            .owner()
            .setTimer(
                KEEP_DELAY_MILLIS,
                _ -> {
                  keepTimer = -1;
                  keepIsDue = true;
                  send();
                });
  }

  /** Stores the kept messages that wait, unless this takes more than a second. */
  Future<Void> stop() {
    if (kept.isEmpty()) {
      return Future.succeededFuture();
    }
    Promise<Void> done = Promise.promise();
    stopped = done;
    send();
    return done.future().timeout(STOP_MILLIS, TimeUnit.MILLISECONDS).otherwiseEmpty();
  }

  /** Writes the next entry, unless one is in flight or none is due. */
  void send() {
    boolean mustKeep = keepIsDue || stopped != null || kept.fullCommands() > 0;
    if (busy || (waiting.isEmpty() && uncounts.isEmpty() && !mustKeep)) {
      return;
    }
    // Without the secret, the state has no limits yet, and would drop the messages.
    boolean mayKeep = secret().length > 0 && !access.diskIsFull().getAsBoolean();
    FactsCommand.Keep keep = mayKeep ? kept.first() : null;
    // If messages were counted faster than they are kept, the buffer would overflow.
    List<MessageFacts> messages =
        keep != null && kept.fullCommands() > 2 ? List.of() : takeWaiting();
    restartKeepTimer();
    List<FactsCommand> commands = new ArrayList<>();
    // This command comes first, so that the messages of the entry are not denied too early.
    Uncount uncount = uncounts.next(partBytes / 4);
    if (uncount != null) {
      commands.add(uncount);
    }
    if (!messages.isEmpty()) {
      commands.add(counting(messages));
    }
    if (keep != null) {
      commands.add(keep);
    }
    if (!commands.isEmpty()) {
      busy = true;
      // The preview of the next message needs a replica that has counted the earlier ones.
      boolean previews = messages.stream().anyMatch(message -> message.previewed);
      var _ =
          (previews ? log.submit(commands) : log.submitShared(commands, buffer))
              .whenComplete(
                  (outcomes, failure) ->
                      context.runOnContext(
                          _ -> {
                            if (failure == null) {
                              onApplied(messages, keep != null, outcomes);
                            } else {
                              onFailure(messages, keep != null, failure);
                            }
                          }));
    }
  }

  private static FactsCommand.Count counting(List<MessageFacts> messages) {
    List<WindowedMessage> windowed = new ArrayList<>(messages.size());
    Set<Long> reversible = new LinkedHashSet<>();
    for (MessageFacts message : messages) {
      windowed.add(message.windowed);
      if (!message.reversible.isEmpty()) {
        reversible.addAll(message.reversible);
      }
    }
    return new FactsCommand.Count(
        messages.getLast().catalogVersion, windowed, List.copyOf(reversible));
  }

  private void restartKeepTimer() {
    keepIsDue = false;
    context.owner().cancelTimer(keepTimer);
    keepTimer = -1;
    if (!kept.isEmpty() && stopped == null) {
      sendKeptLater();
    }
  }

  private List<MessageFacts> takeWaiting() {
    List<MessageFacts> messages = new ArrayList<>();
    long answerBytes = 0;
    for (int bytes = 0; !waiting.isEmpty(); messages.add(waiting.remove())) {
      bytes += FactsCodec.size(waiting.element().windowed);
      answerBytes += waiting.element().answerBytesMax;
      if ((bytes > partBytes || answerBytes > LinkBudget.PART_BYTES) && !messages.isEmpty()) {
        break;
      }
    }
    return messages;
  }

  private void onApplied(
      List<MessageFacts> messages, boolean withKept, List<FactsOutcome> outcomes) {
    for (FactsOutcome outcome : outcomes) {
      if (outcome instanceof FactsOutcome.Counted(List<WindowValues> values)) {
        for (int i = 0; i < values.size(); i++) {
          messages.get(i).complete(values.get(i));
        }
      }
    }
    uncounts.onApplied();
    if (withKept) {
      kept.removeFirst();
    }
    if (stopped != null && kept.isEmpty()) {
      stopped.tryComplete();
    }
    lastFailure = "it is too slow";
    refuseWaiting(false);
    // The evaluation comes first, so that the next entry can take its messages along.
    onAnswers.run();
    busy = false;
    send();
  }

  private void onFailure(List<MessageFacts> messages, boolean withKept, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException
            ? Objects.requireNonNullElse(failure.getCause(), failure)
            : failure;
    lastFailure = String.valueOf(cause.getMessage());
    if (cause instanceof ReplicaGroup.EntryTooLargeException) {
      Problem problem =
          ProblemCode.EFFECTS_TOO_LARGE.problem(
              "the values of the message for windows are too large: " + lastFailure);
      messages.forEach(message -> message.refuse(problem));
      if (withKept) {
        kept.dropFirst();
      }
    } else {
      for (MessageFacts message : messages.reversed()) {
        message.maybeCounted |= !(cause instanceof ReplicaGroup.NotLeadingException);
        waiting.addFirst(message);
      }
    }
    refuseWaiting(!log.expectsLeader());
    context
        .owner()
        .setTimer(
            RETRY_MILLIS,
            _ -> {
              busy = false;
              send();
            });
    onAnswers.run();
  }

  /** Refuses the messages whose time is over, or all. */
  private void refuseWaiting(boolean all) {
    uncounts.expire(all);
    long now = System.nanoTime();
    while (!waiting.isEmpty() && (all || now - waiting.element().deadline > 0)) {
      MessageFacts message = waiting.remove();
      message.refuse(
          message.maybeCounted
              ? ProblemCode.OUTCOME_UNKNOWN.unknown(
                  "the replicated log 'facts' has not answered, so nothing was decided; windows may"
                      + " have counted the message, so send it again with the same id",
                  1)
              : FactsLog.unreachable(lastFailure));
    }
  }
}
