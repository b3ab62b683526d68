package io.distric.workflow.endings;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.api.ends.EndReason;
import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.endings.Effect.Undo;
import io.distric.workflow.endings.End.Cause;
import io.distric.workflow.endings.Step.Kind;
import io.distric.workflow.endings.Step.Trait;
import io.distric.workflow.endings.Story.Cue;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a story on a new engine, and shows all that happens to the judge. Used once.
 *
 * <p>The actions of a wait are {@code signal}, {@code undo_signal} and {@code never}.
 */
final class Play {

  private static final int ENTRIES_MAX = 5000;

  final Journal journal = new Journal();
  final Facts facts = new Facts();
  final Node node;
  final Place main;
  final Judge judge;

  /** The course of the play until the first end of its instance. */
  final Course course = new Course();

  /** The children that have started, by the names of their places. */
  final Map<String, UUID> children = new HashMap<>();

  /** The steps and undos that have failed since the last repair, by their ids. */
  final List<String> failedSteps = new ArrayList<>();

  Status status = Status.PENDING;

  private final Partner partner = new Partner(facts, journal);
  private final Operator operator = new Operator(this);
  private final Map<String, Place> places = new HashMap<>();
  private final Map<String, Step> steps = new HashMap<>();
  private final Map<String, Queue<Cue>> cues = new HashMap<>();
  private final Map<UUID, String> indexes = new HashMap<>();
  private final Map<UUID, Attempt> running = new LinkedHashMap<>();
  private final Map<Place, Long> deadlines = new LinkedHashMap<>();
  private final Queue<Due> agenda =
      new PriorityQueue<>(
          Comparator.comparingLong(Due::time)
              .thenComparing(Due::subject)
              .thenComparingInt(Due::number));
  private int scheduled;
  private @Nullable UUID instance;
  private @Nullable Attempt reported;

  private record Due(long time, String subject, int number, Runnable action) {}

  /** An attempt of a task or an undo. The effect is null if the task only reads. */
  private record Attempt(
      Assignment task, Place place, boolean undoes, @Nullable Effect effect, Fate fate) {}

  private Play(Workflows workflows, List<Cue> all, boolean isMarked) {
    this.node = new Node(workflows, isMarked);
    this.main = new Place(workflows.main);
    this.judge = new Judge(main, facts, partner, journal);
    for (Place place : main.all()) {
      places.put(place.name, place);
      steps.put(place.step.id(), place.step);
    }
    all.forEach(it -> cues.computeIfAbsent(it.subject(), _ -> new ArrayDeque<>()).add(it));
  }

  static Play of(Workflows workflows, List<Cue> cues, boolean isMarked) {
    Play play = new Play(workflows, cues, isMarked);
    try {
      play.run();
    } catch (RuntimeException e) {
      play.journal.broke(Law.INTERNAL_ERROR, e);
      Stream.of(e.getStackTrace()).limit(12).forEach(it -> play.journal.add("    at " + it));
    }
    return play;
  }

  private void run() {
    for (Cue cue : cues.getOrDefault(Story.WORLD, new ArrayDeque<>())) {
      schedule(cue, () -> operator.act(cue.action()));
    }
    Applied started = node.start();
    instance = EngineRig.instance(started);
    read(started);
    for (int i = 0; i < ENTRIES_MAX && (status == Status.FAILED || !status.terminal()); i++) {
      if (!(status == Status.FAILED ? repair() : goOn())) {
        break;
      }
    }
    if (status == Status.FAILED || !status.terminal() || !node.open().isEmpty()) {
      journal.broke(Law.NO_END, "the instance is " + status.word());
    }
  }

  /** After the repairs of the story, all requests succeed. */
  private boolean repair() {
    Cue cue = next(Story.OPERATOR);
    if (cue == null) {
      cues.clear();
      agenda.removeIf(it -> it.subject.equals(Story.WORLD));
      return operator.bringToEnd();
    }
    operator.act(cue.action());
    return true;
  }

  private boolean goOn() {
    long timer = node.engine.gauges().nextTimer();
    Due due = agenda.peek();
    if (due != null && due.time < timer) {
      node.now = Math.max(node.now, due.time);
      agenda.remove().action.run();
    } else if (timer - node.now < 86_400_000) {
      node.now = Math.max(node.now, timer);
      passDeadlines();
      running.values().stream()
          .filter(it -> it.task.deadline() <= node.now)
          .toList()
          .forEach(this::endsUnclear);
      var _ = apply("", new Command.Advance(), () -> {});
    } else {
      return false;
    }
    return true;
  }

  private void passDeadlines() {
    for (Place workflow : List.copyOf(deadlines.keySet())) {
      if (deadlines.getOrDefault(workflow, Long.MAX_VALUE) <= node.now) {
        deadlines.remove(workflow);
        course.add("deadline of " + workflow);
        judge.raise(workflow, Cause.ACCIDENT);
      }
    }
  }

  UUID instance() {
    return Objects.requireNonNull(instance);
  }

  Place place(String name) {
    return Objects.requireNonNull(places.get(name), name);
  }

