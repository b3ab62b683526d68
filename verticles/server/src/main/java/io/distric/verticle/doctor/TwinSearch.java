package io.distric.verticle.doctor;

import io.distric.cause.FindingTopic;
import io.distric.dsl.ast.Workflow;
import io.distric.partition.Twins;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.running.RunningNamespace;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Names the instances that share a key of {@code once}. Thread-safe; its search blocks. */
final class TwinSearch {

  /** A search reads all keys. So its result is reused for this multiple of its duration. */
  private static final int REUSE_FACTOR = 20;

  /** A search that is quicker than this is always repeated. */
  private static final long QUICK_NANOS = 200_000_000;

  private final RunningNamespace namespace;
  private volatile Twins last = Twins.NONE;
  private volatile long reusedUntil = System.nanoTime();

  TwinSearch(RunningNamespace namespace) {
    this.namespace = namespace;
  }

  /** The finding has no business keys, because its reader may lack the right to see data. */
  Optional<Finding> finding() {
    Twins twins = search();
    if (twins.keys() == 0) {
      return Optional.empty();
    }
    String examples =
        twins.examples().stream().map(TwinSearch::describe).collect(Collectors.joining("; "));
    return Optional.of(
        new Finding(
            false,
            "in namespace '%s', %s run in several partitions despite 'once': %s"
                .formatted(
                    namespace.config.scope().name(),
                    twins.keys() == 1 ? "1 business key has" : twins.keys() + " business keys have",
                    examples),
            "compare these instances with 'distric instance show', and reverse the repeated"
                + " effects. Give the starts of a business key the same partition key. This hint"
                + " stays until the keys expire",
            FindingTopic.USED_KEYS));
  }

  private static String describe(Twins.Group group) {
    return "instances %s of '%s'"
        .formatted(
            group.instances().stream().map(UUID::toString).collect(Collectors.joining(" and ")),
            group.workflow());
  }

  private Twins search() {
    long begin = System.nanoTime();
    if (begin - reusedUntil >= 0) {
      Set<String> workflows =
          namespace.catalog.reference().get().model().workflows().stream()
              .filter(it -> it.keyOptions().once().isPresent())
              .map(Workflow::id)
              .collect(Collectors.toSet());
      var partitions = namespace.partitions;
      last =
          Twins.find(
              IntStream.range(0, partitions.size()).mapToObj(partitions::machine).toList(),
              workflows);
      long nanos = System.nanoTime() - begin;
      reusedUntil = begin + (nanos < QUICK_NANOS ? 0 : REUSE_FACTOR * nanos);
    }
    return last;
  }
}
