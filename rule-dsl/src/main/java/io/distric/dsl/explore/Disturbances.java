package io.distric.dsl.explore;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Test;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.explore.Experiment.Trouble;
import io.distric.dsl.explore.Story.Beat;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Derives the experiments with one more disturbance from a story. Confined to one thread. */
final class Disturbances {

  static final long SECOND = 1000;
  static final long MINUTE = 60 * SECOND;

  /** Providers repeat a message for up to three days. */
  private static final long REPEATS_WITHIN = Duration.ofDays(4).toMillis();

  private static final int MESSAGES_MAX = 12;
  private static final int DELAYS_MAX = 3;
  private static final int TIMES_MAX = 8;
  private static final int FIELDS_MAX = 40;

  private final Application application;
  private final Reach reach;
  private final Experiment parent;
  private final Stage stage;
  private final Played played;
  private final Story story;
  private final List<Experiment> all = new ArrayList<>();

  private Disturbances(Application application, Reach reach, Experiment parent) {
    this.application = application;
    this.reach = reach;
    this.parent = parent;
    this.stage = parent.stage();
    this.played = parent.played();
    this.story = played.story();
  }

  /** Returns the experiments. Those that most often show something new in a pair come first. */
  static List<Experiment> of(Application application, Reach reach, Experiment parent) {
    Disturbances written = new Disturbances(application, reach, parent);
    Optional<Experiment> answered =
        parent.depth() == 0 ? written.withMockedSignals() : Optional.empty();
    if (answered.isEmpty()) {
      return written.derive();
    }
    List<Experiment> all = new Disturbances(application, reach, answered.get()).derive();
    written.derive().stream()
        .filter(
            it ->
                !(it.change() instanceof Change.Spoiled
                        || it.change() instanceof Change.Unavailable)
                    && it.story().mocks().equals(written.story.mocks()))
        .forEach(all::add);
    return all;
  }

  /**
   * Replaces the direct signals by mocks, if this changes no effect. A mock answers as a person
   * does: when it is asked, also by a late or a second instance, and never without an instance.
   */
  private Optional<Experiment> withMockedSignals() {
    List<Beat> beats = new ArrayList<>();
    List<Test.Mock> mocks = new ArrayList<>(story.mocks());
    for (Beat beat : story.beats()) {
      if (!(beat.given().direct().orElse(null) instanceof Test.Direct.Signal signal)) {
        beats.add(beat);
      } else if (!beat.given().refused()) {
        played
            .message(beat.id())
            .ifPresent(it -> mocks.add(Story.mock(signal.name(), it.fields())));
      }
    }
    Story mocked = new Story(beats, mocks);
    Experiment answered =
        new Experiment(stage, mocked, mocked, parent.change(), parent.sentences());
    return Optional.of(answered)
        .filter(
            it ->
                !mocked.equals(story)
                    && tasksWithEffects(it.played()).equals(tasksWithEffects(played))
                    && it.played().playback().violations().isEmpty()
                    && it.played().playback().unknown().equals(played.playback().unknown()));
  }

  private static List<String> tasksWithEffects(Played played) {
    return played.effects().all().stream().map(Call::task).sorted().toList();
  }

  private List<Experiment> derive() {
    List<Beat> beats = reach.limited(distinctBeats(), MESSAGES_MAX, "messages of a story");
    List<String> tasks = played.mockedTasks().reversed();
    // An invalid copy can pass a guard that stops an equal one.
    Predicate<Beat> isCopy =
        it -> parent.change() instanceof Change.Repeated repeated && repeated.copy() == it.id();
    story.beats().stream()
        .filter(isCopy)
        .filter(it -> played.message(it.id()).isPresent())
        .forEach(this::spoil);
    played.runs().forEach(this::retry);
    TaskDisturbances ofTasks = new TaskDisturbances(application, reach, played, this::add);
    tasks.forEach(ofTasks::disturbCalls);
    beats.forEach(this::repeat);
    reach.limited(played.runs(), TIMES_MAX, "instances of a story").forEach(this::cancel);
    tasks.forEach(ofTasks::fail);
    beats.forEach(this::delay);
    withholdMockedSignals();
    beats.stream().filter(isCopy.negate()).forEach(this::spoil);
    return all;
  }

  /** Returns only the first and the last of consecutive equal messages. */
  private List<Beat> distinctBeats() {
    List<Beat> beats = story.beats();
    IntPredicate differsFromNext =
        i ->
            i < 0
                || i + 1 == beats.size()
                || !beats.get(i).given().equals(beats.get(i + 1).given())
                || !rules(i).equals(rules(i + 1));
    return IntStream.range(0, played.playback().messages().size())
        .filter(i -> differsFromNext.test(i - 1) || differsFromNext.test(i))
        .mapToObj(beats::get)
        .filter(it -> !it.given().refused())
        .filter(
            it -> it.isMessage() || it.given().direct().orElse(null) instanceof Test.Direct.Signal)
        .toList();
  }

  private List<String> rules(int index) {
    List<Playback.Message> messages = played.playback().messages();
    return index < messages.size() ? messages.get(index).rules() : List.of();
  }

