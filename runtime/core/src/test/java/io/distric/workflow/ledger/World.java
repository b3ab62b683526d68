package io.distric.workflow.ledger;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.outcome.RunningQuery;
import io.distric.workflow.state.effects.CountedEffects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An engine with one outermost instance, a worker and a provider. Shows all results to the checks.
 */
final class World {

  final Journal journal;
  final Ledger ledger;
  final Endings endings;
  final Provider provider;

  /** The reports of the attempts that run. */
  final List<Provider.Answer> running = new ArrayList<>();

  final List<UUID> openChildren = new ArrayList<>();

  /** The ids of the steps that have failed since the last retry. */
  final List<String> failedSteps = new ArrayList<>();

  /** The last status and error of the outermost instance. */
  Status status = Status.PENDING;

  String errorCode = "";

  private final Catalog catalog;
  private final Boundaries boundaries;
  private final SplittableRandom random;
  final Fallbacks fallbacks;
  final SecondStarts secondStarts;

  private final Partition partition;
  private final String messageId;
  private final Map<UUID, Request> sent = new HashMap<>();
  private final Timeline lost = new Timeline();
  private @Nullable Timeline timeline;
  private @Nullable Backup backup;
  private @Nullable UUID instance;
  private boolean restored;

  /** The effect whose report the engine is processing. */
  private @Nullable Effect reported;

  private record Backup(
      byte[] snapshot, int session, Status status, String errorCode, int version) {}

  World(Catalog catalog, Partition partition, SplittableRandom random, Journal journal) {
    this.catalog = catalog;
    this.random = random;
    this.journal = journal;
    this.ledger = new Ledger(journal, catalog.isMarked);
    this.endings = new Endings(catalog, ledger, journal);
    this.boundaries = new Boundaries(catalog, journal);
    this.fallbacks = new Fallbacks(journal);
    this.provider = new Provider(random, ledger, fallbacks, journal);
    this.secondStarts = new SecondStarts(this, catalog, random);
    this.partition = partition;
    this.messageId = "m" + random.nextInt(Integer.MAX_VALUE);
  }

  /**
   * Sends the message that starts the instance.
   *
   * @param hasId whether its sender has chosen its id
   */
  void start(boolean hasId) {
    Applied applied = submit(messageId, hasId, SecondStarts.FIRST);
    instance = EngineRig.instance(applied);
    read(applied, false);
  }

  /** Sends another message with the same business key. The caller lets the checks read it. */
  Applied startAgain(int number, int value) {
    return submit(messageId + "/" + number, false, value);
  }

  Optional<InstanceRecord> find(UUID id) {
    return partition.engine.find(id);
  }

  private Applied submit(String id, boolean hasId, int value) {
    Map<String, Long> children = new TreeMap<>();
    List<Entry.Definition> definitions = catalog.definitions(1);
    definitions.stream().skip(1).forEach(it -> children.put(it.workflow(), 1L));
    String versions = children.isEmpty() ? null : ChildWorkflows.of(children).toText();
    TaggedFields fields = TaggedFields.NONE.with(TaggedFields.Field.CHILD_WORKFLOWS, versions);
    fields = fields.with(TaggedFields.Field.START_KEY, hasId ? id : null);
    String key = catalog.failsOtherInput ? ",\"id\":\"" + messageId + "\"" : "";
    byte[] input = EngineRig.bytes("{\"at\":\"main\",\"v\":\"" + value + "\"" + key + "}");
    Command.Run run = new Command.Run("rule", Catalog.MAIN, 1, input, Options.NONE, fields);
    Command message =
        EngineRig.message("client", id, List.of(run.marked(catalog.isMarked)), List.of());
    return partition.apply(message, definitions, random.nextLong());
  }

  UUID instance() {
    return Objects.requireNonNull(instance);
  }

  /** Returns whether the instance has ended, and is no dead letter. */
  boolean isOver() {
    return status.terminal() && status != Status.FAILED;
  }

  boolean apply(String name, Command command) {
    return apply(name, command, () -> {});
  }

  /**
   * Applies a command, and returns whether the engine has accepted it.
   *
   * @param ifAccepted runs before the checks see the results of the command
   */
  boolean apply(String name, Command command, Runnable ifAccepted) {
    List<MoveEffect> named = catalog.limits == null ? List.of() : partition.dryRun(command);
    Applied applied = partition.apply(command, List.of(), random.nextLong());
    if (applied.outcomes().getFirst() instanceof Outcome.Rejection(var reason, String message, _)) {
      journal.add(name + " -> " + reason + ": " + message);
      if (reason == Outcome.Reason.INTERNAL || reason == Outcome.Reason.BAD_DEFINITION) {
        journal.broke(Rule.INTERNAL_ERROR, message);
      }
      read(applied, false);
      return false;
    }
    journal.add(name);
    named.forEach(this::named);
    ifAccepted.run();
    read(applied, command instanceof Command.CancelInstance cancel && cancel.now());
    return true;
  }

  /** A dry run leaves the counted effects that it names to the operator. */
  private void named(MoveEffect effect) {
    List<String> path = CountedEffects.steps(effect.step());
    if (path.size() > 1
        && effect.certain() == null
        && !Set.of(
                MoveEffect.Kind.REPEAT,
                MoveEffect.Kind.RESEND,
                MoveEffect.Kind.REFUSAL,
                MoveEffect.Kind.COMPENSATE)
            .contains(effect.kind())) {
      journal.add("    the dry run names " + effect.step() + ": " + effect.detail());
      ledger.forget(catalog.step(path.getLast()));
    }
  }

