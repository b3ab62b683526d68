package io.distric.dsl.explore;

import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.explore.Experiment.Trouble;
import io.distric.dsl.explore.Story.Beat;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Confined to one thread. Derives the experiments of the table of outcomes. The checks do not judge
 * those that {@link Disturbances} lacks, because only the author knows which ending is right.
 */
final class OutcomeDisturbances {

  private static final int FIELDS_MAX = 40;

  private final Application application;
  private final Experiment parent;
  private final Played played;
  private final Story story;
  private final TaskDisturbances ofTasks;
  private final List<Experiment> all = new ArrayList<>();

  private OutcomeDisturbances(Application application, Reach reach, Experiment parent) {
    this.application = application;
    this.parent = parent;
    this.played = parent.played();
    this.story = played.story();
    this.ofTasks = new TaskDisturbances(application, reach, played, this::add);
  }

  /** Returns all experiments with one more disturbance. */
  static List<Experiment> of(Application application, Reach reach, Experiment parent) {
    OutcomeDisturbances found = new OutcomeDisturbances(application, reach, parent);
    found.played.mockedTasks().forEach(found.ofTasks::failAlways);
    found.all.addAll(Disturbances.of(application, reach, parent));
    found.withholdSignals();
    found.firstStarts().forEach(found::startAgain);
    found.all.addAll(UntimelySignals.of(application, reach, parent));
    return found.all;
  }

  /** Lets those tasks fail that only run because of the last disturbance, such as undos. */
  static List<Experiment> ofRemedies(
      Application application, Reach reach, Experiment parent, Played undisturbed) {
    OutcomeDisturbances found = new OutcomeDisturbances(application, reach, parent);
    List<String> tasks = new ArrayList<>(found.played.mockedTasks());
    tasks.removeAll(undisturbed.mockedTasks());
    tasks.forEach(found.ofTasks::failAlways);
    tasks.forEach(found.ofTasks::failAfterEffect);
    return found.all;
  }

  private void add(Story disturbed, Change change, String sentence) {
    all.add(parent.then(disturbed, story, change, sentence));
  }

  /** Removes the mocks of each wait without a time limit. */
  private void withholdSignals() {
    Map<String, Step.Wait> waits = new LinkedHashMap<>();
    for (StepRun step : played.steps().toList()) {
      application
          .signalWait(step)
          .filter(it -> !it.timesOut())
          .ifPresent(it -> waits.put(step.name(), it));
    }
    waits.forEach(
        (name, wait) -> {
          List<Test.Mock> others =
              story.mocks().stream()
                  .filter(it -> !it.task().equals(name) && !wait.signals().contains(it.task()))
                  .toList();
          if (others.size() < story.mocks().size()) {
            add(
                new Story(story.beats(), others),
                new Change.Other(Trouble.SILENCE, "give the wait a timeout"),
                "Nobody answers the wait '%s'.".formatted(name));
          }
        });
  }

  /** Returns the first message or direct request that starts each workflow. */
  private Map<String, Beat> firstStarts() {
    Map<String, Beat> starts = new LinkedHashMap<>();
    for (Beat beat : story.beats()) {
      if (beat.isMessage() || isDirectStart(beat)) {
        played
            .message(beat.id())
            .ifPresent(
                message ->
                    played.runs().stream()
                        .filter(it -> !it.child() && it.message() == message.position())
                        .forEach(it -> starts.putIfAbsent(it.workflow(), beat)));
      }
    }
    return starts;
  }

  private static boolean isDirectStart(Beat beat) {
    return beat.given().direct().orElse(null) instanceof Test.Direct.Start;
  }

  private void startAgain(String workflow, Beat beat) {
    if (isDirectStart(beat)) {
      add(
          story.plus(beat.given(), beat.at() + Disturbances.SECOND),
          new Change.Repeated(beat.id(), story.nextId()),
          "A client starts '%s' again after 1s, with the same input.".formatted(workflow));
    }
    if (!keys(played, workflow).isEmpty()) {
      Playback.Message message = played.message(beat.id()).orElseThrow();
      MessageFields.leaves(message.fields()).stream()
          .filter(it -> !it.isEmpty())
          .limit(FIELDS_MAX)
          .flatMap(field -> withOther(workflow, beat, message.fields(), field).stream())
          .filter(it -> hasSameKeyAndOtherInput(it, workflow, message))
          .findFirst()
          .ifPresent(all::add);
    }
  }

  private Optional<Experiment> withOther(
      String workflow, Beat beat, Value.Fields fields, List<String> field) {
    return other(MessageFields.at(fields, field))
        .map(
            value -> {
              Test.Given given =
                  beat.given()
                      .with(
                          LiteralValues.map(MessageFields.with(fields, field, value)),
                          Duration.ZERO,
                          1)
                      .withId(Optional.empty());
              return parent.then(
                  story.plus(given, beat.at() + Disturbances.SECOND),
                  story,
                  new Change.Other("give each request its own key"),
                  "A second request for '%s' has the same key, but %s: %s."
                      .formatted(workflow, String.join(".", field), Json.text(value)));
            });
  }

  private static Optional<Value> other(Value value) {
    return Optional.ofNullable(
        switch (value) {
          case Value.Num(BigDecimal number) -> new Value.Num(number.add(BigDecimal.ONE));
          case Value.Text(String text) -> new Value.Text(nextText(text));
          case Value.Bool it -> Value.Bool.of(!it.equals(Value.Bool.TRUE));
          case Value.Items(var items) when !items.isEmpty() ->
              new Value.Items(Stream.concat(items.stream(), Stream.of(items.getFirst())).toList());
          default -> null;
        });
  }

  /** Another first digit keeps a date or a number valid. */
  private static String nextText(String text) {
    return text.matches("(?s)\\d.*")
        ? (text.charAt(0) == '3' ? "4" : "3") + text.substring(1)
        : text + "2";
  }

  private boolean hasSameKeyAndOtherInput(
      Experiment tried, String workflow, Playback.Message first) {
    Played result = tried.played();
    return result.playback().dropped().contains(workflow)
        || result.runs().stream()
            .anyMatch(it -> it.workflow().equals(workflow) && InstanceOutcome.isKeptRequest(it))
        || (keys(result, workflow).equals(keys(played, workflow))
            && result
                .message(story.nextId())
                .map(it -> it.inputs().get(workflow))
                .filter(it -> !it.equals(first.inputs().get(workflow)))
                .isPresent());
  }

  private static Set<String> keys(Played played, String workflow) {
    return played.runs().stream()
        .filter(it -> it.workflow().equals(workflow))
        .map(Run::key)
        .flatMap(Optional::stream)
        .collect(Collectors.toSet());
  }
}
