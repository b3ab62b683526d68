package io.distric.dsl.explore;

import io.distric.dsl.ast.Test;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.StoryEffects;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.testing.WorkflowTrials.Unused;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A story and its events. */
record Played(Story story, Playback playback) {

  /** Returns the result of a beat; empty if the story lacks it. */
  Optional<Playback.Message> message(int id) {
    int index = story.indexOf(id);
    return index < 0 || index >= playback.messages().size()
        ? Optional.empty()
        : Optional.of(playback.messages().get(index));
  }

  /** Returns whether all instances of a workflow could go on as long as they wanted. */
  boolean knows(String workflow) {
    return !playback.unknown().contains(workflow);
  }

  StoryEffects effects() {
    return playback.effects();
  }

  int standing(String task) {
    return effects().standing(task).size();
  }

  List<Call> calls(String task) {
    return effects().calls().stream().filter(it -> it.task().equals(task)).toList();
  }

  List<Run> runs() {
    return playback.runs();
  }

  /**
   * Returns the instance for which a lost signal was meant: the last one with its key until then,
   * or else the first one.
   */
  Optional<Run> receiver(Unused signal) {
    return runs().stream()
        .filter(it -> it.workflow().equals(signal.workflow()) && it.key().equals(signal.key()))
        .filter(it -> !InstanceOutcome.isKeptRequest(it))
        .reduce((first, next) -> next.from() <= signal.at() ? next : first);
  }

  Stream<StepRun> steps() {
    return runs().stream().filter(it -> !it.child()).flatMap(it -> it.steps().stream());
  }

  int instances(String workflow, Test.Ending ending) {
    return (int)
        runs().stream()
            .filter(it -> it.workflow().equals(workflow))
            .filter(it -> ending == Test.Ending.STARTED || it.ending() == ending)
            .count();
  }

  /** Returns whether a partner refuses a request that it has already carried out. */
  boolean refusesBookedKey() {
    Set<List<String>> booked = new HashSet<>();
    for (Call call : effects().calls()) {
      List<String> key = List.of(call.task(), call.key());
      if (call.acted()) {
        booked.add(key);
      } else if (booked.contains(key)
          && call.error().filter(TaskDisturbances::refuses).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the tasks that have got an answer from a mock, in the order of their first calls. */
  List<String> mockedTasks() {
    return effects().calls().stream()
        .filter(it -> it.source() == Call.Source.MOCK)
        .map(Call::task)
        .distinct()
        .toList();
  }

  /** Returns a value that is equal for stories with the same endings, steps and calls. */
  List<String> course() {
    return Stream.concat(
            runs().stream().map(it -> it.workflow() + " " + it.ending()),
            steps()
                .map(it -> it.name() + it.failed() + it.calls().stream().map(Call::acted).toList()))
        .toList();
  }
}
