package io.distric.dsl.explore;

import io.distric.dsl.ast.Test;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The messages and mocks of a test, in a form that is easy to change.
 *
 * @param beats in the order of their times
 */
record Story(List<Beat> beats, List<Test.Mock> mocks) {

  /**
   * One message or request.
   *
   * @param id stays the same in derived stories
   * @param given without a pause and without repetitions
   * @param at milliseconds since the beginning of the test
   */
  record Beat(int id, Test.Given given, long at) {

    boolean isMessage() {
      return given.direct().isEmpty();
    }
  }

  /** Converts a test. The times are those of its playback, because schedules choose their own. */
  static Story of(Test test, Playback playback, long begin) {
    List<Beat> beats = new ArrayList<>();
    for (Test.Given given : test.givens()) {
      for (int i = 0; i < given.times() && beats.size() < playback.messages().size(); i++) {
        long at = playback.messages().get(beats.size()).at() - begin;
        beats.add(new Beat(beats.size(), given.with(given.message(), Duration.ZERO, 1), at));
      }
    }
    return new Story(beats, test.mocks());
  }

  /** Returns the id that {@link #plus(Test.Given, long)} gives. */
  int nextId() {
    return beats.stream().mapToInt(Beat::id).max().orElse(0) + 1;
  }

  /** Returns the position of a beat, or -1. */
  int indexOf(int id) {
    return IntStream.range(0, beats.size())
        .filter(i -> beats.get(i).id == id)
        .findFirst()
        .orElse(-1);
  }

  /** Adds a beat behind all that are not later. */
  Story plus(Test.Given given, long at) {
    return inserted((int) beats.stream().filter(it -> it.at <= at).count(), given, at);
  }

  /** Adds a mock, which replaces those of the same task and call. */
  Story plus(Test.Mock mock) {
    List<Test.Mock> all = new ArrayList<>(mocks);
    all.removeIf(
        it -> it.task().equals(mock.task()) && it.details().call().equals(mock.details().call()));
    all.add(mock);
    return new Story(beats, all);
  }

  /** Adds a beat directly behind another one, at the same time. */
  Story behind(Beat beat, Test.Given given) {
    return inserted(indexOf(beat.id) + 1, given, beat.at);
  }

  /** Adds a beat directly before another one, at the same time. */
  Story before(Beat beat, Test.Given given) {
    return inserted(indexOf(beat.id), given, beat.at);
  }

  private Story inserted(int index, Test.Given given, long at) {
    List<Beat> all = new ArrayList<>(beats);
    all.add(index, new Beat(nextId(), given, at));
    return new Story(all, mocks);
  }

  Story without(Set<Integer> ids) {
    return new Story(beats.stream().filter(it -> !ids.contains(it.id)).toList(), mocks);
  }

  Story replaced(Beat beat) {
    return new Story(beats.stream().map(it -> it.id == beat.id ? beat : it).toList(), mocks);
  }

  /** Moves a beat and all behind it, so that their order stays. */
  Story shifted(Beat first, long millis) {
    List<Beat> all = new ArrayList<>(beats);
    all.subList(indexOf(first.id), all.size())
        .replaceAll(it -> new Beat(it.id, it.given, it.at + millis));
    return new Story(all, mocks);
  }

  /** Returns the clauses, with {@code repeat} for equal ones. */
  List<Test.Given> givens() {
    List<Test.Given> givens = new ArrayList<>();
    long now = 0;
    for (Beat beat : beats) {
      Duration pause = Duration.ofMillis(Math.min(beat.at - now, Test.PAUSE_MAX.toMillis()));
      Test.Given given = pause.isZero() ? beat.given : beat.given.withTogether(false);
      int times = givens.isEmpty() ? 0 : givens.getLast().times();
      if (times > 0
          && times < Test.REPEATS_MAX
          && givens.getLast().equals(given.with(given.message(), pause, times))) {
        givens.removeLast();
      } else {
        times = 0;
      }
      givens.add(given.with(given.message(), pause, times + 1));
      now = beat.at;
    }
    return givens;
  }

  /** Returns the mock of one task with a constant result. */
  static Test.Mock mock(String task, Value result) {
    return Test.Mock.of(
        task, new Test.Answer.Value(LiteralValues.expression(result)), Test.Details.NONE);
  }
}
