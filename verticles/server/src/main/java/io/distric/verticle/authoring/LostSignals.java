package io.distric.verticle.authoring;

import io.distric.api.Event;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Confined to one thread. Counts the signals of a test that no wait has used. */
final class LostSignals {

  private final Set<String> started = new HashSet<>();
  private final Map<Loss, Integer> counts = new LinkedHashMap<>();

  private record Loss(String workflow, String signal, String why) {}

  void follow(Event event) {
    if (event instanceof Event.InstanceChanged instance) {
      started.add(instance.workflow());
    } else if (event instanceof Event.SignalChanged signal && !signal.cancels()) {
      switch (signal.status()) {
        case DELIVERED, DELIVERING, KEPT, REFUSED -> {}
        case UNMATCHED -> count(signal, "it found no open instance");
        case EXPIRED -> count(signal, "it was kept, but no instance started in time");
        case UNUSED -> count(signal, String.valueOf(signal.reason()));
      }
    }
  }

  private void count(Event.SignalChanged signal, String why) {
    // Labels select any number of instances, also none.
    if (signal.labels().isEmpty()) {
      counts.merge(new Loss(signal.workflow(), signal.name(), why), 1, Integer::sum);
    }
  }

  /** Leaves out workflows without an instance, because a test runs only those that it needs. */
  Stream<String> sentences() {
    return counts.entrySet().stream()
        .filter(it -> started.contains(it.getKey().workflow))
        .map(it -> sentence(it.getKey(), it.getValue()));
  }

  private static String sentence(Loss loss, int count) {
    return "signal '%s.%s' was lost%s: %s"
        .formatted(loss.workflow, loss.signal, count == 1 ? "" : " " + count + " times", loss.why);
  }
}
