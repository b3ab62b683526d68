package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.SignalStatus;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.protocol.Assignment;
import io.distric.protocol.CatalogValues;
import io.distric.workflow.EngineRig;
import io.distric.workflow.ledger.OrderRequest.Way;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.RequestContent.LostSignal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signals and cancellations for two {@link Orders}, at any time of their lives: with failures,
 * repairs, kills, changes of the leader and restores. Used once.
 */
final class OrderStory {

  private static final Requester OTTO = new Requester("otto", List.of("operator", "finance"));
  private static final List<String> NAMES =
      List.of("paid", "paid", "paid", "corrected", "reviewed");

  private final Orders plot;
  private final Partition partition;
  private final SplittableRandom random;
  private final Journal journal = new Journal();
  private final List<OrderRequest> sent = new ArrayList<>();

  /** The reports of the attempts that run, by their tasks. */
  private final Map<UUID, Command> running = new LinkedHashMap<>();

  private Seen seen;
  private int starts;

  /**
   * What senders and operators have seen. A restore takes it back to the time of the backup.
   *
   * @param ends the last records of the outermost instances that have ended
   */
  private record Seen(
      OrderBooks books,
      Map<UUID, Status> instances,
      Map<UUID, InstanceRecord> ends,
      Map<UUID, UUID> restarts) {

    Seen copy() {
      return new Seen(
          books.copy(),
          new LinkedHashMap<>(instances),
          new LinkedHashMap<>(ends),
          new LinkedHashMap<>(restarts));
    }
  }

  OrderStory(Orders plot, Partition partition, SplittableRandom random) {
    this.plot = plot;
    this.partition = partition;
    this.random = random;
    this.seen =
        new Seen(
            new OrderBooks(journal),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>());
  }

  Journal run(int level) {
    byte[] empty = partition.snapshot();
    try {
      apply("engine level " + level, new Command.RaiseLevel(level));
      CatalogValues.changes(CatalogValues.of(plot.model()), partition.engine.values())
          .forEach(value -> apply("a value of the catalog", value));
      actSome();
      Seen atBackup = seen.copy();
      byte[] backup = partition.snapshot();
      actSome();
      if (random.nextInt(3) == 0) {
        restore(backup, atBackup);
      }
      actSome();
      bringToRest();
    } catch (RuntimeException e) {
      journal.broke(Rule.INTERNAL_ERROR, e);
      Stream.of(e.getStackTrace()).limit(12).forEach(frame -> journal.add("    at " + frame));
    }
    partition.load(empty);
    return journal;
  }

  private void actSome() {
    for (int i = 5 + random.nextInt(25); i > 0 && journal.broken.isEmpty(); i--) {
      act(random.nextInt(100));
      seen.books.check(listed(), false);
    }
  }

  private void act(int chance) {
    if (chance < 10) {
      Command.Run run = OrderRequest.start(key(), TaggedFields.NONE);
      apply("start", EngineRig.message("shop", "s" + starts++, List.of(run), List.of()));
    } else if (chance < 35) {
      sendNew();
    } else if (chance < 47 && !sent.isEmpty()) {
      send(any(sent));
    } else if (chance < 62 && !seen.instances.isEmpty()) {
      operate(any(seen.instances.keySet()));
    } else if (chance < 64) {
      recover();
    } else if (chance < 70) {
      deliverAgain();
    } else if (chance < 95 && !running.isEmpty()) {
      apply("report", running.remove(any(running.keySet())));
    } else {
      advance(random.nextInt(4) == 0 ? 61 : 6);
    }
  }

  private String key() {
    return random.nextInt(4) == 0 ? "b" : "a";
  }

