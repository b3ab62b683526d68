package io.distric.verticle.members;

import io.distric.command.EngineFeature;
import io.distric.partition.PartitionMachine;
import io.distric.telemetry.Metrics;
import io.distric.verticle.data.Partitions;
import io.distric.workflow.state.KeyOrigin;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says which {@link KeyOrigin} the partitions of a namespace have. Thread-safe.
 *
 * @param configured {@code coordinate.defaultKeys} of this coordinator
 */
record KeyOriginReport(Partitions partitions, String configured) {

  /** Adds the metric by which {@code distric doctor} finds a setting without effect. */
  void addMetric(MeterRegistry registry) {
    var _ = Gauge.builder(Metrics.DEFAULT_KEYS_DIFFERING, this::differing).register(registry);
  }

  /** Returns the value for the status of the cluster. */
  String word() {
    List<String> words = used().distinct().toList();
    return words.size() == 1 ? words.getFirst() : "mixed";
  }

  private long differing() {
    return configured.isEmpty() ? 0 : used().filter(it -> !it.equals(configured)).count();
  }

  private Stream<String> used() {
    return IntStream.range(0, partitions.size()).mapToObj(partitions::machine).map(this::used);
  }

  /** A new partition is about to get its level and its choice. */
  private String used(PartitionMachine machine) {
    if (machine.gauges().level() == EngineFeature.LEVEL_MIN) {
      return KeyOrigin.named(configured).orElse(KeyOrigin.MESSAGE).word();
    }
    return KeyOrigin.of(machine.gauges().level(), machine.engine().values()).word();
  }
}