  private void add(Story disturbed, Change change, String sentence) {
    add(disturbed, story, change, sentence);
  }

  private void add(Story disturbed, Story reference, Change change, String sentence) {
    all.add(parent.then(disturbed, reference, change, sentence));
  }

  private void retry(Run run) {
    if (run.ending() == Test.Ending.FAILED || run.ending() == Test.Ending.COMPENSATED) {
      add(
          story.plus(operation(true, run), wholeSeconds(stage.offset(run.until())) + MINUTE),
          new Change.Other("give the tasks that a retry repeats an undo"),
          "An operator retries '%s'.".formatted(run.workflow()));
    }
  }

  private void cancel(Run run) {
    if (run.child() && !application.isDetached(run.workflow())) {
      return;
    }
    Change change =
        new Change.Other(
            Trouble.CANCELLATION,
            "give the earlier tasks an undo, or keep their effects with 'commit'");
    String sentence = "An operator cancels '%s'.".formatted(run.workflow());
    List<Long> times =
        run.steps().stream()
            .map(it -> wholeSeconds(stage.offset(it.at())) + SECOND)
            .filter(it -> it < stage.offset(run.until()))
            .distinct()
            .toList();
    for (long time : reach.limited(times, TIMES_MAX, "times for a cancellation")) {
      add(story.plus(operation(false, run), time), change, sentence);
    }
  }

  private static Test.Given operation(boolean retries, Run run) {
    return Test.Given.of(
        new Test.Direct.Operation(
            retries,
            run.workflow(),
            run.key().map(Value.Text::new).map(LiteralValues::expression)));
  }

  static long wholeSeconds(long millis) {
    return millis - millis % SECOND;
  }

  private void repeat(Beat beat) {
    Playback.Message message = played.message(beat.id()).orElseThrow();
    if (application.hasId(beat.given(), message)) {
      return;
    }
    int copy = story.nextId();
    Set<Long> times = new TreeSet<>(List.of(beat.at() + SECOND));
    story.beats().forEach(it -> times.add(it.at() + MINUTE));
    played.runs().stream()
        .filter(it -> it.until() != Long.MAX_VALUE)
        .forEach(it -> times.add(wholeSeconds(stage.offset(it.until())) + MINUTE));
    long end = beat.at() + Math.min(REPEATS_WITHIN, guardedMillis(beat, message));
    times.removeIf(it -> it <= beat.at() || it >= end);
    for (long time : reach.limited(List.copyOf(times), TIMES_MAX, "times for a repetition")) {
      add(
          story.plus(beat.given(), time),
          new Change.Repeated(beat.id(), copy),
          "%s comes again after %s.".formatted(name(beat), Harm.time(time - beat.at())));
    }
    add(
        story.behind(beat, beat.given().withTogether(true)),
        story.behind(beat, beat.given().withTogether(false)),
        new Change.Raced(beat.id(), copy),
        name(beat) + " comes twice at the same time.");
    message.signals().stream()
        .filter(it -> it.keep().isPositive())
        .findFirst()
        .ifPresent(signal -> askAgain(beat, signal));
  }

  /** A window is a guard only if it stops the first copy. */
  private long guardedMillis(Beat beat, Playback.Message message) {
    boolean windowsGuard =
        !application.model().windows().isEmpty()
            && stage
                .play(story.plus(beat.given(), beat.at() + SECOND))
                .message(story.nextId())
                .filter(it -> it.rules().equals(message.rules()))
                .isEmpty();
    long millis = Repetitions.guardedMillis(application, message, windowsGuard);
    if (millis < REPEATS_WITHIN) {
      reach.noteLimit(
          "messages for rule '%s' were repeated only within %s"
              .formatted(message.rules().getFirst(), Harm.time(millis)));
    }
    return millis;
  }

  /** Lets each wait time out that a mock has answered. */
  private void withholdMockedSignals() {
    Set<String> mocked = story.mocks().stream().map(Test.Mock::task).collect(Collectors.toSet());
    played
        .steps()
        .filter(
            step ->
                !step.failed()
                    && application
                        .signalWait(step)
                        .filter(
                            it ->
                                it.timesOut()
                                    && (mocked.contains(step.name())
                                        || !Collections.disjoint(mocked, it.signals())))
                        .isPresent())
        .map(StepRun::name)
        .distinct()
        .forEach(
            wait ->
                add(
                    story.plus(
                        Test.Mock.of(
                            wait,
                            new Test.Answer.Fault(TaskError.TIMEOUT.code()),
                            Test.Details.NONE)),
                    new Change.Other(
                        Trouble.SILENCE,
                        "let the workflow end, or undo its effects, when this wait times out"),
                    "Nobody answers the wait '%s'.".formatted(wait)));
  }