  void read(Applied applied, boolean cancelsNow) {
    applied.events().stream().filter(it -> !secondStarts.takes(it)).forEach(this::read);
    for (InstanceRecord record : applied.finished()) {
      InstanceRecord.Parent parent = record.parent();
      if (boundaries.isDetached(record.workflow())) {
        boundaries.ended(record);
      } else if (parent == null ? !secondStarts.isLetter(record.id()) : !parent.part()) {
        endings.ended(record, cancelsNow);
      }
    }
    running.removeIf(it -> applied.cancellations().contains(it.task().task()));
    applied.assignments().forEach(this::send);
  }

  private void read(Event event) {
    endings.read(event);
    boundaries.read(event);
    fallbacks.read(event, reported);
    Event.Failure error = null;
    if (event instanceof Event.InstanceChanged changed) {
      error = changed.error();
      String why = error == null ? "" : ", " + error.code() + ": " + error.message();
      journal.add("    " + changed.workflow() + " is " + changed.status().word() + why);
      openChildren.remove(changed.instance());
      if (changed.instance().equals(instance)) {
        status = changed.status();
        errorCode = error == null ? "" : error.code();
      } else if (!changed.status().terminal() && !boundaries.isDetached(changed.workflow())) {
        openChildren.add(changed.instance());
      }
    } else if (event instanceof Event.TaskChanged task && task.status() == Status.FAILED) {
      error = task.error();
      failedSteps.add(Endings.stepId(task));
    }
    if (error != null && (error.code() + error.message()).contains("internal")) {
      journal.broke(Rule.INTERNAL_ERROR, error);
    }
  }

  private void send(Assignment task) {
    Request request = Request.of(task, catalog);
    sent.put(task.task(), request);
    boolean alerts = request.place().step().inOnFailure;
    String failure = alerts ? endings.run(task.instance()) : "";
    int level = partition.engine.gauges().level();
    running.add(provider.call(task, request, failure, level, endings.version));
    Effect effect = running.getLast().effect();
    if (!request.undoes()) {
      endings.sent(request);
      boundaries.sent(request);
    } else if (effect != null) {
      endings.undone(effect);
      fallbacks.undone(effect);
    }
    String earlier = timeline == null ? request.key() : timeline.add(request, lost);
    if (restored && !earlier.equals(request.key())) {
      journal.broke(Rule.NEW_KEY_AFTER_RESTORE, "it was " + earlier);
    }
  }

  /** Sends the report of a running attempt, unless its worker stays silent. */
  void report(Provider.Answer answer) {
    running.remove(answer);
    Command report = answer.report();
    if (report != null) {
      Effect effect = answer.effect();
      String name = "report " + answer.task().step() + " #" + (effect == null ? 0 : effect.id);
      reported = effect;
      apply(name, report, () -> learned(answer));
      reported = null;
    }
  }

  private void learned(Provider.Answer answer) {
    Effect effect = answer.effect();
    if (effect == null || !(answer.report() instanceof Command.CompleteTask)) {
      return;
    }
    if (answer.request().undoes()) {
      effect.undoOpen = false;
    } else {
      effect.answeredIn = Math.min(effect.answeredIn, endings.version);
    }
  }

  void advance(int seconds) {
    partition.now += 1000L * seconds;
    apply("after " + seconds + " s", new Command.Advance());
  }

  void loseWorker() {
    running.clear();
    apply("the worker is lost", new Command.LoseWorkers(List.of("s" + partition.session++), 0));
  }

  /** A new leader sends the running attempts again, of which the worker may have missed any. */
  void changeLeader() {
    journal.add("a new leader sends the running attempts again");
    for (Assignment task :
        partition.engine.running(RunningQuery.all(Set.of("s" + partition.session)))) {
      Request again = Request.of(task, catalog);
      Request first = Objects.requireNonNull(sent.get(task.task()));
      if (!again.key().equals(first.key())) {
        journal.broke(Rule.NEW_KEY_FOR_SAME_EFFECT, again);
      } else if (!again.body().equals(first.body())) {
        journal.broke(Rule.KEY_WITH_TWO_BODIES, again);
      }
    }
  }

  boolean acceptsDryRun(Command.MoveInstance move) {
    return partition.engine.previewMoves(List.of(move), partition.now).getFirst().outcome()
        == Outcome.Done.DONE;
  }

  /** Notes a repair that the engine has accepted. */
  void repaired(String repair) {
    if (timeline != null) {
      timeline.repaired(repair);
    }
  }

  /** Discards the dead letter. Returns whether the engine has no open instance. */
  boolean tidyUp() {
    secondStarts.discardAll();
    if (status == Status.FAILED) {
      apply("discard", new Command.DiscardDeadLetter(instance()));
    }
    if (boundaries.hasDetached()) {
      advance(600);
    }
    return EngineRig.open(partition.engine).isEmpty();
  }

  void reloadSnapshot() {
    journal.add("a snapshot is written and read");
    partition.load(EngineRig.snapshot(partition.engine));
  }

  void backUp() {
    journal.add("a backup is made");
    backup =
        new Backup(
            EngineRig.snapshot(partition.engine),
            partition.session,
            status,
            errorCode,
            endings.version);
    timeline = lost;
  }

  /** Restores the backup, if there is one. */
  boolean restore() {
    if (backup == null) {
      return false;
    }
    journal.add("the backup is restored");
    journal.checkOnly(Rule.NEW_KEY_AFTER_RESTORE, Rule.NO_END, Rule.INTERNAL_ERROR);
    partition.load(backup.snapshot);
    status = backup.status;
    errorCode = backup.errorCode;
    endings.version = backup.version;
    timeline = new Timeline();
    restored = true;
    running.clear();
    List<String> sessions = List.of("s" + backup.session);
    partition.session++;
    apply("the worker is lost", new Command.LoseWorkers(sessions, 0));
    return true;
  }
}
