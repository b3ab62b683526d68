package io.distric.dsl.explore;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.match.Matches;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Confined to one thread. The checks {@code repeated} and {@code race}. */
final class Repetitions {

  private static final List<String> RESOURCE = List.of("connection", "url", "path", "table", "key");
  static final String WITH_ID =
      "; if the sender gives each message an id (known for a day by default), add with { id: \"…\""
          + " } in the tests";
  static final String WITHOUT_KEEP =
      "remove 'keep' from the signal, or let the wait choose its own signal with 'where'";

  private final Application application;

  /** The rules for which a test shows that equal messages are separate events. */
  private final Set<String> counting = new HashSet<>();

  /** The workflows of which a test has two open instances with one key. */
  private final Set<String> withTwins = new HashSet<>();

  Repetitions(Application application) {
    this.application = application;
  }

  /** Returns the time for which the author has chosen to ignore repetitions of a message. */
  static long guardedMillis(
      Application application, Playback.Message message, boolean windowsGuard) {
    List<Duration> lengths = new ArrayList<>();
    for (Rule rule : application.rules(message)) {
      Set<String> read =
          ReadPaths.of(rule).stream().map(Expr.Path::head).collect(Collectors.toSet());
      application.model().windows().stream()
          .filter(it -> windowsGuard && read.contains(it.name()))
          .forEach(
              it ->
                  it.find(SettingWord.OVER)
                      .flatMap(EndpointSettings::duration)
                      .ifPresent(lengths::add));
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Run run) {
          run.options()
              .find(StartOptions.COOLDOWN)
              .map(it -> EndpointSettings.duration(it).orElse(Duration.ofMinutes(1)))
              .ifPresent(lengths::add);
          application
              .workflow(run.workflow())
              .flatMap(it -> it.keyOptions().once())
              .ifPresent(lengths::add);
        }
      }
    }
    return lengths.stream().mapToLong(Duration::toMillis).max().orElse(Long.MAX_VALUE);
  }

  /** Learns from a test that passes which repetitions its author intends. */
  void learn(Stage stage) {
    Played played = stage.play(stage.written());
    twins(played).forEach(it -> withTwins.add(it.workflow()));
    Map<Test.Given, List<Integer>> equal =
        played.story().beats().stream()
            .filter(Story.Beat::isMessage)
            .collect(
                Collectors.groupingBy(
                    Story.Beat::given,
                    LinkedHashMap::new,
                    Collectors.mapping(Story.Beat::id, Collectors.toList())));
    for (List<Integer> ids : equal.values()) {
      Set<String> rules =
          ids.stream()
              .flatMap(id -> played.message(id).stream())
              .flatMap(it -> it.rules().stream())
              .collect(Collectors.toSet());
      if (ids.size() > 1 && !counting.containsAll(rules)) {
        Played single = stage.play(played.story().without(Set.copyOf(ids.subList(1, ids.size()))));
        if (single.effects().all().size() != played.effects().all().size()) {
          counting.addAll(rules);
        }
      }
    }
  }

  /** Finds an effect that a copy of a message has a second time. */
  List<Harm> check(Experiment experiment, Change.Repeated change) {
    Played played = experiment.played();
    Played expected = experiment.expected();
    Playback.Message copy = played.message(change.copy()).orElse(null);
    Playback.Message original = played.message(change.original()).orElse(null);
    if (copy == null
        || original == null
        || copy.rules().isEmpty()
        || counting.containsAll(copy.rules())) {
      return List.of();
    }
    List<Call> known = changes(expected);
    List<Call> changes = changes(played);
    List<Harm> harms = new ArrayList<>();
    for (TaskFacts task : known(played, expected).toList()) {
      Rule rule = application.rule(copy, task.workflow().id()).orElseThrow();
      boolean isTwin =
          experiment.depth() == 1
              && (task.owner().undo().isPresent() || !decides(task))
              && original.rules().contains(rule.id())
              && played.instances(task.workflow().id(), Test.Ending.STARTED)
                  > expected.instances(task.workflow().id(), Test.Ending.STARTED);
      boolean isDoubled = copies(changes, task) > copies(known, task);
      boolean isMore =
          count(changes, task) > count(known, task)
              && played.standing(task.name()) > expected.standing(task.name());
      // The copy can also take the place of a later message.
      List<Call> effects = played.effects().standing(task.name());
      List<Call> usual = expected.effects().standing(task.name());
      if ((isDoubled && copies(effects, task) > copies(usual, task)) || (isMore && isTwin)) {
        String sentence =
            isDoubled
                ? "Task '%s' has a second effect, under another idempotency key."
                : "A second instance runs task '%s'.";
        harms.add(
            repeated(
                rule,
                task,
                isDoubled && !task.isUndo() ? 0 : 1,
                sentence.formatted(task.name()),
                isMore ? Harm.effectsAsIn(expected, task) : doubled(task, effects, usual)));
      }
    }
    return harms;
  }

  private Harm repeated(
      Rule rule, TaskFacts task, int rank, String sentence, Expectation expectation) {
    Optional<Effect.Run> start = application.start(rule, task.workflow().id());
    String workflow = start.map(Effect.Run::workflow).orElse(task.workflow().id());
    String cure =
        start.filter(it -> !application.replaces(it)).map(this::onlyOnce).orElse(window(rule));
    boolean isQuery =
        task.owner().undo().isEmpty()
            && WorkflowConstants.expressions(task.workflow()).stream()
                .flatMap(it -> ReadPaths.of(it).stream())
                .anyMatch(it -> it.head().equals(task.id()));
    return new Harm(
        new Harm.Cause(Check.REPEATED, start.isPresent() ? workflow : "rule " + rule.id()),
        new Harm.Subject(
            Exploration.Place.of(rule),
            List.of(task.name(), workflow, rule.id()),
            isQuery ? 1 : rank),
        sentence,
        cure + WITH_ID + (isQuery ? Harm.readOnly(task) : ""),
        List.of(expectation));
  }

  static String window(Rule rule) {
    return "declare window seen { %s  key [FIELDS]  over 30d } with the fields that identify the event, and add seen.count == 1 to the 'when' of this rule"
        .formatted(rule.on().map("on "::concat).orElse("where …"));
  }

  private String onlyOnce(Effect.Run run) {
    Workflow workflow = application.workflow(run.workflow()).orElseThrow();
    long starts =
        application.model().rules().stream()
            .filter(it -> application.start(it, run.workflow()).isPresent())
            .count();
    if (starts > 1) {
      return "add with { key: …, cooldown: 30d } to this 'run', with a key that identifies the"
          + " request";
    }
    boolean conflicts =
        Stream.of(StartOptions.ON_RUNNING, StartOptions.COOLDOWN)
            .anyMatch(it -> run.options().find(it).isPresent());
    boolean isReused = conflicts || workflow.keyOptions().onRunning().isPresent();
    return (isReused ? "if no later request has the same key, " : "")
        + "write 'key %s with { once: 30d }' in workflow '%s'%s"
            .formatted(
                workflow.key().map(ExpressionPrinter::print).orElse("input.…"),
                workflow.id(),
                conflicts ? ", and remove on_running and cooldown from this 'run'" : "");
  }

  /** Finds a copy of a signal that answers the next instance. */
  List<Harm> check(Experiment experiment, Change.Stale change) {
    Played played = experiment.played();
    Playback.Message copy = played.message(change.copy()).orElse(null);
    Playback.Message original = played.message(change.original()).orElse(null);
    if (copy == null
        || original == null
        || copy.signals().isEmpty()
        || counting.containsAll(copy.rules())) {
      return List.of();
    }
    Matches.Signal signal = copy.signals().getFirst();
    List<Run> runs =
        played.runs().stream().filter(it -> it.workflow().equals(signal.workflow())).toList();
    if (runs.size() < 2 || runs.getFirst().message() > original.position()) {
      return List.of();
    }
    Rule rule = application.rule(signal);
    return differing(played, experiment.expected()).stream()
        .map(
            task ->
                new Harm(
                    staleCause(signal.workflow()),
                    Harm.Subject.of(rule, task, 0),
                    "The kept copy answers the second instance, which changes the effects of task '%s'."
                        .formatted(task.name()),
                    WITHOUT_KEEP,
                    List.of(Harm.effectsAsIn(experiment.expected(), task))))
        .toList();
  }

  static Harm.Cause staleCause(String workflow) {
    return new Harm.Cause(Check.REPEATED, "kept signal of " + workflow);
  }

  /**
   * Finds effects that two messages have only if neither sees the row that the other one writes.
   */
  List<Harm> check(Experiment experiment, Change.Raced change) {
    Played played = experiment.played();
    Playback.Message copy = played.message(change.copy()).orElse(null);
    if (copy == null
        || copy.rules().isEmpty()
        || played.message(change.original()).filter(it -> it.rules().equals(copy.rules())).isEmpty()
        || played.effects().all().stream()
            .noneMatch(it -> application.task(it.task()).type().startsWith("table."))
        || experiment.depth() > 1) {
      return List.of();
    }
    Played expected = experiment.expected();
    Optional<Value.Fields> reply = expected.message(change.copy()).flatMap(Playback.Message::reply);
    List<Harm> harms = new ArrayList<>();
    for (TaskFacts task : application.tasks()) {
      List<Call> effects = played.effects().standing(task.name());
      List<Call> known = expected.effects().standing(task.name());
      // A second equal row matters only if it replaces another one, or if the reply differs.
      boolean matters =
          effects.stream().anyMatch(it -> !task.isIdempotent(it.params()))
              || effects.size() == known.size()
              || !reply.equals(copy.reply());
      if (matters && copies(effects, task) > copies(known, task)) {
        Rule rule = application.rule(copy, task.workflow().id()).orElseThrow();
        harms.add(
            new Harm(
                new Harm.Cause(Check.RACE, rule.id()),
                Harm.Subject.of(rule, task, 0),
                "Both read a row before either has changed it, so task '%s' has the same effect twice."
                    .formatted(task.name()),
                "read and write the row inside the workflow, and start it with a key and"
                    + " on_running: \"wait\"; or count in a window, which sees each message at"
                    + " once",
                List.of(doubled(task, effects, known))));
      }
    }
    return harms;
  }

  private static Expectation doubled(TaskFacts task, List<Call> effects, List<Call> known) {
    List<Value> found = effects.stream().map(Call::params).toList();
    List<Value> usual = known.stream().map(Call::params).toList();
    Value params =
        found.stream()
            .filter(it -> Collections.frequency(found, it) > Collections.frequency(usual, it))
            .findFirst()
            .orElseThrow();
    return Harm.effects(
        task,
        LiteralValues.map((Value.Fields) params).entries().stream()
            .filter(it -> task.params().stream().anyMatch(own -> own.key().equals(it.key())))
            .toList(),
        Collections.frequency(usual, params));
  }

  /** Finds the repetitions that need no reference. */
  List<Harm> checkAny(Experiment experiment) {
    Played played = experiment.played();
    List<Harm> harms = new ArrayList<>();
    twins(played).stream()
        .filter(it -> !withTwins.contains(it.workflow()))
        .forEach(twin -> twin(experiment, twin).ifPresent(harms::add));
    for (StepRun step : played.steps().filter(it -> it.calls().size() > 1).toList()) {
      TaskFacts task = application.task(step.name());
      int surplus = (int) step.calls().stream().filter(played.effects()::stands).count() - 1;
      if (surplus > 0
          && !task.handlesFailure()
          && !task.owner().optional()
          && task.owner().undo().isEmpty()
          && !task.isIdempotent(step.params())) {
        harms.add(
            new Harm(
                new Harm.Cause(Check.REPEATED, task.name()),
                Harm.Subject.of(task),
                "Task '%s' has a second effect, under another idempotency key."
                    .formatted(task.name()),
                "give it an idempotency_key of its own, or else an undo" + Harm.readOnly(task),
                List.of(Harm.effects(task, List.of(), played.standing(task.name()) - surplus))));
      }
    }
    return harms;
  }

  /** Returns the instances that wait for a signal while an older one with their key is open. */
  private List<Run> twins(Played played) {
    Map<List<String>, Long> openUntil = new HashMap<>();
    List<Run> twins = new ArrayList<>();
    for (Run run : played.runs()) {
      if (run.key().isPresent() && !run.child() && run.until() > run.from()) {
        List<String> key = List.of(run.workflow(), run.key().get());
        long older = openUntil.getOrDefault(key, Long.MIN_VALUE);
        if (run.steps().stream()
            .anyMatch(it -> it.at() < older && application.signalWait(it).isPresent())) {
          twins.add(run);
        }
        openUntil.merge(key, run.until(), Math::max);
      }
    }
    return twins;
  }

  private Optional<Harm> twin(Experiment experiment, Run twin) {
    Played played = experiment.played();
    String id = twin.workflow();
    Rule rule =
        played.playback().messages().stream()
            .filter(it -> it.position() == twin.message())
            .findFirst()
            .flatMap(it -> application.rule(it, id))
            .orElse(null);
    Effect.Run run = rule == null ? null : application.start(rule, id).orElse(null);
    if (rule == null
        || run == null
        || application.replaces(run)
        || !played.knows(id)
        || Stream.of(StartOptions.ON_RUNNING, StartOptions.PARALLEL)
            .anyMatch(it -> run.options().find(it).isPresent())) {
      return Optional.empty();
    }
    int keys =
        (int)
            played.runs().stream()
                .filter(
                    it ->
                        it.workflow().equals(id)
                            && it.from() <= twin.from()
                            && it.until() > twin.from())
                .map(Run::key)
                .distinct()
                .count();
    Expr at =
        LiteralValues.expression(
            new Value.Length(Duration.ofMillis(experiment.stage().offset(twin.from()))));
    return Optional.of(
        new Harm(
            new Harm.Cause(Check.REPEATED, id),
            new Harm.Subject(Exploration.Place.of(rule), List.of(id, rule.id()), 2),
            "Two instances of '%s' wait with one key, and a signal reaches only the older one."
                .formatted(id),
            "add with { on_running: \"skip\" } to this 'run', or \"replace\" if the newer request"
                + " counts; if a key is never used again, give it with { once: 30d } instead",
            List.of(Expectation.Ended.count(id, Test.Ending.OPEN, keys, Optional.of(at)))));
  }

  /** Returns the tasks that have other numbers of standing effects in two stories. */
  List<TaskFacts> differing(Played one, Played other) {
    return known(one, other)
        .filter(it -> one.standing(it.name()) != other.standing(it.name()))
        .toList();
  }

  private Stream<TaskFacts> known(Played one, Played other) {
    return application.tasks().stream()
        .filter(it -> one.knows(it.workflow().id()) && other.knows(it.workflow().id()));
  }

  /** Returns the standing effects, without those that set a state which they find already set. */
  private List<Call> changes(Played played) {
    Map<List<Value>, Call> last = new HashMap<>();
    List<Call> changes = new ArrayList<>();
    for (Call call : played.effects().all()) {
      Call before =
          last.put(
              RESOURCE.stream().map(it -> MessageFields.at(call.params(), List.of(it))).toList(),
              call);
      boolean isVoid =
          application.task(call.task()).isIdempotent(call.params())
              && before != null
              && before.task().equals(call.task())
              && before.params().equals(call.params());
      if (!isVoid && played.effects().stands(call)) {
        changes.add(call);
      }
    }
    return changes;
  }

  private static long count(List<Call> effects, TaskFacts task) {
    return effects.stream().filter(it -> it.task().equals(task.name())).count();
  }

  /** Returns the number of effects of a task that have the parameters of an earlier one. */
  private static long copies(List<Call> effects, TaskFacts task) {
    return count(effects, task)
        - effects.stream()
            .filter(it -> it.task().equals(task.name()))
            .map(Call::params)
            .distinct()
            .count();
  }

  /** A task whose result chooses a branch is probably a query. */
  private static boolean decides(TaskFacts task) {
    return task.workflow().allSteps().stream()
        .dropWhile(it -> !it.id().equals(task.id()))
        .filter(it -> it instanceof Control.If || it instanceof Step.Switch)
        .flatMap(WorkflowConstants::expressions)
        .flatMap(it -> ReadPaths.of(it).stream())
        .anyMatch(it -> it.head().equals(task.id()));
  }
}