  private void sendNew() {
    Way way =
        any(
            List.of(
                Way.RULE,
                Way.RULE,
                Way.RULE,
                Way.KEEP,
                Way.START,
                Way.DIRECT,
                Way.DIRECT,
                Way.CANCEL));
    if ((way == Way.START && plot.isOnce) || (way == Way.DIRECT && seen.instances.isEmpty())) {
      way = Way.RULE;
    }
    UUID instance = way == Way.DIRECT ? any(seen.instances.keySet()) : null;
    sent.add(
        new OrderRequest(sent.size(), way, any(NAMES), key(), random.nextInt(6) == 0, instance));
    send(sent.getLast());
  }

  private void send(OrderRequest request) {
    UUID restart = request.instance() == null ? null : lastRestart(request.instance());
    seen.books.repeated(request.number());
    if (!(apply(request.toString(), request.command(partition.now, restart))
        instanceof Outcome.Rejection)) {
      seen.books.confirmed(request.number(), request.drop());
    }
  }

  private @Nullable UUID lastRestart(UUID instance) {
    UUID next = seen.restarts.get(instance);
    return next == null ? null : Objects.requireNonNullElse(lastRestart(next), next);
  }

  private void operate(UUID instance) {
    Status status = seen.instances.get(instance);
    int chance = random.nextInt(6);
    if (chance == 0) {
      MoveOptions options = new MoveOptions(List.of(), false, new TreeMap<>());
      apply(
          "move " + instance, new Command.MoveInstance(instance, 2, definitions(2), OTTO, options));
    } else if (status == Status.FAILED && chance < 3) {
      apply("retry " + instance, new Command.RetryInstance(instance, OTTO, Retry.from(null)));
    } else if (status == Status.FAILED && chance == 3) {
      discard(instance);
    } else if (status == Status.FAILED || status == Status.CANCELLED) {
      restart(instance);
    } else if (chance == 1) {
      apply(
          "cancel " + instance,
          new Command.CancelInstance(instance, "", random.nextBoolean(), OTTO));
    }
  }

  private void discard(UUID instance) {
    apply("discard " + instance, new Command.DiscardDeadLetter(instance));
    seen.instances.remove(instance);
  }

  private void restart(UUID instance) {
    TaggedFields old =
        partition.engine.forNewStart(instance).orElse(seen.ends.get(instance)).fields();
    Command.Run run =
        OrderRequest.start(old.textOrEmpty(Field.BUSINESS_KEY), Starter.ofRetry(old, OTTO.name()));
    Command message =
        EngineRig.message(
            Starter.RETRIES, Starter.RETRY_PREFIX + instance, List.of(run), List.of());
    List<UUID> before = List.copyOf(seen.instances.keySet());
    if (apply("restart " + instance, message) instanceof Outcome.Accepted accepted
        && !before.contains(accepted.instances().getFirst())) {
      seen.restarts.put(instance, accepted.instances().getFirst());
      seen.books.restarted();
      if (random.nextBoolean() && !sent.isEmpty()) {
        send(any(sent));
      }
      discard(instance);
    }
  }

  private void deliverAgain() {
    var entries = partition.engine.deadRequests().all();
    if (entries.isEmpty()) {
      return;
    }
    DeadRequest entry = any(entries.values());
    long request = number((LostSignal) entry.content());
    if (apply("deliver " + request, new Command.DeliverDeadLetter(entry.id()))
        == Outcome.Done.DONE) {
      seen.books.deliveredAgain(request);
    }
  }

  /** A new leader has the same state as a killed node that starts again, but loses the workers. */
  private void recover() {
    byte[] before = EngineRig.snapshot(partition.engine);
    journal.add("the leader is killed");
    partition.recover();
    if (!Arrays.equals(before, partition.snapshot())) {
      journal.broke(Rule.REPLICA_DIFFERS, "after the kill");
    }
    if (random.nextBoolean()) {
      loseWorkers();
    }
    if (!sent.isEmpty()) {
      // Its response was lost.
      send(sent.getLast());
    }
  }

  private void restore(byte[] backup, Seen atBackup) {
    journal.add("the backup is restored, and the senders repeat their requests");
    partition.load(backup);
    partition.snapshot();
    seen = atBackup;
    loseWorkers();
    sent.forEach(this::send);
  }

