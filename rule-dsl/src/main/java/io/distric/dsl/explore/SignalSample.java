package io.distric.dsl.explore;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.explore.Story.Beat;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message or a direct request of a test that sends a signal, in a form that other tests can use.
 *
 * @param name empty for a cancellation
 * @param key the value that selects the instance; missing for labels and direct signals
 */
record SignalSample(String workflow, String name, Beat beat, Value.Fields fields, Value key) {

  /** Returns the samples of a story. A message that also runs a workflow is none. */
  static List<SignalSample> in(Played played) {
    List<SignalSample> all = new ArrayList<>();
    for (Beat beat : played.story().beats()) {
      played
          .message(beat.id())
          .filter(it -> it.inputs().isEmpty() && !beat.given().refused())
          .ifPresent(it -> all.addAll(of(beat, it)));
    }
    return all;
  }

  private static List<SignalSample> of(Beat beat, Playback.Message message) {
    Value.Fields fields = message.fields();
    if (beat.given().direct().orElse(null) instanceof Test.Direct.Signal it) {
      return List.of(
          new SignalSample(it.workflow(), it.name(), beat, fields, Value.Missing.MISSING));
    }
    return Stream.concat(
            message.signals().stream()
                .map(it -> new SignalSample(it.workflow(), it.name(), beat, fields, it.key())),
            message.cancels().stream()
                .map(it -> new SignalSample(it.workflow(), "", beat, fields, it.key())))
        .toList();
  }

  /** Returns a new request that sends this signal to the instance with a business key. */
  Test.Given to(Optional<String> receiver) {
    Value.Fields changed = fields;
    for (List<String> path : MessageFields.leaves(fields)) {
      if (receiver.isPresent() && MessageFields.at(fields, path).equals(key)) {
        changed = MessageFields.with(changed, path, typed(receiver.get()));
      }
    }
    Test.Given given =
        beat.given()
            .with(LiteralValues.map(changed), Duration.ZERO, 1)
            .withId(Optional.empty())
            .withTogether(false);
    return beat.isMessage() ? given : given.with(direct(workflow, name, receiver));
  }

  private Value typed(String receiver) {
    return key instanceof Value.Num && receiver.matches("-?\\d{1,18}")
        ? Value.Num.of(Long.parseLong(receiver))
        : new Value.Text(receiver);
  }

  /** Returns the direct signal to the instance with a business key, or else to the oldest one. */
  static Test.Direct direct(String workflow, String name, Optional<String> receiver) {
    Optional<Expr> key = receiver.map(Value.Text::new).map(LiteralValues::expression);
    return new Test.Direct.Signal(workflow, name, key);
  }
}
