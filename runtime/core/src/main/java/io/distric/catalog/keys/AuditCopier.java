package io.distric.catalog.keys;

import io.distric.access.CopyPosition;
import io.distric.access.TokenChange.CopyRecords;
import io.distric.access.UncopiedRecords;
import io.distric.api.Problem;
import io.distric.catalog.log.Author;
import io.distric.job.Job;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the audit log of a namespace to that of the cluster, while this node leads the namespace's
 * catalog. The cluster's log stores the position together with the records, so that each arrives
 * once. Confined to its job.
 */
public final class AuditCopier {

  private static final Logger LOG = LoggerFactory.getLogger(AuditCopier.class);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
  private static final Author NOBODY = new Author("", "");

  private final NamespaceAccess access;

  private AuditCopier(NamespaceAccess access) {
    this.access = access;
  }

  /** Starts the job for a namespace other than {@code default}. */
  public static void start(NamespaceAccess access, Jobs jobs) {
    AuditCopier copier = new AuditCopier(access);
    Runnable removal = access.cluster().originals().add(access.name(), access.own()::state);
    jobs.onClose("originals of the audit log", removal::run);
    jobs.onClose("copy of the audit log", () -> copier.copyLast(jobs));
    jobs.start("audit-copy", copier::copy);
  }

  private NextRound copy() throws InterruptedException {
    if (!isComplete() && access.own().leads()) {
      copyAll();
    }
    return position() != null && isComplete() ? NextRound.onChange(PAUSE) : NextRound.after(PAUSE);
  }

  private boolean isComplete() {
    CopyPosition position = position();
    return position == null || position.hash().equals(access.own().state().lastHash());
  }

  private @Nullable CopyPosition position() {
    return access.cluster().state().namespaceList().copied().get(access.id());
  }

  private void copyAll() throws InterruptedException {
    boolean more = true;
    while (more) {
      more = copySome();
    }
  }

  /** Returns whether it has copied records. */
  private boolean copySome() throws InterruptedException {
    CopyPosition position = position();
    if (position == null || !access.cluster().isCurrent()) {
      return false;
    }
    UncopiedRecords next = UncopiedRecords.of(access.own().state(), position);
    if (next.restored() && !next.records().isEmpty()) {
      // The log of a deposed leader also lacks the record at the position.
      if (!access.own().catchUp()) {
        return false;
      }
      next = UncopiedRecords.of(access.own().state(), position);
    }
    if (next.records().isEmpty()) {
      return false;
    }
    Optional<Problem> problem =
        access
            .cluster()
            .change(
                NOBODY,
                "",
                new CopyRecords(access.id(), position.hash(), next.records(), next.remark()));
    problem.ifPresent(cause -> LOG.debug("audit records are not copied yet: {}", cause.detail()));
    return problem.isEmpty();
  }

  /** Copies the last records if the namespace has been deleted. */
  private void copyLast(Jobs jobs) {
    if (isComplete() || access.cluster().state().namespaceName(access.id()).isPresent()) {
      return;
    }
    Jobs.Round round =
        () -> {
          copyAll();
          return NextRound.NEVER;
        };
    try (Job last = jobs.startTemporary("audit-copy", RunsOn.VIRTUAL_THREAD, round)) {
      if (!last.awaitEnd(CLOSE_TIMEOUT)) {
        LOG.warn(
            "The audit log of the cluster may lack the last records of the deleted namespace '{}'",
            access.name());
      }
    }
  }
}
