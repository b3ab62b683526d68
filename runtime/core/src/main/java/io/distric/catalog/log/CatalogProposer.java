package io.distric.catalog.log;

import io.distric.catalog.log.CatalogApplied.BlobsMissing;
import io.distric.catalog.log.CatalogEntry.PutBlobs;
import io.distric.config.CatalogConfig;
import io.distric.replica.ReplicaGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Writes entries to the replicated log of the catalog. The blobs of a version or proposal come
 * first, in entries of limited size.
 */
public final class CatalogProposer {

  private static final int RESENDS_MAX = 3;
  private static final long ELECTION_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long RETRY_MILLIS = 20;
  private static final CatalogEntry NOTHING = new PutBlobs(List.of());

  private final ReplicaGroup group;
  private final CatalogConfig config;
  private final BooleanSupplier takesWork;

  /**
   * Creates the writer of a node.
   *
   * @param takesWork false while the engine level of the namespace is too low for any change
   */
  public CatalogProposer(ReplicaGroup group, CatalogConfig config, BooleanSupplier takesWork) {
    this.group = group;
    this.config = config;
    this.takesWork = takesWork;
  }

  /**
   * Writes a version or proposal. Blocks until this node has applied or rejected it. During a
   * change of the leader, waits for the new one.
   *
   * @param last entry that uses the blobs
   * @throws ReplicaGroup.NotLeadingException if nothing was written
   * @throws ReplicaGroup.OutcomeUnknownException if the change may have been written
   */
  public CatalogApplied propose(Collection<Blob> blobs, CatalogEntry last)
      throws InterruptedException {
    long deadline = System.nanoTime() + ELECTION_NANOS_MAX;
    while (true) {
      try {
        return write(blobs, last);
      } catch (ReplicaGroup.NotLeadingException notWritten) {
        if (!group.expectsLeader() || System.nanoTime() - deadline > 0) {
          throw notWritten;
        }
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
    }
  }

  private CatalogApplied write(Collection<Blob> blobs, CatalogEntry last)
      throws InterruptedException {
    Collection<Blob> unsent = blobs;
    for (int i = 0; i < RESENDS_MAX; i++) {
      CompletableFuture<Object> sent = send(unsent);
      // The log keeps the order of entries, so the last blobs and this entry can share one fsync.
      CatalogApplied applied = await(submit(last));
      if (!(applied instanceof BlobsMissing missing)) {
        return applied;
      }
      // Throws an exception if the last blobs could not be written.
      await(sent);
      unsent = blobs.stream().filter(blob -> missing.hashes().contains(blob.hash())).toList();
    }
    return await(submit(last));
  }

  /**
   * Writes an entry without blobs. Blocks and fails like {@link #propose(Collection,
   * CatalogEntry)}.
   */
  public CatalogApplied propose(CatalogEntry entry) throws InterruptedException {
    return propose(List.of(), entry);
  }

  /**
   * Blocks until this node has applied all entries that are in the log at the time of the call.
   *
   * @throws ReplicaGroup.NotLeadingException if this fails; the catalog is unchanged
   */
  public void awaitEarlierEntries() throws InterruptedException {
    try {
      propose(NOTHING);
    } catch (ReplicaGroup.OutcomeUnknownException e) {
      throw new ReplicaGroup.NotLeadingException(
          "this node did not get the newest catalog from the leader");
    }
  }

  /** Sends the blobs. Waits for all entries except the last one. */
  private CompletableFuture<Object> send(Collection<Blob> blobs) throws InterruptedException {
    List<byte[]> batch = new ArrayList<>();
    long bytes = 0;
    for (Blob blob : blobs) {
      if (!batch.isEmpty() && bytes + blob.bytes().length > config.entryBytesMax()) {
        await(submit(new PutBlobs(batch)));
        batch = new ArrayList<>();
        bytes = 0;
      }
      batch.add(blob.bytes());
      bytes += blob.bytes().length;
    }
    return batch.isEmpty()
        ? CompletableFuture.completedFuture(new CatalogApplied.Stored())
        : submit(new PutBlobs(batch));
  }

  /** Sends an entry once, without waiting. Fails as {@link ReplicaGroup#submit} does. */
  public CompletableFuture<Object> submit(CatalogEntry entry) {
    if (!takesWork.getAsBoolean() && !entry.equals(NOTHING)) {
      return CompletableFuture.failedFuture(
          new ReplicaGroup.NotLeadingException("the cluster has not raised its engine level yet"));
    }
    return group.submitToLeader(CatalogEntryCodec.encode(entry));
  }

  private CatalogApplied await(CompletableFuture<Object> applied) throws InterruptedException {
    try {
      long millis = config.writeTimeout().toMillis();
      return (CatalogApplied) applied.get(millis, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException known) {
        throw known;
      }
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      throw new ReplicaGroup.OutcomeUnknownException(
          "the replicated log has not confirmed the change within %d s (catalog.writeTimeout)"
              .formatted(config.writeTimeout().toSeconds()),
          e);
    }
  }
}
