package io.distric.workflow.pinned;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.command.LogLines;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Locality;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.PartnerValues;
import io.distric.task.api.TaskLog.Level;
import io.distric.workflow.EngineRig;
import io.distric.workflow.Fingerprint;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.KeyOrigin;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** Applies random commands of all kinds to an engine, and hashes everything that it returns. */
final class ShopStory {
  private static final List<String> ERRORS = List.of("timeout", "http_503", "declined");
  private static final int ENTRIES_PER_SNAPSHOT = 50;
  private static final long LEASE_MILLIS = 12_000;

  final Fingerprint fingerprint = new Fingerprint();

  /** The names of the commands that the engine has not rejected. */
  final Set<String> accepted = new TreeSet<>();

  /** The steps whose tasks the engine has given to a worker. */
  final Set<String> assigned = new TreeSet<>();

  /** The error codes of the instances that have ended. */
  final Set<String> errors = new TreeSet<>();

  private final PartitionEngine engine;
  private final Random random;
  private final ShopMessages messages;
  private final ShopOperator operator;
  private final List<Assignment> running = new ArrayList<>();
  private final List<InstanceRecord> failed = new ArrayList<>();
  private final List<InstanceRecord> undone = new ArrayList<>();
  private final List<AttemptId> awaited = new ArrayList<>();
  private boolean hasLevel9;
  private boolean hasLevel11;
  private long now = EngineRig.START;
  private long index;

  ShopStory(long seed, int firstLevel) {
    ShopWorkflows workflows = new ShopWorkflows(firstLevel);
    this.engine = new PartitionEngine(0, workflows);
    this.random = new Random(seed);
    this.messages = new ShopMessages(random);
    this.operator = new ShopOperator(random, messages, workflows);
  }

  /** Raises the engine level, and then applies some entries. */
  void tell(int level, int entries) {
    apply(new Command.RaiseLevel(level));
    hasLevel9 = level >= 9;
    hasLevel11 = level >= 11;
    if (level >= 12) {
      PartnerValues.changes(Map.of("http.post", 10L), 1, "", Map.of()).forEach(this::apply);
    }
    for (int i = 1; i <= entries; i++) {
      now += random.nextInt(700);
      Command command = hasLevel9 ? nextAtLevel9() : next();
      if (level >= 10) {
        command = operator.withOptionsOfLevel10(command);
      }
      if (hasLevel11) {
        command = operator.withOptionsOfLevel11(command);
      }
      if (level >= 12) {
        command = operator.withOptionsOfLevel12(command);
      }
      if (takesWork()) {
        preview(command);
      }
      apply(command);
      if (i % ENTRIES_PER_SNAPSHOT == 0) {
        fingerprint.add(EngineRig.snapshot(engine));
      }
      if (i % ENTRIES_PER_SNAPSHOT == 0 && takesWork()) {
        fingerprint.add(EngineRig.open(engine).stream().map(ShopStory::released).toList());
      }
    }
  }

  /** Below this level, a node only replays entries. It serves no reads and no dry runs. */
  private boolean takesWork() {
    return engine.gauges().level() >= EngineFeature.LEVEL_WORKING;
  }

  private static List<Object> decided(Applied applied) {
    return List.of(
        applied.outcomes(),
        applied.events(),
        applied.assignments(),
        applied.cancellations(),
        applied.awaited(),
        applied.finished());
  }

  private Command nextAtLevel9() {
    int chance = random.nextInt(100);
    LogLines log = new LogLines.Builder().add(now, Level.INFO, "still running").build();
    if (chance < 5 && !awaited.isEmpty()) {
      AttemptId ended = awaited.remove(random.nextInt(awaited.size()));
      return new Command.ConfirmEnd(ended.task(), ended.attempt(), log);
    }
    if (chance < 7 && !running.isEmpty()) {
      Assignment task = messages.any(running);
      return new Command.KeepLog(task.task(), task.attempt(), log);
    }
    if (chance < 11) {
      return new Command.LoseWorkers(List.of("s" + random.nextInt(2)), LEASE_MILLIS);
    }
    if (chance < 12) {
      return messages.any(List.of(KeyOrigin.MESSAGE, KeyOrigin.INSTANCE)).toCommand();
    }
    return chance < 40 ? operator.withOptionsOfLevel9(next()) : next();
  }

  private Command next() {
    int chance = random.nextInt(100);
    List<InstanceRecord> open = EngineRig.open(engine);
    if (chance < 42 && !running.isEmpty()) {
      return report(running.remove(random.nextInt(running.size())));
    }
    if (chance < 56 && !open.isEmpty()) {
      return operator.forOpen(messages.any(open));
    }
    if (chance < 66 && !failed.isEmpty()) {
      InstanceRecord recent =
          failed.get(failed.size() - 1 - random.nextInt(Math.min(3, failed.size())));
      return operator.forFailed(recent);
    }
    if (chance < 68 && !undone.isEmpty()) {
      return messages.restart(undone.removeLast(), now);
    }
    if (chance < 76) {
      return messages.start(now);
    }
    if (chance < 82) {
      return hasLevel11 && random.nextBoolean()
          ? messages.startingSignal(now)
          : messages.signal(now);
    }
    if (chance < 83) {
      return new Command.LoseWorkers(List.of("s" + random.nextInt(2)), 3000);
    }
    return chance < 88 ? operator.forCluster() : new Command.Advance();
  }

