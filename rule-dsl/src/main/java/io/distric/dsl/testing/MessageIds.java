package io.distric.dsl.testing;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.Test;
import io.distric.dsl.expand.EndpointSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Confined to one thread. Recognizes the messages of a test that repeat an {@code id}. */
final class MessageIds {

  private final Model model;
  private final Map<List<String>, Observation> first = new HashMap<>();

  MessageIds(Model model) {
    this.model = model;
  }

  /** Returns the first message with the id, if a node with default settings still knows it. */
  Optional<Observation> firstCopy(Test.Given given, Sender sender, long now) {
    return given
        .id()
        .map(id -> first.get(List.of(sender.name(), id)))
        .filter(it -> now - it.now() < Duration.ofDays(days(sender)).toMillis());
  }

  private int days(Sender sender) {
    return model.endpoints().stream()
        .filter(it -> sender.isEndpoint(it.name()))
        .mapToInt(it -> EndpointSettings.of(it).idDays())
        .reduce(1, Math::max);
  }

  /** Remembers a message that has had an effect, or that a window has counted. */
  void add(Test.Given given, Observation message) {
    given.id().ifPresent(id -> first.put(List.of(message.sender().name(), id), message));
  }
}
