package io.distric.replica.group;

import io.distric.replica.ReplicaGroup.NotLeadingException;
import io.distric.replica.ReplicaGroup.OutcomeUnknownException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The entries that this node has proposed and that have no result yet, by call id. Thread-safe.
 *
 * <p>The apply thread passes the result as an object. The reply of Ratis would need it as bytes,
 * and can be missing if the entry is applied before Ratis has registered the request.
 */
final class Proposals {

  private final ConcurrentHashMap<Long, Proposal> open = new ConcurrentHashMap<>();
  private final AtomicLong lastCallId = new AtomicLong();

  /** Answers of the leader that wait for this replica. Each belongs to a proposal. */
  private final Queue<EarlyAnswer> early = new ConcurrentLinkedQueue<>();

  private volatile long lastApplied = -1;

  private record EarlyAnswer(long callId, Object result, long requiredIndex) {}

  /** A proposed entry. */
  static final class Proposal {
    final long callId;
    final long since = System.nanoTime();
    final CompletableFuture<Object> result = new CompletableFuture<>();

    /** Whether the entry may be in the log. */
    volatile boolean taken;

    /** The other node to which the entry was sent; empty if it was proposed on this node. */
    volatile String relayedTo = "";

    Proposal(long callId) {
      this.callId = callId;
    }
  }

  Proposal begin() {
    Proposal proposal = new Proposal(lastCallId.incrementAndGet());
    open.put(proposal.callId, proposal);
    return proposal;
  }

  long nextCallId() {
    return lastCallId.incrementAndGet();
  }

  void taken(long callId) {
    Proposal proposal = open.get(callId);
    if (proposal != null) {
      proposal.taken = true;
    }
  }

  void applied(long callId, Object result) {
    Proposal proposal = open.remove(callId);
    if (proposal != null) {
      proposal.result.complete(result);
    }
  }

  /** The leader has returned a result, which counts when this replica has applied an index. */
  void answered(long callId, Object result, long requiredIndex) {
    // The entry is committed, so it must never count as refused.
    taken(callId);
    early.add(new EarlyAnswer(callId, result, requiredIndex));
    releaseAnswers();
  }

  /** This replica has applied all entries up to an index. Only the apply thread calls it. */
  void reached(long index) {
    lastApplied = index;
    if (!early.isEmpty()) {
      releaseAnswers();
    }
  }

  long lastApplied() {
    return lastApplied;
  }

  private void releaseAnswers() {
    for (EarlyAnswer answer : List.copyOf(early)) {
      boolean due = answer.requiredIndex <= lastApplied || !open.containsKey(answer.callId);
      if (due && early.remove(answer)) {
        applied(answer.callId, answer.result);
      }
    }
  }

  /** The entry was refused, or its outcome is unknown if it may have reached the log. */
  void refused(Proposal proposal, String group, String why, @Nullable Throwable cause) {
    if (open.remove(proposal.callId) == null) {
      return;
    }
    if (proposal.taken) {
      proposal.result.completeExceptionally(
          new OutcomeUnknownException(
              "it is unknown whether replicated log '" + group + "' accepted an entry: " + why,
              cause));
      return;
    }
    proposal.result.completeExceptionally(
        new NotLeadingException("replicated log '" + group + "' did not accept an entry: " + why));
  }

  void expire(Duration timeout, String group) {
    long now = System.nanoTime();
    for (Proposal proposal : open.values()) {
      if (now - proposal.since > timeout.toNanos()) {
        unknown(proposal, group, "not applied within " + timeout.toMillis() + " ms", null);
      }
    }
  }

  /** Fails the entries that were sent to another node, with an unknown outcome. */
  void abandon(String leader, String group) {
    for (Proposal proposal : open.values()) {
      if (proposal.relayedTo.equals(leader)) {
        unknown(proposal, group, "its former leader " + leader + " does not answer", null);
      }
    }
  }

  void failAll(String group, String why, @Nullable Throwable cause) {
    open.values().forEach(proposal -> unknown(proposal, group, why, cause));
  }

  private void unknown(Proposal proposal, String group, String why, @Nullable Throwable cause) {
    proposal.taken = true;
    refused(proposal, group, why, cause);
  }
}
