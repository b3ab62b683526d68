package io.distric.replica;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Informs the followers quickly that the last log entry is committed. They learn this with the next
 * entry. If none follows, the leader sends an empty one, because its next heartbeat can be half a
 * second away.
 */
final class CommitNotice {

  /** After a commit, the leader waits this long for another entry. */
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);

  private final Supplier<RaftServer.@Nullable Division> division;
  private final ReplicatedMachine machine;
  private final Runnable sendEmptyEntry;
  private final AtomicBoolean waiting = new AtomicBoolean();

  CommitNotice(
      Supplier<RaftServer.@Nullable Division> division,
      ReplicatedMachine machine,
      Runnable sendEmptyEntry) {
    this.division = division;
    this.machine = machine;
    this.sendEmptyEntry = sendEmptyEntry;
    machine.onApplied(this::applied);
  }

  /** Called after each entry with content. An empty entry therefore does not cause another one. */
  private void applied() {
    if (waiting.compareAndSet(false, true)) {
      LATER.execute(this::send);
    }
  }

  private void send() {
    waiting.set(false);
    sendNow();
  }

  /** Informs the followers, unless a later entry is on its way to them. */
  void sendNow() {
    RaftServer.Division open = division.get();
    try {
      if (open != null
          && open.getInfo().isLeader()
          && open.getGroup().getPeers().size() > 1
          && open.getRaftLog().getNextIndex() - 1 <= machine.getLastAppliedTermIndex().getIndex()) {
        sendEmptyEntry.run();
      }
    } catch (IllegalStateException closed) {
      // The log was closed in the meantime.
    }
  }
}