  private Command report(Assignment task) {
    LogLines log = new LogLines.Builder().add(now, Level.INFO, "at " + task.step()).build();
    return switch (random.nextInt(12)) {
      case 0 -> new Command.ReleaseTask(task.task(), task.attempt());
      case 1, 2 ->
          new Command.FailTask(
                  task.task(), task.attempt(), messages.any(ERRORS), "no", random.nextBoolean())
              .withLog(log);
      default -> new Command.CompleteTask(task.task(), task.attempt(), messages.payload());
    };
  }

  private void preview(Command command) {
    if (command instanceof Command.MoveInstance move) {
      fingerprint.add(List.of(released(engine.previewMoves(List.of(move), now).getFirst())));
    } else if (command instanceof Command.RetryInstance retry) {
      fingerprint.add(released(engine.previewRepair(retry, now)));
      fingerprint.add(engine.forNewStart(retry.instance()));
    }
  }

  /** A list is no decision, so it can show the signals that wait. The snapshots cover them. */
  private static InstanceRecord released(InstanceRecord open) {
    return open.with(
        open.fields()
            .without(TaggedFields.Field.WAITING_SIGNALS)
            .without(TaggedFields.Field.WAITING_SIGNAL_COUNT));
  }

  /** A dry run is no decision, so it can warn of more than it did in the release. */
  private static MovePreview released(MovePreview preview) {
    Set<MoveEffect.Kind> warnings =
        EnumSet.of(
            MoveEffect.Kind.MISSING,
            MoveEffect.Kind.FORGET,
            MoveEffect.Kind.RESET,
            MoveEffect.Kind.COMPENSATE,
            MoveEffect.Kind.FUTILE);
    return new MovePreview(
        preview.outcome(),
        preview.effects().stream()
            .filter(it -> !warnings.contains(it.kind()) && it.certain() == null)
            .map(ShopStory::released)
            .toList());
  }

  /** The release had one kind for all tasks that run again, and another one for a new key. */
  private static MoveEffect released(MoveEffect effect) {
    if (effect.kind() == MoveEffect.Kind.RESEND) {
      return new MoveEffect(MoveEffect.Kind.REPEAT, effect.step(), effect.detail());
    }
    return effect.detail().endsWith("the new key makes a second one")
        ? new MoveEffect(MoveEffect.Kind.REMAIN, effect.step(), effect.detail())
        : effect;
  }

  private void apply(Command command) {
    List<Entry.Definition> definitions =
        ShopWorkflows.STARTED.stream()
            .flatMap(it -> ShopWorkflows.definitions(it, 1).stream())
            .filter(it -> !engine.hasDefinition(it.workflow(), 1))
            .toList();
    List<Entry.SlotReservation> slots = reserve();
    Entry entry = new Entry(now, random.nextLong(), slots, definitions, List.of(command));
    byte[] bytes = EntryCodec.encode(entry, EntryCodec.FORMAT_2);
    Applied applied = engine.apply(++index, EntryCodec.decode(ByteBuffer.wrap(bytes)));
    fingerprint.add(bytes);
    fingerprint.add(takesWork() ? applied : decided(applied));
    if (!(applied.outcomes().getFirst() instanceof Outcome.Rejection)) {
      accepted.add(command.getClass().getSimpleName());
    }
    applied.awaited().forEach(it -> awaited.add(it.attempt()));
    running.addAll(applied.assignments());
    applied.assignments().forEach(it -> assigned.add(it.step()));
    for (InstanceRecord ended : applied.finished()) {
      if (ended.error() != null) {
        errors.add(ended.error().code());
      }
      if (ended.parent() == null && ended.status() != Status.COMPLETED) {
        (ended.status() == Status.FAILED ? failed : undone).add(ended);
      }
    }
  }

  /** At level 9, one of the two sessions confirms ends, and takes tasks with labels. */
  private List<Entry.SlotReservation> reserve() {
    var slots = new Entry.SlotReservation("w", "s" + index % 2, List.of(), random.nextInt(4));
    if (!hasLevel9 || index % 2 == 1) {
      return List.of(slots);
    }
    Locality host = new Locality(true, Map.of("host", messages.customer()));
    List<String> labelled = List.of(new TaskDemand("post.label", host).key());
    return List.of(
        slots.withLease(LEASE_MILLIS),
        new Entry.SlotReservation("w", slots.session(), labelled, 1, LEASE_MILLIS));
  }
}
