package io.distric.erasure;

import io.distric.access.Client;
import io.distric.api.ErasedIds;
import io.distric.api.Event;
import io.distric.command.Erasure;
import io.distric.command.ErasureTarget;
import io.distric.protocol.EventBatch;
import io.distric.storage.EventJournal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Visits all events once, and finds the messages of an erasure: the ones that its selector names,
 * and the ones that have started or signalled its instances, or that these have sent. Confined to
 * one thread.
 */
final class MessageRound {

  private static final int EVENTS_IN_STEP = 4096;

  /** Maximum number of other instances that are named for one message. */
  private static final int OTHERS_MAX = 1000;

  private final Selection selection;
  private final Erasure erasure;
  private final Predicate<Event.MessageAccepted> hasSubject;
  private final Predicate<List<String>> isOwnKey;
  private final List<Message> found = new ArrayList<>();

  /** The last message of each client and id. A client can use an id again. */
  private final Map<List<String>, Message> current = new HashMap<>();

  /** The events of one message. */
  static final class Message {

    /** Its client and its id. */
    final List<String> name;

    /** The ids that hide its events. */
    final Set<UUID> ids = new LinkedHashSet<>();

    /** Its signals by business key that no other instance has got, see {@link #signalId}. */
    final Set<List<String>> signals = new HashSet<>();

    /** Whether the selector names it, by its id or its subject. */
    boolean named;

    /** The instances that it has started or signalled, and that are not selected. */
    private final Set<UUID> others = new HashSet<>();

    /** Whether it belongs to the erasure, whatever else it has reached. */
    private boolean own;

    /** Whether it belongs to the erasure, unless it has signalled other instances. */
    private boolean linked;

    private boolean signalledOthers;

    private Message(List<String> name) {
      this.name = name;
    }

    private void reached(UUID other) {
      if (others.size() < OTHERS_MAX) {
        others.add(other);
      }
    }
  }

  /**
   * Creates a round.
   *
   * @param isOwnKey says whether only selected instances have a workflow and business key
   */
  MessageRound(
      Selection selection,
      Predicate<Event.MessageAccepted> hasSubject,
      Predicate<List<String>> isOwnKey) {
    this.selection = selection;
    this.erasure = selection.erasure;
    this.hasSubject = hasSubject;
    this.isOwnKey = isOwnKey;
  }

  void read(EventJournal journal) throws IOException, InterruptedException {
    current.clear();
    long last = journal.lastIndex();
    for (long index = Math.max(1, journal.firstIndex()); index <= last && !selection.isFull(); ) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      try {
        List<EventBatch> batches = journal.read(index, EVENTS_IN_STEP);
        batches.forEach(batch -> batch.events().forEach(this::visit));
        index = batches.isEmpty() ? Long.MAX_VALUE : batches.getLast().index() + 1;
      } catch (EventJournal.GapException gap) {
        index = Math.max(gap.to(), index + 1);
      }
    }
  }

  private void visit(Event event) {
    if (event instanceof Event.MessageAccepted accepted) {
      visit(accepted);
    } else if (event instanceof Event.SignalChanged signal && !signal.messageId().isEmpty()) {
      visit(signal);
    }
  }

  private void visit(Event.MessageAccepted accepted) {
    List<String> name = List.of(accepted.client(), accepted.messageId());
    boolean named =
        accepted.time() <= erasure.time()
            && (erasure.selectsMessage(accepted.client(), accepted.messageId())
                || hasSubject.test(accepted));
    boolean source =
        named
            || (accepted.client().equals(Client.WORKFLOWS)
                && selection.sent.contains(accepted.messageId()));
    UUID id = ErasedIds.ofMessage(accepted.messageId(), accepted.time());
    boolean own =
        source
            || accepted.instances().stream().anyMatch(selection::has)
            || selection.earlier.has(FoundIds.Kind.EVENT, id);
    if (!own && !selection.followed.contains(name)) {
      current.remove(name);
      return;
    }
    Message message = begin(name);
    message.ids.add(id);
    message.own = own;
    message.named = named;
    accepted.instances().stream().filter(it -> !selection.has(it)).forEach(message::reached);
    if (source && !selection.isFull()) {
      selection.chain.add(new ErasureTarget(ErasureTarget.Kind.MESSAGE, id));
      accepted.instances().forEach(instance -> selection.addRun(instance, accepted.messageId()));
    }
  }

  private void visit(Event.SignalChanged signal) {
    List<String> name = List.of(signal.client(), signal.messageId());
    UUID instance = signal.instance();
    String key = signal.key();
    boolean reaches = instance != null && selection.has(instance);
    boolean early = signal.time() <= erasure.time();
    UUID id = ErasedIds.ofMessage(signal.messageId(), signal.time());
    List<String> signalId = key == null ? null : signalId(name, signal.workflow(), key);
    boolean own =
        (reaches && signal.labels().isEmpty())
            || selection.earlier.has(FoundIds.Kind.EVENT, id)
            || (signalId != null && selection.earlier.has(FoundIds.Kind.SIGNAL, signalId))
            || (early
                && (erasure.selects(signal.labels())
                    || (key != null && erasure.selectsKey(signal.workflow(), key))
                    || erasure.selectsMessage(signal.client(), signal.messageId())));
    boolean linked =
        reaches || (early && key != null && isOwnKey.test(List.of(signal.workflow(), key)));
    Message message = current.get(name);
    if (message == null && !own && !linked) {
      return;
    }
    if (message == null) {
      // The next round also collects the earlier events of the message.
      selection.followed.add(name);
      message = begin(name);
    }
    message.ids.add(id);
    message.own |= own;
    message.linked |= linked;
    if (instance != null && !reaches) {
      message.signalledOthers = true;
      message.reached(instance);
      message.signals.remove(signalId);
    } else if (signalId != null) {
      message.signals.add(signalId);
    }
  }

  /** Returns the id of a signal, which is the same while it is kept and after its delivery. */
  static List<String> signalId(List<String> message, String workflow, String key) {
    return List.of(message.getFirst(), message.getLast(), workflow, key);
  }

  private Message begin(List<String> name) {
    Message message = new Message(name);
    current.put(name, message);
    if (found.size() <= 2 * Selection.TARGETS_MAX) {
      found.add(message);
    }
    return message;
  }

  /** Returns the messages to erase, and names the other instances that they concern. */
  List<Message> finish() {
    List<Message> erased = new ArrayList<>();
    for (Message message : found) {
      if (message.own || (message.linked && !message.signalledOthers)) {
        erased.add(message);
        message.others.forEach(other -> selection.leave(Remainder.RECEIVER, other));
      } else if (message.linked) {
        message.others.forEach(other -> selection.leave(Remainder.SHARED_MESSAGE, other));
      }
    }
    return erased;
  }
}
