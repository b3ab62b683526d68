package io.distric.verticle.namespace;

import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.access.TokenChange;
import io.distric.api.Problem;
import io.distric.backup.NamespaceBudget;
import io.distric.backup.RestoredNamespace;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.verticle.cluster.NamespaceCommands;
import io.distric.verticle.diagnosis.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enters the {@link RestoredNamespace}s in the data folder into the list of the cluster, with this
 * node as their only coordinator. It never replaces a namespace that has data in this cluster.
 * Thread-safe.
 */
final class RestoredNamespaces {

  private static final Logger LOG = LoggerFactory.getLogger(RestoredNamespaces.class);
  private static final NextRound CHECKED = NextRound.after(Duration.ofSeconds(1));

  private final Path data;
  private final NamespaceHost host;
  private final String node;
  private final AccessService access;

  /** The last logged problem of each folder. Confined to the job. */
  private final Map<Path, String> logged = new HashMap<>();

  private volatile List<Finding> unused = List.of();

  /**
   * Starts no check yet.
   *
   * @param data the data folder of the node
   */
  RestoredNamespaces(Path data, NamespaceHost host) {
    this.data = data;
    this.host = host;
    this.node = host.node();
    this.access = host.access();
  }

  void start(Jobs jobs) {
    host.metrics().addFaults(() -> unused);
    jobs.start("restored-namespaces", RunsOn.PLATFORM_THREAD, this::check);
  }

  private NextRound check() throws InterruptedException {
    try {
      List<RestoredNamespace> waiting = RestoredNamespace.in(data);
      List<Finding> found = new ArrayList<>();
      for (RestoredNamespace restored : waiting) {
        Optional<String> why = access.isCurrent() ? enter(restored) : Optional.empty();
        if (why.isPresent()) {
          report(restored.folder(), why.get());
          found.add(finding(restored, why.get()));
        }
      }
      unused = List.copyOf(found);
    } catch (IOException | RuntimeException failed) {
      report(data, failed.toString());
    }
    return CHECKED;
  }

  private Finding finding(RestoredNamespace restored, String why) {
    return new Finding(
        false,
        "namespace '%s' has restored data that waits in %s on coordinator %s: %s"
            .formatted(restored.name(), restored.folder(), node, why),
        "the data starts its work as soon as it can, such as after 'distric namespace delete';"
            + " delete the folder if you do not want this");
  }

  /** Returns why the data has to wait. */
  private Optional<String> enter(RestoredNamespace restored)
      throws IOException, InterruptedException {
    NamespaceList list = access.state().namespaceList();
    if (list.withId(restored.id()).isPresent()) {
      return Optional.empty();
    }
    if (restored.replaces().isEmpty()) {
      return list.byName().containsKey(restored.name())
          ? Optional.of(
              "the namespace '%s' exists; delete it, or this folder".formatted(restored.name()))
          : change(restored.name(), new TokenChange.CreateNamespace(added(restored)));
    }
    NamespaceInfo old = list.withId(restored.replaces()).orElse(null);
    if (old == null) {
      return Optional.of("the cluster does not have its namespace; delete this folder");
    }
    Optional<String> refused =
        change(old.name(), new TokenChange.RestoreNamespace(old.id(), restored.id(), node));
    if (refused.isEmpty()) {
      host.reportOldHistory(old.name(), old.id());
    }
    return refused;
  }

  private NamespaceInfo added(RestoredNamespace restored) throws IOException {
    NamespaceBudget budget =
        restored.budget().orElse(new NamespaceBudget(NamespaceCommands.MEMORY_PERCENT, 0));
    return new NamespaceInfo(
            restored.name(),
            restored.id(),
            List.of(node),
            List.of(),
            NamespaceInfo.State.READY,
            budget.memoryPercent(),
            budget.ratePerSecond(),
            InstantSource.system().millis())
        .partitioned(List.of(), restored.partitions(), host.partitions());
  }

  private Optional<String> change(String name, TokenChange change) throws InterruptedException {
    // The state machine would refuse it too, but only after a log entry for each attempt.
    Optional<Problem> refused = Optional.ofNullable(access.state().refusal(change));
    if (refused.isEmpty()) {
      String what = "restore namespace '%s' on %s".formatted(name, node);
      refused = access.change(new Author("coordinator " + node, ""), what, change);
    }
    if (refused.isEmpty()) {
      LOG.info(
          "Namespace '{}' was restored. This node is its only coordinator; add others with"
              + " 'distric namespace place'",
          name);
    }
    return refused.map(Problem::detail);
  }

  private void report(Path folder, String why) {
    if (!why.equals(logged.put(folder, why))) {
      LOG.warn("The restored data of a namespace in {} is not in use yet: {}", folder, why);
    }
  }
}