  private void loseWorkers() {
    running.clear();
    List<String> all =
        Stream.iterate(0, it -> it <= partition.session, it -> it + 1).map(it -> "s" + it).toList();
    partition.session++;
    apply("the workers are lost", new Command.LoseWorkers(all, 0));
  }

  private void advance(int minutes) {
    partition.now += minutes * 60_000L;
    apply("after " + minutes + " minutes", new Command.Advance());
  }

  private void bringToRest() {
    do {
      for (UUID instance : List.copyOf(seen.instances.keySet())) {
        apply("cancel at the end", new Command.CancelInstance(instance, "", true, OTTO));
        discard(instance);
      }
      advance(61);
    } while (!seen.instances.isEmpty());
    seen.books.check(listed(), true);
  }

  private List<Long> listed() {
    return partition.engine.deadRequests().all().values().stream()
        .map(DeadRequest::content)
        .filter(LostSignal.class::isInstance)
        .map(it -> number((LostSignal) it))
        .toList();
  }

  private static long number(LostSignal lost) {
    return lost.reach().cancels()
        ? Long.parseLong(lost.routed().messageId())
        : number(lost.routed().signal().payload());
  }

  private static long number(byte[] payload) {
    return AccountBooks.number(EngineRig.text(payload), "n");
  }

  private static List<Entry.Definition> definitions(int version) {
    return Stream.of("main", "part")
        .map(it -> new Entry.Definition(it, version, EngineRig.bytes("{}")))
        .toList();
  }

  private Outcome apply(String name, Command command) {
    boolean isKnown = partition.engine.hasDefinition("main", 1);
    Applied applied =
        partition.apply(command, isKnown ? List.of() : definitions(1), random.nextLong());
    Outcome outcome = applied.outcomes().getFirst();
    journal.add(name);
    if (outcome instanceof Outcome.Rejection(var reason, String message, _)) {
      journal.add("    " + reason + ": " + message);
      if (reason == Outcome.Reason.INTERNAL || reason == Outcome.Reason.BAD_DEFINITION) {
        journal.broke(Rule.INTERNAL_ERROR, message);
      }
    }
    applied.finished().forEach(record -> seen.ends.put(record.id(), record));
    applied.events().forEach(this::read);
    // One cancellation can reach several instances.
    applied.events().stream()
        .flatMap(
            it ->
                it instanceof Event.SignalChanged signal
                        && signal.cancels()
                        && signal.status() == SignalStatus.DELIVERED
                    ? Stream.of(signal.messageId())
                    : Stream.empty())
        .distinct()
        .forEach(id -> seen.books.used(Long.parseLong(id)));
    applied.cancellations().forEach(running::remove);
    applied.assignments().forEach(task -> running.put(task.task(), report(task)));
    return outcome;
  }

  private void read(Event event) {
    switch (event) {
      case Event.InstanceChanged it when it.fields().text(Field.PARENT) == null -> {
        journal.add("    " + it.instance() + " is " + it.status().word());
        seen.instances.put(it.instance(), it.status());
      }
      case Event.TaskChanged it
          when it.status() == Status.COMPLETED && Endings.stepId(it).startsWith("take_") -> {
        long request = number(Objects.requireNonNull(it.result()));
        journal.add("    " + it.step() + " takes " + request);
        seen.books.used(request);
      }
      case Event.SignalChanged it ->
          journal.add(
              "    %s is %s: %s".formatted(it.messageId(), it.status().word(), it.reason()));
      default -> {}
    }
  }

  private Command report(Assignment task) {
    return random.nextInt(5) == 0
        ? new Command.FailTask(task.task(), task.attempt(), "http_4xx", "refused", false)
        : EngineRig.completion(task, "{}");
  }

  private <T> T any(Collection<T> all) {
    return List.copyOf(all).get(random.nextInt(all.size()));
  }
}