  /**
   * Applies a command, and returns whether the engine has accepted it.
   *
   * @param ifAccepted runs before the judge sees the results
   */
  boolean apply(String name, Command command, Runnable ifAccepted) {
    Applied applied = node.apply(command);
    String line = (node.now - EngineRig.START) / 1000 + " s: " + name;
    if (applied.outcomes().getFirst() instanceof Outcome.Rejection(var reason, String message, _)) {
      journal.add(line + " -> " + reason + ": " + message);
      if (reason == Outcome.Reason.INTERNAL || reason == Outcome.Reason.BAD_DEFINITION) {
        journal.broke(Law.INTERNAL_ERROR, message);
      }
      read(applied);
      return false;
    }
    journal.add(line);
    ifAccepted.run();
    read(applied);
    return true;
  }

  private void read(Applied applied) {
    running.values().stream()
        .filter(it -> applied.cancellations().contains(it.task.task()))
        .toList()
        .forEach(this::interrupted);
    for (Event event : applied.events()) {
      if (event instanceof Event.TaskChanged task) {
        read(task, applied);
      } else if (event instanceof Event.InstanceChanged changed) {
        read(changed, applied);
      }
    }
    applied.assignments().forEach(this::send);
  }

  private void read(Event.InstanceChanged event, Applied applied) {
    Place workflow = place(event.workflow() + indexesOf(event.instance(), applied));
    journal.add("    workflow " + workflow + " is " + event.status().word() + why(event.error()));
    children.put(workflow.name, event.instance());
    if (event.status() == Status.RUNNING && workflow.step.number() > 0) {
      deadlines.put(workflow, node.now + workflow.step.deadlineMillis());
    } else if (event.status().terminal()) {
      deadlines.remove(workflow);
    }
    if (workflow.equals(main)) {
      status = event.status();
      if (status.terminal()) {
        deadlines.clear();
        new LastStatus(judge, judge.ends, main, facts, partner, journal)
            .check(status, EndReason.of(event.fields()));
        course.end(status, facts, journal);
      }
    }
  }

  private void read(Event.TaskChanged event, Applied applied) {
    StringBuilder at = new StringBuilder(indexesOf(event.instance(), applied));
    String id = "";
    for (String part : event.step().split("\\.", -1)) {
      int bracket = part.indexOf('[');
      id = bracket < 0 ? part : part.substring(0, bracket);
      Step step = steps.get(id);
      if (bracket > 0 && step != null && step.isLoop() && step.number() > 1) {
        at.append(part, bracket, part.length());
      }
    }
    journal.add("    " + event.step() + " is " + event.status().word() + why(event.error()));
    if (event.status() == Status.FAILED) {
      failedSteps.add(id);
    }
    if (id.startsWith(WorkflowText.UNDO)) {
      if (event.status() == Status.FAILED) {
        Place task = place(id.substring(WorkflowText.UNDO.length()) + at);
        facts.standingIn(task).stream()
            .filter(it -> it.place.equals(task))
            .forEach(it -> it.undo = Undo.FAILED);
      }
    } else if (!event.step().endsWith("]")) {
      changed(place(id + at), event);
    }
  }

  private void changed(Place place, Event.TaskChanged event) {
    boolean isRefused = reported != null && reported.place.equals(place) && reported.fate.refuses();
    boolean opens = event.status() == Status.PENDING && !place.is(Kind.TASK);
    judge.changed(place, opens ? Status.RUNNING : event.status(), event.signal(), isRefused);
    course.add(place, event);
    boolean awaitsSignal =
        place.is(Kind.SIGNAL)
            || place.is(Kind.APPROVAL)
            || (place.is(Kind.WHILE) && place.step.number() == 0);
    if (awaitsSignal && opens) {
      Cue cue = Objects.requireNonNullElse(next(place.name), new Cue(place.name, 100, "signal"));
      if (!cue.action().equals("never")) {
        boolean undoes = cue.action().equals("undo_signal");
        schedule(cue, () -> signal(place, place.step.id() + (undoes ? WorkflowText.UNDOES : "")));
      }
    }
  }

  private String why(Event.@Nullable Failure error) {
    if (error != null && (error.code() + error.message()).contains("internal")) {
      journal.broke(Law.INTERNAL_ERROR, error);
    }
    return error == null ? "" : ", " + error.code() + ": " + error.message();
  }

  /** Returns the indexes of the loops around an instance, which it has got as its input. */
  private String indexesOf(UUID id, Applied applied) {
    return indexes.computeIfAbsent(
        id,
        _ ->
            at(
                applied.finished().stream()
                    .filter(it -> it.id().equals(id))
                    .findFirst()
                    .or(() -> node.engine.find(id))
                    .orElseThrow()
                    .input()));
  }

  private static String at(byte[] input) {
    String json = EngineRig.text(input);
    int start = json.indexOf("\"at\":\"") + 6;
    return json.substring(start, json.indexOf('"', start));
  }

