package io.distric.verticle.authoring;

import io.distric.dsl.testing.WorkflowTrials.Unused;
import io.distric.dsl.value.Json;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.RequestContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.UUID;

/**
 * Confined to one thread. Collects the signals of a test that become dead letters. The engine
 * removes stray ones by age, so its list at the end of a long test is incomplete.
 */
final class LostSignals {

  /** The positions of the messages of the test, by their ids. */
  private final Map<String, Integer> positions;

  private final List<Unused> all = new ArrayList<>();
  private UUID last = new UUID(Long.MIN_VALUE, Long.MIN_VALUE);

  LostSignals(Map<String, Integer> positions) {
    this.positions = positions;
  }

  /** Reads the requests that the engine has listed since the last call. */
  void follow(NavigableMap<UUID, DeadRequest> listed) {
    for (DeadRequest request : listed.tailMap(last, false).values()) {
      last = request.id();
      if (request.content() instanceof RequestContent.LostSignal lost) {
        all.add(unused(request, lost.routed()));
      }
    }
  }

  private Unused unused(DeadRequest request, RoutedSignal routed) {
    return new Unused(
        routed.workflow(),
        routed.signal().name(),
        Optional.ofNullable(routed.key()),
        Json.trusted(routed.signal().payload()),
        request.at(),
        request.reason(),
        Optional.ofNullable(positions.get(routed.messageId()))
            .filter(_ -> request.code().equals("refused")));
  }

  List<Unused> all() {
    return List.copyOf(all);
  }
}
