package io.distric.catalog.keys;

import io.distric.access.CopyPosition;
import io.distric.access.TokenChange.CopyRecords;
import io.distric.access.UncopiedRecords;
import io.distric.api.Problem;
import io.distric.catalog.log.Author;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the audit log of a namespace to that of the cluster, while this node leads the namespace's
 * catalog. The cluster's log stores the position together with the records, so that each arrives
 * once. Has a virtual thread of its own; thread-safe.
 */
public final class AuditCopier implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AuditCopier.class);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
  private static final Author NOBODY = new Author("", "");

  private final NamespaceAccess access;
  private final Thread thread;

  /** Starts the thread for a namespace other than {@code default}. */
  public AuditCopier(NamespaceAccess access) {
    this.access = access;
    this.thread = Thread.ofVirtual().name("audit-copy-" + access.name()).start(this::run);
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(PAUSE);
        if (!isComplete() && access.own().leads()) {
          copyAll();
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isComplete() {
    CopyPosition position = position();
    return position == null || position.hash().equals(access.own().state().lastHash());
  }

  private @Nullable CopyPosition position() {
    return access.cluster().state().namespaceList().copied().get(access.id());
  }

  private void copyAll() throws InterruptedException {
    try {
      boolean more = true;
      while (more) {
        more = copySome();
      }
    } catch (RuntimeException e) {
      LOG.warn(
          "Records of the namespace '{}' are not in the audit log of the cluster yet; the node"
              + " tries again",
          access.name(),
          e);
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

  /** Ends the thread. If the namespace has been deleted, copies its last records first. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      var _ = thread.join(CLOSE_TIMEOUT);
      if (!isComplete() && access.cluster().state().namespaceName(access.id()).isEmpty()) {
        Thread last = Thread.startVirtualThread(this::copyLast);
        var _ = last.join(CLOSE_TIMEOUT);
        last.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void copyLast() {
    try {
      copyAll();
    } catch (InterruptedException late) {
      LOG.warn(
          "The audit log of the cluster may lack the last records of the deleted namespace '{}'",
          access.name());
    }
  }
}