  private void signal(Place wait, String name) {
    UUID receiver = instance();
    String step = null;
    if (wait.is(Kind.APPROVAL)) {
      for (InstanceRecord open : node.open()) {
        if (open.tasks().stream()
            .anyMatch(it -> it.step().equals(name) && !it.status().terminal())) {
          receiver = open.id();
          step = name;
        }
      }
    }
    byte[] payload = EngineRig.bytes("{}");
    var signal =
        new Command.SendSignal(receiver, name, payload, "ann", null, null, List.of("finance"));
    var _ = apply("signal " + name, signal.at(step), () -> {});
  }

  private void send(Assignment task) {
    Place place = place(at(task.input()));
    boolean undoes = task.type().equals("partner.refund");
    String subject = (undoes ? WorkflowText.UNDO : "") + place.name;
    Cue cue = Objects.requireNonNullElse(next(subject), new Cue(subject, 10, "ok"));
    Fate fate = Fate.valueOf(cue.action().toUpperCase(Locale.ROOT));
    journal.add("    -> " + subject + " with the key " + task.idempotencyKey());
    Effect effect = undoes ? refund(task, place, fate) : book(task, place, fate);
    if (!undoes
        && effect != null
        && (effect.isCertain || (effect.isAskedAgain && effect.isBooked && fate.refuses()))) {
      fate = Fate.OK;
    }
    Attempt attempt = new Attempt(task, place, undoes, effect, fate);
    running.put(task.task(), attempt);
    schedule(cue, () -> report(attempt));
  }

  private @Nullable Effect book(Assignment task, Place place, Fate fate) {
    if (!place.isHandler()) {
      judge.continued();
    }
    judge.sent(place);
    if (place.has(Trait.READ_ONLY)) {
      return null;
    }
    Effect effect = partner.effectOf(place, task.idempotencyKey());
    effect.isBooked |= fate.arrives;
    return effect;
  }

  private @Nullable Effect refund(Assignment task, Place place, Fate fate) {
    Effect effect = partner.effectOfUndo(place, task.idempotencyKey());
    if (effect == null) {
      journal.broke(Law.UNDONE_WRONGLY, place + " has no effect");
      return null;
    }
    if (effect.undo == Undo.NONE) {
      judge.undoes(
          effect, running.values().stream().filter(it -> !it.undoes).map(Attempt::place).toList());
      if (effect.isInDoubt() && node.now < effect.unclearUntil) {
        journal.broke(Law.UNDONE_TOO_EARLY, "the request of " + place + " can still arrive");
      }
    }
    effect.undo = Undo.BEGUN;
    effect.isRefunded |= fate.arrives;
    return effect;
  }

  private void report(Attempt attempt) {
    Assignment task = attempt.task;
    Fate fate = attempt.fate;
    if (!attempt.equals(running.get(task.task())) || fate == Fate.SILENT) {
      return;
    }
    if (fate == Fate.WORKER_LOST) {
      loseWorker();
      return;
    }
    Command report =
        fate == Fate.OK
            ? EngineRig.completion(task, "{}")
            : new Command.FailTask(task.task(), task.attempt(), fate.code, "no", !fate.refuses());
    reported = attempt;
    var _ = apply(task.step() + ": " + Step.word(fate), report, () -> learn(attempt));
    reported = null;
  }

  private void learn(Attempt attempt) {
    running.remove(attempt.task.task());
    Effect effect = attempt.effect;
    if (attempt.fate == Fate.ANSWER_LOST || attempt.fate == Fate.REQUEST_LOST) {
      endsUnclear(attempt);
    } else if (effect != null && attempt.fate == Fate.OK && attempt.undoes) {
      effect.undo = Undo.DONE;
    } else if (effect != null && attempt.fate == Fate.OK) {
      effect.isCertain = true;
    } else if (effect != null && effect.isAskedAgain && attempt.fate.refuses()) {
      effect.wasUnclear = false;
    }
  }

  void loseWorker() {
    List.copyOf(running.values()).forEach(this::endsUnclear);
    var _ = apply("the worker is lost", node.loseWorker(), () -> {});
  }

  /** The worker has stopped the attempt, so that its undo need not wait. */
  private void interrupted(Attempt attempt) {
    long until = attempt.effect == null ? 0 : attempt.effect.unclearUntil;
    endsUnclear(attempt);
    if (attempt.effect != null) {
      attempt.effect.unclearUntil = until;
    }
  }

  private void endsUnclear(Attempt attempt) {
    running.remove(attempt.task.task());
    if (attempt.effect != null && !attempt.undoes) {
      attempt.effect.wasUnclear = true;
      attempt.effect.isAskedAgain = false;
      attempt.effect.isAccepted = false;
      attempt.effect.unclearUntil = attempt.task.deadline();
    }
  }

  private @Nullable Cue next(String subject) {
    Queue<Cue> own = cues.get(subject);
    return own == null ? null : own.poll();
  }

  private void schedule(Cue cue, Runnable action) {
    agenda.add(new Due(node.now + 1000L * cue.seconds(), cue.subject(), scheduled++, action));
  }
}
