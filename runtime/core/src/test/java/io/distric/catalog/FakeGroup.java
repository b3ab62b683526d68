package io.distric.catalog;

import io.distric.catalog.log.CatalogApplied;
import io.distric.replica.LogMachine;
import io.distric.replica.ReplicaGroup;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replicated log in memory. It applies entries immediately, on the thread of the caller. */
public final class FakeGroup implements ReplicaGroup {

  public final List<byte[]> entries = new ArrayList<>();
  private final LogMachine machine;
  private @Nullable Supplier<RuntimeException> fault;
  private Runnable before = () -> {};
  private List<String> members = List.of("a");
  private int lost;
  private @Nullable Status reported;
  private @Nullable CompletableFuture<Object> held;

  public FakeGroup(LogMachine machine) {
    this.machine = machine;
  }

  public void failWith(@Nullable Supplier<RuntimeException> fault) {
    this.fault = fault;
  }

  /** Accepts the next entries without applying them, as if their blobs had been removed. */
  public void lose(int count) {
    lost = count;
  }

  /** Answers the first entry only after the second one arrived. */
  public void holdFirst() {
    held = new CompletableFuture<>();
  }

  public void addMember(String node) {
    members = List.of("a", node);
  }

  /** Sets the status of the log. */
  public void report(Status status) {
    reported = status;
  }

  /** Runs an action before each entry is applied. */
  public void before(Runnable task) {
    this.before = task;
  }

  @Override
  public synchronized CompletableFuture<Object> submit(byte[] entry) {
    before.run();
    if (fault != null) {
      return CompletableFuture.failedFuture(fault.get());
    }
    if (lost > 0) {
      lost--;
      return CompletableFuture.completedFuture(new CatalogApplied.Stored());
    }
    entries.add(entry);
    Object applied = machine.apply(entries.size(), ByteBuffer.wrap(entry).asReadOnlyBuffer());
    if (held != null && entries.size() == 1) {
      return held;
    }
    if (held != null) {
      held.complete(new CatalogApplied.Stored());
    }
    return CompletableFuture.completedFuture(applied);
  }

  /** Applies all entries to another machine. */
  public void replay(LogMachine other) {
    for (int i = 0; i < entries.size(); i++) {
      other.apply(i + 1, ByteBuffer.wrap(entries.get(i)));
    }
  }

  @Override
  public String name() {
    return "catalog";
  }

  @Override
  public Status status() {
    return reported == null
        ? new Status(true, true, true, "a", 1, entries.size(), entries.size(), members, "", false)
        : reported;
  }

  @Override
  public CompletableFuture<Long> takeSnapshot() {
    return CompletableFuture.completedFuture((long) entries.size());
  }
}
