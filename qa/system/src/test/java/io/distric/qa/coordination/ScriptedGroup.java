package io.distric.qa.coordination;

import io.distric.replica.LogMachine;
import io.distric.replica.ReplicaGroup;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** A simulated replicated log. The test chooses the fate of entries. */
final class ScriptedGroup implements ReplicaGroup, AutoCloseable {

  /** The result of a submitted entry. */
  enum Fate {
    /** Applied. */
    APPLIED,
    /** Refused, because this replica does not lead. */
    REFUSED,
    /** Refused, because it is too large. */
    TOO_LARGE,
    /** Reported as unknown, and not applied. */
    UNKNOWN,
    /** No result, and not applied. */
    LOST,
    /** Applied when the test calls {@link #release}. */
    HELD
  }

  /** Configuration with short time-outs. */
  static final Map<String, String> IMPATIENT =
      Map.of(
          "coordinate.proposalTimeout", "1s",
          "coordinate.leaseDuration", "2s",
          "execute.heartbeat", "100ms");

  private final LogMachine machine;
  private final ExecutorService apply =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("apply").factory());
  private volatile Fate fate = Fate.APPLIED;
  private final List<Runnable> held = new CopyOnWriteArrayList<>();
  private final AtomicInteger submitted = new AtomicInteger();
  private final Semaphore refused = new Semaphore(0);
  private volatile List<String> members = List.of("n");
  private long index;

  ScriptedGroup(LogMachine machine) {
    this.machine = machine;
  }

  void fate(Fate next) {
    fate = next;
  }

  /** Sets the members of the group. */
  void members(String... ids) {
    members = List.of(ids);
  }

  /** Number of submitted entries. */
  int submitted() {
    return submitted.get();
  }

  /** Applies the held entries in order. */
  void release() {
    held.forEach(apply::execute);
    held.clear();
  }

  /** Waits until an entry is refused. */
  void awaitRefusal() throws InterruptedException {
    refused.acquire();
  }

  void lead(boolean leads) {
    apply.execute(() -> machine.leading(leads, 1));
  }

  @Override
  public String name() {
    return "tasks-0";
  }

  @Override
  public CompletableFuture<Object> submit(byte[] entry) {
    submitted.incrementAndGet();
    return switch (fate) {
      case APPLIED -> CompletableFuture.supplyAsync(() -> apply(entry), apply);
      case REFUSED -> {
        refused.release();
        yield CompletableFuture.failedFuture(new NotLeadingException("scripted"));
      }
      case TOO_LARGE -> CompletableFuture.failedFuture(new EntryTooLargeException("scripted"));
      case UNKNOWN -> CompletableFuture.failedFuture(new OutcomeUnknownException("scripted", null));
      case LOST -> new CompletableFuture<>();
      case HELD -> {
        CompletableFuture<Object> applied = new CompletableFuture<>();
        held.add(() -> applied.complete(apply(entry)));
        yield applied;
      }
    };
  }

  private Object apply(byte[] entry) {
    return machine.apply(++index, ByteBuffer.wrap(entry).asReadOnlyBuffer());
  }

  @Override
  public Status status() {
    return new Status(true, true, true, "n", 1, index, index, members, "", false);
  }

  @Override
  public CompletableFuture<Long> takeSnapshot() {
    return CompletableFuture.completedFuture(index);
  }

  @Override
  public void close() {
    apply.shutdownNow();
  }
}
