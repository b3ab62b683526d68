package io.distric.verticle.access;

import io.distric.access.AuditDetails;
import io.distric.access.AuditText;
import io.distric.api.Problem;
import io.distric.catalog.keys.AccessService;
import io.distric.catalog.log.Author;
import io.distric.job.NextRound;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.running.RunningNamespace;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the answers to waits with roles to the audit log, for the partitions that this node leads.
 * Thread-safe.
 */
final class AnswerRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(AnswerRecorder.class);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final long POLL_MILLIS = 20;
  private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
  private static final int BATCH_MAX = 200;

  private final RunningNamespace namespace;
  private final AccessService access;
  private final AccessService cluster;

  /** Starts the job. The next leader writes the answers that remain when it closes. */
  AnswerRecorder(RunningNamespace namespace) {
    this.namespace = namespace;
    this.access = namespace.access().own();
    this.cluster = namespace.access().cluster();
    namespace.jobs.start("answer-audit", this::check);
  }

  private NextRound check() throws InterruptedException {
    boolean waiting = false;
    for (int partition = 0; partition < namespace.gateway.partitions(); partition++) {
      List<PendingAuditEntry> answers = oldest(partition);
      waiting |= !answers.isEmpty();
      if (!answers.isEmpty()
          && access.isCurrent()
          && namespace.replicas.group(Partitions.group(partition)).status().leads()) {
        record(partition, answers);
      }
    }
    return waiting ? NextRound.after(PAUSE) : NextRound.onChange(PAUSE);
  }

  private List<PendingAuditEntry> oldest(int partition) {
    return PendingAuditEntry.oldest(
        namespace.partitions.machine(partition).engine().values(), BATCH_MAX);
  }

  private void record(int partition, List<PendingAuditEntry> answers) throws InterruptedException {
    // An earlier leader may have written a record without removing its answer.
    Set<String> known =
        access.state().audit().stream()
            .map(it -> AuditDetails.withoutSeal(it.what()))
            .collect(Collectors.toSet());
    List<PendingAuditEntry> recorded = new ArrayList<>();
    for (PendingAuditEntry answer : answers) {
      AuditText text = answer.text().visible();
      Optional<Problem> problem =
          known.contains(text.what()) || known.contains(text.joined())
              ? Optional.empty()
              : access.recordText(new Author(cluster.state().logins().who(answer.who()), ""), text);
      if (problem.isPresent()) {
        LOG.debug("an answer is not in the audit log yet: {}", problem.get().detail());
        break;
      }
      recorded.add(answer);
    }
    if (!recorded.isEmpty()) {
      var _ =
          namespace
              .gateway
              .send(partition, recorded.stream().map(PendingAuditEntry::removal).toList())
              .join();
    }
  }

  /** Waits up to five seconds until the audit log has the answers that this node knows. */
  void awaitRecords() throws InterruptedException {
    long deadline = System.nanoTime() + WAIT_NANOS_MAX;
    for (int partition = 0; partition < namespace.gateway.partitions(); partition++) {
      for (PendingAuditEntry answer : oldest(partition)) {
        while (namespace.partitions.machine(partition).engine().values().containsKey(answer.key())
            && System.nanoTime() - deadline < 0) {
          TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
      }
    }
  }
}