  /** Repeats the messages before a kept signal, while a copy of the signal is still kept. */
  private void askAgain(Beat answer, Matches.Signal signal) {
    List<Beat> before = story.beats().subList(0, story.indexOf(answer.id()));
    if (parent.depth() > 0
        || before.isEmpty()
        || before.size() > MESSAGES_MAX
        || before.stream()
            .anyMatch(
                it ->
                    !it.isMessage()
                        || application.hasId(it.given(), played.message(it.id()).orElseThrow()))) {
      return;
    }
    long pause = Math.min(REPEATS_WITHIN, signal.keep().toMillis() / 2);
    Story again = story;
    for (Beat beat : before) {
      again = again.plus(beat.given(), answer.at() + pause + beat.at() - before.getFirst().at());
    }
    add(
        again.plus(answer.given(), answer.at() + SECOND),
        again,
        new Change.Stale(answer.id(), again.nextId()),
        "%s comes twice, and %s later '%s' starts again with the same key."
            .formatted(name(answer), Harm.time(pause), signal.workflow()));
  }

  private void delay(Beat beat) {
    Story absent = story.without(Set.of(beat.id()));
    add(
        absent,
        new Change.Other(
            Trouble.SILENCE,
            "let the workflow end, or undo its effects, when the wait for this message times out"),
        name(beat) + " never comes.");
    Change change =
        new Change.Other(
            "handle this order of events, for example with 'keep' at the signal, or with a further"
                + " wait after the time-out");
    int index = story.indexOf(beat.id());
    if (index > 0) {
      List<Long> times =
          stage
              .play(absent)
              .steps()
              .map(it -> wholeSeconds(stage.offset(it.at())) + SECOND)
              .filter(it -> it > beat.at() + SECOND)
              .distinct()
              .toList();
      for (long time : reach.limited(times, DELAYS_MAX, "delays of a message")) {
        add(
            story.shifted(beat, time - beat.at()),
            change,
            "%s comes %s late.".formatted(name(beat), Harm.time(time - beat.at())));
      }
    }
    if (index + 1 < story.beats().size() && canOvertake(story.beats().get(index + 1))) {
      Beat next = story.beats().get(index + 1);
      add(
          absent.plus(beat.given(), next.at() + SECOND),
          change,
          name(beat) + " is overtaken by the next one.");
      add(
          story
              .shifted(next, beat.at() - next.at())
              .replaced(new Beat(next.id(), next.given().withTogether(true), beat.at())),
          change,
          name(beat) + " and the next one come at the same time.");
    }
  }

  /**
   * Answers and cancellations follow their cause. Only {@code keep} says that a signal can be
   * early.
   */
  private boolean canOvertake(Beat beat) {
    Playback.Message message = played.message(beat.id()).orElse(null);
    return beat.isMessage()
        && message != null
        && message.signals().stream()
            .allMatch(it -> it.keep().isPositive() && !application.isApproval(it))
        && application.rules(message).stream()
            .flatMap(it -> it.effects().stream())
            .noneMatch(Effect.Cancel.class::isInstance);
  }

  private void spoil(Beat beat) {
    Playback.Message message = played.message(beat.id()).orElseThrow();
    if (!beat.isMessage() || beat.given().endpoint().equals(Optional.of(Sender.WORKFLOWS))) {
      return;
    }
    MessageFields fields = new MessageFields(application, beat.given(), message);
    // A message on which no rule acts is like one that never comes, unless it is counted or gets a
    // reply.
    boolean onlyActionsCount =
        application.model().windows().isEmpty()
            && stage.test().expectations().stream().noneMatch(Expectation.Always.class::isInstance)
            && stage.rulesOf(beat.given()).equals(message.rules());
    for (List<String> field : reach.limited(fields.paths(), FIELDS_MAX, "fields of a message")) {
      for (Value value :
          fields.invalidValues(field).stream()
              .limit(parent.depth() == 0 ? Long.MAX_VALUE : 1)
              .toList()) {
        Expr.MapOf spoiled = LiteralValues.map(MessageFields.with(message.fields(), field, value));
        Test.Given given = beat.given().with(spoiled, Duration.ZERO, 1);
        if (onlyActionsCount && stage.rulesOf(given).isEmpty()) {
          continue;
        }
        Story invalid = story.replaced(new Beat(beat.id(), given, beat.at()));
        String path = String.join(".", field);
        String sentence =
            name(beat)
                + (value == Value.Missing.MISSING
                    ? " lacks '" + path + "'"
                    : " has " + path + ": " + Json.text(value));
        add(invalid, new Change.Spoiled(beat.id(), field, false), sentence + ".");
        // A provider does not correct its events.
        if (parent.depth() == 0 && beat.given().endpoint().isEmpty()) {
          add(
              invalid.behind(beat, beat.given().withTogether(false)),
              new Change.Spoiled(beat.id(), field, true),
              sentence + ", and its sender corrects it.");
        }
      }
    }
  }

  private String name(Beat beat) {
    if (beat.given().direct().orElse(null) instanceof Test.Direct.Signal signal) {
      return "The signal '" + signal.name() + "'";
    }
    return played
        .message(beat.id())
        .flatMap(it -> it.rules().stream().findFirst())
        .map(rule -> "The message for rule '" + rule + "'")
        .orElse("A message");
  }
}
